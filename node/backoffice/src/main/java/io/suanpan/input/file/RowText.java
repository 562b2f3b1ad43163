package io.suanpan.input.file;

import java.io.IOException;
import java.io.Reader;
import java.util.List;

/** Rows of another format as CSV, so that one reader with one set of limits takes all tables. Row n is line n. */
abstract class RowText extends Reader {
    private final StringBuilder line = new StringBuilder();
    private int at;

    /** Cells of the next row; null = the end. */
    abstract List<String> nextRow() throws IOException;

    @Override
    public final int read(final char[] target, final int offset, final int length) throws IOException {
        if (at == line.length()) {
            final List<String> cells = nextRow();
            if (cells == null) {
                return -1;
            }
            at = 0;
            line.setLength(0);
            for (int i = 0; i < cells.size(); i++) {
                final String cell = cells.get(i).replace('\n', ' ').replace('\r', ' ');
                line.append(i == 0 ? "" : ",")
                    .append(cell.contains(",") || cell.contains("\"") ? '"' + cell.replace("\"", "\"\"") + '"' : cell);
            }
            line.append('\n');
        }
        final int count = Math.min(length, line.length() - at);
        line.getChars(at, at + count, target, offset);
        at += count;
        return count;
    }
}
