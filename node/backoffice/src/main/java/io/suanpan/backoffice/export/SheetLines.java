package io.suanpan.backoffice.export;

import io.suanpan.backoffice.sheet.Sheet;
import io.suanpan.backoffice.sheet.SheetFormat;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;

/** Output for people, as a table in which text stays text. Totals and footer are rows with one cell. */
final class SheetLines extends CellLines {
    private final Sheet sheet;

    SheetLines(final SheetFormat format, final OutputStream out) throws IOException {
        sheet = format.open(out, "postings", PostingLine.COLUMNS);
    }

    @Override
    void cell(final String value) {
        sheet.text(value);
    }

    @Override
    public void plain(final String name, final long value) {
        sum(name, BigInteger.valueOf(value));
    }

    @Override
    public void unsigned(final String name, final long value) {
        sum(name, value >= 0 ? BigInteger.valueOf(value) : new BigInteger(Long.toUnsignedString(value)));
    }

    @Override
    public void sum(final String name, final BigInteger value) {
        if (trailer == null) {
            sheet.number(new BigDecimal(value));
        } else {
            text(name, value.toString());
        }
    }

    @Override
    public void endLine() throws IOException {
        if (trailer != null) {
            sheet.text("#" + trailer);
        }
        sheet.endRow();
    }

    /** Ends the table, so it is called only once. */
    @Override
    public void flush() throws IOException {
        sheet.finish();
    }
}
