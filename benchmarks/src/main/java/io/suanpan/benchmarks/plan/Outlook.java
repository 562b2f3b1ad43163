package io.suanpan.benchmarks.plan;

import static io.suanpan.benchmarks.plan.Section.bytes;
import static io.suanpan.benchmarks.plan.Section.number;

import io.suanpan.benchmarks.report.PlanSummary;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.report.Unit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** First screen of a plan: its main figures, and their change with the load, with time and with the main assumptions. Immutable. */
record Outlook(Wish wish, Calibration calibration, Capacity capacity, Machine machine) {
    private static final int LOAD_POINTS = 400;
    private static final int TIME_POINTS = 48;
    /** Share of cross-shard payments that a plan without any is compared with. */
    private static final double SOME_CROSSING = 0.1;

    /** Adds the members that {@link PlanSummary} shows. */
    Report addTo(final Report plan) {
        return plan.put(PlanSummary.PEAK, wish.payments()).put(PlanSummary.TILES, tiles()).put(PlanSummary.ASSUMPTIONS, assumptions())
            .put(PlanSummary.BY_LOAD, byLoad()).put(PlanSummary.BY_DAY, byDay());
    }

    private List<Map<String, String>> tiles() {
        final String shape = capacity.leaders() > 1 ? capacity.leaders() + " shards of " + wish.members()
            : wish.isCluster() ? "one cluster" : "one standalone node";
        return List.of(
            tile("Machines", Unit.NONE.text((double) capacity.allMachines()),
                shape + (capacity.coordinators() > 0 ? ", and " + capacity.coordinators() + " for cross-shard payments" : "")),
            tile("Head-room", capacity.headRoomText(), "over a peak of " + Unit.NONE.text(wish.payments()) + " orders/s"),
            tile("Cores", Long.toString(machine.cores()), "for each node"), tile("Memory", machine.memoryGib() + " GB", "for each node"),
            tile("Disk", bytes(machine.diskBytes()), "for each node"),
            tile("Archive", bytes(machine.archiveBytes()), "in all, for " + days(wish.keepDays())));
    }

    private static Map<String, String> tile(final String name, final String value, final String note) {
        return new TreeMap<>(Map.of("name", name, "value", value, "note", note));
    }

    private List<String> assumptions() {
        final double otherCrossing = wish.crossing() > 0 ? 0 : SOME_CROSSING;
        return List.of(
            "Cross-shard payments are " + number(100 * wish.crossing()) + " % of the orders (--crossing). With "
                + number(100 * otherCrossing) + " %: " + machines(wish.legs(), otherCrossing),
            "An order has " + Section.count(wish.legs(), "leg") + " (--legs). With " + (wish.legs() + 1) + ": "
                + machines(wish.legs() + 1, wish.crossing()),
            (wish.forgets() ? "With history.keep-for, nodes forget an order after " : "Nodes never forget an order. The disk lasts ")
                + wish.history() + ", at " + number(wish.dailyPayments())
                + " orders a day (--daily). A day fills " + bytes(machine.dailyDiskBytes()) + " of disk.");
    }

    private static String days(final double days) {
        return Section.count(Math.round(days), "day");
    }

    private String machines(final int legs, final double crossing) {
        return Section.count(new Capacity(wish.with(wish.payments(), legs, crossing), calibration).allMachines(), "machine") + ".";
    }

    /** Highest load for each number of machines. It goes beyond the peak, and beyond one leader. */
    private List<Map<String, Object>> byLoad() {
        final double most = 2 * Math.max(wish.payments(), capacity.leaderRate() / wish.legs());
        final Map<Long, Double> highest = new LinkedHashMap<>();
        DoubleStream
            .concat(DoubleStream.of(wish.payments()), IntStream.rangeClosed(1, LOAD_POINTS).mapToDouble(i -> most * i / LOAD_POINTS))
            .sorted()
            .forEach(load -> highest.put(new Capacity(wish.with(load, wish.legs(), wish.crossing()), calibration).allMachines(), load));
        final List<Map<String, Object>> points = new ArrayList<>();
        highest.forEach((machines, load) -> points.add(new TreeMap<>(Map.of("orders_per_s", load, "machines", machines))));
        return points;
    }

    /** Needs of a machine from its first day until twice the time that it is bought for. */
    private List<Map<String, Object>> byDay() {
        final List<Map<String, Object>> points = new ArrayList<>();
        for (int i = 0; i <= TIME_POINTS; i++) {
            final double days = Math.max(1, 2 * wish.historyDays() * i / TIME_POINTS);
            points.add(new TreeMap<>(Map.of("days", days, "disk_bytes", Math.round(machine.diskBytes(days)), "memory_bytes",
                Math.round(machine.memoryBytes(days)))));
        }
        return points;
    }
}
