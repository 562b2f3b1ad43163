import io.suanpan.engine.Suanpan;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Payment;
import io.suanpan.node.EmbeddedNode;
import java.nio.file.Path;

/** Embeds a whole node. Opens its directory twice, and sends the same order each time. */
public final class Embedded {
    public static void main(final String[] args) throws Exception {
        for (int start = 0; start < 2; start++) {
            try (EmbeddedNode node = EmbeddedNode.open(Path.of(args[0]), "ledger { accounts = 1000, transfers = 300000, holds = 1000 }")) {
                final Suanpan suanpan = node.engine();
                suanpan.execute(Command.of(Operation.OPEN_ACCOUNT).id(1).ledger(156).code(1001).build());
                suanpan.execute(Command.of(Operation.OPEN_ACCOUNT).id(2).ledger(156).code(2001).build());
                System.out.println("name " + suanpan.execute(Names.ofTransferCode(1).withName("Sales").command()).code().text());
                final Command leg = Command.of(Operation.TRANSFER).debitAccountId(1).creditAccountId(2).amount(70).ledger(156).code(1)
                    .build();
                System.out.println("payment " + suanpan.execute(Payment.of("ORDER-1", 1, leg, leg)).code().text());
                System.out.println("snapshot " + node.snapshot().get().kind());
                System.out.println("found " + node.search("ORDER-1"));
            }
        }
    }
}
