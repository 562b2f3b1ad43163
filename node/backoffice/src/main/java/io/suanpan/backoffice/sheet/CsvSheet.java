package io.suanpan.backoffice.sheet;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Table as CSV. For spreadsheets, a tab marks text: before it if it begins like a formula, and behind it if it looks like a
 * number or date. The tab is invisible, and the readers of this program remove it.
 */
final class CsvSheet implements Sheet {
    private static final int BUFFER_BYTES = 1 << 13;
    private static final int RADIX = 10;
    private static final Pattern FORMULA = Pattern.compile("[\\h\\v]*+[-+=@\\uFF0D\\uFF0B\\uFF1D\\uFF20]");
    /** Most digits of a whole number that every spreadsheet shows as it is. */
    private static final int SHOWN_DIGITS = 11;
    /** Digits, without other words than those of exponents, dates, times and currencies; or a truth value, or an error. */
    private static final Pattern CONVERTED = Pattern.compile("(?is)(?=\\P{Nd}*+\\p{Nd})(?:\\P{L}++|(?:[etzr]|[ap]m?|[年月日时分秒元]|[上下]午"
        + "|usd|eur|cny|gbp|(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6})(?!\\p{L}))*+|\\s*+(?:true|false|#.*)\\s*");
    /** Least number with more than {@link #MOST_DIGITS} digits. */
    private static final long TOO_LONG = 1_000_000_000_000_000L;

    private final OutputStream out;
    private final boolean marked;
    private final Matcher formula = FORMULA.matcher("");
    private final Matcher converted = CONVERTED.matcher("");
    /** Cells so far, each with a comma behind it. A CSV library needs a string for each amount, which slows a settlement. */
    private final StringBuilder row = new StringBuilder();

    CsvSheet(final OutputStream out, final List<String> columns, final boolean marked) throws IOException {
        this.marked = marked;
        this.out = new BufferedOutputStream(out, BUFFER_BYTES);
        if (marked) {
            this.out.write("\uFEFF".getBytes(StandardCharsets.UTF_8));
        }
        columns.forEach(this::text);
        endRow();
    }

    @Override
    public Sheet text(final String value) {
        if (value == null || value.isEmpty() || !marked) {
            return cell(value == null ? "" : value);
        }
        if (isDigitsAndHyphens(value)) { // most cells are numbers or dates, and need no pattern
            if (value.indexOf('-') < 0 && value.length() <= SHOWN_DIGITS && (value.charAt(0) != '0' || value.length() == 1)) {
                row.append(value).append(',');
            } else {
                row.append('"').append(value).append("\t\",");
            }
            return this;
        }
        if (formula.reset(value).lookingAt()) {
            return cell('\t' + value + '\t');
        }
        return cell(converted.reset(value).matches() ? value + '\t' : value);
    }

    @Override
    public Sheet number(final BigDecimal value) {
        return cell(marked && value.precision() > MOST_DIGITS ? value.toPlainString() + '\t' : value.toPlainString());
    }

    @Override
    public Sheet amount(final long minor, final int decimals) {
        if (minor <= -TOO_LONG || minor >= TOO_LONG || decimals < 0) {
            return Sheet.super.amount(minor, decimals);
        }
        if (minor < 0) {
            row.append('-');
        }
        long unit = 1;
        for (int i = 0; i < decimals; i++) {
            unit = Math.multiplyExact(unit, RADIX);
        }
        final long size = Math.abs(minor);
        row.append(size / unit);
        if (decimals > 0) {
            final int point = row.length();
            row.append(unit + size % unit).setCharAt(point, '.'); // the leading 1 keeps the zeros behind it
        }
        row.append(',');
        return this;
    }

    @Override
    public void endRow() throws IOException {
        row.setLength(Math.max(0, row.length() - 1));
        out.write(row.append("\r\n").toString().getBytes(StandardCharsets.UTF_8));
        row.setLength(0);
    }

    @Override
    public void finish() throws IOException {
        out.flush();
    }

    /** Spreadsheets also split at tabs and semicolons, and some readers take a row that begins with # for a comment. */
    private Sheet cell(final String value) {
        boolean isQuoted = row.length() == 0 && value.startsWith("#");
        for (int i = 0; i < value.length() && !isQuoted; i++) {
            final char c = value.charAt(i);
            isQuoted = c == ',' || c == '"' || c == '\r' || c == '\n' || (marked && (c == '\t' || c == ';'));
        }
        if (isQuoted) {
            row.append('"').append(value.replace("\"", "\"\"")).append('"');
        } else {
            row.append(value);
        }
        row.append(',');
        return this;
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
