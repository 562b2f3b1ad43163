package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.report.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Comparison of order numbers with UUIDv7 ids. Each kind has nodes of its own, and they get the load in short turns. So both meet the
 * same speed of the machine, which single runs do not. For one use, by one thread.
 *
 * <p>Nodes are suspended between their turns. Otherwise they would poll, and write their history and snapshots, in the time of the others.
 */
public final class TurnsRun {
    /** Long against the time of a request, and short against the changes of a machine's speed. */
    private static final double TURN_SECONDS = 2;
    /** Parts of the run, each with a ratio of its own. They show how certain the whole ratio is. */
    private static final int PARTS = 4;

    private final RunSettings numbers;
    private final RunSettings ids;
    private final Progress progress;

    /** Starter of the nodes for one kind. */
    @FunctionalInterface
    public interface Nodes {
        /** Starts them. Those with another number, from 0, have other ports. Members must not elect a leader after a pause of a turn. */
        OrderTarget start(RunSettings settings, int number) throws IOException;
    }

    private interface Turn {
        /** Returns orders a second. */
        double take(double seconds) throws IOException, InterruptedException;
    }

    /** Prepares a comparison of two runs that differ only in their ids and directories. */
    public TurnsRun(final RunSettings numbers, final RunSettings ids, final Progress progress) {
        this.numbers = numbers;
        this.ids = ids;
        this.progress = progress;
    }

    /** Measures each kind for {@link RunSettings#seconds()}, and checks the books of both. */
    public Report run(final Nodes nodes) throws IOException, InterruptedException {
        final Report report = numbers.report("turns").put("legs", numbers.orders().legs()).put("preload", numbers.orders().preload());
        final OrderRun withNumbers = new OrderRun(numbers, progress);
        final OrderRun withIds = new OrderRun(ids, progress);
        try (OrderTarget first = nodes.start(numbers, 0)) {
            first.expectPauses();
            final Phases ofNumbers = withNumbers.warmUp(first);
            try (OrderTarget second = nodes.start(ids, 1)) {
                second.expectPauses();
                final Phases ofIds = withIds.warmUp(second);
                measure(seconds -> turn(ofNumbers, first, second, seconds), seconds -> turn(ofIds, second, first, seconds), report);
                addChecks("numbers", withNumbers.check(ofNumbers, first), report);
                addChecks("UUIDv7", withIds.check(ofIds, second), report);
            }
        }
        return report;
    }

    /** When a server has ended, the remaining turns are left out. Each would wait for answers that never come. */
    private double turn(final Phases phases, final OrderTarget own, final OrderTarget other, final double seconds)
        throws IOException, InterruptedException {
        if (!own.isRunning() || !other.isRunning()) {
            return 0;
        }
        final Standstill standstill = new Standstill(other.servers());
        try (standstill) {
            return phases.measure("taking turns", numbers.shape(), seconds).figures().number("orders_per_s");
        }
    }

    private void measure(final Turn ofNumbers, final Turn ofIds, final Report report) throws IOException, InterruptedException {
        final int turns = (int) Math.ceil(numbers.seconds() / PARTS / TURN_SECONDS);
        final double seconds = numbers.seconds() / PARTS / turns;
        final List<Double> shares = new ArrayList<>();
        double allNumbers = 0;
        double allIds = 0;
        for (int turn = 0; turn * TURN_SECONDS < numbers.warmupSeconds() / PARTS; turn++) { // the first pauses let the JVM compile again
            ofNumbers.take(TURN_SECONDS);
            ofIds.take(TURN_SECONDS);
        }
        for (int part = 0; part < PARTS; part++) {
            double withNumbers = 0;
            double withIds = 0;
            for (int turn = 0; turn < turns; turn++) {
                withNumbers += ofNumbers.take(seconds);
                withIds += ofIds.take(seconds);
            }
            shares.add(share(withNumbers, withIds));
            allNumbers += withNumbers;
            allIds += withIds;
        }
        report.put("seconds", numbers.seconds()).put("orders_per_s", allNumbers / (PARTS * turns))
            .put("uuidv7_orders_per_s", allIds / (PARTS * turns)).put("share_of_uuidv7", share(allNumbers, allIds))
            .put("share_in_quarters", shares);
    }

    private static double share(final double rate, final double base) {
        return base == 0 ? 0 : rate / base;
    }

    private static void addChecks(final String kind, final Report checked, final Report report) {
        checked.parts("checks")
            .forEach(check -> report.check(kind + ", " + check.text("name"), check.isTrue("passed"), check.text("detail")));
    }
}
