package io.suanpan.analytics.report;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Markup of the tables and plots of one ledger. It escapes all text, and shows amounts in major units. */
final class Figures {
    private static final int PERCENT = 100;

    /** Ways to show a value. */
    enum Kind {
        TEXT, COUNT, MONEY, PERCENT
    }

    /** Column of a query's result. */
    record Column(String title, Kind kind) {}

    private final StringBuilder html;
    private final int decimals;

    Figures(final StringBuilder html, final int decimals) {
        this.html = html;
        this.decimals = decimals;
    }

    static String escaped(final Object text) {
        return text.toString().replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;");
    }

    /** Adds large figures side by side. */
    void tiles(final List<Object> values, final Column... columns) {
        html.append("<dl>");
        for (int i = 0; i < columns.length; i++) {
            html.append("<div><dt>").append(columns[i].title()).append("</dt><dd>").append(text(values.get(i), columns[i].kind()))
                .append("</dd></div>");
        }
        html.append("</dl>\n");
    }

    /** Adds a plot of pairs of a date and an amount. The last one stands out. */
    void columns(final String title, final List<List<Object>> rows) {
        final double most = most(rows, 1);
        html.append("<h3>").append(title).append("</h3><div class=\"columns\" role=\"img\" aria-label=\"").append(title).append("\">");
        for (final List<Object> row : rows) {
            html.append(String.format(Locale.ROOT, "<div title=\"%s: %s\"><i style=\"height:%.1f%%\"></i></div>", escaped(row.get(0)),
                text(row.get(1), Kind.MONEY), share(row.get(1), most)));
        }
        final List<Object> highest = Collections.max(rows, Comparator.comparingDouble(row -> share(row.get(1), most)));
        html.append("</div><p class=\"axis\"><span>").append(escaped(rows.get(0).get(0))).append("</span><span>highest: ")
            .append(text(highest.get(1), Kind.MONEY)).append(" on ").append(escaped(highest.get(0))).append("</span><span>")
            .append(escaped(rows.get(rows.size() - 1).get(0))).append("</span></p>\n");
    }

    /** Adds a table with a bar for the last value of each row. */
    void bars(final String title, final List<List<Object>> rows, final Column... columns) {
        html.append("<h3>").append(title).append("</h3>");
        if (rows.isEmpty()) {
            html.append("<p class=\"note\">None.</p>\n");
            return;
        }
        final int last = columns.length - 1;
        final double most = most(rows, last);
        html.append("<div class=\"wide\"><table><tr>");
        for (final Column column : columns) {
            html.append("<th").append(alignment(column)).append('>').append(column.title()).append("</th>");
        }
        html.append("<th></th></tr>\n");
        for (final List<Object> row : rows) {
            html.append("<tr>");
            for (int i = 0; i < columns.length; i++) {
                html.append("<td").append(alignment(columns[i])).append('>').append(text(row.get(i), columns[i].kind())).append("</td>");
            }
            html.append(String.format(Locale.ROOT, "<td class=\"bar\"><i%s style=\"width:%.1f%%\"></i></td></tr>%n",
                number(row.get(last)).signum() < 0 ? " class=\"down\"" : "", share(row.get(last), most)));
        }
        html.append("</table></div>\n");
    }

    private static String alignment(final Column column) {
        return column.kind() == Kind.TEXT ? "" : " class=\"n\"";
    }

    private String text(final Object value, final Kind kind) {
        if (value == null) {
            return "–";
        }
        return switch (kind) {
            case TEXT -> "<bdi>" + escaped(value) + "</bdi>";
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
