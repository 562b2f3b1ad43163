package io.suanpan.input.file;

import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Rows of a CSV file with a header, as programs and people save it. Finds the separator and the header, below titles and in
 * any letter case. Skips rows without values, and repetitions of the header.
 */
public final class CsvTable {
    private static final String SEPARATORS = ",;\t|";
    /** Characters of a header in a message, which must have room for the charset. */
    private static final int MOST_OF_HEADER = 600;
    /** Stands for all rows of a sheet without a header. It is no valid row, and no footer. */
    private static final CsvRecord NO_HEADER = CsvReader.builder().ofSingleCsvRecord("\ufffd");
    private static final Pattern LINE_BREAKS = Pattern.compile("[\\r\\n]+");

    private final InputFile text;
    private final Dialect dialect;
    private String file;
    private CsvRecords records;
    /** Names that the header of each sheet must have; empty = the sheets have no headers. */
    private List<String> ofEachSheet = List.of();
    /** True if the present record stands for a sheet that has no header. */
    private boolean lacksHeader;
    private final char separator;
    private final List<CsvRecord> titles = new ArrayList<>();
    private List<String> header;
    private Cells cells;

    /**
     * Form of a CSV file.
     *
     * @param separator separator that is tried first
     * @param quote     quotation mark around cells
     * @param comments  whether lines that begin with {@code #} are comments
     * @param skip      number of records at the start that are neither header nor rows
     */
    public record Dialect(char separator, char quote, boolean comments, int skip) {
        /** RFC 4180. */
        public static final Dialect USUAL = new Dialect(',', '"', false, 0);
    }

    private CsvTable(final InputFile text, final Dialect dialect, final char separator) {
        this.text = text;
        this.dialect = dialect;
        this.separator = separator;
        beginRecords();
    }

    private void beginRecords() {
        file = text.name();
        records = CsvRecords.open(text, separator, dialect.quote(), dialect.comments() ? CommentStrategy.READ : CommentStrategy.NONE);
    }

    /** Moves to the next record, also into the next sheet. */
    private boolean advance() throws IOException {
        while (lacksHeader || !records.next()) {
            final WorkbookRows workbook = text.workbook();
            if (workbook == null || !workbook.nextSheet()) {
                return false;
            }
            lacksHeader = !ofEachSheet.isEmpty() && !workbook.align(header, ofEachSheet);
            beginRecords();
            cells = header == null ? null : new Cells(file, header).at(1, header);
            if (lacksHeader) {
                return true;
            }
        }
        return true;
    }

    /**
     * Reads a file up to its header.
     *
     * @param text     text, which the caller closes
     * @param required names of the columns that the header must have, each once
     * @throws BadInputException if there is no such header
     */
    public static CsvTable open(final InputFile text, final List<String> required) throws IOException {
        return open(text, Dialect.USUAL, required);
    }

    /** Reads a file of another dialect up to its header. */
    public static CsvTable open(final InputFile text, final Dialect dialect, final List<String> required) throws IOException {
        return open(text, dialect, List.of(), required);
    }

    /** With names, the file has no header. */
    static CsvTable open(final InputFile text, final Dialect stated, final List<String> names, final List<String> required)
        throws IOException {
        final Dialect dialect = text.isConverted() ? new Dialect(',', '"', stated.comments(), stated.skip()) : stated;
        final String start = text.peek();
        if (!names.isEmpty() && start.isBlank() && !text.isInArchive()) {
            throw new BadInputException(text.name() + ": is empty, as after a failed download; download it again");
        }
        final CsvTable table = new CsvTable(text, dialect, text.isConverted() ? dialect.separator()
            : names.isEmpty() ? separator(start, dialect, required) : separator(start, dialect, names.size()));
        if (names.isEmpty()) {
            table.findHeader(dialect.skip(), required);
            table.ofEachSheet = required;
            return table;
        }
        for (int skipped = 0; skipped < dialect.skip() && table.records.next();) {
            skipped += table.records.record().isComment() ? 0 : 1;
        }
        table.header = names;
        table.cells = new Cells(table.file, names).at(1, names);
        table.requireColumns(required);
        return table;
    }

    /** The separator that shows most of the required names in one line. */
    private static char separator(final String start, final Dialect dialect, final List<String> required) {
        final List<String> lines = start.lines().limit(2L * InputLimits.TITLE_ROWS).toList();
        char best = dialect.separator();
        long most = 0;
        for (final char candidate : (dialect.separator() + SEPARATORS).toCharArray()) {
            for (final String line : candidate == dialect.quote() ? List.<String>of() : lines) {
                final long found = found(List.of(line.replace(String.valueOf(dialect.quote()), "")
                    .split(Pattern.quote(String.valueOf(candidate)), InputLimits.COLUMNS)), required);
                if (found > most) {
                    most = found;
                    best = candidate;
                }
            }
            if (most == required.size()) {
                break;
            }
        }
        return best;
    }

    /** The first separator that the first row has often enough. */
    private static char separator(final String start, final Dialect dialect, final int columns) {
        final String row = start.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).skip(dialect.skip()).findFirst()
            .orElse("");
        return (char) (dialect.separator() + SEPARATORS).chars()
            .filter(each -> each != dialect.quote() && row.chars().filter(c -> c == each).count() >= columns - 1).findFirst()
            .orElse(dialect.separator());
    }

    private static long found(final List<String> names, final List<String> required) {
        final Set<String> folded = names.stream().map(Cells::fold).collect(Collectors.toSet());
        return required.stream().filter(name -> folded.contains(Cells.fold(name))).count();
    }

    private void findHeader(final int skip, final List<String> required) throws IOException {
        CsvRecord best = null;
        long most = -1;
        int skipped = 0;
        long characters = 0;
        while (most < required.size() && titles.size() <= InputLimits.TITLE_ROWS && characters <= InputLimits.LINE_CHARACTERS
            && advance()) {
            final CsvRecord record = records.record();
            if (!record.isComment() && skipped < skip) {
                skipped++;
            } else if (!Cells.isEmpty(record.getFields())) {
                titles.add(record);
                characters += record.getFields().stream().mapToInt(String::length).sum();
                final long found = record.isComment() ? -1 : found(record.getFields(), required);
                if (found > most) {
                    most = found;
                    best = record;
                }
            }
        }
        if (best == null) {
            throw new BadInputException(file + ": has no header" + text.reading());
        }
        titles.remove(best);
        header = Cells.names(best.getFields());
        cells = new Cells(file, header, best.getFieldCount()).at(best.getStartingLineNumber(), header);
        requireColumns(required);
        titles.forEach(title -> requireTitle(title, required));
    }

    private void requireColumns(final List<String> required) {
        for (final String name : required) {
            if (column(name) < 0) {
                throw new BadInputException(file, cells.line(), "must have a column " + name + "; has "
                    + BadInputException.shorten(String.join(", ", header), MOST_OF_HEADER) + text.reading());
            }
        }
    }

    /** Sorting in a spreadsheet moves the header between the rows. */
    private void requireTitle(final CsvRecord title, final List<String> required) {
        if (!title.isComment() && title.getFieldCount() >= header.size() && Cells.names(title.getFields()).size() > header.size() / 2
            && required.stream().filter(name -> !title.getField(column(name)).isBlank()).count() > required.size() / 2
            && title.getFields().stream().anyMatch(cell -> cell.strip().matches("[-+(]?\\d[\\d.,]*\\)?"))) {
            throw new BadInputException(file, title.getStartingLineNumber(), "looks like a row, but the header is below it, in line "
                + cells.line() + "; move the header up, or delete this line if it is a title");
        }
    }

    /** Comments and other records above the header, without those that the dialect skips. */
    public List<CsvRecord> titles() {
        return titles;
    }

    String file() {
        return file;
    }

    /** Returns true if exactly one column has a name. */
    public boolean hasOne(final String name) {
        return header.stream().map(Cells::fold).filter(Cells.fold(name)::equals).count() == 1;
    }

    /** Names of the columns. */
    public List<String> header() {
        return header;
    }

    /**
     * Finds a column by its name. If no name is exactly the same, letter case, spaces and underscores do not count.
     *
     * @return index from 0; -1 = there is none
     * @throws BadInputException if there are several
     */
    public int column(final String name) {
        final boolean exact = header.contains(name);
        final List<String> names = exact ? header : header.stream().map(Cells::fold).toList();
        final String wanted = exact ? name : Cells.fold(name);
        if (names.indexOf(wanted) != names.lastIndexOf(wanted)) {
            throw new BadInputException(file, cells.line(), "has the column " + name + " more than once; rename or delete one");
        }
        return names.indexOf(wanted);
    }

    /**
     * Moves to the next row. Comments are skipped.
     *
     * @return false = the end
     * @throws BadInputException if the row is not valid CSV, or does not fit the header
     */
    public boolean next() throws IOException {
        for (CsvRecord record = nextRecord(); record != null; record = nextRecord()) {
            if (!record.isComment()) {
                cells(record);
                return true;
            }
        }
        return false;
    }

    /** Row to which {@link #next()} moved. */
    public Cells cells() {
        return cells;
    }

    /** Instead of {@link #next()}, for files with footers: the next record of any length, or comment; null = the end. */
    public CsvRecord nextRecord() throws IOException {
        while (advance()) {
            if (lacksHeader) {
                return NO_HEADER;
            }
            final List<String> values = records.record().getFields();
            if (!Cells.isEmpty(values) && !isHeader(values)) {
                return records.record();
            }
        }
        return null;
    }

    /** Returns true if the file may have been cut inside its last row. Ask after the last record. */
    public boolean endsInRow() {
        return !text.hasChecksum() && !records.hasLineEnd();
    }

    private boolean isHeader(final List<String> values) {
        return Cells.clean(values.get(0)).equals(header.get(0)) && Cells.names(values).equals(header);
    }

    /** Takes a record as a row of the table. */
    public Cells cells(final CsvRecord record) {
        if (lacksHeader) {
            throw new BadInputException(file + ": has no header with " + String.join(", ", ofEachSheet)
                + ". Give each sheet its header, hide this one, or name the right sheet in the map or plan");
        }
        cells.at(record.getStartingLineNumber(), record.getFields());
        for (int column = 0; column < header.size(); column++) {
            final String value = record.getField(column);
            if ((value.indexOf('\n') >= 0 || value.indexOf('\r') >= 0) && hasRows(value, record.getFieldCount())) {
                throw cells.bad(column, "a quote in this cell is closed only in a later line, and what stands between looks like rows."
                    + " Remove the quotes, or the line breaks if it is one cell");
            }
        }
        return cells;
    }

    /** Two stray quotes in one column are valid CSV. The cell between them has the separators of a whole row for each line break. */
    private boolean hasRows(final String value, final int columns) {
        return value.chars().filter(c -> c == separator).count() >= LINE_BREAKS.matcher(value).results().count() * (columns - 1);
    }
}
