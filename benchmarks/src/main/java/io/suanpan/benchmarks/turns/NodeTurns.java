package io.suanpan.benchmarks.turns;

import io.suanpan.benchmarks.report.Gain;
import io.suanpan.benchmarks.report.Gains;
import io.suanpan.benchmarks.report.OrderSummary;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.OrderSide;
import io.suanpan.benchmarks.run.Progress;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.benchmarks.run.Standstill;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/**
 * Comparison of nodes, clusters or other databases. Each has an {@link OrderSide} in a process of its own, which makes its load. So
 * each side can have the Java client of its build. For one use, by one thread.
 */
public final class NodeTurns {
    /** Orders for which one order stands in the model of old books. A run is then as small as a segment can be in a real node. */
    public static final int SCALE = 1 << 10;

    /** Long against the time of a request; short against the changes of a machine's speed, and the heartbeat timeout of members. */
    private static final double TURN_SECONDS = 0.25;

    private final List<Process> sides = new ArrayList<>();
    /** Sides whose node is in their own process, so that they cannot suspend it themselves. */
    private final Map<Process, Standstill> embedded = new HashMap<>();
    private final RunSettings settings;
    private final Progress progress;
    private boolean hasFailed;
    private boolean hasOldBooks;
    /** False = the figures are for one new order. */
    private boolean countsCalls;

    /** Prepares a comparison with the times of some settings. */
    public NodeTurns(final RunSettings settings, final Progress progress) {
        this.settings = settings;
        this.progress = progress;
    }

    /**
     * Compares the nodes of two builds.
     *
     * @param commands command lines of the sides; the first is that of the other build
     */
    public Report compareBuilds(final List<List<String>> commands) throws IOException {
        final Report report = settings.report(Gains.SCENARIO)
            .put("call", settings.orders().isOrderCall() ? "pay_order" : "pay");
        countsCalls = true;
        Gains.put(report, Gains.RATE, compare(commands, List.of("the other build", "this build"), report));
        return report;
    }

    /**
     * Compares order numbers with UUIDv7 ids.
     *
     * @param commands command lines of the sides; the first has the ids
     */
    public Report compareIds(final List<List<String>> commands) throws IOException {
        final Report report = settings.report("turns").put("preload", settings.orders().preload());
        final List<List<Map<String, Double>>> readings = compare(commands, List.of("UUIDv7", "numbers"), report);
        final Gain rate = Gains.of(Gains.RATE, readings);
        return report.put("orders_per_s", rate.own()).put("uuidv7_orders_per_s", rate.base()).put("share_of_uuidv7", rate.times())
            .put("share_in_quarters", IntStream.range(0, 4)
                .mapToObj(part -> Gains.of(Gains.RATE, readings.subList(part * Gains.PARTS / 4, (part + 1) * Gains.PARTS / 4 + 1)).times())
                .toList());
    }

    /**
     * Compares old books with new ones.
     *
     * @param commands command lines of the sides; the second has the scale model
     * @param age      orders for which its books stand at the start
     */
    public Report compareAges(final List<List<String>> commands, final long age) throws IOException {
        final Report report = settings.report(Gains.OF_AGES)
            .put("numbers", settings.orders().numbers().text()).put("age", age).put("scale", SCALE);
        hasOldBooks = true;
        final List<List<Map<String, Double>>> readings = compare(commands, List.of("new books", "old books"), report);
        Gains.put(report, Gains.RATE, readings);
        for (final String work : List.of("filters_asked", "blocks_read")) {
            final Gain each = Gains.of(work + "_total", readings);
            report.put(work + "_per_order", new TreeMap<>(Map.of("new", each.base(), "old", each.own())));
        }
        final Map<String, Double> end = readings.get(readings.size() - 1).get(1);
        final double orders = Math.max(1, end.getOrDefault("records", 0.0)) / settings.orders().legs();
        return report.put("index_cache_bytes_per_order", end.getOrDefault("index_needed_bytes", 0.0) / orders)
            .put("index_behind_records", end.getOrDefault("index_behind_records", 0.0));
    }

    /**
     * Compares the first system with all others.
     *
     * @param commands command lines of the sides, by the names of their systems
     */
    public Report compareSystems(final Map<String, List<String>> commands) throws IOException {
        final Report report = new Report(OrderSummary.BESIDE).put("accounts", settings.population().accounts())
            .put("retained", settings.retained()).put(Report.MIX, settings.orders().mix().toString());
        final List<String> names = List.copyOf(commands.keySet());
        final List<List<Map<String, Double>>> readings = compare(List.copyOf(commands.values()), names, report);
        final Map<String, Double> rates = new LinkedHashMap<>();
        for (final String name : names) {
            final int side = names.indexOf(name);
            final List<List<Map<String, Double>>> pair = readings.stream().map(all -> List.of(all.get(0), all.get(side))).toList();
            final Gain rate = Gains.of(Gains.RATE, pair);
            final Map<String, Double> stages = Gains.stages(pair);
            rates.put(name, rate.own());
            report.put(name + "_figures", Report.of(name, Map.of()).put("orders_per_s", rate.own())
                .put("postings_per_s", rate.own() * Gains.of(OrderSide.POSTINGS, pair).own()).put("times_tcp", rate.times())
                .put("low", rate.low()).put("high", rate.high()).put(Report.STAGES, stages).members());
        }
        return report.put(OrderSummary.RATES, rates).put("answer", OrderSummary.answer(rates));
    }

    private List<List<Map<String, Double>>> compare(final List<List<String>> commands, final List<String> names, final Report report)
        throws IOException {
        try {
            progress.onProgress("filling the tables", 0, "");
            for (int i = 0; i < commands.size(); i++) { // old books come first, or the new ones would be suspended for minutes
                final List<String> command = commands.get(hasOldBooks ? commands.size() - 1 - i : i);
                final Process side = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
                sides.add(hasOldBooks ? 0 : i, side);
                answer(side);
                if (command.contains("--embedded")) {
                    embedded.put(side, new Standstill(List.of(side.toHandle())));
                }
            }
            final List<List<Map<String, Double>>> readings = settings.orders().count() > 0 ? measureCalls(report) : measureTime(report);
            progress.onProgress("checking the books", 0, "");
            for (int side = 0; side < sides.size(); side++) {
                final Report checked = ask(sides.get(side), OrderSide.CHECK);
                report.compiled(Math.max(report.number(Report.COMPILER_SHARE), checked.number(Report.COMPILER_SHARE)));
                for (final Report check : checked.parts("checks")) {
                    report.check(names.get(side) + ", " + check.text("name"), check.isTrue("passed"), check.text("detail"));
                }
            }
            return readings;
        } finally {
            CloseHelper.quietCloseAll(embedded.values());
            sides.forEach(side -> CloseHelper.quietClose(side.getOutputStream()));
            sides.forEach(side -> side.onExit().join());
        }
    }

    private List<List<Map<String, Double>>> measureTime(final Report report) throws IOException {
        for (double done = 0; done < settings.warmupSeconds(); done += TURN_SECONDS) {
            progress.onProgress("warming up", done / settings.warmupSeconds(), "");
            run(TURN_SECONDS);
        }
        final List<List<Map<String, Double>>> readings = new ArrayList<>(List.of(read()));
        for (int part = 0; part < Gains.PARTS; part++) {
            progress.onProgress("taking turns", (double) part / Gains.PARTS, "");
            run(settings.seconds() / Gains.PARTS);
            readings.add(read());
        }
        report.put("warmup_seconds", settings.warmupSeconds()).put("seconds", settings.seconds());
        return readings;
    }

    /** Measures the second half of the calls. So the books have the same age on a fast and on a slow machine. */
    private List<List<Map<String, Double>>> measureCalls(final Report report) throws IOException {
        final long count = settings.orders().count();
        sendUpTo(count / 2);
        final List<List<Map<String, Double>>> readings = new ArrayList<>(List.of(read()));
        for (int part = 1; part <= Gains.PARTS; part++) {
            sendUpTo(count * (Gains.PARTS + part) / (2 * Gains.PARTS));
            readings.add(read());
        }
        final Map<String, Double> first = readings.get(0).get(1);
        final Map<String, Double> last = readings.get(Gains.PARTS).get(1);
        report.put("warmup_seconds", first.get(Gains.RATE) / 1e9).put("seconds", (last.get(Gains.RATE) - first.get(Gains.RATE)) / 1e9)
            .put("warmup_calls", first.get(Gains.COUNT)).put("calls", last.get(Gains.COUNT));
        return readings;
    }

    /** Gives each side a turn, and then always the one that is behind. So all books grow together, whichever side is faster. */
    private void sendUpTo(final long calls) throws IOException {
        run(TURN_SECONDS);
        while (!hasFailed) {
            final List<Double> answered = new ArrayList<>();
            for (final Process side : sides) {
                answered.add(ask(side, OrderSide.CALLS).number(OrderSide.CALLS));
            }
            final double least = Collections.min(answered);
            if (least >= calls) {
                return;
            }
            progress.onProgress("taking turns", least / settings.orders().count(), "");
            hasFailed = !ask(sides.get(answered.indexOf(least)), Double.toString(TURN_SECONDS)).isTrue(OrderSide.RUNS);
        }
    }

    /** Gives each side the load for some time. Does nothing after a side has failed. */
    private void run(final double seconds) throws IOException {
        final int turns = (int) Math.ceil(seconds / TURN_SECONDS);
        for (int turn = 0; turn < sides.size() * turns && !hasFailed; turn++) {
            hasFailed = !ask(sides.get(turn % sides.size()), Double.toString(seconds / turns)).isTrue(OrderSide.RUNS);
        }
    }

    private List<Map<String, Double>> read() throws IOException {
        final List<Map<String, Double>> totals = new ArrayList<>();
        for (final Process side : sides) {
            final Map<String, Double> own = new HashMap<>(ask(side, OrderSide.READ).numbers(OrderSide.READ));
            if (hasOldBooks) {
                own.putAll(ask(side, OrderSide.HISTORY).numbers(OrderSide.HISTORY));
            }
            if (countsCalls) {
                own.put(Gains.COUNT, own.get(OrderSide.CALLS));
            }
            totals.add(own);
        }
        return totals;
    }

    private Report ask(final Process side, final String line) throws IOException {
        CloseHelper.close(embedded.get(side));
        side.outputWriter(StandardCharsets.UTF_8).append(line).append('\n').flush();
        final Report answer = answer(side);
        if (embedded.containsKey(side)) {
            embedded.put(side, new Standstill(List.of(side.toHandle())));
        }
        return answer;
    }

    private static Report answer(final Process side) throws IOException {
        final String line = side.inputReader(StandardCharsets.UTF_8).readLine();
        if (line == null) {
            throw new IOException("one side of the comparison has ended; it has printed the reason");
        }
        return Report.read("side", line);
    }
}
