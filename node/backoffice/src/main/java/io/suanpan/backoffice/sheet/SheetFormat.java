package io.suanpan.backoffice.sheet;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Formats of a table. */
public enum SheetFormat {
    /** Workbook of Excel. Every cell has its type, so all text stays as it is. */
    XLSX,
    /** CSV for spreadsheets: with a byte order mark, and a tab at each text that would become a formula, number or date. */
    CSV,
    /** CSV for programs: RFC 4180 in UTF-8, with every value as it is. */
    PLAIN;

    /** Format for people that fits the name of a file. */
    public static SheetFormat of(final Path file) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(".xlsx") ? XLSX : CSV;
    }

    /**
     * Begins a table, and writes its header.
     *
     * @param out   receives the file; needs no buffer, and is not closed
     * @param title name of the worksheet
     */
    public Sheet open(final OutputStream out, final String title, final List<String> columns) throws IOException {
        return this == XLSX ? new XlsxSheet(out, title, columns, XlsxSheet.MOST_ROWS) : new CsvSheet(out, columns, this == CSV);
    }
}
