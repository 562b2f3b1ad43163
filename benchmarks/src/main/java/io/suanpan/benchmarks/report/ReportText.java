package io.suanpan.benchmarks.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Text of a report for people: the headline, one line for each group of conditions and figures, and the checks. */
public final class ReportText {
    private static final Set<String> ELSEWHERE = Set.of("valid", "why_invalid", "checks", "remarks", "gave_way", "answer",
        OrderSummary.RATES, RateStep.STEPS,
        Repetitions.VALUES, Report.MEMORY_LOG, CallCosts.COSTS, Gains.GAINS, Gains.GAIN, Gains.MAIN);
    private static final String PERCENTILE = "(p\\d+|max)_us";
    private static final Map<String, String> GROUPS = Map.of(PERCENTILE, "latency", "tps|accepted|declined|.*_per_s", "rate",
        ".*_cores", "cpu", "seconds|warmup_seconds|steady|compiler_share", "duration");
    private static final int LABEL = 22;
    private static final int WIDTH = 110;

    private final Map<String, List<String>> groups = new LinkedHashMap<>();
    private final StringBuilder text = new StringBuilder();

    private ReportText() {}

    /**
     * Writes a report.
     *
     * @return lines, each with its end
     */
    public static String of(final Report report) {
        final ReportText page = new ReportText();
        page.text.append(answer(report));
        if (report.isSummary()) {
            report.parts("sections").forEach(page::section);
            return page.text.toString();
        }
        if (report.isSearch()) {
            RateStep.all(report).forEach(step -> page.text.append(
                String.format(Locale.ROOT, "  %12s for %7s   p50 %7s   p99 %7s   %s%n", step.cells(report.number("limit_us")).toArray())));
            page.text.append('\n');
        }
        page.text.append(Gains.table(report)).append(RateLog.text(report)).append(CallCosts.text(report));
        report.members().forEach((name, value) -> {
            if (value != null && !ELSEWHERE.contains(name) && !RateLog.shows(name)) {
                page.add(Report.CONDITIONS.contains(name) ? "conditions" : group(name), name, value, Unit.NONE);
            }
        });
        page.groups.forEach(page::line);
        final List<Report> checks = report.parts("checks");
        if (report.isValid() && report.members().containsKey(Gains.GAINS) && checks.size() > 2) { // those of a whole run, twice
            return page.text.append("  ok      ").append(checks.size())
                .append(Gains.OF_AGES.equals(report.text("scenario")) ? " checks of both books\n" : " checks of both builds' books\n")
                .toString();
        }
        for (final Report check : checks) {
            page.text.append(check.isTrue("passed") ? "  ok      " : "  FAILED  ")
                .append(check.text("name")).append(": ").append(check.text("detail")).append('\n');
        }
        return page.text.toString();
    }

    /** Writes the headline and the sentences below it, without the figures. */
    public static String answer(final Report report) {
        final ReportText page = new ReportText();
        page.text.append(report.headline()).append("\n\n");
        if (!report.list(PlanSummary.ASSUMPTIONS).isEmpty()) {
            page.text.append(PlanSummary.HEADING).append(":\n");
            report.list(PlanSummary.ASSUMPTIONS).forEach(assumption -> page.text.append("- ").append(assumption).append('\n'));
            page.text.append('\n');
        }
        for (final String remark : report.remarks()) {
            page.wrap("", remark);
            page.text.append('\n');
        }
        return page.text.toString();
    }

    private void section(final Report section) {
        text.append(section.text("title")).append('\n');
        for (final Report line : section.parts("lines")) {
            text.append(
                String.format(Locale.ROOT, "  %-" + LABEL + "s%s  [%s]%n", line.text("name"), line.text("value"), line.text("basis")));
            wrap(" ".repeat(LABEL + 2), line.text("formula"));
        }
        text.append('\n');
    }

    private void wrap(final String indent, final String words) {
        text.append(words.replaceAll("(.{1," + (WIDTH - indent.length()) + "})(?: |$)", indent + "$1\n"));
    }

    /** Percentiles stand on one line; so do figures whose names begin with the same word. */
    private static String group(final String name) {
        return GROUPS.entrySet().stream().filter(group -> name.matches(group.getKey())).findFirst().map(Map.Entry::getValue)
            .orElseGet(
                () -> name.matches(".*_" + PERCENTILE) ? words(name.replaceFirst("_" + PERCENTILE, "")) : name.replaceFirst("_.*", ""));
    }

    private void add(final String group, final String name, final Object value, final Unit outer) {
        final Unit unit = Unit.of(name) == Unit.NONE ? outer : Unit.of(name);
        if (value instanceof Map<?, ?> members) {
            final String inner = group.equals(group(name)) ? words(unit.without(name)) : group + " " + words(name);
            members.forEach((member, figure) -> add(inner, member.toString(), figure, unit));
        } else if (value instanceof List<?> elements) {
            elements.forEach(element -> add(group, name, element, outer));
        } else {
            final String figure = value instanceof Number number ? unit.text(number.doubleValue()) : value.toString();
            groups.computeIfAbsent(group, key -> new ArrayList<>()).add((label(group, words(unit.without(name))) + " " + figure).strip());
        }
    }

    private static String label(final String group, final String words) {
        return words.equals(group) ? "" : words.startsWith(group + " ") ? words.substring(group.length() + 1) : words;
    }

    private static String words(final String name) {
        return name.replace('_', ' ').replaceFirst("p99(9+)", "p99.$1").strip();
    }

    private void line(final String group, final List<String> figures) {
        StringBuilder line = new StringBuilder(String.format(Locale.ROOT, "  %-" + (LABEL - 1) + "s ", group));
        for (int i = 0; i < figures.size(); i++) {
            if (line.length() + figures.get(i).length() > WIDTH) {
                text.append(line.toString().stripTrailing()).append('\n');
                line = new StringBuilder(" ".repeat(LABEL + 2));
            }
            line.append(figures.get(i)).append(i + 1 < figures.size() ? ", " : "");
        }
        text.append(line).append('\n');
    }
}
