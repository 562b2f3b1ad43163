package io.suanpan.benchmarks.report;

import io.suanpan.text.Html;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Writes the first screen of a capacity plan: its main figures, two charts, and its main assumptions. Stateless. */
public final class PlanSummary {
    /** Member with the orders a second that were asked for. */
    public static final String PEAK = "peak_per_s";
    /** Member with the main figures as texts. */
    public static final String TILES = "main_figures";
    /** Member with the sentences on the assumptions that change the answer most. */
    public static final String ASSUMPTIONS = "assumptions";
    /** Member with the highest load for each number of machines, in rising order. */
    public static final String BY_LOAD = "machines_by_load";
    /** Member with the disk and memory that a machine needs over time. */
    public static final String BY_DAY = "needs_by_day";

    static final String HEADING = "Three assumptions matter most";

    private PlanSummary() {}

    /** Adds nothing for other reports, and for the plans of earlier releases. */
    static void write(final Report plan, final Html page) {
        if (plan.list(TILES).isEmpty()) {
            return;
        }
        page.raw("<div class='tiles'>");
        plan.parts(TILES).forEach(tile -> page.raw("<div>").add("small", tile.text("name")).add("b", tile.text("value"))
            .add("small", tile.text("note")).raw("</div>"));
        page.raw("</div>").plots(List.of(machines(plan), needs(plan)));
        page.add("b", HEADING).raw("<ol style='margin: 0'>");
        plan.list(ASSUMPTIONS).forEach(assumption -> page.add("li", assumption.toString()));
        page.raw("</ol>").add("h2", "Basis of this answer");
    }

    private static String machines(final Report plan) {
        final List<Chart.Point> stairs = new ArrayList<>();
        double from = 0;
        for (final Report step : plan.parts(BY_LOAD)) {
            stairs.add(new Chart.Point(from, step.number("machines")));
            from = step.number("orders_per_s");
            stairs.add(new Chart.Point(from, step.number("machines")));
        }
        final Chart chart = new Chart("Machines against load").linear().add("machines to buy", stairs.stream());
        chart.mark("your peak", new Chart.Point(plan.number(PEAK), plan.number("machines") + plan.number("crossing_machines")));
        return chart.lines("orders a second at the peak", Plots::count, Plots::count);
    }

    private static String needs(final Report plan) {
        return new Chart("Disk and memory of a node against time").add("disk", byDay(plan, "disk_bytes"))
            .add("memory", byDay(plan, "memory_bytes"))
            .lines("days in service", Unit.NONE::text, bytes -> bytes < 1e12 ? Plots.count(bytes / 1e9) + " GB"
                : bytes < 1e15 ? Plots.count(bytes / 1e12) + " TB" : Plots.count(bytes / 1e15) + " PB");
    }

    private static Stream<Chart.Point> byDay(final Report plan, final String figure) {
        return plan.parts(BY_DAY).stream().map(day -> new Chart.Point(day.number("days"), day.number(figure)));
    }
}
