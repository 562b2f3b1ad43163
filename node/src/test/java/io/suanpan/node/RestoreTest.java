package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.host.OwnCommand;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.node.compose.ClusterConnection;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.replication.member.MemberAddress;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mistakes of an operator, with a standalone node and with a member: an old backup, a wrong directory, and parts of other books. */
@Tag(Campaign.LONG)
class RestoreTest {
    private static final int BATCH = 8_000;
    private static final String BOOKS = "X-Suanpan-Books";

    private final int port = ThreeMembers.freePorts();

    @TempDir
    private Path home;
    private boolean isMember;
    /** State after the last payment before the restore. */
    private String lost;

    private String settings(final String archive) {
        return ServingNode.SETTINGS + "journal.roll-bytes = 1 MiB\ntcp.port = " + port + "\n"
            + (isMember ? "cluster.members = [\"localhost:" + port + "\"]\n" : "")
            + (archive == null ? "" : "journal.archive-to = \"" + home.resolve(archive) + "\"\n");
    }

    private ServingNode serve(final String data) {
        return new ServingNode(home, home.resolve(data), settings("archive"));
    }

    /** Runs a verb. A word that begins with @ is a file of this test. */
    private String run(final int exitCode, final String line) {
        final Program.Ended ended = Program.ask(Stream.of(line.split(" "))
            .map(word -> word.startsWith("@") ? home.resolve(word.substring(1)).toString() : word).toArray(String[]::new));
        assertEquals(exitCode, ended.exitCode(), () -> line + ": " + ended.out() + ended.err());
        return ended.out() + ended.err();
    }

    private static void assertSays(final String text, final String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), () -> part + " is not in: " + text));
    }

    private static String withdrawal(final long id) {
        return "{\"op\":\"transfer\",\"id\":" + id
            + ",\"debit_account_id\":2,\"credit_account_id\":1,\"amount\":400000,\"ledger\":156,\"code\":1}";
    }

    private static Command cent() {
        return Command.transfer().id(UUID.randomUUID()).userData128(UUID.randomUUID()).debitAccountId(1).creditAccountId(3).amount(1)
            .ledger(156).code(1);
    }

    private static HttpResponse<String> post(final ServingNode node, final String query, final String seen, final String body)
        throws IOException {
        return node.send(node.request("/v1/commands" + query).header("Content-Type", "application/json").header(BOOKS, seen)
            .POST(BodyPublishers.ofString(body)));
    }

    private static String at(final ServingNode node) {
        return " --node 127.0.0.1:" + node.port();
    }

    @ParameterizedTest(name = "member: {0}")
    @ValueSource(booleans = {false, true})
    void shouldLoseNoMoneyInSilence(final boolean member) throws IOException {
        isMember = member;
        try (SuanpanClient client = SuanpanClient.connect("127.0.0.1:" + port).within(Duration.ofSeconds(Await.DEADLINE_S));
            ClusterConnection direct = !member ? null
                : new ClusterConnection(NodeSettings.parse(settings(null)), MemberAddress.parse("localhost:" + port, port))) {
            payAroundABackup(client, direct);
            restore("early");
            stopClientsAndRefusePayments(client, direct);
        }
        replayAndOpen();
        refuseOtherBooks();
    }

    private void payAroundABackup(final SuanpanClient client, final ClusterConnection direct) throws IOException {
        try (ServingNode node = serve("data")) {
            assertEquals(Outcome.Status.SUCCEEDED, client.execute(Command.openAccount(1).ledger(156).code(1)).status());
            node.post("[{'op':'open_account','id':2,'ledger':156,'code':1,'flags':['debits_must_not_exceed_credits']},"
                + "{'op':'open_account','id':3,'ledger':156,'code':1},"
                + "{'op':'transfer','id':1,'debit_account_id':1,'credit_account_id':2,'amount':800000,'ledger':156,'code':1}]");
            backUp(node);
            assertSays(node.post(withdrawal(2)).body(), "\"ok\"");
            for (int i = 0; i < 4; i++) { // the journal closes a file
                final Batch batch = new Batch();
                IntStream.range(0, BATCH).forEach(unused -> batch.add(cent()));
                client.execute(batch);
            }
            lost = post(node, "", client.seen(), withdrawal(3)).headers().firstValue(BOOKS).orElseThrow();
            assertEquals(FlatJson.of(node.get("/v1/books").body()).get("identity"), client.seen().split("-", -1)[0]);
            assertTrue(direct == null || read(direct).join() != null);
            assertEquals(0, node.terminate());
        }
        assertSays(run(0, "journal archive --all-closed --keep --data @data --to @archive"), "archived");
    }

    private static CompletableFuture<Result> read(final ClusterConnection direct) {
        return OwnCommand.send(direct.client(), io.suanpan.engine.command.Command.of(Operation.LOOKUP_ACCOUNT).id(2).build());
    }

    private void backUp(final ServingNode node) {
        if (!isMember) {
            run(0, "snapshot" + at(node));
            run(0, "backup --config @suanpan.conf --data @data --to @backup");
            return;
        }
        run(0, "cluster snapshot --nodes 127.0.0.1:" + node.port());
        assertEquals(0, copy(node).exitCode());
    }

    private Program.Ended copy(final ServingNode node) {
        return new Program(home).run("cluster", "backup", "--once", "--from", "localhost:" + port, "--at", "localhost:" + (port + 10),
            "--nodes", "127.0.0.1:" + node.port(), "--to", home.resolve("backup").toString());
    }

    private void restore(final String to) throws IOException {
        if (isMember) {
            run(0, "cluster seed --config @suanpan.conf --from @backup --to @" + to);
        } else {
            copy("backup", to);
        }
    }

    private void copy(final String from, final String to) throws IOException {
        try (Stream<Path> files = Files.walk(home.resolve(from))) {
            for (final Path file : files.toList()) {
                Files.copy(file, home.resolve(to).resolve(home.resolve(from).relativize(file)));
            }
        }
    }

    private void stopClientsAndRefusePayments(final SuanpanClient client, final ClusterConnection direct) throws IOException {
        try (ServingNode node = serve("early")) {
            Await.until("the node says that it is closed", () -> node.err().contains("THE LEDGER IS READ-ONLY after recovery"));
            assertSays(node.get("/v1/accounts/2").body(), "\"available\":800000");
            assertSays(node.get("/health/ready").body(), "\"closed\":true");
            assertSays(node.post(withdrawal(4)).body(), "read_only", "after recovery");
            assertSays(node.post("{'op':'day_cut','book_date':'2020-01-01'}").body(), "read_only");
            assertSays(post(node, "", lost, withdrawal(4)).body(), "books_gone_back");
            assertSays(node.send(node.request("/v1/accounts/2").header(BOOKS, lost)).body(), "books_gone_back");
            assertEquals(400, post(node, "", "yesterday", withdrawal(4)).statusCode());

            final Outcome stopped = client.execute(cent());
            assertEquals(Outcome.Status.UNKNOWN, stopped.status());
            assertSays(stopped.text(), "have gone back", client.stopReason());
            if (direct != null) {
                Await.until("the cluster client stops", () -> direct.client().status().fault() != null);
                assertSays(direct.client().status().fault().getMessage(), "have gone back");
                Files.writeString(home.resolve("script"), withdrawal(4));
                assertSays(new Program(home).run("exec", "--cluster", "localhost:" + port, home.resolve("script").toString()).err(),
                    "closed");
            }
            assertEquals(1, node.metric("suanpan_books_closed"));
            assertTrue(node.metric("suanpan_books_mismatches_total{reason=\"gone_back\"}") >= (isMember ? 4 : 3));
            assertSays(run(0, "restore status" + at(node)), "All that happened after", "restore replay", "A client has seen");
            assertSays(run(1, "restore open" + at(node)), "--without-archive");
            assertEquals(0, node.terminate());
        }
    }

    /** A standalone node replays its archive also after a start. A member is seeded again. */
    private void replayAndOpen() throws IOException {
        final String data = isMember ? "late" : "early";
        if (isMember) {
            assertSays(run(1, "restore replay --config @suanpan.conf --data @early"), "seed each of them again");
            restore(data);
        }
        assertSays(run(0, "restore replay --config @suanpan.conf --data @" + data), "replayed sequence");
        assertSays(run(0, "restore replay --config @suanpan.conf --data @" + data), "has nothing");
        try (ServingNode node = serve(data)) {
            assertSays(node.get("/v1/accounts/2?consistency=linearizable").body(), "\"available\":400000");
            assertSays(node.post(withdrawal(4)).body(), "read_only");
            assertSays(post(node, "?resend=true", "0-0-0", "[" + withdrawal(2) + "," + withdrawal(3) + "]").body(),
                "\"id\":2,\"result\":\"exists\"", "\"id\":3,\"result\":\"ok\"");
            final String epoch = FlatJson.of(run(0, "restore open" + at(node))).get("epoch");
            assertSays(node.post(withdrawal(4)).body(), "exceeds_credits");
            assertSays(post(node, "", lost, withdrawal(5)).body(), "books_gone_back");

            assertNotEquals(epoch, FlatJson.of(run(0, "restore close" + at(node))).get("epoch"));
            assertSays(node.post(withdrawal(5)).body(), "read_only");
            assertSays(run(0, "restore open" + at(node)), "opened", "\"closed\":false");
            assertTrue(!isMember || copy(node).err().contains("is from before the restore"));
            assertEquals(0, node.terminate());
        }
        assertFalse(RestoreMark.exists(home.resolve(data)));
        assertSays(run(0, "journal verify --data @" + data), "valid");
        assertSays(run(0, "journal archive --all-closed --keep --data @" + data + " --to @archive"), "archived");
    }

    private void refuseOtherBooks() throws IOException {
        try (ServingNode node = new ServingNode(home, home.resolve("empty"), settings(null));
            SuanpanClient client = SuanpanClient.connect("127.0.0.1:" + port).within(Duration.ofSeconds(Await.DEADLINE_S))) {
            assertEquals(Outcome.Status.SUCCEEDED, client.execute(Command.openAccount(1).ledger(156).code(1)).status());
            assertNull(client.stopReason());
            client.expect(lost);
            assertSays(client.execute(cent()).text(), "foreign", lost.split("-", -1)[0]);
            assertSays(post(node, "", lost, withdrawal(5)).body(), "foreign_books");
            assertEquals(0, node.terminate());
        }
        Files.writeString(home.resolve("suanpan.conf"), settings("archive"));
        Files.writeString(home.resolve("keys.conf"), settings(null) + "keys.file = \"" + home.resolve("missing") + "\"");
        assertSays(run(2, "serve --http 0 --config @keys.conf --data @data"), "keys.file", "does not exist");
        assertSays(run(1, "serve --http 0 --config @suanpan.conf --data @empty"), "archive belongs to other books");
        assertSays(run(1, "restore replay --config @suanpan.conf --data @empty"), "archive belongs to other books");
        assertSays(run(1, "journal dump --data @empty --archive @archive"), "archive belongs to other books");
        if (!isMember) {
            assertSays(run(1, "serve --http 0 --config @suanpan.conf --data @wrong"), "has no journal");
        }
        exchange("history");
        assertSays(new Program(home).run("serve", "--http", "0", "--config", home.resolve("suanpan.conf").toString(), "--data",
            home.resolve("data").toString()).err(), "history: it belongs to other books");
        exchange("history");
        exchange("journal");
        assertSays(run(1, "serve --http 0 --config @suanpan.conf --data @data"), "belongs to other books");
    }

    private void exchange(final String part) throws IOException {
        Files.move(home.resolve("data").resolve(part), home.resolve(part));
        Files.move(home.resolve("empty").resolve(part), home.resolve("data").resolve(part));
        Files.move(home.resolve(part), home.resolve("empty").resolve(part));
    }
}
