package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.cli.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code settle} as the shell sees it, on a real node, with the plan and the merchants of docs/operate/settle.md. */
@Tag(Campaign.LONG)
class SettleServeTest {
    private static final LocalDate SUNDAY = LocalDate.of(2024, 11, 24);

    @TempDir
    private Path home;
    private String address;

    @Test
    void shouldSettleThePlanOfThePage() throws IOException {
        final String[] blocks = Files.readString(Path.of("../../docs/operate/settle.md")).split("```\n", -1);
        Files.writeString(home.resolve("plan.conf"), blocks[1]);
        Files.writeString(home.resolve("merchants.csv"), blocks[3]);
        try (ServingNode node = new ServingNode(home, home.resolve("data"), ServingNode.SETTINGS + "tcp.port = 0\n")) {
            address = node.out().replaceFirst("(?s).*tcp port +(\\S+).*", "$1");
            try (SuanpanClient client = SuanpanClient.connect(address).within(Duration.ofMinutes(1))) {
                address = "http://127.0.0.1:" + node.port();
                trade(client);
            }
            assertSays(1, "is not closed", "--book-date", "2024-11-25");
            assertSays(2, "must be a date", "--book-date", "24.11.2024");
            assertSays(2, "need --book-date", "--status", "--dry-run");
            assertSays(2, "needs missing-bill = pay", "--book-date", "2024-11-24", "--unreconciled");
            assertSays(75, "NOT SETTLED", "--book-date", "2024-11-24");
            assertSays(2, "goes with", "--confirm-source", "10010001");
            assertSays(2, "is not closed", "--confirm-source", "10010001", "--until", "2024-11-25");
            assertSays(0, "confirmed", "--confirm-source", "10010001", "--until", "2024-11-24");
            assertSays(0, "190.00 CNY to 2 merchants", "--book-date", "2024-11-24", "--dry-run");
            assertFalse(Files.exists(home.resolve("payouts")));
            assertSays(0, "\"outcome\":\"settled\",\"ledger\":156,\"payouts\":2,\"total\":19000", "--book-date", "2024-11-24", "--format",
                "json");
            assertSays(0, "nothing is paid again", "--book-date", "2024-11-24");
            assertSays(0, "\"unanswered\":2", "--status", "--format", "json");
            assertSays(2, "line 2: status", "--answers", answer("20241124-20010001,perhaps"));
            assertSays(1, "no such payout", "--answers", answer("20241124-20010003,paid"));
            assertSays(0, "1 paid, 1 given back", "--answers", answer("20241124-20010001,paid\n20241124-20010002,failed"));
            assertSays(0, "2024-11-24  paid out", "--status");
            settleAfterARestore(node);
        }
    }

    /** The bank has the file of Monday, of which neither the ledger nor the directory knows. */
    private void settleAfterARestore(final ServingNode node) throws IOException {
        node.post("[{'op':'transfer','id':1,'debit_account_id':10010001,'credit_account_id':20010001,'amount':5000,'ledger':156,'code':1},"
            + "{'op':'day_cut','book_date':'2024-11-26','flags':['far_ahead']},"
            + "{'op':'transfer','id':2,'debit_account_id':10010001,'credit_account_id':20010001,'amount':3000,'ledger':156,'code':1},"
            + "{'op':'day_cut','book_date':'2024-11-27'}]");
        for (final String action : List.of("close", "open")) {
            assertEquals(200, node.send(node.request("/v1/books?action=" + action).POST(BodyPublishers.noBody())).statusCode());
        }
        assertSays(1, "--after-restore", "--book-date", "2024-11-25");
        assertSays(1, "is not closed", "--after-restore", "2024-11-27");
        assertSays(0, "paid out", "--after-restore", "none");
        assertSays(0, "paid out", "--after-restore", "2024-11-25");
        assertSays(1, "Settle the lost dates first", "--book-date", "2024-11-26");
        assertSays(75, "NOT SETTLED", "--book-date", "2024-11-25");
        assertSays(0, "confirmed", "--confirm-source", "10010001", "--until", "2024-11-25");
        assertSays(4, "No bank file was written", "--book-date", "2024-11-25");
        assertSays(1, "would pay twice", "--book-date", "2024-11-25", "--rewrite", "bank-file");
        assertFalse(Files.exists(home.resolve("payouts/payouts-2024-11-25.csv")));
        assertSays(0, "1 paid", "--answers", answer("20241125-20010001,paid"));
        assertSays(4, "--confirm-restore FILE", "--book-date", "2024-11-26");
        final Path sent = Files.writeString(home.resolve("sent.csv"), "payout_id,amount\n20241125-20010001,49.00\n");
        assertSays(1, "is 50.00 CNY in the ledger, and 49.00 CNY in its file", "--confirm-restore", sent.toString());
        Files.writeString(sent, "payout_id,amount\n20241125-20010001,50.00\n");
        assertSays(0, "confirmed", "--confirm-restore", sent.toString());
        assertSays(4, "--confirm-source 10010001 --until 2024-11-26", "--book-date", "2024-11-26");
        assertSays(0, "confirmed", "--confirm-source", "10010001", "--until", "2024-11-26");
        assertSays(0, "nothing is paid again", "--book-date", "2024-11-26");
        node.post("{'op':'day_cut','book_date':'2024-11-28'}");
        final Path merchants = home.resolve("merchants.csv");
        Files.writeString(merchants, Files.readString(merchants).replace("6222020200000001", "6222020200000002"));
        assertSays(4, "--confirm-payee 20010001", "--book-date", "2024-11-27", "--format", "json");
        assertSays(2, "Nothing was confirmed", "--confirm-payee", "20010001", "--bank-account", "6222020200000001");
        assertSays(0, "confirmed", "--confirm-payee", "20010001", "--bank-account", "6222020200000002");
        node.post("{'op':'day_cut','book_date':'2024-11-29'}");
        assertSays(0, "30.00 CNY to 1 merchant", "--book-date", "2024-11-28");
        assertTrue(Files.exists(home.resolve("payouts/payouts-2024-11-28.csv")));
        node.post("{'op':'day_cut','book_date':'2024-12-20','flags':['far_ahead']}");
        assertSays(4, "2024-11-28: if the bank file is still in", "--book-date", "2024-12-19");
    }

    private static void trade(final SuanpanClient client) {
        final List<Command> commands = new ArrayList<>(List.of(Command.dayCut(SUNDAY)));
        LongStream.of(10010001, 10020001, 20010001, 20010002, 20030002, 29090001)
            .forEach(id -> commands.add(Command.openAccount(id).ledger(156).code((int) (id / 10_000))));
        LongStream.of(20010001, 20010002).forEach(id -> commands
            .add(Command.transfer().id(id).debitAccountId(10010001).creditAccountId(id).amount(10_000).ledger(156).code(1)));
        commands.add(Command.dayCut(SUNDAY.plusDays(1)));
        commands.forEach(command -> assertEquals(Outcome.Status.SUCCEEDED, client.execute(command).status()));
    }

    private String answer(final String rows) throws IOException {
        return Files.writeString(home.resolve("answer.csv"), "payout_id,status\n" + rows + "\n").toString();
    }

    private void assertSays(final int exitCode, final String words, final String... options) {
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said, true);
        final int code = new SuanpanCommand(Terminal.NONE, out, out).run(Stream
            .concat(Stream.of("settle", "--plan", home.resolve("plan.conf").toString(), "--node", address), Stream.of(options))
            .toArray(String[]::new));
        assertEquals(exitCode, code, said::toString);
        assertTrue(said.toString().contains(words), said::toString);
    }
}
