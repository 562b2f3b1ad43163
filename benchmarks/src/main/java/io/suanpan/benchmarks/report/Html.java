package io.suanpan.benchmarks.report;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Builder of a page that needs no other file and no script. It escapes all text, except that of {@link #raw}. For one use. */
final class Html {
    private static final String STYLE = """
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

    private final StringBuilder page = new StringBuilder("<!DOCTYPE html>\n<html lang='en'><head><meta charset='utf-8'/>\n");

    Html(final String title) {
        raw("<meta name='viewport' content='width=device-width, initial-scale=1'/>").add("title", title)
            .raw("<style>\n" + STYLE + "</style></head><body>");
    }

    static String escape(final String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("'", "&#39;");
    }

    Html raw(final String markup) {
        page.append(markup).append('\n');
        return this;
    }

    /** Adds an element. Attributes may follow the name of its tag. */
    Html add(final String tag, final String text) {
        return raw("<" + tag + ">" + escape(text) + "</" + tag.split(" ", 2)[0] + ">");
    }

    /** Adds a table. With the style {@code rows}, a phone shows the cells of a row below each other. */
    void table(final String style, final List<String> titles, final Stream<List<String>> rows) {
        markupTable(style, titles, rows.map(row -> row.stream().map(Html::escape).toList()));
    }

    /** Adds a table whose cells are already escaped. */
    void markupTable(final String style, final List<String> titles, final Stream<List<String>> rows) {
        raw("<table class='" + style + "'><thead><tr><th>" + String.join("</th><th>", titles) + "</th></tr></thead><tbody>");
        rows.forEach(row -> raw("<tr><td>" + String.join("</td><td>", row) + "</td></tr>"));
        raw("</tbody></table>");
    }

    void plots(final Collection<String> plots) {
        raw("<div class='plots'>" + String.join("", plots) + "</div>");
    }

    String finish() {
        return page + "</body></html>\n";
    }
}
