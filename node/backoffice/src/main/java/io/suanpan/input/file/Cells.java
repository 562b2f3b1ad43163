package io.suanpan.input.file;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Cells of the current row, by column number. Every error names the file, the line and the column. White space around
 * values is removed, because Alipay adds a tab after numbers.
 */
public final class Cells {
    private static final int MOST_NUMBER = 255;
    private static final String DASHES = "-–—－−";
    private static final Pattern IGNORED_IN_NAMES = Pattern.compile("[\\s_]");
    private static final Pattern ROUNDED = Pattern.compile("\\d([.,]\\d+)?[Ee]\\+\\d\\d|\\d{16,}\\.0");
    /** No-break spaces, the space of zero width, a byte order mark, and the end mark of DOS. */
    private static final String INVISIBLE = "\u00a0\u202f\u200b\ufeff\u001a";

    private final String file;
    private final List<String> columns;
    private final int width;
    private long line;
    private List<String> values = List.of();

    /**
     * Prepares for the rows of a file.
     *
     * @param file    name of the file in messages
     * @param columns their names
     */
    public Cells(final String file, final List<String> columns) {
        this(file, columns, columns.size());
    }

    /**
     * Prepares for rows that may end with empty cells.
     *
     * @param width most cells of a row: those of the header, with its empty ones. More are a separator within a value
     */
    public Cells(final String file, final List<String> columns, final int width) {
        this.width = width;
        this.file = file;
        this.columns = columns;
    }

    /**
     * Moves to a row.
     *
     * @param newLine   line number, from 1
     * @param newValues values of its columns
     * @return this
     * @throws BadInputException if the number of values is wrong
     */
    public Cells at(final long newLine, final List<String> newValues) {
        line = newLine;
        values = newValues;
        if (values.size() < columns.size()) {
            throw new BadInputException(file, line, "must have " + columns.size() + " columns; has " + values.size());
        }
        if (values.size() > width || (values.size() > columns.size() && !isEmpty(values.subList(columns.size(), values.size())))) {
            throw new BadInputException(file, line, "must have " + columns.size() + " columns; has " + values.size()
                + ". Put a cell that contains the separator between quotes");
        }
        return this;
    }

    /**
     * Requires that a row is the header, name by name.
     *
     * @param newLine line number, from 1
     * @param header  the row
     * @throws BadInputException if the names differ
     */
    public void requireHeader(final long newLine, final List<String> header) {
        for (int i = 0; i < Math.max(columns.size(), header.size()); i++) {
            final String expected = i < columns.size() ? columns.get(i) : "nothing";
            final String found = i < header.size() ? header.get(i).strip() : "nothing";
            if (!expected.equals(found)) {
                throw new BadInputException(file, newLine, "column " + (i + 1) + " must be " + expected + "; is " + found);
            }
        }
    }

    /** Returns true if a row has no value, such as the bare separators that a spreadsheet leaves. */
    public static boolean isEmpty(final List<String> row) {
        for (final String value : row) {
            if (!clean(value).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** Returns true for the dash that banks and spreadsheets write for no amount. */
    public static boolean isDash(final String text) {
        return !text.isEmpty() && text.length() <= 2 && text.chars().allMatch(c -> DASHES.indexOf(c) >= 0);
    }

    /** Names of a header, without the empty cells at its end. */
    public static List<String> names(final List<String> header) {
        int end = header.size();
        while (end > 0 && clean(header.get(end - 1)).isEmpty()) {
            end--;
        }
        return header.subList(0, end).stream().map(Cells::clean).toList();
    }

    /** Form of a name or word in which letter case, full width, spaces and underscores do not count. */
    public static String fold(final String name) {
        return IGNORED_IN_NAMES.matcher(Normalizer.normalize(clean(name), Normalizer.Form.NFKC)).replaceAll("").toLowerCase(Locale.ROOT);
    }

    /** Removes what stands around a value: white space, and the quotes of {@code ="007"}, of {@code '007} and of {@code a, "b"}. */
    public static String clean(final String value) {
        int start = 0;
        int end = value.length();
        while (start < end && isBlank(value.charAt(start))) {
            start++;
        }
        while (end > start && isBlank(value.charAt(end - 1))) {
            end--;
        }
        if (end - start >= 2 && value.charAt(start) == '\'' && value.substring(start + 1, end).chars().allMatch(Character::isDigit)) {
            return value.substring(start + 1, end);
        }
        if (end - start >= 2 && value.charAt(end - 1) == '"') {
            final int quote = value.indexOf('"');
            final boolean wrapped = value.startsWith("=\"") || (quote == start && value.charAt(0) == ' ');
            if (wrapped && value.indexOf('"', quote + 1) == end - 1) {
                return value.substring(quote + 1, end - 1).strip();
            }
        }
        return value.substring(start, end);
    }

    private static boolean isBlank(final char c) {
        return (c <= ' ' || c > '~') && (Character.isWhitespace(c) || INVISIBLE.indexOf(c) >= 0);
    }

    /** Line in which the row begins, from 1. */
    public long line() {
        return line;
    }

    /**
     * A cell.
     *
     * @param column index of the column, from 0
     * @return without white space around it
     */
    public String text(final int column) {
        return clean(values.get(column));
    }

    /** Text for display. Control characters become blanks, because it must fit into a sorted line. */
    public String label(final int column) {
        final String label = text(column);
        return hasControl(label) ? label.replaceAll("\\p{Cc}", " ") : label;
    }

    private static boolean hasControl(final String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isISOControl(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    /** Order number, with only those characters that may be in a sorted line and in a file of differences. */
    public String number(final int column) {
        final String number = text(column);
        if (number.length() > MOST_NUMBER || hasControl(number)) {
            throw bad(column, "must have at most " + MOST_NUMBER + " characters and no control characters");
        }
        if ((number.indexOf('+') > 0 || number.endsWith(".0")) && ROUNDED.matcher(number).matches()) {
            throw bad(column, "has lost its digits in a spreadsheet. Use the original file");
        }
        return number;
    }

    /**
     * A number of an order, which must be there.
     *
     * @param column index of the column, from 0
     * @return without control characters, at most 255 long
     */
    public String requiredNumber(final int column) {
        final String number = number(column);
        if (number.isEmpty()) {
            throw bad(column, "is empty");
        }
        return number;
    }

    /** Translates a word, in any letter case; null = it has no meaning, or several. */
    public static <T> T find(final String word, final Map<String, T> meanings) {
        final T exact = meanings.get(word);
        if (exact != null) {
            return exact;
        }
        final String spaced = word.replace('_', ' ');
        T found = null;
        for (final Map.Entry<String, T> entry : meanings.entrySet()) {
            if (entry.getKey().length() == word.length() && entry.getKey().replace('_', ' ').equalsIgnoreCase(spaced)) {
                if (found != null && !found.equals(entry.getValue())) {
                    return null;
                }
                found = entry.getValue();
            }
        }
        return found;
    }

    /** Translates a word of this column, in any letter case. */
    public <T> T meaning(final int column, final Map<String, T> meanings) {
        final T meaning = find(text(column), meanings);
        if (meaning == null) {
            throw bad(column, "must be one of " + String.join(", ", meanings.keySet().stream().sorted().toList()));
        }
        return meaning;
    }

    /**
     * Amount without a sign.
     *
     * @param column   index of the column, from 0
     * @param decimals most digits after the point
     * @return amount in units of {@code 10^-decimals}
     */
    public long amount(final int column, final int decimals) {
        final long amount = signedAmount(column, decimals);
        if (amount < 0) {
            throw bad(column, "must not be negative");
        }
        return amount;
    }

    /** Whole number without a sign, also if it is written as {@code 45.0}. */
    public long count(final int column) {
        return amount(column, 0);
    }

    /** Amount in units of {@code 10^-decimals}, optionally with a minus. */
    public long signedAmount(final int column, final int decimals) {
        return signedAmount(column, decimals, AmountForm.PLAIN);
    }

    /** Amount in units of {@code 10^-decimals}, in a stated spelling. */
    public long signedAmount(final int column, final int decimals, final AmountForm form) {
        try {
            return isDash(text(column)) ? 0 : form.parse(text(column), decimals);
        } catch (final NumberFormatException e) {
            throw bad(column, e.getMessage());
        }
    }

    /**
     * Creates the exception for a faulty cell.
     *
     * @param column index of the column, from 0
     * @param what   description of the fault
     * @return an exception that names the place and the content
     */
    public BadInputException bad(final int column, final String what) {
        return new BadInputException(file, line, columns.get(column) + ": " + what + "; is " + BadInputException.quote(text(column)));
    }

    /** Creates the exception for a faulty row. */
    public BadInputException bad(final String what) {
        return new BadInputException(file, line, what);
    }
}
