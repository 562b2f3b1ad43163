package io.suanpan.input.bill;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.InputFile;
import io.suanpan.input.file.InputLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Form of all bills of WeChat Pay: a header, the rows, a header of the summary, the summary. Every value begins with a
 * back-tick, so that a comma in a product's name separates nothing.
 */
final class WeChatLines {
    private static final String TICK = "`";
    private static final Pattern FIRST_NAME = Pattern.compile("(?:交易时间|记账时间) *([,，;\\t|])");

    private final InputFile text;
    private String separator;
    private List<String> names;
    private long headerLine;
    private Cells cells;
    private String current;
    private long line;

    /** Reads a bill up to its header. */
    WeChatLines(final InputFile text) throws IOException {
        this.text = text;
        final String first = advance();
        for (int titles = 0; current != null && !current.startsWith(TICK) && titles <= InputLimits.TITLE_ROWS; titles++) {
            final Matcher name = FIRST_NAME.matcher(current.replace("\"", ""));
            if (name.find()) {
                separator = name.group(1).replace('，', ',');
                readHeader();
                return;
            }
            advance();
        }
        throw new BadInputException(text.name() + ": is not a bill of WeChat Pay, whose header has 交易时间 or 记账时间; "
            + (first == null ? "is empty" : "begins with " + BadInputException.quote(first) + text.reading())
            + ". Download the bill with bill_type=ALL");
    }

    private void readHeader() {
        names = Cells.names(split(current.replace("\"", "").replace("，", separator), separator));
        headerLine = line;
        cells = new Cells(text.name(), names);
    }

    /** Names of the columns; after {@link #summary(String)}, those of the summary. */
    List<String> names() {
        return names;
    }

    /** Index of the first column that has one of these names; -1 = none. */
    int column(final String... alternatives) {
        final List<String> folded = names.stream().map(Cells::fold).toList();
        for (final String name : alternatives) {
            final int column = folded.indexOf(Cells.fold(name));
            if (column != folded.lastIndexOf(Cells.fold(name))) {
                throw badHeader("has the column " + name + " more than once");
            }
            if (column >= 0) {
                return column;
            }
        }
        return -1;
    }

    /** Index of the first column that has one of these names, which must be there. */
    int required(final String... alternatives) {
        final int column = column(alternatives);
        if (column < 0) {
            throw badHeader("must have a column " + alternatives[0]);
        }
        return column;
    }

    BadInputException badHeader(final String what) {
        return new BadInputException(text.name(), headerLine, what + "; use the bill as it was downloaded");
    }

    /** The next row; null = the rows have ended. */
    Cells next() throws IOException {
        return advance() == null || !current.startsWith(TICK) ? null : cells.at(line, values());
    }

    /** Reads the summary, which must follow the rows and end the file. */
    Cells summary(final String count) throws IOException {
        if (current != null && !current.contains(count)) {
            throw new BadInputException(text.name(), line, "must be a row that begins with a back-tick, or the summary with " + count
                + "; is " + BadInputException.quote(current) + ". Use the bill as it was downloaded");
        }
        if (current != null) {
            readHeader();
        }
        if (advance() == null) {
            throw new BadInputException(text.name(), line, "the summary is missing, so the bill is incomplete; download it again");
        }
        cells.at(line, Cells.names(split(current.replace(TICK, ""), separator)));
        if (advance() != null) {
            throw new BadInputException(text.name(), line, "there must be nothing after the summary; use one file for each bill");
        }
        return cells;
    }

    /** A spreadsheet adds separators to the end of short rows. */
    private List<String> values() {
        int end = current.length();
        while (current.charAt(end - 1) == separator.charAt(0)) {
            end--;
        }
        return split(current.substring(1, end), separator + TICK);
    }

    private List<String> split(final String row, final String between) {
        final List<String> values = new ArrayList<>();
        int start = 0;
        for (int end = row.indexOf(between); end >= 0; end = row.indexOf(between, start)) {
            values.add(row.substring(start, end));
            start = end + between.length();
            if (values.size() >= InputLimits.COLUMNS) {
                throw new BadInputException(text.name(), line, InputLimits.TOO_MANY_COLUMNS);
            }
        }
        values.add(row.substring(start));
        if (row.length() > InputLimits.CELL_CHARACTERS && values.stream().anyMatch(value -> value.length() > InputLimits.CELL_CHARACTERS)) {
            throw new BadInputException(text.name(), line, "a cell is longer than the limit of " + InputLimits.CELL_CHARACTERS
                + " characters; check that this is the right file");
        }
        return values;
    }

    /** A spreadsheet has put quotes around cells, and has made two cells of a value with a comma. */
    private String unquoted(final String row) {
        if (separator == null || !(row.startsWith('"' + TICK) || (row.contains("\"`") && row.contains(separator + '"' + TICK)))) {
            return row;
        }
        try {
            return String.join(separator,
                CsvReader.builder().fieldSeparator(separator.charAt(0)).ofSingleCsvRecord(row).getFields());
        } catch (final CsvParseException e) {
            return row; // it has too few values then, and is refused for that
        }
    }

    /** Moves to the next line that has more than separators; null = the end. */
    private String advance() throws IOException {
        do {
            current = text.reader().readLine();
            line++;
            current = current == null ? null : unquoted(Cells.clean(current));
        } while (current != null && current.chars().allMatch(c -> ",;|\t ".indexOf(c) >= 0));
        return current;
    }
}
