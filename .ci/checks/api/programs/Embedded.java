import io.suanpan.engine.Suanpan;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.Result;
import io.suanpan.standalone.EmbeddedNode;
import java.nio.file.Path;
import java.util.List;

/** Embeds a node without ports. Opens its directory twice, and each time refunds in shares, by the channel, and by a cancellation. */
public final class Embedded {
    public static void main(final String[] args) throws Exception {
        for (int start = 0; start < 2; start++) {
            try (EmbeddedNode node = EmbeddedNode.open(Path.of(args[0]), "ledger { accounts = 1000, transfers = 300000, holds = 1000 }")) {
                final Suanpan suanpan = node.engine();
                for (int account = 1; account <= 3; account++) {
                    suanpan.execute(Command.of(Operation.OPEN_ACCOUNT).id(account).ledger(156).code(1001).build());
                }
                for (final OrderCall call : List.of(
                    OrderCall.pay("1001", List.of(new Party(1, 900)), List.of(new Party(2, 600), new Party(3, 300))),
                    OrderCall.refund("1001", "R-1").amount(90).payees(List.of(new Party(2, 20), new Party(3, 70))),
                    OrderCall.refund("1001", "R-2").amount(30).byChannel(), OrderCall.failRefund("1001", "R-1"),
                    OrderCall.pay("1002", 1, 2, 9), OrderCall.cancel("1002"))) {
                    final Result result = suanpan.execute(call.build());
                    System.out.println(result.code().text() + " " + result.order().state() + " " + result.order().refunded());
                }
            }
        }
    }
}
