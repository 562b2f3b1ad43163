package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Maintenance of a cluster of real processes: the log is purged, all members are killed and restarted, and a leader
 * steps down under load.
 */
class ClusterUpkeepTest {
    private static final int BASE_PORT = 26_600;
    private static final int MEMBERS = 3;
    private static final int SEGMENT_BYTES = 16 << 20;
    /** Payments with {@link #longReference}: each takes a little more than 110 bytes of the log. */
    private static final int MORE_THAN_A_LOG_FILE = SEGMENT_BYTES / 110;
    private static final int MORE_THAN_THE_MEMORY_HAS = 350_000;
    private static final int COPY_PORT = BASE_PORT + 40;
    private static final String ADDRESSES = "localhost:26600,localhost:26610,localhost:26620";
    private static final Pattern STARTED = Pattern.compile("member \\d   http://127\\.0\\.0\\.1:.*, pid (\\d+), settings");
    private static final Pattern LISTENS = Pattern.compile("member (\\d) \\| listening at (http://127\\.0\\.0\\.1:\\d+)");

    private static final Pattern STANDBY = Pattern.compile("standby at (http://127\\.0\\.0\\.1:\\d+)");

    private final List<ProcessHandle> members = new ArrayList<>();
    @TempDir
    private Path home;
    private Path out;
    private Process start;
    private Process standby;
    private Path standbySaid;
    private int nextId = 1;
    private String moreSettings = "";
    private List<String> options = List.of();

    private void start() throws IOException {
        start(() -> {});
    }

    private void start(final Runnable beforeReady) throws IOException {
        out = Files.createTempFile(home, "out", "");
        final Path settings = Files.writeString(home.resolve("common.conf"), ServingNode.SETTINGS + """
            http.port = 0
            cluster { segment-bytes = %d, snapshot.keep = 1, purge = false, client.deadline = 25 s }
            """.formatted(SEGMENT_BYTES) + moreSettings);
        start = Program
            .process(options, "cluster", "start", "--local", Integer.toString(MEMBERS), "--config", settings.toString(), "--data",
                home.resolve("data").toString(), "--base-port", Integer.toString(BASE_PORT), "--timeouts", "patient")
            .redirectOutput(out.toFile()).redirectErrorStream(true).start();
        beforeReady.run();
        Await.until("the cluster is ready", () -> said().contains("the cluster is ready") || !start.isAlive());
        members.clear();
        final Matcher started = STARTED.matcher(said());
        while (started.find()) {
            ProcessHandle.of(Long.parseLong(started.group(1))).ifPresent(members::add);
        }
        assertEquals(MEMBERS, members.size(), this::said);
    }

    @AfterEach
    void end() {
        kill();
        for (int member = 0; member <= (COPY_PORT - BASE_PORT) / 10; member++) {
            IoUtil.delete(new File("/dev/shm/suanpan-" + System.getProperty("user.name") + '-' + (BASE_PORT + 10 * member)), true);
        }
    }

    private void kill() {
        members.forEach(ProcessHandle::destroyForcibly);
        start.destroyForcibly();
        if (standby != null) {
            standby.destroyForcibly();
        }
        Await.until("all are dead",
            () -> !start.isAlive() && (standby == null || !standby.isAlive()) && members.stream().noneMatch(ProcessHandle::isAlive));
    }

    private String said() {
        return said(out);
    }

    private static String said(final Path file) {
        try {
            return Files.readString(file);
        } catch (final IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** HTTP address of each member, in the order of their ids. */
    private String nodes() {
        return String.join(",", addresses());
    }

    private List<String> addresses() {
        final String[] nodes = new String[MEMBERS];
        final Matcher listens = LISTENS.matcher(said());
        while (listens.find()) {
            nodes[Integer.parseInt(listens.group(1))] = listens.group(2);
        }
        return Arrays.asList(nodes);
    }

    private Program.Ended verb(final String verb) {
        return Program.ask("cluster", verb, "--nodes", nodes());
    }

    private String exec(final String script) {
        final Program.Ended ended = new Program(home).input(script).run("exec", "--cluster", ADDRESSES);
        assertEquals(0, ended.exitCode(), ended::err);
        return ended.out();
    }

    /** Opens two accounts and pays up to an id. */
    private String payments(final int lastId, final IntFunction<String> moreMembers) {
        final StringBuilder script = new StringBuilder("""
            [{"op":"open_account","id":1,"ledger":156,"code":1},{"op":"open_account","id":2,"ledger":156,"code":1}]
            """);
        while (nextId <= lastId) {
            script.append('[');
            for (int i = 0; i < 4_000; i++, nextId++) {
                script.append(i == 0 ? "" : ",").append("{\"op\":\"transfer\",\"id\":").append(nextId).append(moreMembers.apply(nextId))
                    .append(",\"debit_account_id\":1,\"credit_account_id\":2,\"amount\":1,\"ledger\":156,\"code\":1}");
            }
            script.append("]\n");
        }
        return script.toString();
    }

    /** It differs from the one before in each byte, so the log cannot pack it. */
    private static String longReference(final int id) {
        return ",\"reference\":\"" + Character.toString('a' + id % 26).repeat(100) + '"';
    }

    private long firstLogFiles() {
        return IntStream.range(0, MEMBERS).filter(id -> Files.exists(home.resolve("data/member-" + id + "/archive/0-0.rec"))).count();
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldComeBackFromWhatAPurgeHasLeftAndChangeItsLeader() throws Exception {
        start();
        assertTrue(exec(payments(MORE_THAN_A_LOG_FILE, ClusterUpkeepTest::longReference)).contains("\"result\":\"ok\""));
        final Program.Ended early = verb("purge");
        assertEquals(
            "suanpan cluster purge: the log was not purged: there are fewer snapshots than cluster.snapshot.keep (1), so the whole log is needed",
            early.complaint());
        final Program.Ended snapshot = verb("snapshot");
        assertTrue(snapshot.out().startsWith("snapshot taken in "), () -> snapshot.out() + snapshot.err());
        assertEquals(MEMBERS, firstLogFiles());
        final Program.Ended purged = verb("purge");
        assertEquals("log files that the leader has deleted: 1\n" + String.join("\n", List.of("member 0: the log begins at 16,777,216",
            "member 1: the log begins at 16,777,216", "member 2: the log begins at 16,777,216")) + "\n", purged.out(), purged::err);
        Await.until("the first file of each member is gone", () -> firstLogFiles() == 0);
        assertTrue(exec("{\"op\":\"transfer\",\"id\":" + nextId
            + ",\"debit_account_id\":1,\"credit_account_id\":2,\"amount\":1,\"ledger\":156,\"code\":1}\n").contains("\"result\":\"ok\""));
        kill();

        start();
        final Map<String, String> account = FlatJson.of(exec("{\"op\":\"lookup_account\",\"id\":2}\n"));
        assertEquals(Integer.toString(nextId), account.get("credits_posted"));
        Await.until("all have the same books", () -> verb("status").exitCode() == 0);
        stepDownUnderLoad();
    }

    /** The tables of all members grow while a client pays. Then all are killed, read it in their logs, and grow by their settings. */
    @Test
    @Tag(Campaign.LONG)
    void shouldEnlargeItsTablesUnderLoad() throws Exception {
        // Members must know one another's port.
        moreSettings = "ledger.accounts = 10000\nhttp.port = " + (BASE_PORT + 90) + '\n';
        options = List.of("-Xmx2200m");
        start();
        exec(payments(1, id -> ""));
        final Payer payer = new Payer(URI.create(addresses().get(0) + "/v1/commands"), nextId);
        final Thread thread = new Thread(payer, "test-payer");
        thread.start();
        Await.until("the client pays", () -> payer.paid.get() > 100);
        final Program.Ended refused = Program.ask("grow", "--accounts", "60000000", "--node", addresses().get(1));
        assertTrue(refused.out().contains("\"reason\":\"memory: "), () -> refused.out() + refused.err());
        final Program.Ended grown = Program.ask("grow", "--accounts", "1000000", "--wait", "600", "--node",
            addresses().get(1));
        assertEquals(0, grown.exitCode(), () -> grown.out() + grown.err() + said());
        awaitSizes();
        final int before = payer.paid.get();
        Await.until("the client pays on", () -> payer.paid.get() > before + 100);
        payer.isToEnd = true;
        thread.join();
        Await.until("all have the same books", () -> verb("status").exitCode() == 0);
        kill();

        moreSettings += "ledger.holds = 7000\n";
        start();
        for (final String node : addresses()) {
            Await.until("member " + node + " has more holds", () -> "7000".equals(get(URI.create(node + "/v1/sizes")).get("holds")));
        }
        final Map<String, String> account = FlatJson.of(exec("{\"op\":\"lookup_account\",\"id\":2}\n"));
        assertEquals(Integer.toString(nextId - 1 + payer.paid.get()), account.get("credits_posted"));
        awaitSizes();
        Await.until("all have the same books", () -> verb("status").exitCode() == 0);
    }

    private void awaitSizes() {
        for (final String node : addresses()) {
            Await.until("member " + node + " has large tables",
                () -> "1000000".equals(get(URI.create(node + "/v1/sizes")).get("accounts")));
        }
    }

    /**
     * Payments leave the memory, and their log is purged. Then the leader is killed, and after that all members. One is made
     * anew from a backup, and one rebuilds its history.
     */
    @Test
    @Tag(Campaign.LONG)
    void shouldRefundOldPaymentsAfterKills() throws Exception {
        moreSettings = "ledger { transfers = 2000, closings = 1000, velocities = 1000 }\n";
        start();
        exec(payments(MORE_THAN_THE_MEMORY_HAS, id -> id > MORE_THAN_THE_MEMORY_HAS - MORE_THAN_A_LOG_FILE ? longReference(id) : ""));
        assertTrue(verb("snapshot").out().startsWith("snapshot taken in "));
        assertEquals(0, verb("purge").exitCode());
        Await.until("the first file of each member is gone", () -> firstLogFiles() == 0);
        final Path backup = home.resolve("backup");
        backUp(backup);
        startStandby();
        awaitStandby("This node has fetched the books");
        assertEquals("exists", result("{\"op\":\"transfer\",\"id\":1,\"debit_account_id\":1,\"credit_account_id\":2,\"amount\":1,"
            + "\"ledger\":156,\"code\":1}"));
        final Program.Ended status = Program.ask("cluster", "status", "--format", "json", "--nodes", nodes());
        final Map<String, String> report = FlatJson.of(status.out());
        for (int node = 0; node < MEMBERS; node++) {
            if ("leader".equals(report.get("nodes." + node + ".role"))) {
                members.get(node).destroyForcibly();
            }
        }
        assertEquals("ok", result(refund(10_000_001, 1)));
        awaitSameBooks();
        kill();

        seed(MEMBERS - 1, backup);
        IoUtil.delete(home.resolve("data/member-0/history").toFile(), false);
        assertTrue(rebuild().out().startsWith("rebuilt: "));
        start(() -> {
            Await.until("all listen", () -> !addresses().contains(null));
            assertEquals(0, verb("forget-standbys").exitCode());
        });
        assertTrue(rebuild().complaint().endsWith("Stop this member first; the others continue without it"));
        assertEquals("exists", result(refund(10_000_001, 1)));
        assertEquals("exceeds_original_amount", result(refund(10_000_002, 1)));
        assertEquals("ok", result(refund(10_000_003, 2)));
        assertWholeStatement();
        Await.until("all have the same books", () -> verb("status").exitCode() == 0);
    }

    private Program.Ended rebuild() {
        return new Program(home).run("history", "rebuild", "--data", home.resolve("data/member-0").toString(), "--config",
            home.resolve("common.conf").toString());
    }

    /** A script sees the first payments, which only the history has. The lines after them get their own answers. */
    private void assertWholeStatement() {
        final List<String> lines = exec("""
            {"op":"account_transfers","account_id":1,"limit":3}
            {"op":"lookup_account","id":2}
            """.repeat(100)).lines().toList();
        assertEquals(200, lines.size());
        for (int i = 0; i < lines.size(); i += 2) {
            assertFalse(lines.get(i).contains("truncated_at"), lines.get(i));
            assertEquals("3", FlatJson.of(lines.get(i)).get("transfers.2.id"), lines.get(i));
            assertEquals("2", FlatJson.of(lines.get(i + 1)).get("id"));
        }
    }

    /** Begins a standby that can get neither the purged log nor old records from it. */
    private void startStandby() throws IOException {
        standbySaid = Files.createTempFile(home, "standby", "");
        standby = Program.process("standby", "--from", ADDRESSES, "--at", "localhost:" + COPY_PORT, "--nodes", nodes(), "--data",
            home.resolve("standby").toString(), "--config", home.resolve("common.conf").toString())
            .redirectOutput(standbySaid.toFile()).redirectErrorStream(true).start();
    }

    private void awaitStandby(final String text) {
        Await.until("the standby says: " + text, () -> said(standbySaid).contains(text) || !standby.isAlive());
        assertTrue(standby.isAlive(), () -> said(standbySaid));
    }

    private void backUp(final Path backup) {
        final Program.Ended copied = new Program(home).run("cluster", "backup", "--from", ADDRESSES, "--at", "localhost:" + COPY_PORT,
            "--nodes", nodes(), "--to", backup.toString(), "--once", "--config", home.resolve("common.conf").toString());
        assertEquals(0, copied.exitCode(), () -> copied.out() + copied.err());
        assertTrue(copied.out().contains("history of the snapshot at "), copied::out);
    }

    /** A member has lost its disk. */
    private void seed(final int lost, final Path backup) {
        final Path to = home.resolve("data/member-" + lost);
        IoUtil.delete(to.toFile(), false);
        final Program.Ended seeded = new Program(home).run("cluster", "seed", "--from", backup.toString(), "--to", to.toString(),
            "--config", home.resolve("common.conf").toString());
        assertEquals(0, seeded.exitCode(), seeded::err);
    }

    /** The standby has read the refunded payment in its own history. */
    private void awaitSameBooks() throws IOException {
        final Matcher address = STANDBY.matcher(said(standbySaid));
        assertTrue(address.find(), () -> said(standbySaid));
        final URI status = URI.create(address.group(1) + "/v1/standby");
        Await.until("the standby has the members' books", () -> {
            final Program.Ended members = Program.ask("cluster", "status", "--format", "json", "--nodes", nodes());
            final Map<String, String> report = FlatJson.of(members.out());
            final Map<String, String> copy = get(status);
            return report.entrySet().stream().anyMatch(
                value -> value.getKey().endsWith(".digest") && value.getValue().equals(copy.get("digest")));
        });
    }

    private static Map<String, String> get(final URI uri) {
        try {
            return FlatJson.of(HttpClient.newHttpClient().send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()).body());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        } catch (final InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private String result(final String command) {
        return FlatJson.of(exec(command + '\n')).get("result");
    }

    private static String refund(final long id, final long original) {
        return "{\"op\":\"refund\",\"id\":" + id + ",\"original_id\":" + original + ",\"amount\":1}";
    }

    private void stepDownUnderLoad() throws Exception {
        final Program.Ended status = Program.ask("cluster", "status", "--format", "json", "--nodes", nodes());
        final Map<String, String> report = FlatJson.of(status.out());
        final int follower = "leader".equals(report.get("nodes.0.role")) ? 1 : 0;
        final Payer payer = new Payer(URI.create(report.get("nodes." + follower + ".node") + "/v1/commands"), nextId + 1);
        final Thread thread = new Thread(payer, "test-payer");
        thread.start();
        final Program.Ended stepped = verb("step-down");
        payer.isToEnd = true;
        thread.join();
        assertTrue(
            stepped.out()
                .matches("member \\d is the leader of term \\d+, after \\d+ ms\nmember \\d is back as a follower, after \\d+ ms\n"),
            () -> stepped.out() + stepped.err() + said());
        assertEquals(1, ledgersIn(members.get(Integer.parseInt(stepped.out().replaceAll("(?s).*member (\\d) is back.*", "$1")))));
        System.out.printf("step-down: %d payments, longest wait for one %d ms; %s", payer.paid.get(), payer.longestMs, stepped.out());
        final Map<String, String> account = FlatJson.of(exec("{\"op\":\"lookup_account\",\"id\":2}\n"));
        assertTrue(payer.paid.get() > 0);
        assertEquals(Integer.toString(nextId + payer.paid.get()), account.get("credits_posted"));
        Await.until("all have the same books", () -> verb("status").exitCode() == 0);
    }

    /** Counts the ledgers that are still reachable in a process. */
    private static int ledgersIn(final ProcessHandle member) throws IOException {
        final Process jcmd = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
            Long.toString(member.pid()), "GC.class_histogram").redirectErrorStream(true).start();
        final String classes = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        final Matcher row = Pattern.compile("(\\d+) +\\d+ +" + Ledger.class.getName() + "\\s").matcher(classes);
        assertTrue(row.find(), classes);
        return Integer.parseInt(row.group(1));
    }

    /** Client that pays 1 repeatedly through one member, and repeats each payment until it is acknowledged. */
    private static final class Payer implements Runnable {
        private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        private final URI door;
        private final int firstId;
        private final AtomicInteger paid = new AtomicInteger();
        private long longestMs;
        private volatile boolean isToEnd;

        Payer(final URI door, final int firstId) {
            this.door = door;
            this.firstId = firstId;
        }

        @Override
        public void run() {
            while (!isToEnd) {
                final long startNs = System.nanoTime();
                while (!pay(firstId + paid.get())) {
                    Thread.onSpinWait();
                }
                paid.incrementAndGet();
                longestMs = Math.max(longestMs, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
            }
        }

        private boolean pay(final int id) {
            try {
                final HttpResponse<String> response = client.send(HttpRequest.newBuilder(door).header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString("{\"op\":\"transfer\",\"id\":" + id
                        + ",\"debit_account_id\":1,\"credit_account_id\":2,\"amount\":1,\"ledger\":156,\"code\":1}"))
                    .build(),
                    BodyHandlers.ofString());
                return response.body().contains("\"result\":\"ok\"") || response.body().contains("\"result\":\"exists\"");
            } catch (final IOException e) {
                return false;
            } catch (final InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
