package io.suanpan.benchmarks.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes {@code report.md}. */
final class ReportPage {
    /** Main figures of a run, with their titles. */
    static final Map<String, String> COLUMNS = columns();

    private final StringBuilder text = new StringBuilder();

    private ReportPage() {}

    private static Map<String, String> columns() {
        final Map<String, String> columns = new LinkedHashMap<>();
        columns.put(Gains.GAIN, "times as fast");
        columns.put("commands_per_s", "calls");
        columns.put("orders_per_s", "new orders");
        columns.put(RateLog.LONGEST, "longest wait after the warm-up");
        columns.put("tps", "ok a second");
        columns.put("postings_per_s", "postings");
        columns.put("p50_us", "p50");
        columns.put("p99_us", "p99");
        columns.put("p999_us", "p99.9");
        columns.put("max_us", "max");
        columns.put("history_bytes_per_order", "history an order");
        columns.put("server_most_bytes", "server's memory");
        columns.put("recovery_ms", "recovery");
        columns.put("longest_ms", "longest pause");
        columns.put("leader_cpu_ns_per_command", "leader's CPU a command");
        columns.put("force_p99_us", "bare disk, p99");
        columns.put("force_busy_p99_us", "the same with busy cores");
        columns.put("hiccup_max_us", "longest idle pause");
        columns.put("other_cores", "taken by other programs");
        return columns;
    }

    static String of(
        final String title, final String command, final Map<String, String> environment, final List<Report> reports) {
        final ReportPage page = new ReportPage();
        page.line("# " + title + "\n");
        reports.stream().filter(report -> reports.size() == 1 || !report.isGood() || report.isCold())
            .forEach(report -> page.line("**" + report.name() + ": " + report.headline() + "**\n"));
        page.line("```\n" + command + "\n```\n");
        reports.stream().filter(report -> !Plots.orders(report).isEmpty())
            .forEach(report -> page.line("![" + report.headline() + "](" + Plots.ORDERS + ")\n"));
        if (!new Curves(reports).plot().isEmpty()) {
            page.line("![Latency against rate](" + Curves.FILE + ")\n");
        }
        page.writeTable(reports.stream().filter(report -> !report.isSummary()).toList());
        reports.forEach(report -> page.line("## " + report.name() + "\n\n```\n" + ReportText.of(report) + "```\n"));
        page.line("## Environment\n");
        environment.forEach((name, value) -> page.line("- " + name + ": " + value));
        page.line("\n`report.html` has the plots, and `results.json` every figure. The manual's page *How to measure* explains them.");
        return page.text.toString();
    }

    private void writeTable(final List<Report> reports) {
        final List<String> used = COLUMNS.keySet().stream()
            .filter(column -> reports.stream().anyMatch(report -> report.number(column) != 0)).toList();
        line("## Runs\n\n| run | " + used.stream().map(COLUMNS::get).collect(Collectors.joining(" | ")) + " |");
        line("|---|" + "--:|".repeat(used.size()));
        for (final Report report : reports) {
            line(
                "| " + report.name() + " | " + used.stream().map(column -> cell(report, column)).collect(Collectors.joining(" | ")) + " |");
        }
        line("");
    }

    private static String cell(final Report report, final String column) {
        return !report.isValid() ? "INVALID" : report.number(column) == 0 ? "" : Unit.of(column).text(report.number(column));
    }

    private void line(final String content) {
        text.append(content).append('\n');
    }
}
