package io.suanpan.backoffice.export;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * CSV output (RFC 4180) with a header. Lines after the postings begin with {@code #}, which most CSV readers treat as
 * comments.
 */
final class CsvLines extends CellLines {
    /** Start of a cell that a spreadsheet would run as a formula, also in full width or behind spaces; or the mark itself. */
    private static final Pattern FORMULA = Pattern.compile("'|\\h*[-+=@\uFF0D\uFF0B\uFF1D\uFF20]");

    private final CsvWriter csv;
    private final List<String> values = new ArrayList<>(PostingLine.COLUMNS.size());

    CsvLines(final OutputStream out) {
        csv = CsvWriter.builder().lineDelimiter(LineDelimiter.CRLF).build(out, StandardCharsets.UTF_8);
        csv.writeRecord(PostingLine.COLUMNS);
    }

    @Override
    void cell(final String value) {
        values.add(value);
    }

    /** Puts an apostrophe before a text that would be a formula. A reader gets the text by removing one leading apostrophe. */
    @Override
    public void label(final String name, final String value) {
        text(name, value != null && FORMULA.matcher(value).lookingAt() ? "'" + value : value);
    }

    @Override
    public void plain(final String name, final long value) {
        text(name, Long.toString(value));
    }

    @Override
    public void unsigned(final String name, final long value) {
        text(name, Long.toUnsignedString(value));
    }

    @Override
    public void sum(final String name, final BigInteger value) {
        text(name, value.toString());
    }

    @Override
    public void endLine() {
        if (trailer == null) {
            csv.writeRecord(values);
            values.clear();
        } else {
            csv.writeComment(trailer.toString());
        }
    }

    @Override
    public void flush() throws IOException {
        csv.flush();
    }
}
