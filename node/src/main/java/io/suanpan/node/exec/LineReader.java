package io.suanpan.node.exec;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Splits a stream of bytes into lines that end in LF. Keeps one line in memory. Not thread-safe. */
final class LineReader {
    /** Most bytes that a line may have. */
    static final int MAX_LINE_BYTES = 16 * 1024 * 1024;

    private static final int READ_BYTES = 64 * 1024;
    /** Byte order mark. Editors on Windows put it before a file, and so it also stands between files that were joined. */
    private static final byte[] MARK = "\uFEFF".getBytes(StandardCharsets.UTF_8);

    private final InputStream in;
    private byte[] bytes = new byte[READ_BYTES];
    private int start;
    private int end;
    private int lineStart;
    private int lineLength;

    LineReader(final InputStream in) {
        this.in = in;
    }

    byte[] bytes() {
        return bytes;
    }

    int offset() {
        return lineStart;
    }

    int length() {
        return lineLength;
    }

    /** Whether the line has only white space. */
    boolean isBlank() {
        for (int i = lineStart; i < lineStart + lineLength; i++) {
            if (bytes[i] != ' ' && bytes[i] != '\t' && bytes[i] != '\r') {
                return false;
            }
        }
        return true;
    }

    /** What the line is, with the cure, if it begins a file of another kind; null = it does not. */
    String otherKind() {
        final String first = new String(bytes, lineStart, Math.min(lineLength, 2), StandardCharsets.ISO_8859_1);
        return switch (first) {
            case "\u00ff\u00fe", "\u00fe\u00ff", "{\0", "\0{", "[\0", "\0[" -> "is UTF-16; save the script as UTF-8";
            case "\u001f\u008b", "PK" -> "is an archive; unpack the script first";
            default -> null;
        };
    }

    /**
     * Reads the next line. The last line needs no LF.
     *
     * @return false = the stream has ended
     * @throws LineTooLongException if the line is longer than {@link #MAX_LINE_BYTES}
     */
    boolean next() throws IOException {
        int searched = start;
        while (true) {
            for (; searched < end; searched++) {
                if (bytes[searched] == '\n') {
                    take(searched);
                    start = searched + 1;
                    return true;
                }
            }
            if (end - start > MAX_LINE_BYTES) {
                throw new LineTooLongException();
            }
            final int kept = end - start;
            makeRoom();
            searched = kept;
            final int read = in.read(bytes, end, bytes.length - end);
            if (read < 0) {
                take(end);
                start = end;
                return lineLength > 0;
            }
            end += read;
        }
    }

    private void take(final int lineEnd) {
        lineStart = start;
        if (Arrays.equals(bytes, start, Math.min(lineEnd, start + MARK.length), MARK, 0, MARK.length)) {
            lineStart += MARK.length;
        }
        lineLength = lineEnd - lineStart;
    }

    private void makeRoom() {
        if (start > 0) {
            System.arraycopy(bytes, start, bytes, 0, end - start);
            end -= start;
            start = 0;
        }
        if (end == bytes.length) {
            bytes = Arrays.copyOf(bytes, bytes.length * 2);
        }
    }

    /** Thrown when a line is too long. */
    static final class LineTooLongException extends IOException {
        private static final long serialVersionUID = 1L;

        LineTooLongException() {
            super("is longer than " + MAX_LINE_BYTES + " bytes");
        }
    }
}
