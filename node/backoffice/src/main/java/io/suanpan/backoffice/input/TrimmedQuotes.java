package io.suanpan.backoffice.input;

import java.io.IOException;
import java.io.Reader;

/** CSV without the blanks and tabs between a closing quote and the end of its cell. Any other text there stays an error. */
final class TrimmedQuotes extends Reader {
    private final Reader text;
    private final char separator;
    private final char quote;
    private final boolean hasComments;
    private Place place = Place.LINE_START;

    private enum Place {
        LINE_START,
        CELL_START,
        PLAIN,
        COMMENT,
        QUOTED,
        CLOSED,
        BLANKS
    }

    TrimmedQuotes(final Reader text, final char separator, final char quote, final boolean hasComments) {
        this.text = text;
        this.separator = separator;
        this.quote = quote;
        this.hasComments = hasComments;
    }

    @Override
    public int read(final char[] target, final int offset, final int length) throws IOException {
        int read = 0;
        while (read == 0 && length > 0) {
            read = text.read(target, offset, length);
            read = read < 0 ? read : trim(target, offset, offset + read);
        }
        return read;
    }

    /** Returns the number of characters that are left. */
    private int trim(final char[] target, final int offset, final int end) {
        int kept = offset;
        for (int at = offset; at < end; at++) {
            final char c = target[at];
            target[kept] = place == Place.BLANKS && c == quote ? ' ' : c; // it must not become a doubled quote
            place = after(c);
            kept += place == Place.BLANKS ? 0 : 1;
        }
        return kept - offset;
    }

    @Override
    public void close() throws IOException {
        text.close();
    }

    private Place after(final char c) {
        if (place == Place.QUOTED) {
            return c == quote ? Place.CLOSED : place;
        }
        if (c == '\n' || c == '\r') {
            return Place.LINE_START;
        }
        if (place == Place.COMMENT || (place == Place.LINE_START && hasComments && c == '#')) {
            return Place.COMMENT;
        }
        if (c == separator || place == Place.PLAIN) {
            return c == separator ? Place.CELL_START : place;
        }
        if (c == quote) {
            return Place.QUOTED;
        }
        return (c == ' ' || c == '\t') && (place == Place.CLOSED || place == Place.BLANKS) ? Place.BLANKS : Place.PLAIN;
    }
}
