package io.suanpan.analytics.output;

import io.suanpan.backoffice.sheet.Sheet;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jline.utils.WCWidth;

/** Table for a terminal. The first rows decide the widths of the columns. No text can send a control character to the terminal. */
final class TextTable implements Sheet {
    private static final int MEASURED_ROWS = 1_000;
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private final Writer out;
    private final List<List<String>> waiting = new ArrayList<>();
    private final int[] widths;
    private final boolean[] isNumber;
    private List<String> row = new ArrayList<>();
    private long rows;

    TextTable(final OutputStream out, final List<String> columns) {
        this.out = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
        widths = new int[columns.size()];
        isNumber = new boolean[columns.size()];
        columns.forEach(this::text);
        keepRow();
    }

    @Override
    public Sheet text(final String value) {
        return add(value == null ? ""
            : INVISIBLE.matcher(value).replaceAll(found -> String.format(Locale.ROOT, "\\\\u%04x", found.group().codePointAt(0))));
    }

    @Override
    public Sheet number(final BigDecimal value) {
        isNumber[row.size()] = true;
        return add(value.toPlainString());
    }

    @Override
    public void endRow() throws IOException {
        keepRow();
        if (++rows >= MEASURED_ROWS) {
            writeWaiting();
        }
    }

    @Override
    public void finish() throws IOException {
        writeWaiting();
        out.append(String.format(Locale.ROOT, "(%,d %s)\n", rows, rows == 1 ? "row" : "rows")).flush();
    }

    private Sheet add(final String cell) {
        if (rows < MEASURED_ROWS) {
            widths[row.size()] = Math.max(widths[row.size()], width(cell));
        }
        row.add(cell);
        return this;
    }

    private void keepRow() {
        waiting.add(row);
        row = new ArrayList<>();
    }

    private void writeWaiting() throws IOException {
        if (waiting.size() > rows) { // the header is still there
            waiting.add(1, Arrays.stream(widths).mapToObj("-"::repeat).toList());
        }
        for (final List<String> cells : waiting) {
            final StringJoiner line = new StringJoiner("  ");
            for (int i = 0; i < widths.length; i++) {
                final String room = " ".repeat(Math.max(0, widths[i] - width(cells.get(i))));
                line.add(isNumber[i] ? room + cells.get(i) : cells.get(i) + room);
            }
            out.append(line.toString().stripTrailing()).append('\n');
        }
        waiting.clear();
    }

    /** A Chinese character takes two columns. */
    private static int width(final String text) {
        return text.codePoints().map(WCWidth::wcwidth).sum();
    }
}
