package io.suanpan.backoffice.export;

import io.suanpan.backoffice.sheet.SheetFormat;
import java.io.IOException;
import java.io.OutputStream;

/** Formats of an export. */
public enum LineFormat {
    /** Comma-separated values with a header, as RFC 4180 has them. */
    CSV,
    /** One JSON object a line. */
    NDJSON,
    /** Workbook, for people. */
    XLSX,
    /** CSV that a spreadsheet opens right, for people. */
    SPREADSHEET;

    LineWriter open(final OutputStream out) throws IOException {
        return switch (this) {
            case CSV -> new CsvLines(out);
            case NDJSON -> new JsonLines(out);
            case XLSX -> new SheetLines(SheetFormat.XLSX, out);
            case SPREADSHEET -> new SheetLines(SheetFormat.CSV, out);
        };
    }

    /** Whether it is for programs, and its footer has the SHA-256 of all before it. */
    boolean isExact() {
        return this == CSV || this == NDJSON;
    }
}
