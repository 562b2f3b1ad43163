package io.suanpan.backoffice.sheet;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.RichText;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/** Table as a workbook of Excel. A full worksheet is followed by another one with the same header. */
final class XlsxSheet implements Sheet {
    static final int MOST_ROWS = Worksheet.MAX_ROWS;

    private static final int BUFFER_BYTES = 1 << 13;
    private static final int ROWS_IN_MEMORY = 1_000;
    /** Excel shows longer whole numbers with an exponent, unless the cell has a format. */
    private static final int SHOWN_DIGITS = 11;
    /** Characters that XML cannot carry, and the underscore of a text that looks like their escape. */
    private static final Pattern ESCAPED = Pattern.compile("[\\x00-\\x08\\x0b-\\x1f\\ufffe\\uffff]|_(?=x\\p{XDigit}{4}_)");

    private final OutputStream out;
    private final Workbook book;
    private final String title;
    private final List<String> columns;
    private final int mostRows;
    private Worksheet sheet;
    private int row;
    private int column;

    XlsxSheet(final OutputStream out, final String title, final List<String> columns, final int mostRows) {
        this.out = new BufferedOutputStream(out, BUFFER_BYTES);
        this.book = new Workbook(this.out, "Suanpan", null);
        this.title = title;
        this.columns = columns;
        this.mostRows = mostRows;
        begin();
    }

    private void begin() {
        sheet = book.newWorksheet(title);
        sheet.freezePane(0, 1);
        row = 0;
        columns.forEach(this::text);
        sheet.range(0, 0, 0, columns.size() - 1).style().bold().set();
        row = 1;
        column = 0;
    }

    /** Texts are inline: the library keeps shared ones in memory until the end. */
    @Override
    public Sheet text(final String value) {
        final int at = nextCell();
        if (value == null || value.isEmpty()) {
            return this;
        }
        final String text = ESCAPED.matcher(value).replaceAll(c -> String.format(Locale.ROOT, "_x%04X_", (int) c.group().charAt(0)));
        if (text.equals(text.strip())) {
            sheet.inlineString(row, at, text);
        } else {
            sheet.inlineString(row, at, RichText.builder().run(text).end().build()); // only this form keeps white space at the ends
        }
        return this;
    }

    @Override
    public Sheet number(final BigDecimal value) {
        if (value.precision() > MOST_DIGITS) {
            return text(value.toPlainString());
        }
        final int at = nextCell();
        sheet.value(row, at, value);
        if (value.scale() > 0 || value.precision() > SHOWN_DIGITS) {
            sheet.style(row, at).format(value.scale() > 0 ? "0." + "0".repeat(value.scale()) : "0").set();
        }
        return this;
    }

    private int nextCell() {
        if (row == mostRows) {
            begin();
        }
        return column++;
    }

    @Override
    public void endRow() throws IOException {
        column = 0;
        row++;
        if (row == mostRows) {
            sheet.finish();
        } else if (row % ROWS_IN_MEMORY == 0) {
            sheet.flush();
        }
    }

    @Override
    public void finish() throws IOException {
        book.finish();
        out.flush();
    }
}
