package io.suanpan.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.report.ReportText;
import io.suanpan.benchmarks.report.Results;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.SuanpanCommand;
import io.suanpan.node.cli.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Campaign.LONG)
class BenchVerbTest {
    private static final String SHORT = "bench --accounts 500 --retained 2000 --seconds 0.2 --warmup 0 --in-flight 4 --batch 16 ";
    /** Names that programs rely on. */
    private static final List<String> NUMBERS = List.of("accounts", "batch", "tps", "p50_us", "p90_us", "p99_us", "p999_us",
        "p9999_us", "max_us", "bytes_per_command", "memory_bytes", "seed", "accepted", "declined", "gc_pauses", "cpu_cores");
    private static final List<String> TEXTS = List.of("engine", "scenario", "durability", "threading", "ids", "version");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "bench --accounts 1                                | --accounts: must be 2 or more",
        "bench --accounts many                             | Invalid value for option '--accounts'",
        "bench --hot-share 1.5                             | --hot-share: must be 0 to 1",
        "bench --scenario refund                           | Invalid value for option '--scenario'",
        "bench --durability cluster                        | Invalid value for option '--durability'",
        "bench --batch 8191                                | --batch: must be 1 to 8190",
        "bench --batch 0                                   | --batch: must be 1 to 8190",
        "bench --sessions 1 --drivers 2                    | --sessions: must be at least --drivers",
        "bench --in-flight 0                               | --in-flight: must be 1 or more",
        "bench --rate -1                                   | --rate: must be 1 to",
        "bench --ring 10000                                | --ring: must be a power of two",
        "bench --retained 0                                | --retained: must be",
        "bench --seconds 0                                 | --seconds: must be more than 0",
        "bench --driver-idle doorbell                      | --driver-idle: doorbell is only for --idle",
        "bench --engine hashmap --scenario hold-capture    | --engine: hashmap supports only",
        "bench --scenario double11 --batch 2               | --scenario: double11 needs",
        "bench --scenario double11 --hot-share 0.5         | --scenario: double11 needs",
        "bench --scenario double11 --accounts 9            | --scenario: double11 needs",
        "bench --engine hashmap --scenario double11        | --engine: hashmap supports only",
        "bench --statements --postings 1000                | --postings: must be a multiple of 1000 from 2000",
        "bench --statements --postings 2500                | --postings: must be a multiple of 1000 from 2000",
        "bench --snapshot --snapshot-rate -1               | --snapshot-rate: must be 0 to 1048576",
        "bench --snapshot --snapshot-copied 0              | --snapshot-copied: must be 1 to 16384",
        "bench --reconcile 0                               | --reconcile: must be 1 to 100000000",
        "bench --suite --only speed                        | --only: no run is called speed",
        "bench --members 2                                 | --members: must be 1, 3 or 5",
        "bench --cluster --only speed                      | --only: no run is called speed",
        "bench --cluster localhost --members 1             | --cluster HOST measures a running cluster: remove --members",
        "bench --cluster localhost:x                       | --cluster: members: there is no port after the colon of localhost:x",
        "bench --members 3 --ipc                           | --ipc: needs --members 1",
        "bench --failover-drill --timeouts none            | Invalid value for option '--timeouts'",
        "bench --failover-drill --scenario orders --feed   | --feed: is not possible with --failover-drill --scenario orders",
        "bench --via udp                                   | --via: must be tcp, tls or http",
        "bench --via tcp --durability memory               | --via: needs --scenario transfer",
        "bench --via http --in-flight 2                    | --in-flight: must be 1 here",
        "bench --engine redis --durability memory          | --engine: redis and postgresql support only",
        "bench --rivals --only speed                       | --only: no run is called speed",
        "bench --name ../../etc                            | --name: use small letters",
        "bench --legs 3 --batch 2                          | --legs: must be 1 to 254, and at most --batch",
        "bench --payments 5 --rate 5                       | --payments: needs",
        "bench --arrival poisson                           | --arrival: needs --rate",
        "bench --force-delay 1ms --via tcp                 | --force-delay: needs",
        "bench --ids numbers                               | --ids: numbers needs --scenario orders",
        "bench --orders 5                                  | --orders: needs --scenario orders",
        "bench --scenario orders --orders 0                | --orders: must be 1 to",
        "bench --scenario orders --orders 5 --rate 5       | --rate: is not possible with --orders",
        "bench search --p99 1s --scenario orders --orders 5 | --orders: is not possible with search",
        "bench --preload 5                                 | need --scenario orders",
        "bench --scenario orders --ring 65536              | --ring: is not possible with --scenario orders",
        "bench --scenario orders --feed --members 3        | --feed: measures a standalone node",
        "bench --scenario orders --legs 17                 | --legs: must be 1 to 16",
        "bench --latency                                   | --latency: needs --scenario orders",
        "bench --scenario orders --rates 0                 | --rates: must be 1 or more",
        "bench --scenario orders --rates 5 --rate 5        | --rates: needs the highest rate",
        "bench --scenario orders --embedded --members 3    | --embedded: sends pay_order to this build",
        "bench --scenario orders --call transfer           | --call: must be pay or pay_order",
        "bench --scenario orders --tail execute            | --tail: must be some of echo, socket",
        "bench --scenario orders --tail other              | The lane other and --program need each other",
        "bench --turns                                     | --turns: needs --scenario orders",
        "bench --scenario orders --turns --ids uuidv7      | --turns: compares the highest rates",
        "bench --scenario orders --turns --suite           | --turns: is a single run",
        "bench --scenario orders --turns --feed            | --turns: is not possible with --echo or --feed",
        "bench --scenario orders --echo                    | need --members",
        "bench --scenario orders --engine redis --legs 2   | --engine: redis and postgresql take only",
        "bench --scenario orders --beside mysql            | --beside: no system is called mysql",
        "bench --scenario orders --beside http --legs 2    | --legs: is not possible with --beside",
        "bench --against nowhere                           | --against: nowhere is no program",
        "bench --suite --against nowhere                   | --against: compares single runs",
        "bench --against ../suanpan --only speed           | --only: no part is called speed",
        "bench --scenario orders --via http --batch 2      | --via: http sends one pay_order in each request",
        "bench --scenario orders --via tls                 | through its TCP or HTTP port",
        "bench --repeat 0                                  | --repeat: must be 1 to 100",
        "bench search --p99 10                             | must be a number above 0 with a unit",
        "bench search --p99 10ms --suite                   | not possible with suites",
        "bench search --p99 10ms --fast                    | Unknown option",
        "bench --legs 3 search --p99 10ms                  | must follow the word search",
        "bench render nowhere                              | nowhere contains no results.json",
        "plan                                              | --orders: is required",
        "plan --orders 5 --measure --from plans            | --measure and --from: use only one",
        "plan --orders 5 --seconds 60                      | --seconds: needs --measure",
        "plan --orders 5 --from nowhere                    | --from: nowhere contains no results.json",
        "bench fast                                        | Unmatched argument",
    })
    void shouldRefuseWhatItCannotDo(final String line, final String why) {
        assertEquals(2, run(line));
        assertTrue(err.toString().contains(why), err::toString);
        assertEquals("", out.toString());
    }

    @Test
    void shouldRefuseADataDirectoryThatIsNotEmpty() throws IOException {
        Files.writeString(directory.resolve("money"), "all of it");
        assertEquals(2, run("bench --data " + directory));
        assertTrue(err.toString().contains("is not empty"), err::toString);
        assertTrue(Files.exists(directory.resolve("money")));
    }

    @Test
    void shouldKeepAReportOfStatements() throws IOException {
        assertEquals(0, run("bench --statements --postings 4000 --seconds 0.1 --format json --repeat 1 --report " + directory),
            err::toString);
        final List<String> lines = out.toString().lines().toList();
        final Report report = Report.read("run", lines.get(lines.size() - 1));
        assertTrue(report.isValid() && report.number("ratio") > 0, out::toString);
        try (Stream<Path> folders = Files.list(directory)) {
            final Path folder = folders.filter(Files::isDirectory).findFirst().orElseThrow();
            final String page = Files.readString(folder.resolve("report.md"));
            assertTrue(page.contains("pages random") && page.contains("long p50"), page);
            assertTrue(Files.exists(folder.resolve("run-random-long.hlog")));
        }
    }

    @Test
    void shouldKeepAReportOfSnapshots() throws IOException {
        final Path reports = directory.resolve("reports");
        assertEquals(0,
            run(SHORT + "--snapshot --durability process --data " + directory.resolve("data") + " --repeat 1 --report " + reports),
            err::toString);
        assertTrue(words().contains("ledger thread without"), out::toString);
        try (Stream<Path> folders = Files.list(reports)) {
            final Path folder = folders.filter(Files::isDirectory).findFirst().orElseThrow();
            final String page = Files.readString(folder.resolve("report.md"));
            assertTrue(page.contains("  without"), page);
            assertTrue(Files.exists(folder.resolve("run-with.hlog")));
        }
        assertFalse(Files.exists(directory.resolve("data")));
    }

    @Test
    void shouldKeepAReportOfAReconciliation() throws IOException {
        final Path reports = directory.resolve("reports");
        assertEquals(0, run("bench --reconcile 2000 --data " + directory.resolve("data") + " --repeat 1 --report " + reports),
            err::toString);
        assertTrue(words().contains(" rows/s reconciled"), out::toString);
        try (Stream<Path> folders = Files.list(reports)) {
            final Path folder = folders.filter(Files::isDirectory).findFirst().orElseThrow();
            final String page = Files.readString(folder.resolve("report.md"));
            assertTrue(page.contains("reading our postings "), page);
        }
        assertTrue(Files.readString(reports.resolve("README.md")).contains(" rows/s reconciled"));
        assertFalse(Files.exists(directory.resolve("data")));
    }

    @Test
    void shouldPrintEveryFigureAsOneLineOfJson() throws IOException {
        assertEquals(0, run(SHORT + "--durability memory --format json"), err::toString);
        final List<String> lines = out.toString().lines().toList();
        final Report report = Report.read("run", lines.get(lines.size() - 1));
        for (final String name : NUMBERS) {
            assertTrue(report.members().get(name) instanceof Number, name);
        }
        for (final String name : TEXTS) {
            assertTrue(report.members().get(name) instanceof String, name);
        }
        assertTrue(report.isValid());
        assertTrue(report.members().containsKey("why_invalid"));
        assertNull(report.members().get("why_invalid"));
        assertTrue(report.members().containsKey("offered"));
        assertNull(report.members().get("offered"));
        assertEquals("transfer", report.text("scenario"));
        assertEquals("memory", report.text("durability"));
        assertEquals(500, report.number("accounts"));
        assertTrue(report.number("tps") > 0);
    }

    @Test
    void shouldMeasureAMemberInAProcessOfItsOwn() throws IOException {
        final Path data = directory.resolve("data");
        assertEquals(0, run(SHORT + "--members 1 --ipc --format json --data " + data), err::toString);
        final Report report = Report.read("run", out.toString().strip());
        assertTrue(report.isValid(), out::toString);
        assertEquals("cluster", report.text("durability"));
        assertEquals(1, report.number("members"));
        assertTrue(report.number("leader_cpu_ns_per_command") > 0, out::toString);
        assertFalse(Files.exists(data));
    }

    /** One command at a time between threads takes more than half a microsecond on any machine. */
    @Test
    void shouldFailWhenTheRateIsMissed() {
        final String few = "bench --accounts 500 --retained 2000 --seconds 0.05 --warmup 0 --durability memory --in-flight 1 --batch 1";
        assertEquals(1, run(few + " --rate 2000000"), err::toString);
        assertTrue(out.toString().startsWith("2,000,000/s offered, "), out::toString);
        assertFalse(words().contains("FAILED"), out::toString);
    }

    @Test
    void shouldPrintAHeadlineForPeople() {
        assertEquals(0, run(SHORT + "--durability memory"), err::toString);
        assertTrue(words().contains(" commands/s, p99 "), out::toString);
        assertTrue(words().contains("debits = credits in ledger 156"), out::toString);
        assertFalse(words().contains("INVALID"), out::toString);
    }

    @Test
    void shouldRemoveTheJournalUnlessItIsToBeKept() throws IOException {
        final Path gone = directory.resolve("gone");
        final Path kept = directory.resolve("kept");
        assertEquals(0, run(SHORT + "--durability process --data " + gone), err::toString);
        assertEquals(0, run(SHORT + "--durability process --keep --data " + kept), err::toString);
        assertFalse(Files.exists(gone));
        assertTrue(Files.exists(kept.resolve("journal")));
    }

    @Test
    void shouldKeepAReport() throws IOException {
        assertEquals(0, run(SHORT + "--durability memory --name first --repeat 1 --report " + directory), err::toString);
        assertEquals(0, run(SHORT + "--durability memory --name first --repeat 1 --report " + directory), err::toString);
        try (Stream<Path> folders = Files.list(directory).filter(Files::isDirectory)) {
            for (final Path folder : folders.toList()) {
                assertTrue(folder.getFileName().toString().matches("\\d{4}-\\d\\d-\\d\\d-first(-2)?"), folder::toString);
                assertTrue(Files.readString(folder.resolve("report.md")).contains(" commands/s, p99 "));
                assertTrue(Files.size(folder.resolve("results.json")) > 0);
            }
        }
        assertTrue(Files.readString(directory.resolve("README.md")).contains("-first-2/report.md"));
    }

    @Test
    void shouldRunTheChosenRunsOfASuite() throws IOException {
        assertEquals(0, run(SHORT + "--suite --only memory-10x-accounts,hashmap --format json"), err::toString);

        final Map<String, Object> results = Report.read("suite", out.toString()).members();
        final Map<?, ?> runs = (Map<?, ?>) results.get("runs");
        assertEquals(List.of("memory-10x-accounts", "hashmap"), List.copyOf(runs.keySet()));
        assertEquals(List.of(5_000L, 500L), runs.values().stream().map(run -> ((Map<?, ?>) run).get("accounts")).toList());
    }

    @Test
    void shouldRefundPaymentsOfThePast() throws IOException {
        assertEquals(0, run(SHORT + "--history --past 9000 --durability process --format json --data " + directory), err::toString);

        final Report report = Report.read("run", out.toString());
        assertTrue(report.number("refunds") > 0 && report.number("history_bytes_per_payment") > 0, out::toString);
    }

    @Test
    void shouldRepeatAScenarioFile() throws IOException {
        final Path file = Files.writeString(directory.resolve("own.args"), "# legs\n--legs 2 --durability memory\n");
        assertEquals(0, run(SHORT + "@" + file + " --legs 3 --repeat 2"), err::toString);
        assertTrue(words().contains("payments/s of 3 legs") && words().contains("Medians of 2 runs"), out::toString);
    }

    @Test
    void shouldSummariseTheSuiteOfOrders() throws IOException {
        assertEquals(0, run(SHORT + "--scenario orders --suite --only standalone,standalone-uuidv7,cluster --timeouts patient "
            + "--format json --report " + directory + " --data " + directory.resolve("data")), () -> out + "\n" + err);
        try (Stream<Path> folders = Files.list(directory)) {
            final Path folder = folders.filter(Files::isDirectory).findFirst().orElseThrow();
            final List<Report> runs = Results.read(folder).runs();
            assertEquals(Set.of("numbers", "cluster", "p99_at_half_rate"), runs.get(0).numbers("ratios").keySet());
            assertTrue(Files.readString(folder.resolve("orders.svg")).contains("standalone"));
            for (final Report run : runs.subList(1, runs.size())) {
                assertTrue(run.number("history_bytes_per_order") > 0 && run.number("server_most_bytes") > 0, run::name);
                assertEquals(Set.of("ok", "exists", "exceeds_credits"), run.numbers("answers").keySet());
            }
        }
    }

    @Test
    void shouldPayANumberOfNewOrdersOnceAndPlotTheirRate() throws IOException {
        assertEquals(0, run(SHORT + "--scenario orders --orders 10001 --drivers 3 --sessions 3 --report " + directory + " --data "
            + directory.resolve("data")), () -> out + "\n" + err);

        try (Stream<Path> folders = Files.list(directory)) {
            final Path folder = folders.filter(Files::isDirectory).findFirst().orElseThrow();
            final Report report = Results.read(folder).runs().get(0);
            assertEquals(Map.of("ok", 10_001.0), report.numbers("answers"));
            assertTrue(report.numbers("late_stage_ns_per_order").keySet().containsAll(Set.of("ledger", "history", "port", "client")));
            assertTrue(Files.readString(folder.resolve("report.html")).contains("Orders a second over time"));
        }
        assertTrue(words().startsWith("10,001 orders at") && words().contains("ok after kill -9"), out::toString);
        assertFalse(words().contains("Medians"), out::toString);
    }

    @Test
    void shouldMeasureLatencyAgainstRateAndReplay() throws IOException {
        assertEquals(0, run(SHORT + "--scenario orders --latency --only embedded,standalone --rates 200 --seconds 0.8 --report " + directory
            + " --data "
            + directory.resolve("data")), () -> out + "\n" + err);

        try (Stream<Path> folders = Files.list(directory)) {
            final Path folder = folders.filter(Files::isDirectory).findFirst().orElseThrow();
            final List<Report> runs = Results.read(folder).runs();
            assertEquals(List.of("64 callers", "1 caller", "200/s", "200/s, restarted"),
                runs.get(0).parts("sections").get(2).parts("lines").stream().map(line -> line.text("name")).toList());
            assertTrue(runs.get(2).number("echo_callers_1_p50_us") > 0 && Files.exists(folder.resolve("latency.svg")), out::toString);
            for (final Report run : runs.subList(1, 3)) {
                assertTrue(run.numbers(Report.STAGES).get("ledger") > 0 && run.numbers(Report.STAGES).containsKey("history"), run::name);
                assertTrue(run.parts("checks").stream().anyMatch(check -> check.text("name").contains("replay")), run::name);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo,socket,client,direct,http", "execute,spin --embedded"})
    void shouldMeasureLanesInTurns(final String lanes) throws IOException {
        assertEquals(0, run(SHORT + "--scenario orders --rates 200 --format json --tail " + lanes + " --data " + directory.resolve("data")),
            () -> out + "\n" + err);
        final Report report = Report.read("run", out.toString());
        for (final String lane : lanes.replaceFirst(" .*", "").split(",", -1)) {
            assertTrue(report.number(lane + "_at_200_p50_us") > 0, out::toString);
        }
        assertEquals(lanes.contains("socket"), !report.numbers("causes_in_percent_at_200").isEmpty(), out::toString);
    }

    @Test
    void shouldCompareOldBooksWithNewOnes() throws IOException {
        assertEquals(0, run(SHORT + "--scenario orders --age 150000000 --numbers random-unscoped --members 1 --format json --data "
            + directory.resolve("data")), () -> out + "\n" + err);
        final Report report = Report.read("run", out.toString());
        assertTrue(report.number("gain") > 0 && report.numbers("filters_asked_per_order").get("old") >= 3, out::toString);
        assertTrue(ReportText.of(report).contains("scale model"));
    }

    @Test
    void shouldGiveNumbersAndIdsTheirOwnBooksInTurns() throws IOException {
        assertEquals(0, run(SHORT + "--scenario orders --turns --members 1 --format json --data "
            + directory.resolve("data")), () -> out + "\n" + err);
        final Report report = Report.read("run", out.toString());
        assertTrue(report.number("orders_per_s") > 0, out::toString);
        assertEquals(report.number("orders_per_s") / report.number("uuidv7_orders_per_s"), report.number("share_of_uuidv7"), 0.01);
        assertTrue(report.parts("checks").stream().map(check -> check.text("name")).toList()
            .containsAll(List.of("numbers, sampled orders found", "UUIDv7, sampled orders found")), out::toString);
    }

    @Test
    void shouldGiveEachSystemItsTurns() throws IOException {
        assertEquals(0, run("bench --scenario orders --beside embedded,transfers,redis --accounts 500 --retained 2000 --seconds 1 "
            + "--warmup 0 --format json --data " + directory.resolve("data")), () -> out + "\n" + err);
        final Report report = Report.read("run", out.toString());
        assertEquals(List.of("tcp", "embedded", "transfers", "redis"), List.copyOf(report.numbers("rates").keySet()));
        report.numbers("rates").forEach((system, rate) -> {
            final Map<String, Double> figures = report.numbers(system + "_figures");
            assertEquals(rate / report.numbers("rates").get("tcp"), figures.get("times_tcp"), 0.01, system);
            assertEquals(system.equals("transfers") ? 1 : 3, figures.get("postings_per_s") / rate, 0.3, system);
        });
    }

    @Test
    void shouldSendOneOrderInEachHttpRequest() throws IOException {
        assertEquals(0, run("bench --scenario orders --via http --accounts 500 --retained 2000 --seconds 1 --warmup 0 --format json --data "
            + directory.resolve("data")), () -> out + "\n" + err);
        final Report report = Report.read("run", out.toString());
        assertEquals(List.of(256.0, 1.0, 1.0), Stream.of("sessions", "batch", "drivers").map(report::number).toList());
        assertTrue(report.number("orders_per_s") > 0 && report.number(Report.COMPILER_SHARE) > 0, out::toString);
    }

    @Test
    void shouldMeasureAFeed() {
        assertEquals(0, run(SHORT + "--scenario orders --feed --data " + directory.resolve("data")), () -> out + "\n" + err);
        assertTrue(words().contains("The feed catches up at") && words().contains("from answer to event"), out::toString);
    }

    /** The verdict depends on the speed of the machine; the checks of the runs and the arithmetic do not. */
    @Test
    void shouldPlanTheSameFromItsOwnCalibration() throws IOException {
        final String plan = "plan --orders 10 --accounts 500 --p99 30s --report " + directory;
        final int exitCode = run(plan + " --measure --seconds 0.1");
        final String first = out.toString();
        assertTrue(words().contains("a standalone node through its TCP port"), () -> out + "\n" + err);
        try (Stream<Path> folders = Files.list(directory)) {
            final Path folder = folders.filter(Files::isDirectory).findFirst().orElseThrow();
            assertEquals(exitCode, run(plan + " --from " + folder));
            assertEquals(first + first, out.toString());
            assertTrue(Files.readString(folder.resolve("report.html")).contains("Load and latency"));
        }
    }

    /** The output on one line. Where its lines break depends on the figures, and on the name of the processor. */
    private String words() {
        return out.toString().replaceAll("\\s+", " ");
    }

    private int run(final String line) {
        return new SuanpanCommand(Terminal.NONE, new PrintWriter(out, true), new PrintWriter(err, true))
            .run(line.strip().split(" +", -1));
    }
}
