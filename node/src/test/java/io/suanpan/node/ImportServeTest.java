package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Account;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.cli.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code import} as the shell sees it, on a real node: the file of docs/operate/import.md, and a large one while processes are killed. */
@Tag(Campaign.LONG)
class ImportServeTest {
    private static final int WALLETS = Campaign.size(30_000, 30_000);
    private static final long FIRST = 100_000_000;
    private static final String SETTINGS = ServingNode.SETTINGS + "tcp.port = 0, ledger.accounts = " + (WALLETS + 10) + "\n";

    @TempDir
    private Path home;
    private String url;
    /** Null = the option is left out. */
    private Long total;

    @Test
    void shouldImportOnceThroughKills() throws IOException, InterruptedException {
        final long before;
        try (ServingNode node = new ServingNode(home, home.resolve("data"), SETTINGS);
            SuanpanClient client = SuanpanClient.connect(tcp(node)).within(Duration.ofMinutes(1))) {
            url = "http://127.0.0.1:" + node.port();
            importThePage(node);
            before = given(client);
            total = LongStream.range(0, WALLETS).sum();
            write(LongStream.range(0, WALLETS));
            final Process killed = Program.process(arguments()).redirectErrorStream(true).redirectOutput(home.resolve("out").toFile())
                .start();
            try {
                Await.until("the import books", () -> given(client) > before || !killed.isAlive());
            } finally {
                killed.destroyForcibly().waitFor();
            }
            final long middle = given(client);
            assertTrue(middle > before);
            final CompletableFuture<String> orphan = CompletableFuture.supplyAsync(() -> run("--wait", "2"), Thread::startVirtualThread);
            Await.until("the import books on", () -> given(client) > middle || orphan.isDone());
            node.kill();
            assertTrue(orphan.join().matches("(?s)0 .*|1 .*(repeat the import|127.0.0.1).*"), orphan.join());
        }
        try (ServingNode node = new ServingNode(home, home.resolve("data"), SETTINGS);
            SuanpanClient client = SuanpanClient.connect(tcp(node)).within(Duration.ofMinutes(1))) {
            url = "http://127.0.0.1:" + node.port();
            write(LongStream.range(0, WALLETS).map(i -> WALLETS - 1 - i));
            final CompletableFuture<String> twin = CompletableFuture.supplyAsync(() -> run("--format", "json"), Thread::startVirtualThread);
            final String all = "\"equal\":" + WALLETS + ",\"moved\":0,\"kept\":0,\"differences\":0";
            assertSays(0, all, "--format", "json");
            assertTrue(twin.join().startsWith("0 ") && twin.join().contains(all), twin.join());
            assertEquals(before + total, given(client));
        }
    }

    private void importThePage(final ServingNode node) throws IOException {
        final String[] blocks = Files.readString(Path.of("../docs/operate/import.md")).split("```\n", -1);
        Files.writeString(home.resolve("wallets.csv"), blocks[1]);
        assertSays(2, "--total: is missing");
        assertSays(0, "would book 3", "--dry-run");
        total = 164_940L;
        Files.writeString(home.resolve("wallets.csv"), blocks[1] + "20040001,1,0,\n20040009,12.50,0,\n");
        assertEquals("2 " + blocks[5], run().replace(home + "/", ""));
        assertSays(2, "{\"line\":5,\"fault\":\"account 20040001 is also in line 2", "--format", "json");
        Files.writeString(home.resolve("wallets.csv"), "account_id,balance,备注\n7,九,\n");
        assertSays(2, "\\u4e5d", "--format", "json");
        assertSays(2, "\"ignored_columns\":[\"\\u5907\\u6ce8\"]", "--format", "json");
        Files.writeString(home.resolve("wallets.csv"), blocks[1]);
        assertSays(2, "has 2, not 3", "--decimals", "3");
        assertSays(0, "would book 3", "--dry-run");
        assertEquals("0 " + blocks[3].substring(blocks[3].indexOf('\n') + 1), run());
        node.post("{'op':'transfer','id':1,'debit_account_id':20040001,'credit_account_id':20040002,'amount':5,'ledger':156,'code':1}");
        final String http = url;
        for (final String address : new String[] {tcp(node), "127.0.0.1:" + node.port()}) {
            url = address;
            assertSays(0, "booked 0 with 0. Compared: 1 equal, 2 moved since");
            final StringWriter said = new StringWriter();
            final PrintWriter out = new PrintWriter(said, true);
            assertEquals(0, new SuanpanCommand(Terminal.NONE, out, out).run("accounts", "--code", "2004", "--node", address),
                said::toString);
            assertTrue(said.toString().contains("20040001"), said::toString);
        }
        url = http;
    }

    private void write(final LongStream indexes) throws IOException {
        Files.writeString(home.resolve("wallets.csv"),
            indexes.mapToObj(i -> (FIRST + i) + "," + i).collect(Collectors.joining("\n", "account_id,balance\n", "\n")));
    }

    private static String tcp(final ServingNode node) {
        return node.out().replaceFirst("(?s).*tcp port +(\\S+).*", "$1");
    }

    private static long given(final SuanpanClient client) {
        return client.execute(Account.read(1)).debitsPosted();
    }

    private String[] arguments(final String... options) {
        final Stream<String> stated = total == null ? Stream.of(options) : Stream.concat(Stream.of("--total=" + total), Stream.of(options));
        return Stream.concat(Stream.of("import", "--node", url, "--ledger", "156", "--code", "2004", "--against", "1",
            home.resolve("wallets.csv").toString()), stated).toArray(String[]::new);
    }

    /** Exit code and all output, without the lines about waiting. */
    private String run(final String... options) {
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said, true);
        return new SuanpanCommand(Terminal.NONE, out, out).run(arguments(options)) + " "
            + said.toString().replaceAll("waiting for .*\n", "");
    }

    private void assertSays(final int exitCode, final String words, final String... options) {
        final String said = run(options);
        assertTrue(said.startsWith(exitCode + " ") && said.contains(words), said);
    }
}
