package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.Suanpan;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import java.util.List;
import java.util.stream.IntStream;

/** Orders that an embedded ledger pays from account 1 to account 2. */
final class Orders {
    private static final int BATCH = 2_000;

    private Orders() {}

    static void openAccounts(final Suanpan suanpan) {
        suanpan.execute(List.of(Command.of(Operation.OPEN_ACCOUNT).id(1).ledger(156).code(1001).build(),
            Command.of(Operation.OPEN_ACCOUNT).id(2).ledger(156).code(2001).build()));
    }

    static CommandBuilder payment(final Operation operation) {
        return Command.of(operation).debitAccountId(1).creditAccountId(2).amount(100).ledger(156).code(1);
    }

    static Command order(final int number) {
        return payment(Operation.TRANSFER).merchantReference("ORDER-" + number).build();
    }

    /** Pays the orders from one number to another, both included. */
    static void pay(final Suanpan suanpan, final int first, final int last) {
        for (int from = first; from <= last; from += BATCH) {
            suanpan.execute(IntStream.rangeClosed(from, Math.min(last, from + BATCH - 1)).mapToObj(Orders::order).toList())
                .forEach(result -> assertEquals(ResultCode.OK, result.code()));
        }
    }

    /** Sends a command again, which must move no money. */
    static void requireKnown(final Suanpan suanpan, final Command command) {
        final long before = received(suanpan);
        assertEquals(ResultCode.EXISTS, suanpan.execute(command).code());
        assertEquals(before, received(suanpan));
    }

    static long received(final Suanpan suanpan) {
        return suanpan.execute(Command.of(Operation.LOOKUP_ACCOUNT).id(2).build()).account().balances().creditsPosted();
    }
}
