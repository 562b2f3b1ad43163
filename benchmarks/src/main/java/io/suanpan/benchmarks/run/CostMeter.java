package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.CallKind;
import io.suanpan.benchmarks.load.Mix;
import io.suanpan.benchmarks.load.OrderFlow;
import io.suanpan.benchmarks.measure.Tally;
import io.suanpan.benchmarks.measure.ThreadTimes;
import io.suanpan.benchmarks.report.CallCosts;
import io.suanpan.benchmarks.report.Report;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Measures the cost of each kind of call. The kinds take turns, so that all meet the same noise. A turn lasts until the history has done
 * its work, and each figure is the median of its turns. For one use, by one thread.
 */
final class CostMeter {
    private static final String PHASE = "pricing each kind of call";
    private static final int LEAST_CALLS = 16;
    private static final int MOST_CALLS = 20_480;
    /** Keeps the holds and the recent orders of a turn well inside the node's memory. */
    private static final int MEMORY_A_CALL = 100;
    /** Calls on old orders take longer, so fewer give as good a figure. */
    private static final int FEWER_OLD = 4;
    private static final long LOOK_MS = 10;
    private static final int MOST_LOOKS = 50;
    /** CPU time between two looks below which the history counts as idle. */
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final RunSettings settings;
    private final Phases phases;
    private final OrderTarget target;
    private final ThreadTimes.Sum stages;
    private final Tally tally = new Tally(PHASE);
    private final CallCosts costs = new CallCosts();

    CostMeter(final RunSettings settings, final Phases phases, final OrderTarget target) {
        this.settings = settings;
        this.phases = phases;
        this.target = target;
        this.stages = new ThreadTimes.Sum(target.servers().get(0));
    }

    /** Makes rounds for the seconds of the run, and adds the costs to a report. They include kinds that the mix lacks, for a plan. */
    void measure(final Report report) throws InterruptedException {
        final long endNs = System.nanoTime() + (long) (settings.seconds() * 1e9);
        final int calls = Math.clamp(settings.retained() / MEMORY_A_CALL, LEAST_CALLS, MOST_CALLS);
        do {
            for (final CallKind kind : CallKind.values()) {
                if (isGoing() && (settings.orders().isOrderCall() || !kind.needsOrderCalls())) {
                    turn(kind, kind.isOld() ? calls / FEWER_OLD : calls);
                }
            }
        } while (isGoing() && System.nanoTime() - endNs < 0);
        phases.flow().use(settings.orders().mix());
        phases.audit(tally);
        costs.addTo(report);
    }

    private boolean isGoing() {
        return target.isRunning() && tally.unknownCause() == null;
    }

    /** A turn does not count if the flow had too few orders for it, as young books have for the old kinds. */
    private void turn(final CallKind kind, final int calls) throws InterruptedException {
        final OrderFlow flow = phases.flow().prepare(kind, calls);
        phases.finish(PHASE, tally);
        final Map<String, Long> before = readWhenIdle();
        final long sent = flow.use(Mix.of(kind), calls).sent(kind::equals);
        final long elapsedNs = phases.finish(PHASE, tally);
        final Map<String, Long> used = readWhenIdle();
        used.replaceAll((stage, ns) -> ns - before.getOrDefault(stage, 0L));
        used.keySet().removeAll(List.of("compiler", "snapshot")); // no call causes their work
        if (flow.sent(kind::equals) - sent == calls) {
            costs.add(kind, calls, elapsedNs, used);
        }
    }

    private Map<String, Long> readWhenIdle() throws InterruptedException {
        Map<String, Long> totals = stages.read();
        for (int look = 0; look < MOST_LOOKS; look++) {
            final long beforeNs = totals.getOrDefault("history", 0L);
            Thread.sleep(LOOK_MS);
            totals = stages.read();
            if (totals.getOrDefault("history", 0L) - beforeNs < IDLE_NS) {
                break;
            }
        }
        return totals;
    }
}
