import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.standalone.EmbeddedNode;
import java.nio.file.Files;
import java.nio.file.Path;

/** Follows docs/integrate/embedding.md: a node with a settings file, its client, a search, a snapshot and the health check. */
public final class Shop {
    public static void main(final String[] args) throws Exception {
        final Path settings = Files.writeString(Path.of(args[0] + ".conf"), "ledger { accounts = 1000, transfers = 300000, holds = 1000 }");
        for (int start = 0; start < 2; start++) {
            try (EmbeddedNode node = EmbeddedNode.open(Path.of(args[0] + "-of-shop"), settings); SuanpanClient client = node.client()) {
                client.execute(Command.openAccount(1).ledger(156).code(1001));
                client.execute(Command.openAccount(2).ledger(156).code(2001));
                final Outcome paid = client.execute(OrderCommand.pay("7001", 1, 2, 9_940));
                System.out.println(paid.status() + " " + paid.reason() + " " + client.execute(Account.read(2)).creditsPosted());
                System.out.println(node.search("7001").size() + " " + node.snapshot().join().kind());
                System.out.println(node.engine().status().isRunning() + " " + node.engine().status().fault());
            }
        }
    }
}
