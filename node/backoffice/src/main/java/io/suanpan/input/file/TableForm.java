package io.suanpan.input.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Form of a file with a table, as every column map states it: CSV, a workbook, or lines with fixed widths.
 *
 * @param header names of the columns if the file has none; otherwise empty
 * @param widths widths of the columns; empty = they have a separator
 * @param gap    blanks between columns of fixed widths
 * @param sheet  name of a workbook's sheet; empty = all visible ones
 */
public record TableForm(StatedCharset stated, CsvTable.Dialect dialect, AmountForm amounts, List<String> header, List<Integer> widths,
    int gap, String sheet) {
    private static final List<String> SETTINGS = List.of("charset", "delimiter", "quote", "comments", "skip-records", "decimal-mark",
        "header",
        "widths", "gap", "sheet");

    /** A usual file with a header. */
    public static TableForm of(final StatedCharset charset, final AmountForm amounts) {
        return new TableForm(charset, CsvTable.Dialect.USUAL, amounts, List.of(), List.of(), 0, "");
    }

    /** Reads the form from a map, which may also have some other settings. */
    public static TableForm of(final MapSettings map, final String... others) {
        map.allow("", Stream.concat(SETTINGS.stream(), Stream.of(others)).toList());
        final CsvTable.Dialect dialect = new CsvTable.Dialect(map.character("delimiter", ","), map.character("quote", "\""),
            map.flag("comments"),
            map.number("skip-records", 0));
        final boolean point = map.choice("decimal-mark", "point", "comma").equals("point");
        final TableForm form = new TableForm(StatedCharset.ofMap(map.charset("charset")), dialect,
            !map.has("decimal-mark") ? AmountForm.PLAIN : point ? AmountForm.POINT : AmountForm.COMMA, map.texts("header"),
            map.numbers("widths"), map.number("gap", 0), map.text("sheet", ""));
        map.require(dialect.skip() >= 0, "skip-records must not be negative");
        map.require(dialect.separator() != dialect.quote() && dialect.separator() != '#' && dialect.quote() != '#',
            "delimiter and quote must differ, and cannot be #");
        map.require(form.widths.stream().allMatch(width -> width > 0 && width <= InputLimits.CELL_CHARACTERS) && form.gap >= 0
            && form.gap <= InputLimits.CELL_CHARACTERS,
            "widths must be 1 to " + InputLimits.CELL_CHARACTERS + ", and gap must not be negative");
        map.require(form.widths.isEmpty() || form.header.isEmpty() || form.widths.size() == form.header.size(),
            "header must have a name for each of the widths");
        return form;
    }

    /** Opens a file. The caller must close it. */
    public InputFile open(final Path file) throws IOException {
        return open(new InputFile.Part(file, null));
    }

    /** Opens one file of an archive. The caller must close it. */
    public InputFile open(final InputFile.Part part) throws IOException {
        return InputFile.open(part, this);
    }

    /** Reads an open file up to its rows. */
    public CsvTable table(final InputFile text, final List<String> required) throws IOException {
        return CsvTable.open(text, dialect, header, required);
    }
}
