package io.suanpan.backoffice.input;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;

/**
 * Decodes a file strictly: refuses bytes that are not valid in its charset, and lines that are too long. Skips a byte
 * order mark. A wrong charset without an error would change order numbers, and so report false differences.
 */
final class StrictReader extends Reader {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private final InputStream in;
    private final String file;
    private final CharsetDecoder decoder;
    private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_BYTES).limit(0);
    private final long mostCharacters;
    private long lineCharacters;
    private boolean afterReturn;
    private boolean started;
    private boolean ended;
    private int kept = -1;
    private long line = 1;

    StrictReader(final InputStream in, final Charset charset, final String file, final long mostCharacters) {
        this.mostCharacters = mostCharacters;
        this.in = in;
        this.file = file;
        this.decoder = charset.newDecoder().onMalformedInput(CodingErrorAction.REPORT)
            .onUnmappableCharacter(CodingErrorAction.REPORT);
    }

    @Override
    public int read(final char[] target, final int offset, final int length) throws IOException {
        if (kept >= 0 && length > 0) {
            target[offset] = (char) kept;
            kept = -1;
            return 1;
        }
        if (length != 1) {
            return decode(target, offset, length);
        }
        // The decoder writes a character beyond U+FFFF only if there is room for both its halves.
        final char[] two = new char[2];
        final int read = decode(two, 0, two.length);
        target[offset] = two[0];
        kept = read == two.length ? two[1] : -1;
        return Math.min(read, 1);
    }

    private int decode(final char[] target, final int offset, final int length) throws IOException {
        final CharBuffer chars = CharBuffer.wrap(target, offset, length).slice();
        while (length > 0 && chars.position() == 0) {
            final CoderResult result = decoder.decode(bytes, chars, ended);
            count(chars);
            if (result.isError()) {
                throw new BadInputException(file, line, "contains bytes that are not " + decoder.charset().name()
                    + "; use the original file, or save it as UTF-8");
            }
            leaveMarkOut(chars);
            if (chars.position() == 0) {
                if (ended) {
                    return -1;
                }
                fill();
            }
        }
        return chars.position();
    }

    private void count(final CharBuffer chars) {
        for (int i = 0; i < chars.position(); i++) {
            final char c = chars.get(i);
            if (c == '\n' || c == '\r') {
                line += c == '\n' && afterReturn ? 0 : 1;
                lineCharacters = 0;
            } else if (++lineCharacters > mostCharacters) {
                throw new BadInputException(file, line, InputLimits.LINE_TOO_LONG);
            }
            afterReturn = c == '\r';
        }
    }

    private void leaveMarkOut(final CharBuffer chars) {
        if (started || chars.position() == 0) {
            return;
        }
        started = true;
        if (chars.get(0) == BYTE_ORDER_MARK) {
            chars.flip().position(1);
            chars.compact();
        }
    }

    private void fill() throws IOException {
        bytes.compact();
        final int read = in.read(bytes.array(), bytes.position(), bytes.remaining());
        ended = read < 0;
        bytes.position(bytes.position() + Math.max(0, read)).flip();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
