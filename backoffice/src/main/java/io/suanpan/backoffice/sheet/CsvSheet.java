package io.suanpan.backoffice.sheet;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Table as CSV. For spreadsheets, a tab marks text: before it if it begins like a formula, and behind it if it looks like a
 * number or date. The tab is invisible, and the readers of this program remove it.
 */
final class CsvSheet implements Sheet {
    private static final int BUFFER_BYTES = 1 << 13;
    private static final Pattern FORMULA = Pattern.compile("[\\h\\v]*+[-+=@\\uFF0D\\uFF0B\\uFF1D\\uFF20]");
    /** Most digits of a whole number that every spreadsheet shows as it is. */
    private static final int SHOWN_DIGITS = 11;
    /** Digits, without other words than those of exponents, dates, times and currencies; or a truth value, or an error. */
    private static final Pattern CONVERTED = Pattern.compile("(?is)(?=\\P{Nd}*+\\p{Nd})(?:\\P{L}++|(?:[etzr]|[ap]m?|[年月日时分秒元]|[上下]午"
        + "|usd|eur|cny|gbp|(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6})(?!\\p{L}))*+|\\s*+(?:true|false|#.*)\\s*");
    private static final List<String> ZEROS = List.of("0", "0.0", "0.00", "0.000");
    /** Spreadsheets also split at these characters, unless they stand between quotes. */
    private static final QuoteStrategy OTHER_SEPARATORS = new QuoteStrategy() {
        @Override
        public boolean quoteValue(final int line, final int column, final String value) {
            return value.indexOf('\t') >= 0 || value.indexOf(';') >= 0;
        }
    };

    private final CsvWriter csv;
    private final boolean marked;
    private final List<String> row = new ArrayList<>();

    CsvSheet(final OutputStream out, final List<String> columns, final boolean marked) throws IOException {
        this.marked = marked;
        final OutputStream buffered = new BufferedOutputStream(out, BUFFER_BYTES);
        final CsvWriter.CsvWriterBuilder builder = CsvWriter.builder().lineDelimiter(LineDelimiter.CRLF);
        if (marked) {
            buffered.write("\uFEFF".getBytes(StandardCharsets.UTF_8));
            builder.quoteStrategy(OTHER_SEPARATORS);
        }
        csv = builder.build(buffered, StandardCharsets.UTF_8);
        columns.forEach(this::text);
        endRow();
    }

    @Override
    public Sheet text(final String value) {
        if (value == null || !marked) {
            row.add(value);
        } else if (isDigitsAndHyphens(value)) { // most cells are numbers or dates, and need no pattern
            final boolean isWhole = value.indexOf('-') < 0 && value.length() <= SHOWN_DIGITS
                && (value.charAt(0) != '0' || value.length() == 1);
            row.add(isWhole ? value : value + '\t');
        } else if (FORMULA.matcher(value).lookingAt()) {
            row.add('\t' + value + '\t');
        } else {
            row.add(CONVERTED.matcher(value).matches() ? value + '\t' : value);
        }
        return this;
    }

    @Override
    public Sheet number(final BigDecimal value) {
        row.add(marked && value.precision() > MOST_DIGITS ? value.toPlainString() + '\t' : value.toPlainString());
        return this;
    }

    @Override
    public Sheet amount(final long minor, final int decimals) {
        if (minor != 0 || decimals >= ZEROS.size()) {
            return Sheet.super.amount(minor, decimals);
        }
        row.add(ZEROS.get(decimals));
        return this;
    }

    @Override
    public void endRow() throws IOException {
        try {
            csv.writeRecord(row);
        } catch (final UncheckedIOException e) {
            throw e.getCause();
        }
        row.clear();
    }

    @Override
    public void finish() throws IOException {
        csv.flush();
    }

    private static boolean isDigitsAndHyphens(final String value) {
        for (int i = 0; i < value.length(); i++) {
            if ((value.charAt(i) < '0' || value.charAt(i) > '9') && (value.charAt(i) != '-' || i == 0)) {
                return false;
            }
        }
        return !value.isEmpty();
    }
}
