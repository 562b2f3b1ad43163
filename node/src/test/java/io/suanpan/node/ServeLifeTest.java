package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.process.SmallDisk;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Life of a node: its start, the processes that it refuses, and its end by request, by a kill or by a full disk. */
class ServeLifeTest {
    private static final int PAYERS = 4;

    @TempDir
    private Path home;

    private ServingNode start() {
        return new ServingNode(home, home.resolve("data"));
    }

    /** Accepted commands are answered before the end, so the next start finds exactly the answered ones. */
    @Test
    @Tag(Campaign.LONG)
    void shouldAnswerWhatItAcceptedWhenItIsAskedToStop() throws Exception {
        final Payers payers = new Payers(PAYERS);
        try (ServingNode node = start()) {
            payers.open(node);
            payers.start(node);
            Await.until("payments", () -> payers.acknowledged() > 2_000);
            assertEquals(0, node.terminate(), node::err);
            payers.join();
            assertTrue(node.err().contains("Shutting down at sequence") && node.err().contains("closed"), node::err);
        }
        try (ServingNode node = start()) {
            assertEquals(payers.acknowledged(), Long.parseLong(FlatJson.of(node.get("/v1/accounts/1").body()).get("debits_posted")));
        }
    }

    @Test
    @Tag(Campaign.SCALED)
    void shouldHaveEverythingAcknowledgedAfterItWasKilled() throws Exception {
        final Payers payers = new Payers(PAYERS);
        try (ServingNode node = start()) {
            payers.open(node);
        }
        for (int kill = 1; kill <= Campaign.size(1, 2); kill++) {
            try (ServingNode node = start()) {
                payers.start(node);
                final long enough = payers.acknowledged() + 1_000;
                Await.until("payments", () -> payers.acknowledged() > enough);
                node.kill();
                payers.join();
            }
        }
        try (ServingNode node = start()) {
            payers.requireEverything(node);
            assertEquals(0, node.terminate(), node::err);
        }
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldRefuseASecondProcessAndNameTheFirst() throws IOException {
        try (ServingNode node = start()) {
            final String data = home.resolve("data").toString();
            final String settings = ServingNode.settings(home).toString();
            final String inUse = "data directory " + data + " is in use by process " + node.pid();
            final Program.Ended serve = new Program(home).run("serve", "--config", settings, "--data", data, "--http", "0");
            assertEquals(1, serve.exitCode());
            assertEquals("suanpan serve: " + inUse, serve.complaint());
            final Program.Ended exec = new Program(home).run("exec", "--config", settings, "--data", data);
            assertEquals(1, exec.exitCode());
            assertEquals("suanpan exec: " + inUse, exec.complaint());
            final Program.Ended verify = new Program(home).run("journal", "verify", "--data", data);
            assertEquals(5, verify.exitCode());
            assertEquals("suanpan journal verify: " + inUse + ": stop it first", verify.complaint());
            assertEquals(200, node.get("/health/ready").statusCode());
        }
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldSayThatThePortIsTakenBeforeItTouchesAnything() throws IOException {
        try (ServingNode node = start()) {
            final Path other = home.resolve("other");
            final Program.Ended refused = new Program(home).run("serve", "--config", ServingNode.settings(home).toString(),
                "--data", other.toString(), "--http", Integer.toString(node.port()));
            assertEquals(1, refused.exitCode());
            assertEquals("suanpan serve: cannot listen at 127.0.0.1:" + node.port() + ": Address already in use. End the process that uses"
                + " the port, or choose another port with --http or http.port", refused.complaint());
            assertFalse(Files.exists(other));
        }
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldRefuseOtherRulesForADirectoryAndTakeItsOwnWhereNoneAreGiven() throws IOException {
        try (ServingNode node = start()) {
            new Payers(0).open(node);
            assertEquals(0, node.terminate());
        }
        final Path other = Files.writeString(home.resolve("other.conf"), ServingNode.SETTINGS + "ledger.retention = 5 s\n");
        final Program.Ended refused = new Program(home).run(
            "serve", "--config", other.toString(), "--data", home.resolve("data").toString(), "--http", "0");
        assertEquals(1, refused.exitCode());
        assertEquals("suanpan serve: the journal was written with retention_s = 0, now 5 is given: the same commands could have other"
            + " outcomes", refused.complaint());
        final Program.Ended silent = new Program(home).input("{\"op\":\"lookup_account\",\"id\":2}")
            .run("exec", "--data", home.resolve("data").toString());
        assertEquals(0, silent.exitCode(), silent::err);
        assertEquals("ok", FlatJson.of(silent.out()).get("result"));
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldStopWhereTheDiskIsFullAndGoOnOnceThereIsRoom() throws IOException {
        final Path mountPoint = Files.createDirectory(home.resolve("disk"));
        final Path data = mountPoint.resolve("data");
        try (SmallDisk disk = SmallDisk.mount(mountPoint, 28 << 20, 8 << 20)) {
            final Payers payers = new Payers(0);
            final String settings = ServingNode.SETTINGS + "node.reserve-free-bytes = 0\n";
            try (ServingNode node = new ServingNode(home, data, settings)) {
                payers.open(node);
                assertStops(payers.payUntilRefused(node, 2_000));
                assertEquals(1, node.exitCode());
                assertTrue(node.err().contains("THE NODE STOPS") && saysNoSpace(node.err(), data), node::err);
            }
            disk.fill();
            final Program.Ended full = new Program(home).input(moreThanReserved()).run(
                "exec", "--config", ServingNode.settings(home).toString(), "--data", data.toString());
            assertEquals(1, full.exitCode(), full::err);
            assertTrue(saysNoSpace(full.err(), data), full::err);
            disk.makeRoom();
            try (ServingNode node = new ServingNode(home, data, settings)) {
                payers.requireAsMuch(node);
                assertEquals(200, node.post("{'op':'open_account','id':3,'ledger':156,'code':1}").statusCode());
                assertEquals(0, node.terminate(), node::err);
            }
        }
    }

    /** The journal or the history can be the first to find the disk full. Both must name their file. */
    private static boolean saysNoSpace(final String log, final Path data) {
        return log.lines().anyMatch(line -> line.contains(data.toString()) && line.toLowerCase(Locale.ROOT).contains("no space left"));
    }

    /** Size of a load that is twice as large as the space that was reserved before the disk was full. */
    private static String moreThanReserved() {
        final StringBuilder lines = new StringBuilder();
        for (long id = 1L << 50; id < (1L << 50) + 65_000; id++) {
            lines.append("{\"op\":\"transfer\",\"id\":\"").append(id)
                .append("\",\"debit_account_id\":1,\"credit_account_id\":2,\"amount\":1,\"ledger\":156,\"code\":1}\n");
        }
        return lines.toString();
    }

    /** Checks the answer of the request that met the fault; null = the connection was closed before. */
    private static void assertStops(final HttpResponse<String> last) {
        if (last != null) {
            final Map<String, String> problem = FlatJson.of(last.body());
            assertTrue(problem.get("detail").contains("disk is full") || last.statusCode() == 503, last::body);
            assertEquals(last.statusCode() == 500 ? "unknown" : "no", problem.get("applied"), last::body);
        }
    }
}
