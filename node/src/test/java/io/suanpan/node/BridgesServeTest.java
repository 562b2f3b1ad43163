package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Clusters;
import io.suanpan.client.Command;
import io.suanpan.client.Coordinator;
import io.suanpan.client.Order;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.cli.Terminal;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.damage.DataDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bridges} as the shell sees it, on two real nodes. */
@Tag(Campaign.LONG)
class BridgesServeTest {
    @TempDir
    private Path home;

    @Test
    void shouldCreateASetAndReportItsBridges() throws IOException {
        try (ServingNode first = node("1"); ServingNode second = node("2");
            SuanpanClient one = SuanpanClient.connect(address(first)).within(Duration.ofMinutes(1));
            SuanpanClient two = SuanpanClient.connect(address(second)).within(Duration.ofMinutes(1))) {
            final String both = "--cluster " + address(first) + " --cluster " + address(second);
            assertSays(2, "belongs to no set of clusters", both);
            assertSays(2, "--cluster: must be HOST:PORT", "--cluster x");
            assertSays(2, "must be 2 to 256", "--cluster " + address(first));
            assertSays(0, "The bridges of 2 clusters mirror each other. Under way: 0", both + " --create");
            List.of(one, two).forEach(client -> client.execute(Command.openAccount(7).ledger(156).code(1)));
            assertSays(0, "mirror each other", both + " --create");
            assertSays(2, "is cluster 2 of 2", "--cluster " + address(second) + " --cluster " + address(first));

            final Undecided coordinator = new Undecided();
            assertEquals(Outcome.Status.SUCCEEDED, Clusters.of(coordinator, List.of(one, two))
                .execute(Order.payment("订单\"1").ledger(156).code(1).payer("bob", 7).payee("shop", 7, 250)).status());
            assertSays(0, "held         订单\"1", both);
            assertSays(1, "\"state\":\"held\",\"reference\":\"\\u8ba2\\u5355\\\"1\",\"holds\":[{\"cluster\":1,",
                both + " --overdue 0 --format json");
            coordinator.participant.confirm(coordinator.branch);
            assertSays(0, "\"from\":1,\"to\":2,\"sent\":250,\"received\":250}", both + " --overdue 0 --format json");
            one.execute(
                Command.transfer().id(1).debitAccountId(7).creditAccountId(4_000_000_000_000_156_002L).amount(1).ledger(156).code(1));
            assertSays(1, "DIFFER", both);
        }
    }

    @Test
    void shouldNotCreateASetOfALedgerThatForgetsOrIsInUse() throws IOException {
        final String settings = ServingNode.SETTINGS + "tcp.port = 0\nhistory.enabled = false\n";
        final Path data = DataDirectory.begin(NodeSettings.parse(settings), home.resolve("data"));
        try (ServingNode forgetful = new ServingNode(home, data, settings);
            SuanpanClient client = SuanpanClient.connect(address(forgetful)).within(Duration.ofMinutes(1))) {
            final String options = "--create --cluster " + address(forgetful) + " --cluster " + address(forgetful);
            assertSays(2, "entry 1 of the list needs history.enabled = true", options);
            client.execute(Command.openAccount(30020001).ledger(156).code(3002));
            assertSays(2, "entry 1 of the list has accounts already", options);
        }
    }

    private ServingNode node(final String name) throws IOException {
        final Path directory = Files.createDirectory(home.resolve(name));
        return new ServingNode(directory, directory.resolve("data"), ServingNode.SETTINGS + "tcp.port = 0\n");
    }

    private static String address(final ServingNode node) throws IOException {
        return node.out().replaceFirst("(?s).*tcp port +(\\S+).*", "$1");
    }

    private static void assertSays(final int exitCode, final String words, final String options) {
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said, true);
        assertEquals(exitCode, new SuanpanCommand(Terminal.NONE, out, out).run(("bridges --wait 60 " + options).split(" ", -1)),
            said::toString);
        assertTrue(said.toString().contains(words), said::toString);
    }

    /** Coordinator with one global transaction, which the test decides. */
    private static final class Undecided implements Coordinator {
        Participant participant;
        String branch;

        @Override
        public String current() {
            return "1";
        }

        @Override
        public void run(final String name, final Runnable work) {
            throw new IllegalStateException("a transaction runs already");
        }

        @Override
        public void enlist(final String resource, final String text) {
            branch = text;
        }

        @Override
        public void rollBack(final String transaction) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void serve(final String resource, final Participant value) {
            participant = value;
        }
    }
}
