package io.suanpan.benchmarks.report;

import io.suanpan.text.Html;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes {@code report.html}: the answer first, then each run with its plots and checks, then the environment. */
final class HtmlReport {
    static final String STYLE = """
        body { font: 16px/1.5 system-ui, sans-serif; color: #1b1f24; background: #fff; max-width: 60rem; margin: auto; padding: 1rem }
        h1 { font-size: clamp(1.3rem, 4vw, 1.9rem); line-height: 1.25; border-left: 6px solid #0072b2; padding-left: .8rem }
        h1.bad { border-color: #b3261e } .bad { color: #b3261e }
        h2 { font-size: 1.25rem; margin: 2.2rem 0 .6rem; border-bottom: 2px solid #1b1f24; break-after: avoid }
        h1, p, li, .rows td { overflow-wrap: anywhere } a { color: #005a8e } .note, small { color: #57606a; font-size: .85rem }
        table { border-collapse: collapse; width: 100%; margin: .6rem 0; font-size: .9rem }
        th, td { text-align: left; vertical-align: top; padding: .35rem .6rem .35rem 0; border-bottom: 1px solid #dde1e6 }
        .rows { table-layout: fixed } .rows td:first-child, .plan td:nth-child(2) { font-weight: 600 }
        .plan th:last-child { width: 46% } .plan th:nth-child(3) { width: 15% } .facts th:first-child { width: 25% }
        .plan td:nth-child(3) { font-style: italic } .plan td:last-child { color: #57606a }
        .plots { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(19.5rem, 100%), 1fr)); gap: 1rem; margin: 1rem 0 }
        .tiles { display: grid; grid-template-columns: repeat(auto-fill, minmax(9rem, 1fr)); gap: .5rem }
        .tiles div { background: #f3f5f7; padding: .5rem .7rem } .tiles b { display: block; font-size: 1.2rem }
        pre { background: #f3f5f7; padding: .7rem; font-size: .8rem; white-space: pre-wrap; overflow-wrap: anywhere }
        ul { padding-left: 1.2rem; font-size: .85rem } svg, tr, .tiles { break-inside: avoid } summary { cursor: pointer }
        @media screen and (max-width: 40rem) {
          .rows thead { display: none } .rows tr { display: block; padding: .4rem 0; border-bottom: 1px solid #dde1e6 }
          .rows td { display: block; border: 0; padding: 0 } .plan td:not(:last-child) { display: inline-block; margin-right: .5rem }
          .plan td:nth-child(2) { color: #005a8e }
        }
        @media print { body { font-size: 10pt } details { display: none } .plots { grid-template-columns: 1fr 1fr } }
        """;

    private final Results results;
    private final Html page;

    private HtmlReport(final Results results) {
        this.results = results;
        this.page = new Html("Suanpan: " + results.title(), STYLE);
    }

    static String of(final Results results) {
        return new HtmlReport(results).write();
    }

    private String write() {
        final boolean isGood = results.hasLead() ? results.runs().get(0).isGood() : results.runs().stream().allMatch(Report::isGood);
        page.add("p class='note'", "Suanpan · " + results.title() + " · measured on " + results.machine())
            .add(isGood ? "h1" : "h1 class='bad'", results.headline());
        page.raw(new Curves(results.runs()).plot());
        if (!results.hasLead()) {
            page.plots(List.of(Plots.throughput(results.runs())));
        }
        for (int i = 0; i < results.runs().size(); i++) {
            final Report run = results.runs().get(i);
            if (i > 0 || !results.hasLead()) {
                page.add(run.isGood() ? "h2" : "h2 class='bad'", "Run " + run.name() + ": " + run.headline());
            }
            PlanSummary.write(run, page);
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
                RateStep.all(run).stream().map(step -> step.cells(run.number("limit_us"))));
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
