package io.suanpan.standalone;

import io.suanpan.client.OrderCommand;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.ResultCode;
import java.util.function.Predicate;

/** Ways to pay order numbers of 1 from account 1 to account 2. Each returns true if the order is paid. */
final class Callers {
    /** Small files, so that callers meet the ends of blocks and files. */
    static final String SETTINGS = """
        ledger { accounts = 16, transfers = 200000, holds = 16 }
        history.filter-bytes = 16 MiB
        journal { block-bytes = 4 MiB, roll-bytes = 16 MiB, touch-bytes = 256 KiB }
        node { durability = process, threading-mode = shared, warn-free-bytes = 0, reserve-free-bytes = 0 }
        """;

    private Callers() {}

    static Predicate<String> byEngine(final EmbeddedNode node) {
        return number -> {
            final ResultCode code = node.engine().execute(OrderCall.pay(number, 1, 2, 1).build()).code();
            return code == ResultCode.OK || code == ResultCode.EXISTS;
        };
    }

    static Predicate<String> byClient(final SuanpanClient client) {
        return number -> client.execute(OrderCommand.pay(number, 1, 2, 1)).status() == Outcome.Status.SUCCEEDED;
    }
}
