package io.suanpan.analytics.report;

import io.suanpan.backoffice.night.NightResults;
import io.suanpan.text.Html;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Markup of the tables and plots of one ledger. It escapes all text, and shows amounts in major units. */
final class Figures {
    private static final int PERCENT = 100;

    /** Ways to show a value. */
    enum Kind {
        TEXT, COUNT, MONEY, PERCENT
    }

    /** Column of a query's result. */
    record Column(String title, Kind kind) {}

    private final Html html;
    private final int decimals;

    Figures(final Html html, final int decimals) {
        this.html = html;
        this.decimals = decimals;
    }

    /** Adds large figures side by side. */
    void tiles(final List<Object> values, final Column... columns) {
        html.raw(IntStream.range(0, columns.length)
            .mapToObj(i -> "<div><dt>" + columns[i].title() + "</dt><dd>" + text(values.get(i), columns[i].kind()) + "</dd></div>")
            .collect(Collectors.joining("", "<dl>", "</dl>")));
    }

    /** Adds a plot of pairs of a date and an amount. The last one stands out. */
    void columns(final String title, final List<List<Object>> rows) {
        final double most = most(rows, 1);
        html.add("h3", title).raw("<div class=\"columns\" role=\"img\" aria-label=\"" + title + "\">");
        for (final List<Object> row : rows) {
            html.raw(String.format(Locale.ROOT, "<div title=\"%s: %s\"><i style=\"height:%.1f%%\"></i></div>", Html.escape(row.get(0)),
                text(row.get(1), Kind.MONEY), share(row.get(1), most)));
        }
        final List<Object> highest = Collections.max(rows, Comparator.comparingDouble(row -> share(row.get(1), most)));
        html.raw("</div><p class=\"axis\"><span>" + Html.escape(rows.get(0).get(0)) + "</span><span>highest: "
            + text(highest.get(1), Kind.MONEY) + " on " + Html.escape(highest.get(0)) + "</span><span>"
            + Html.escape(rows.get(rows.size() - 1).get(0)) + "</span></p>");
    }

    /** Adds a table with a bar for the last value of each row. */
    void bars(final String title, final List<List<Object>> rows, final Column... columns) {
        html.add("h3", title);
        if (rows.isEmpty()) {
            html.raw("<p class=\"note\">None.</p>");
            return;
        }
        final int last = columns.length - 1;
        final double most = most(rows, last);
        html.raw("<div class=\"wide\"><table><tr>");
        for (final Column column : columns) {
            html.raw("<th" + alignment(column) + ">" + column.title() + "</th>");
        }
        html.raw("<th></th></tr>");
        for (final List<Object> row : rows) {
            html.raw("<tr>");
            for (int i = 0; i < columns.length; i++) {
                html.raw("<td" + alignment(columns[i]) + ">" + text(row.get(i), columns[i].kind()) + "</td>");
            }
            html.raw(String.format(Locale.ROOT, "<td class=\"bar\"><i%s style=\"width:%.1f%%\"></i></td></tr>",
                number(row.get(last)).signum() < 0 ? " class=\"down\"" : "", share(row.get(last), most)));
        }
        html.raw("</table></div>");
    }

    /** Adds the beginning of a night's list. */
    void list(final NightResults.Excerpt list) {
        html.add("h3", list.title());
        if (list.count() <= 0) {
            html.add("p class='note'", list.count() == 0 ? "None." : "The end-of-day run has not written this list.");
            return;
        }
        final List<Boolean> isNumber = list.columns().stream().map(name -> name.matches("rows|in_the_bill|booked|.*(matched|amount)"))
            .toList();
        html.raw("<div class='wide'><table><tr>");
        IntStream.range(0, isNumber.size())
            .forEach(i -> html.add(isNumber.get(i) ? "th class='n'" : "th", list.columns().get(i).replace('_', ' ')));
        for (final List<String> row : list.rows()) {
            html.raw("</tr><tr>");
            IntStream.range(0, row.size()).forEach(i -> html.add(isNumber.get(i) ? "td class='n'" : "td",
                isNumber.get(i) ? row.get(i).replaceAll("(?<!\\.)(\\d)(?=(\\d{3})+(\\.|$))", "$1,") : row.get(i)));
        }
        html.raw("</tr></table></div>");
        if (list.count() > list.rows().size()) {
            html.add("p class='note'", String.format(Locale.ROOT, "And %,d more.", list.count() - list.rows().size()));
        }
    }

    private static String alignment(final Column column) {
        return column.kind() == Kind.TEXT ? "" : " class=\"n\"";
    }

    private String text(final Object value, final Kind kind) {
        if (value == null) {
            return "–";
        }
        return switch (kind) {
            case TEXT -> "<bdi>" + Html.escape(value) + "</bdi>";
            case COUNT -> String.format(Locale.ROOT, "%,.0f", number(value));
            case MONEY -> String.format(Locale.ROOT, "%,." + decimals + "f", number(value).movePointLeft(decimals));
            case PERCENT -> String.format(Locale.ROOT, "%,.2f&nbsp;%%", number(value));
        };
    }

    private static double most(final List<List<Object>> rows, final int column) {
        return rows.stream().mapToDouble(row -> number(row.get(column)).abs().doubleValue()).max().orElse(0);
    }

    private static double share(final Object value, final double most) {
        return most == 0 ? 0 : PERCENT * number(value).abs().doubleValue() / most;
    }

    private static BigDecimal number(final Object value) {
        return value == null ? BigDecimal.ZERO : new BigDecimal(value.toString());
    }
}
