package io.suanpan.benchmarks.report;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes {@code report.html}: the answer first, then each run with its plots and checks, then the environment. */
final class HtmlReport {
    private final Results results;
    private final Html page;

    private HtmlReport(final Results results) {
        this.results = results;
        this.page = new Html("Suanpan: " + results.title());
    }

    static String of(final Results results) {
        return new HtmlReport(results).write();
    }

    private String write() {
        final boolean isGood = results.hasLead() ? results.runs().get(0).isGood() : results.runs().stream().allMatch(Report::isGood);
        page.add("p class='note'", "Suanpan · " + results.title() + " · measured on " + results.machine())
            .add(isGood ? "h1" : "h1 class='bad'", results.headline());
        if (!results.hasLead()) {
            page.plots(List.of(Plots.throughput(results.runs())));
        }
        for (int i = 0; i < results.runs().size(); i++) {
            final Report run = results.runs().get(i);
            if (i > 0 || !results.hasLead()) {
                page.add(run.isGood() ? "h2" : "h2 class='bad'", "Run " + run.name() + ": " + run.headline());
            }
            run.remarks().forEach(remark -> page.add("p", remark));
            if (run.isSummary()) {
                page.plots(List.of(Plots.orders(run)));
                run.parts("sections").forEach(this::writeSection);
            } else {
                writeRun(run);
            }
        }
        page.add("h2", "Command and environment").add("pre", results.command()).table("rows facts", List.of("part", "description"),
            results.environment().entrySet().stream().map(fact -> List.of(fact.getKey(), fact.getValue())));
        return page.finish();
    }

    private void writeSection(final Report section) {
        page.add("h2", section.text("title")).table("rows plan", List.of("what", "figure", "basis", "formula or source"),
            section.parts("lines").stream().map(line -> Stream.of("name", "value", "basis", "formula").map(line::text).toList()));
    }

    private void writeRun(final Report run) {
        page.add("p class='note'", run.members().entrySet().stream()
            .filter(member -> Report.CONDITIONS.contains(member.getKey()) && member.getValue() != null)
            .map(member -> condition(member.getKey(), member.getValue())).collect(Collectors.joining(" · ")));
        if (run.isValid()) {
            writeFigures(run);
        }
        page.add("h3", "Checks").raw("<ul>");
        run.parts("checks").forEach(check -> page.add(check.isTrue("passed") ? "li" : "li class='bad'",
            (check.isTrue("passed") ? "ok: " : "FAILED: ") + check.text("name") + " (" + check.text("detail") + ")"));
        page.raw("</ul><details>").add("summary", "All figures").add("pre", ReportText.of(run)).raw("</details>");
    }

    private static String condition(final String name, final Object value) {
        final Unit unit = Unit.of(name);
        return unit.without(name).replace('_', ' ') + " "
            + (value instanceof Number number && !"seed".equals(name) ? unit.text(number.doubleValue()) : value);
    }

    private void writeFigures(final Report run) {
        page.raw("<div class='tiles'>");
        ReportPage.COLUMNS.forEach((figure, title) -> {
            if (run.number(figure) > 0) {
                page.raw("<div>").add("small", title).add("b", Unit.of(figure).text(run.number(figure)))
                    .add("small", Repetitions.interval(run, figure)).raw("</div>");
            }
        });
        page.raw("</div>");
        if (!run.hasOrders() && (!run.text("via").isEmpty() || run.number("members") > 0)) {
            page.add("p class='note'", "Nodes in processes of their own count as other programs.");
        }
        page.plots(Plots.of(run).values());
        if (run.isSearch()) {
            page.table("steps", List.of("offered", "for", "p50", "p99", "result"),
                Step.all(run).stream().map(step -> step.cells(run.number("limit_us"))));
        }
        if (run.hlogs().containsKey("latency")) {
            page.add("p class='note'", (run.number("offered") > 0 ? "Latency counts from the time at which each command was due. "
                : "Clients sent as fast as they were answered, so these latencies are those of a fully loaded system. ")
                + (run.isSearch() ? "The figures at the top are those of the last period."
                    : run.members().containsKey(Repetitions.VALUES) ? "The plots show the run with the median p99."
                    : "This is a single run: its figures have no interval."));
        }
    }
}
