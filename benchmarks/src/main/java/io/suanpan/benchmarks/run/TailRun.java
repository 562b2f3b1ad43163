package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.measure.CompilerShare;
import io.suanpan.benchmarks.measure.ThreadTimes;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.tail.Causes;
import io.suanpan.benchmarks.tail.Lane;
import io.suanpan.benchmarks.tail.Turn;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** Run of {@code --tail}: the lanes take turns at each rate. For one use, by one thread. */
public final class TailRun {
    /** Scenario of its report. */
    public static final String SCENARIO = "tail";
    private static final double TURN_SECONDS = 0.5;
    /** One round of so many has one more turn, which finds the causes. */
    private static final int ROUNDS_A_LOG = 4;
    /** CPU time of the snapshot's threads from which on a turn counts as one of a snapshot. */
    private static final long SNAPSHOT_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final double CHANGE_SECONDS = 2;
    /** A lane is overloaded if its median call is so late in each of some turns. */
    private static final long BEHIND_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int TRIALS = 3;

    private final RunSettings settings;
    private final Progress progress;
    private final Report report;
    private Phases phases;

    /** Lanes, and the node under test. */
    public interface Track {
        /** Lanes by their names, in the order of their turns. */
        Map<String, Lane> lanes();

        /** Names of the lanes that lead to the node under test. */
        List<String> ownLanes();

        /** Process of that node. */
        ProcessHandle node();

        /** A metric of that node without labels; 0 = it has none. */
        double metric(String name) throws IOException;
    }

    public TailRun(final RunSettings settings, final Progress progress) {
        this.settings = settings;
        this.progress = progress;
        this.report = new Report(SCENARIO).put("durability", settings.promise()).put("members", settings.members())
            .put("accounts", settings.population().accounts()).put("retained", settings.retained()).put("seconds", settings.seconds());
    }

    /** Opens the accounts of a target, and fills its memory. The first target is the node under test. */
    public void fill(final RunSettings own, final OrderTarget target) throws IOException, InterruptedException {
        final Phases filled = new OrderRun(own, progress).fill(target);
        phases = phases == null ? filled : phases;
    }

    /** Measures all lanes, and returns the report. */
    public Report run(final Track track) throws IOException, InterruptedException {
        report.put("files", Files.getFileStore(settings.directory()).type());
        final List<Integer> rates = settings.orders().rates();
        changeLoad(track.node());
        for (double done = 0; done < settings.warmupSeconds(); done += TURN_SECONDS * track.lanes().size()) {
            progress.onProgress("warming up", done / settings.warmupSeconds(), "");
            for (final Map.Entry<String, Lane> lane : track.lanes().entrySet()) {
                turn(rates.get(lane.getKey().matches("redis|postgresql") ? 0 : rates.size() - 1)).run(lane.getValue());
            }
        }
        final CompilerShare compiler = new CompilerShare(List.of(track.node()));
        for (final int rate : rates) {
            measure(track, rate);
        }
        report.compiled(compiler.read()).check("every order was paid", true, "on " + String.join(", ", track.lanes().keySet()));
        return report;
    }

    /** Notes the compiler's time after each change between batches and single calls. Both have refunds, repeats and declines. */
    private void changeLoad(final ProcessHandle node) throws InterruptedException {
        final Map<String, Double> compilerMs = new LinkedHashMap<>();
        for (final String load : settings.warmupSeconds() == 0 ? List.<String>of() : List.of("singles", "batches", "singles again")) {
            final long beforeNs = ThreadTimes.compilerNs(node);
            phases.measure("changing to " + load, load.equals("batches") ? settings.shape() : settings.shape().callers(1), CHANGE_SECONDS);
            compilerMs.put(load, (ThreadTimes.compilerNs(node) - beforeNs) / 1e6);
        }
        report.put("compiler_after_change_ms", compilerMs);
    }

    private void measure(final Track track, final int rate) throws IOException, InterruptedException {
        final Map<String, Histogram> latencies = new LinkedHashMap<>();
        final Causes causes = new Causes();
        final int rounds = (int) Math.ceil(settings.seconds() / TURN_SECONDS);
        final double pauses = track.metric("jvm_gc_collections_total");
        final double garbage = track.metric("jvm_memory_allocated_bytes_total");
        final Map<String, Lane> lanes = keepingUp(track, rate);
        final List<String> own = track.ownLanes().stream().filter(lanes::containsKey).toList();
        double ownSeconds = own.size() * TURN_SECONDS;
        for (int round = 0; round < rounds; round++) {
            progress.onProgress("taking turns at " + rate, (double) round / rounds, "");
            for (final Map.Entry<String, Lane> lane : lanes.entrySet()) {
                final ThreadTimes before = new ThreadTimes(track.node());
                final Turn turn = turn(rate).run(lane.getValue());
                turn.addTo(latencies.computeIfAbsent(lane.getKey(), name -> new Histogram(3)));
                if (own.contains(lane.getKey())) {
                    final boolean hasSnapshot = new ThreadTimes(track.node()).since(before).getOrDefault("snapshot", 0L) > SNAPSHOT_NS;
                    turn.addTo(latencies.computeIfAbsent(lane.getKey() + (hasSnapshot ? "_in_snapshots" : "_between_snapshots"),
                        name -> new Histogram(3)));
                    ownSeconds += TURN_SECONDS;
                }
            }
            if (round % ROUNDS_A_LOG == 0 && !own.isEmpty()) {
                causes.run(turn(rate), track.lanes().get(own.get(0)), track.node());
                ownSeconds += TURN_SECONDS;
            }
        }
        latencies.keySet().removeIf(name -> name.endsWith("_between_snapshots") && !latencies.containsKey(name.replace("between", "in")));
        latencies.forEach((name, histogram) -> report.latencies(name + "_at_" + rate, histogram));
        if (!own.isEmpty()) {
            report.put("causes_in_percent_at_" + rate, causes.shares()).put("node_at_" + rate, new TreeMap<>(Map.of(
                "garbage_bytes_per_order", (track.metric("jvm_memory_allocated_bytes_total") - garbage) / (ownSeconds * rate),
                "pauses", track.metric("jvm_gc_collections_total") - pauses, "load_seconds", ownSeconds)));
        }
    }

    /** Lanes that can take a rate. Of the others only the growth of a queue would be measured. The lowest rate has all. */
    private Map<String, Lane> keepingUp(final Track track, final int rate) throws IOException, InterruptedException {
        final Map<String, Lane> lanes = new LinkedHashMap<>();
        for (final Map.Entry<String, Lane> lane : track.lanes().entrySet()) {
            for (int trial = 0; trial < TRIALS && !lanes.containsKey(lane.getKey()); trial++) {
                final Histogram latencies = new Histogram(3);
                turn(rate).run(lane.getValue()).addTo(latencies);
                if (rate == settings.orders().rates().get(0) || latencies.getValueAtPercentile(50) < BEHIND_NS) {
                    lanes.put(lane.getKey(), lane.getValue());
                }
            }
        }
        report.put("overloaded_at_" + rate, track.lanes().keySet().stream().filter(name -> !lanes.containsKey(name)).toList());
        return lanes;
    }

    private static Turn turn(final int rate) {
        return new Turn(rate, (int) Math.ceil(rate * TURN_SECONDS));
    }
}
