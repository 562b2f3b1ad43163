package io.suanpan.text;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Builder of a page that needs no other file and no script. It escapes all text, except that of {@link #raw}. For one use. */
public final class Html {
    private StringBuilder page = new StringBuilder();

    public Html(final String title, final String style) {
        this("en", title, style);
    }

    /** Begins a page in a language such as {@code zh-CN}. */
    public Html(final String language, final String title, final String style) {
        raw("<!DOCTYPE html>\n<html lang='" + language + "'><head><meta charset='utf-8'/>");
        raw("<meta name='viewport' content='width=device-width, initial-scale=1'/>").add("title", title)
            .raw("<meta http-equiv='Content-Security-Policy' content=\"default-src 'none'; style-src 'unsafe-inline'\"/>")
            .raw("<style>\n" + style + "</style></head><body>");
    }

    public static String escape(final Object text) {
        final String plain = text.toString();
        for (int i = 0; i < plain.length(); i++) {
            final char c = plain.charAt(i);
            if (c == '&' || c == '<' || c == '>' || c == '\'' || c == '"') {
                return plain.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("'", "&#39;").replace("\"", "&quot;");
            }
        }
        return plain;
    }

    public Html raw(final String markup) {
        page.append(markup).append('\n');
        return this;
    }

    /** Adds an element. Attributes may follow the name of its tag. */
    public Html add(final String tag, final String text) {
        return raw("<" + tag + ">" + escape(text) + "</" + tag.split(" ", 2)[0] + ">");
    }

    /** Adds a table. With the style {@code rows}, a phone shows the cells of a row below each other. */
    public void table(final String style, final List<String> titles, final Stream<List<String>> rows) {
        markupTable(style, titles, rows.map(row -> row.stream().map(Html::escape).toList()));
    }

    /** Adds a table whose cells are already escaped. */
    public void markupTable(final String style, final List<String> titles, final Stream<List<String>> rows) {
        raw("<table class='" + style + "'><thead><tr><th>" + String.join("</th><th>", titles) + "</th></tr></thead><tbody>");
        rows.forEach(row -> raw("<tr><td>" + String.join("</td><td>", row) + "</td></tr>"));
        raw("</tbody></table>");
    }

    public void plots(final Collection<String> plots) {
        raw("<div class='plots'>" + String.join("", plots) + "</div>");
    }

    /** Takes away the markup so far, for a page that is too long for the memory. */
    public String take() {
        final String markup = page.toString();
        page = new StringBuilder(markup.length()); // one that has had a wide character stays twice as large
        return markup;
    }

    public String finish() {
        return page + "</body></html>\n";
    }
}
