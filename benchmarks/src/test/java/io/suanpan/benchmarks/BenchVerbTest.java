package io.suanpan.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.load.Mix;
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
        "p9999_us", "max_us", "commands_per_s", "orders_per_s", "seed", "accepted", "declined", "gc_pauses", "cpu_cores");
    private static final List<String> TEXTS = List.of("engine", "scenario", "durability", "mix", "ids", "version");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "bench --accounts 1                                | --accounts: must be 10 or more",
        "bench --accounts many                             | Invalid value for option '--accounts'",
        "bench --durability cluster                        | Invalid value for option '--durability'",
        "bench --batch 1025                                | --batch: must be 1 to 1024",
        "bench --batch 0                                   | --batch: must be 1 to 1024",
        "bench --sessions 1 --drivers 2                    | --sessions: must be at least --drivers",
        "bench --in-flight 0                               | --in-flight: must be 1 or more",
        "bench --rate -1                                   | --rate: must be 1 to",
        "bench --retained 0                                | --retained: must be",
        "bench --seconds 0                                 | --seconds: must be more than 0",
        "bench --driver-idle doorbell                      | --driver-idle: must be busy-spin",
        "bench --suite --only speed                        | --only: no run is called speed",
        "bench --members 2                                 | --members: must be 1, 3 or 5",
        "bench --cluster localhost --members 1             | --members: is not possible with --cluster",
        "bench --cluster localhost:x                       | --cluster: members: there is no port after the colon of localhost:x",
        "bench --failover-drill --timeouts none            | Invalid value for option '--timeouts'",
        "bench --failover-drill --feed                     | --feed: is not possible with --failover-drill",
        "bench --via udp                                   | Invalid value for option '--via'",
        "bench --via http --in-flight 2                    | --in-flight: must be 1 here",
        "bench --rivals --only speed                       | --only: no run is called speed",
        "bench --name ../../etc                            | --name: use small letters",
        "bench --arrival poisson                           | --arrival: needs --rate",
        "bench --calls 0                                   | --calls: must be 1 to",
        "bench --calls 5 --rate 5                          | --rate: is not possible with --calls",
        "bench search --p99 1s --calls 5                   | --calls: is not possible with search",
        "bench --feed --members 3                          | --feed: measures a standalone node",
        "bench --legs 17                                   | --legs: must be 1 to 16",
        "bench --rates 0                                   | --rates: must be 1 or more",
        "bench --rates 5 --rate 5                          | --rates: needs the highest rate",
        "bench --embedded --members 3                      | --embedded: sends pay_order to this build",
        "bench --call transfer                             | --call: must be pay or pay_order",
        "bench --tail execute                              | --tail: must be some of echo, socket",
        "bench --tail other                                | The lane other and --program need each other",
        "bench --turns --ids uuidv7                        | --turns: compares the highest rates",
        "bench --turns --suite                             | --turns: is a single run",
        "bench --turns --feed                              | --turns: is not possible with --echo or --feed",
        "bench --echo                                      | need --members",
        "bench --engine redis --legs 2                     | --engine: redis and postgresql take only",
        "bench --beside mysql                              | --beside: no system is called mysql",
        "bench --beside http --legs 2                      | --legs: is not possible with --beside",
        "bench --against nowhere                           | --against: nowhere is no program",
        "bench --suite --against nowhere                   | --against: compares single runs",
        "bench --against ../suanpan --only speed           | --only: no part is called speed",
        "bench --via http --batch 2                        | --via: http sends one call in each request",
        "bench --via tls --members 3                       | --via: tls measures a standalone node",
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
        "bench --mix pay=1,refund=2                        | pay must be at least",
        "bench --mix day --engine redis                    | --mix: commands with ids and other databases",
        "bench --mix day --beside transfers                | --mix: commands with ids and other databases",
        "bench --engine redis --durability process         | --engine: redis and postgresql take only",
        "bench --night 5 --mix day                         | --mix: is not possible with --night",
        "plan --orders 5 --mix gift=1                      | is not KIND=WEIGHT",
        "bench --scenario orders                           | --scenario was removed: every run sends orders",
        "bench --seconds 1 --orders=5                      | --orders was removed: use --calls",
        "bench search --p99 1s --payments 5                | --payments was removed: use --rate",
        "bench --settle 5                                  | --settle was removed: use --night",
        "bench --past 5                                    | --past was removed: use --mix",
        "bench --snapshot                                  | --snapshot was removed: use --tail",
        "bench --engine hashmap                            | --engine hashmap was removed: use --against",
        "bench compare before after                        | compare was removed: use --against",
        "bench --durability memory                         | --durability memory was removed: use --durability process",
        "bench --ring 65536                                | the file of --config",
        "bench --cluster --only failover                   | without a value, use --suite",
        "bench --via                                       | without a value, use --suite",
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
    void shouldPrintEveryFigureAsOneLineOfJson() throws IOException {
        assertEquals(0, run(SHORT + "--via tls --durability process --format json --keep --data " + directory), err::toString);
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
        assertEquals(Mix.DAY.toString(), report.text("mix"));
        assertEquals("process", report.text("durability"));
        assertEquals(500, report.number("accounts"));
        assertTrue(report.number("tps") > 0 && !report.list("rate_log").isEmpty());
        assertTrue(Files.exists(directory.resolve("node-0/journal")), "--keep keeps the files");
    }

    @Test
    void shouldMeasureAMemberInAProcessOfItsOwn() throws IOException {
        final Path data = directory.resolve("data");
        assertEquals(0, run(SHORT + "--members 1 --format json --data " + data), err::toString);
        final Report report = Report.read("run", out.toString().strip());
        assertTrue(report.isValid(), out::toString);
        assertEquals("cluster+disk", report.text("durability"));
        assertEquals(1, report.number("members"));
        assertTrue(report.number("leader_cpu_ns_per_command") > 0, out::toString);
        assertFalse(Files.exists(data));
    }

    /** One command at a time between threads takes more than half a microsecond on any machine. */
    @Test
    void shouldFailWhenTheRateIsMissed() {
        final String few = "bench --accounts 500 --retained 2000 --seconds 0.005 --warmup 0 --durability process"
            + " --embedded --in-flight 1 --batch 1";
        assertEquals(1, run(few + " --rate 2000000 --data " + directory.resolve("data")), err::toString);
        assertTrue(out.toString().startsWith("2,000,000/s offered, "), out::toString);
        assertFalse(words().contains("FAILED"), out::toString);
    }

    @Test
    void shouldKeepAReport() throws IOException {
        assertEquals(0, run(SHORT + "--embedded --durability process --mix pay=1 --name first --repeat 1 --report " + directory),
            err::toString);
        assertEquals(0, run(SHORT + "--embedded --durability process --mix pay=1 --name first --repeat 1 --report " + directory),
            err::toString);
        try (Stream<Path> folders = Files.list(directory).filter(Files::isDirectory)) {
            for (final Path folder : folders.toList()) {
                assertTrue(folder.getFileName().toString().matches("\\d{4}-\\d\\d-\\d\\d-first(-2)?"), folder::toString);
                assertTrue(Files.readString(folder.resolve("report.md")).contains(" new orders/s, p99 "));
                assertTrue(Files.size(folder.resolve("results.json")) > 0);
            }
        }
        assertTrue(Files.readString(directory.resolve("README.md")).contains("-first-2/report.md"));
    }

    @Test
    void shouldRepeatAScenarioFile() throws IOException {
        final Path file = Files.writeString(directory.resolve("own.args"), "# legs\n--legs 2 --embedded --durability process\n");
        assertEquals(0, run(SHORT + "@" + file + " --legs 4 --repeat 2"), err::toString);
        assertTrue(words().contains("legs 4,") && words().contains("Medians of 2 runs"), out::toString);
    }

    @Test
    void shouldSummariseTheSuiteOfOrders() throws IOException {
        assertEquals(0, run(SHORT + "--suite --only standalone,cluster --timeouts patient "
            + "--format json --report " + directory + " --data " + directory.resolve("data")), () -> out + "\n" + err);
        try (Stream<Path> folders = Files.list(directory)) {
            final Path folder = folders.filter(Files::isDirectory).findFirst().orElseThrow();
            final List<Report> runs = Results.read(folder).runs();
            assertEquals(Set.of("cluster", "p99_at_half_rate"), runs.get(0).numbers("ratios").keySet());
            assertTrue(Files.readString(folder.resolve("orders.svg")).contains("standalone"));
            for (final Report run : runs.subList(1, runs.size())) {
                assertTrue(run.number("history_bytes_per_order") > 0 && run.number("server_most_bytes") > 0, run::name);
                assertEquals(Set.of("ok", "exists", "exceeds_credits"), run.numbers("answers").keySet());
            }
        }
    }

    @Test
    void shouldMakeANumberOfCallsAndPlotTheirRateAndCosts() throws IOException {
        assertEquals(0, run(SHORT + "--calls 10001 --drivers 3 --sessions 3 --report " + directory + " --data "
            + directory.resolve("data")), () -> out + "\n" + err);

        try (Stream<Path> folders = Files.list(directory)) {
            final Path folder = folders.filter(Files::isDirectory).findFirst().orElseThrow();
            final Report report = Results.read(folder).runs().get(0);
            assertEquals(10_001, report.numbers("sent").values().stream().mapToDouble(Double::doubleValue).sum());
            assertTrue(report.numbers("late_stage_ns_per_call").keySet().containsAll(Set.of("ledger", "history", "port", "client")));
            assertTrue(Files.readString(folder.resolve("report.html")).matches("(?s).*Rate over time.*CPU time of the node for a call.*"));
        }
        assertTrue(words().startsWith("10,001 calls at") && words().contains("ok after kill -9"), out::toString);
        assertFalse(words().contains("Medians"), out::toString);
    }

    @Test
    void shouldMeasureLatencyAgainstRateAndReplay() throws IOException {
        assertEquals(0, run(SHORT + "--latency --only embedded,standalone --rates 200 --seconds 0.8 --report " + directory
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
        assertEquals(0, run(SHORT + "--rates 200 --format json --tail " + lanes + " --data " + directory.resolve("data")),
            () -> out + "\n" + err);
        final Report report = Report.read("run", out.toString());
        for (final String lane : lanes.replaceFirst(" .*", "").split(",", -1)) {
            assertTrue(report.number(lane + "_at_200_p50_us") > 0, out::toString);
        }
        assertEquals(lanes.contains("socket"), !report.numbers("causes_in_percent_at_200").isEmpty(), out::toString);
    }

    @Test
    void shouldCompareOldBooksWithNewOnes() throws IOException {
        assertEquals(0, run(SHORT + "--age 150000000 --numbers random-unscoped --members 1 --format json --data "
            + directory.resolve("data")), () -> out + "\n" + err);
        final Report report = Report.read("run", out.toString());
        assertTrue(report.number("gain") > 0 && report.numbers("filters_asked_per_order").get("old") >= 3, out::toString);
        assertTrue(ReportText.of(report).contains("scale model"));
    }

    @Test
    void shouldGiveNumbersAndIdsTheirOwnBooksInTurns() throws IOException {
        assertEquals(0, run(SHORT + "--turns --members 1 --format json --data "
            + directory.resolve("data")), () -> out + "\n" + err);
        final Report report = Report.read("run", out.toString());
        assertTrue(report.number("orders_per_s") > 0, out::toString);
        assertEquals(report.number("orders_per_s") / report.number("uuidv7_orders_per_s"), report.number("share_of_uuidv7"), 0.01);
        assertTrue(report.parts("checks").stream().map(check -> check.text("name")).toList()
            .containsAll(List.of("numbers, sampled orders found", "UUIDv7, sampled orders found")), out::toString);
    }

    @Test
    void shouldGiveEachSystemItsTurns() throws IOException {
        assertEquals(0, run("bench --beside embedded,transfers,redis --accounts 500 --retained 2000 --seconds 1 "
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
        assertEquals(0, run(
            "bench --via http --mix pay=9,authorize=2,capture=1,cancel=1,cart=1,read-old=1 "
                + "--accounts 500 --retained 2000 --seconds 1 --warmup 0 --format json --data "
                + directory.resolve("data")),
            () -> out + "\n" + err);
        final Report report = Report.read("run", out.toString());
        assertEquals(List.of(256.0, 1.0, 1.0), Stream.of("sessions", "batch", "drivers").map(report::number).toList());
        assertTrue(report.number("orders_per_s") > 0 && report.number(Report.COMPILER_SHARE) > 0, out::toString);
    }

    @Test
    void shouldMeasureAFeed() {
        assertEquals(0, run(SHORT + "--feed --data " + directory.resolve("data")), () -> out + "\n" + err);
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
