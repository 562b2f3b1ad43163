package io.suanpan.node;

import static io.suanpan.node.NightShift.payment;
import static io.suanpan.node.NightShift.send;
import static io.suanpan.node.NightShift.until;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.process.SmallDisk;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.file.CycleFiles;
import io.suanpan.node.logs.JsonLog;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.standalone.notes.FeedNote;
import io.suanpan.standalone.notes.FeedNotes;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Alerts and dashboard in a real Prometheus. It watches a standalone node ("single"), a cluster with a standby ("three"), and a
 * node that is broken from its start ("broken").
 */
class AlertsTest {
    private static final int MIB = 1 << 20;
    private static final String SINGLE = "single";
    private static final String THREE = "three";

    private final ArrayDeque<AutoCloseable> open = new ArrayDeque<>();
    private final Set<String> fired = new TreeSet<>();
    @TempDir
    private Path home;
    private Path data;
    private SmallDisk disk;
    private ServingNode single;
    private ThreeMembers three;
    private int standbyPort;
    private RealPrometheus prometheus;

    @AfterEach
    void close() {
        CloseHelper.closeAll(open);
    }

    @Test
    void shouldHaveASectionOfTheRunbookForEachAlert() throws IOException {
        assertEquals(alerts(), all("### (Suanpan\\w+)", read("docs/operate/monitor.md")));
        assertEquals(alerts().stream().map(alert -> "docs/operate/monitor.md#" + alert.toLowerCase(Locale.ROOT)).toList(),
            all("runbook: (.*)", read("ops/alerts.yml")));
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldWaitWithTheAlertsOfTheNights() throws IOException {
        assumeTrue(RealPrometheus.isInstalled(), "this needs prometheus and promtool");
        assertTrue(RealPrometheus.promtool("test", "", "rules", "../ops/alerts-test.yml").contains("SUCCESS"));
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0, 1", "1, 0, 0, 0", "0, 1, 0, 0", "0, 0, 1, 0"})
    @Tag(Campaign.LONG)
    void shouldShowWhetherAReadyNodeAcceptsPayments(final int diskFull, final int closed, final int standby, final int shown)
        throws IOException {
        assumeTrue(RealPrometheus.isInstalled(), "this needs prometheus and promtool");
        final String tile = FlatJson.of(read("ops/grafana/suanpan.json")).values().stream()
            .filter(value -> value != null && value.contains("suanpan_read_only")).findFirst().orElseThrow();
        final Path test = Files.writeString(home.resolve("tile.yml"), """
            tests:
              - interval: 1m
                input_series:
                  - {series: 'suanpan_ready{cluster="a"}', values: 1}
                  - {series: 'suanpan_read_only{cluster="a"}', values: %s}
                  - {series: 'suanpan_books_closed{cluster="a"}', values: %s}
                  - {series: 'suanpan_role{cluster="a",role="standby"}', values: %s}
                promql_expr_test: [{expr: '%s', eval_time: 0m, exp_samples: [{labels: '{}', value: %s}]}]
            """.formatted(diskFull, closed, standby, tile.replace("$cluster", "a"), shown));
        assertTrue(RealPrometheus.promtool("test", "", "rules", test.toString()).contains("SUCCESS"));
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldRaiseEveryAlert() throws Exception {
        assumeTrue(RealPrometheus.isInstalled(), "this needs prometheus and promtool");
        RealPrometheus.check("", "config", "../ops/prometheus.yml");
        start();
        requireCounts();
        requireDocumentedMetrics();
        requireJsonLog();
        for (final Map.Entry<String, String> member : FlatJson.of(read("ops/grafana/suanpan.json")).entrySet()) {
            if (member.getKey().endsWith(".expr")) {
                final String query = member.getValue().replace("$__rate_interval", "1m");
                until(query,
                    () -> prometheus.finds(query.replace("$cluster", SINGLE)) || prometheus.finds(query.replace("$cluster", THREE)));
            }
        }
        for (final String alert : List.of("HistoryDamaged", "ClockWrong", "CertificateExpires", "Insecure")) {
            awaitFiring(alert, "broken");
            assertFalse(isFiring(alert, SINGLE), alert);
        }
        until("the standby is well", () -> !isFiring("StandbyBehind", THREE));
        breakTasks();
        breakNode();
        breakCluster();
        // alerts-test.yml raises them
        fired.addAll(List.of("SuanpanRestarting", "SuanpanLogCut", "SuanpanNoneReady", "SuanpanArchiveLags", "SuanpanMemberBehind",
            "SuanpanDayCutsDiffer", "SuanpanIndexOutgrowsMemory", "SuanpanIndexLags", "SuanpanLeaderGaveWay", "SuanpanStandbySilent",
            "SuanpanLostSiteMayPay"));
        assertEquals(new TreeSet<>(alerts()), fired);
    }

    private void start() throws Exception {
        data = Files.createDirectory(home.resolve("disk")).resolve("data");
        disk = opened(SmallDisk.mount(data.getParent(), 256 * MIB, 0));
        single = opened(new ServingNode(home, data, ServingNode.SETTINGS + """
            ledger.holds = 1, http.requests = 4, snapshot.free-bytes = 32 MiB
            node { warn-free-bytes = 64 MiB, reserve-free-bytes = 32 MiB }
            journal.archive-to = "%s"
            """.formatted(home.resolve("archive"))));
        final ServingNode broken = startBroken();
        three = opened(new ThreeMembers(home, "cluster.client.deadline = 1 s"));
        startStandby();
        prometheus = opened(new RealPrometheus(home, RealPrometheus.targets(SINGLE, "http", Stream.of(single.port())),
            RealPrometheus.targets("broken", "https", Stream.of(broken.port())),
            RealPrometheus.targets(THREE, "http", Stream.concat(three.nodes().stream().map(ServingNode::port), Stream.of(standbyPort)))));
        for (final ServingNode node : List.of(single, three.nodes().get(0))) {
            Stream.of(NightShift.ACCOUNTS, payment(1), payment(1), "{'op':'capture','id':2,'hold_id':9}").forEach(one -> send(node, one));
        }
        assertEquals(1, Payers.paid(single));
        snapshot();
        assertEquals(0, audit());
        Files.createFile(data.resolve("tasks/backup.ok"));
        new FeedNotes(data).write(new FeedNote("payments", 1, System.currentTimeMillis() + Duration.ofHours(1).toMillis(), 0, 0));
        prometheus.awaitReady();
    }

    /** Its history is deleted, its clock was set back, its certificate expires tomorrow, and TCP needs no key. */
    private ServingNode startBroken() throws Exception {
        final Path broken = home.resolve("broken");
        NightShift.writeBooks(broken, ServingNode.SETTINGS + "journal.roll-bytes = 1 MiB", 350_000, Duration.ofHours(1));
        IoUtil.delete(broken.resolve("history").toFile(), false);
        final X509Bundle tls = new CertificateBuilder().subject("CN=broken").ecp256().setIsCertificateAuthority(true)
            .notAfter(Instant.now().plus(Duration.ofDays(1))).addSanIpAddress("127.0.0.1").buildSelfSigned();
        return opened(new ServingNode(home, broken, ServingNode.SETTINGS + """
            tls { certificate = "%s", private-key = "%s" }
            tcp.host = "0.0.0.0", security.insecure = true
            """.formatted(Files.writeString(home.resolve("node.crt"), tls.getCertificatePEM()),
            Files.writeString(home.resolve("node.key"), tls.getPrivateKeyPEM()))));
    }

    private void startStandby() throws IOException {
        final Path log = home.resolve("standby.log");
        final ProcessBuilder builder = Program.process("standby", "--from", three.addresses(), "--at", three.address(3), "--http", "0",
            "--nodes", three.urls(), "--config", ServingNode.settings(home).toString(), "--data", home.resolve("standby").toString());
        builder.environment().put(JsonLog.VARIABLE, "json");
        final Process standby = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        open.push(() -> standby.destroyForcibly().waitFor());
        until("the standby follows", () -> Files.readString(log).contains("Receiving the log") || !standby.isAlive());
        assertTrue(standby.isAlive(), Files.readString(log));
        standbyPort = Integer.parseInt(all("standby at http:[^:]+:(\\d+)", Files.readString(log)).get(0));
    }

    private void requireCounts() {
        for (final String query : List.of(
            "count(suanpan_commands_total{operation='transfer',result='ok'} == 1) == 5",
            "count(suanpan_commands_total{operation='capture',result='hold_not_found'} == 1) == 5",
            "sum(suanpan_commands_total{cluster='single'}) == 5", "sum(suanpan_reads_total) == 1",
            "suanpan_journal_force_duration_seconds_count{cluster='single'} == 4", // one for each request, and none for the read
            "count(suanpan_cluster_log_write_seconds_total > 0) == 3", "sum(suanpan_role{role='follower'}) == 2",
            "count(suanpan_history_behind_records) == 6")) {
            until(query, () -> prometheus.finds(query));
        }
    }

    private void requireDocumentedMetrics() throws IOException, InterruptedException {
        final List<String> documented = all("(suanpan_\\w+)", read("docs/operate/monitor.md"));
        for (final int port : List.of(single.port(), three.nodes().get(0).port(), standbyPort)) {
            final String metrics = prometheus.get("http://127.0.0.1:" + port + "/metrics");
            assertEquals("", RealPrometheus.check(metrics, "metrics"));
            all("# TYPE (suanpan_\\w+)", metrics).forEach(name -> assertTrue(documented.contains(name), name + " is not documented"));
        }
        // These nodes have no keys.
        for (final String name : all("(suanpan_(?!key_)\\w+)", read("docs/operate/monitor.md") + read("ops/alerts.yml"))) {
            until(name + " exists", () -> prometheus.finds(name + " or " + name + "_count"));
        }
    }

    private void requireJsonLog() throws IOException {
        final List<String> lines = Files.readAllLines(home.resolve("standby.log"));
        lines.forEach(line -> assertTrue(FlatJson.of(line).keySet().containsAll(Set.of("timestamp", "level", "formattedMessage")), line));
    }

    private void breakTasks() {
        raise("FeedBehind", SINGLE, () -> new FeedNotes(data).write(new FeedNote("payments", 1, 0, 0, 0)));
        raise("FeedRefused", SINGLE, () -> new FeedNotes(data).write(new FeedNote("payments", 1, 0, 0, 1)));
        raise("FeedJournalMissing", "broken", () -> {
            final List<Path> files = CycleFiles.list(home.resolve("broken").resolve(JournalContext.QUEUE_DIRECTORY));
            new FeedNotes(home.resolve("broken")).write(new FeedNote("payments", 1, 0, 0, 0));
            assertTrue(files.size() > 1, files::toString);
            Files.delete(files.get(0));
        });
        raise("TaskOverdue", SINGLE,
            () -> Files.setLastModifiedTime(data.resolve("tasks/backup.ok"), FileTime.from(Instant.now().minus(Duration.ofHours(27)))));
        raise("TaskFailed", SINGLE, () -> {
            IoUtil.delete(home.resolve("archive").toFile(), false);
            Files.createFile(home.resolve("archive"));
            send(single, payment(3));
            snapshot();
        });
        raise("BooksWrong", SINGLE, () -> {
            final Path other = home.resolve("other");
            NightShift.writeBooks(other, ServingNode.SETTINGS + "ledger.holds = 1", 0, Duration.ZERO);
            assertEquals(1, audit("--against", new SnapshotCatalog(other).file(2).toString()));
        });
        raise("DayCutMissed", SINGLE,
            () -> send(single, "{'op':'day_cut','book_date':'" + LocalDate.now(ZoneOffset.UTC).minusDays(2) + "'}"));
        raise("NightMissed", SINGLE, () -> noteNight("reconciled.waiting.1"));
        raise("NightStopped", SINGLE, () -> noteNight("settled.stopped.0"));
        raise("DifferenceOld", SINGLE, () -> noteNight("differences.waiting.2"));
        raise("BreakUndecided", SINGLE, () -> noteNight("differences.stopped.2"));
    }

    private void noteNight(final String note) throws IOException {
        final String path = "/v1/nights?note=" + LocalDate.now(ZoneOffset.UTC).minusDays(40) + '.' + note;
        assertEquals(200, single.send(single.request(path).POST(BodyPublishers.noBody())).statusCode());
    }

    private void breakNode() {
        raise("TableFilling", SINGLE, () -> send(single, payment(4).replace("transfer", "hold")));
        final HttpRequest waiting = single.request("/v1/accounts/1?min_sequence=1000000").build();
        final HttpClient crowd = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        raise("Overloaded", SINGLE, () -> until("too many reads wait",
            () -> Stream.generate(() -> crowd.sendAsync(waiting, BodyHandlers.discarding())).limit(8).toList().stream()
                .allMatch(answer -> answer.join().statusCode() == 503) && single.err().contains("was overloaded")));
        raise("BooksMismatch", SINGLE, () -> single.send(single.request("/v1/accounts/1").header("X-Suanpan-Books", "0-1000000-1")));
        raise("BooksClosed", SINGLE, () -> Program.ask("restore", "close", "--node", "127.0.0.1:" + single.port()));
        raise("DiskLow", SINGLE, () -> disk.leave(48 * MIB));
        awaitFiring("DiskFilling", SINGLE);
        raise("ReadOnly", SINGLE, () -> disk.leave(16 * MIB));
        raise("SnapshotFailed", SINGLE, this::snapshot);
        raise("Down", SINGLE, single::kill);
    }

    /** A busy machine can cause elections and slow answers earlier, so these two alerts need not be silent before. */
    private void breakCluster() {
        final List<ServingNode> left = new ArrayList<>(three.nodes());
        killLeader(left);
        awaitFiring("LeaderChanged", THREE);
        until("the others are ready", () -> !isFiring("NotReady", THREE));
        raise("NoLeader", THREE, () -> killLeader(left));
        awaitFiring("NotReady", THREE);
        until("requests wait", () -> left.get(0).post(payment(3)).statusCode() != 200 && isFiring("Slow", THREE));
        awaitFiring("Slow", THREE);
        left.get(0).kill();
        awaitFiring("StandbyBehind", THREE);
    }

    private static void killLeader(final List<ServingNode> left) {
        until("a member leads", () -> {
            Collections.rotate(left, 1);
            return left.get(0).get("/health/leader").statusCode() == 200;
        });
        left.remove(0).kill();
    }

    /** The alert is silent before the damage, and fires after it. */
    private void raise(final String alert, final String cluster, final Executable damage) {
        until(alert + " is silent", () -> !isFiring(alert, cluster));
        assertDoesNotThrow(damage);
        awaitFiring(alert, cluster);
    }

    private void awaitFiring(final String alert, final String cluster) {
        until(alert + " fires", () -> isFiring(alert, cluster));
        fired.add("Suanpan" + alert);
    }

    private boolean isFiring(final String alert, final String cluster) throws IOException, InterruptedException {
        return prometheus.finds("ALERTS{alertstate='firing',alertname='Suanpan" + alert + "',cluster='" + cluster + "'}");
    }

    private void snapshot() throws IOException {
        single.send(single.request("/v1/snapshots").POST(BodyPublishers.noBody()));
    }

    private int audit(final String... options) {
        return new Program(home).run(Stream.concat(Stream.of("audit", "--data", data.toString()), Stream.of(options))
            .toArray(String[]::new)).exitCode();
    }

    private <T extends AutoCloseable> T opened(final T part) {
        open.push(part);
        return part;
    }

    private static List<String> alerts() throws IOException {
        return all("alert: (\\w+)", read("ops/alerts.yml"));
    }

    private static String read(final String file) throws IOException {
        return Files.readString(Path.of("..", file));
    }

    private static List<String> all(final String pattern, final String text) {
        return Pattern.compile(pattern).matcher(text).results().map(found -> found.group(1)).toList();
    }
}
