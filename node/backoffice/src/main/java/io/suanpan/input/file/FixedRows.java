package io.suanpan.input.file;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Lines whose columns have fixed widths: in bytes of the map's charset, or in characters if that is one of Unicode. A line that does not
 * fit has fewer cells, so it can be a title or footer, but no row.
 */
final class FixedRows extends RowText {
    private static final Pattern NUMBER = Pattern.compile("\\s*[-+CD]?[\\d.,]+");

    private final BufferedReader lines;
    private final TableForm form;
    private final Charset charset;
    private final boolean countsBytes;

    FixedRows(final Reader text, final TableForm form) {
        this.lines = new BufferedReader(text);
        this.form = form;
        charset = form.stated().charset();
        countsBytes = !form.stated().isUnicode() && charset.canEncode();
    }

    @Override
    @SuppressWarnings("MixedMutabilityReturnType") // no caller changes a row
    List<String> nextRow() throws IOException {
        final String line = lines.readLine();
        if (line == null) {
            return null;
        }
        final List<String> cells = new ArrayList<>();
        int start = 0;
        for (final int width : form.widths()) {
            int end = start;
            int left = width;
            for (; left > 0 && end < line.length(); end = line.offsetByCodePoints(end, 1)) {
                left -= countsBytes && line.charAt(end) > '~' ? Character.toString(line.codePointAt(end)).getBytes(charset).length : 1;
            }
            final String cell = line.substring(start, end);
            start = Math.min(line.length(), end + form.gap());
            if (left < 0 || !line.substring(end, start).isBlank()) {
                return List.of(line);
            }
            if (cell.isEmpty() || (left > 0 && NUMBER.matcher(cell).matches())) { // a number can have lost its end
                return cells.isEmpty() ? List.of(line) : cells;
            }
            cells.add(cell.strip());
        }
        return cells;
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
