import io.suanpan.engine.Suanpan;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Result;
import io.suanpan.standalone.EmbeddedNode;
import java.nio.file.Path;

/** Embeds a node without ports. Opens its directory twice, and sends the same calls on an order each time. */
public final class Embedded {
    public static void main(final String[] args) throws Exception {
        for (int start = 0; start < 2; start++) {
            try (EmbeddedNode node = EmbeddedNode.open(Path.of(args[0]), "ledger { accounts = 1000, transfers = 300000, holds = 1000 }")) {
                final Suanpan suanpan = node.engine();
                suanpan.execute(Command.of(Operation.OPEN_ACCOUNT).id(1).ledger(156).code(1001).build());
                suanpan.execute(Command.of(Operation.OPEN_ACCOUNT).id(2).ledger(156).code(2001).build());
                print(suanpan.execute(OrderCall.pay("1001", 1, 2, 700).scope("shop-a").authorize(0).build()));
                print(suanpan.execute(OrderCall.capture("1001", "C-1").scope("shop-a").amount(600).build()));
                print(suanpan.execute(OrderCall.refund("1001", "R-1").scope("shop-a").amount(70).build()));
                System.out.println("events " + suanpan.execute(OrderCall.read("1001").scope("shop-a").build()).order().timeline().size());
                System.out.println("snapshot " + node.snapshot().get().kind());
            }
        }
    }

    private static void print(final Result result) {
        System.out.println(result.code().text() + " " + result.order().state() + " " + result.order().captured());
    }
}
