package io.suanpan.settings;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Strict reader of all text that users give to Suanpan: by its byte order mark, or else in the stated charset. It returns the text before
 * a fault, and refuses at the next read. Single thread.
 */
public final class TextReader extends Reader {
    /** Fix for a file whose charset no setting states. */
    public static final String SAVE_AS_UTF_8 = "save it as UTF-8";

    /** The decoder's sign for invalid bytes, whose exception would lack the place. No valid text has this half of a pair alone. */
    private static final char INVALID = '\uDC00';

    private final Reader text;
    private final Charset charset;
    private final boolean hasMark;
    private final String cure;
    private final long mostCharacters;
    private final Refusal refusal;
    private long line = 1;
    private long lineCharacters;
    private char previous;
    private String fault;

    /** Source of the caller's exception for a fault of the text. */
    public interface Refusal {
        /** Creates the exception for a line, from 1. */
        RuntimeException at(long line, String what);
    }

    /**
     * Reads the byte order mark of a stream, which is closed together with this reader.
     *
     * @param cure           advice for a text that is not in the stated charset
     * @param mostCharacters limit of a line
     */
    @SuppressWarnings("deprecation") // an embedding program can bring a Commons IO that lacks the builder
    public TextReader(final InputStream in, final Charset stated, final String cure, final long mostCharacters, final Refusal refusal)
        throws IOException {
        final BOMInputStream bytes = new BOMInputStream(in, ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE,
            ByteOrderMark.UTF_32LE, ByteOrderMark.UTF_32BE);
        hasMark = bytes.hasBOM();
        charset = hasMark ? Charset.forName(bytes.getBOMCharsetName()) : stated;
        text = new InputStreamReader(bytes, charset.newDecoder().replaceWith(String.valueOf(INVALID))
            .onMalformedInput(CodingErrorAction.REPLACE).onUnmappableCharacter(CodingErrorAction.REPLACE));
        this.cure = hasMark ? "its byte order mark states that charset, so use the original file" : cure;
        this.mostCharacters = mostCharacters;
        this.refusal = refusal;
    }

    /** Charset in which the text is read. */
    public Charset charset() {
        return charset;
    }

    /** Whether a byte order mark has stated the charset. */
    public boolean hasMark() {
        return hasMark;
    }

    @Override
    public int read(final char[] target, final int offset, final int length) throws IOException {
        if (fault == null) {
            final int read = text.read(target, offset, length);
            int valid = 0;
            while (valid < read && accept(target[offset + valid])) {
                valid++;
            }
            if (fault == null || valid > 0) {
                return Math.min(read, valid);
            }
        }
        throw refusal.at(line, fault);
    }

    private boolean accept(final char c) {
        if (c == '\n' || c == '\r') {
            line += c == '\n' && previous == '\r' ? 0 : 1;
            lineCharacters = 0;
        } else if (c == INVALID && !Character.isHighSurrogate(previous)) {
            fault = "contains bytes that are not " + charset.name() + "; " + cure;
        } else if (c == 0 && line == 1 && charset.equals(StandardCharsets.UTF_8)) {
            fault = "contains zero bytes, as UTF-16 without a byte order mark does, and so is not UTF-8; " + cure;
        } else if (++lineCharacters > mostCharacters) {
            fault = "is longer than the limit of " + mostCharacters + " characters; check that this is the right file";
        }
        previous = c;
        return fault == null;
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
