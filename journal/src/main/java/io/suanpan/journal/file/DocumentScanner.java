package io.suanpan.journal.file;

import io.suanpan.journal.entry.EntryLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;

/**
 * Scans the documents of one Chronicle file on disk, without Chronicle's index, write position or locks.
 *
 * <p>A document is a 32-bit header word and its bytes, on 4-byte boundaries. Bits 0-29 are the length, bit 30 means
 * metadata, bit 31 means incomplete; 0 = nothing written here yet; 0xC0000000 = end of file (Chronicle's "size prefixed
 * blob" format). Reads into windows instead of a mapping: so a file that shrinks or cannot be read causes an exception
 * and no signal, and the bytes may also come from an archive.
 */
public final class DocumentScanner implements AutoCloseable {
    /** Bytes of the window that every entry fits into. */
    public static final int WINDOW_BYTES = 4 << 20;
    /** Bytes of a header word. */
    public static final int WORD_BYTES = 4;

    private static final int FIRST_READ_BYTES = 4 << 10;
    private static final int LENGTH_MASK = 0x3FFF_FFFF;
    private static final int METADATA = 0x4000_0000;
    private static final int INCOMPLETE = 0x8000_0000;
    private static final int END_OF_FILE = 0xC000_0000;
    private static final int LONGEST = EntryLayout.LEAD_BYTES + EntryLayout.MAX_BYTES;

    /** Reason why the scan ended. */
    public enum Stop {
        /** The scan has not ended. */
        NONE,
        /** There is no document yet: the header word is 0. */
        OPEN,
        /** Chronicle marked the end of the file. */
        ENDED,
        /** The file ends here. */
        CUT,
        /** The header word is invalid. */
        NONSENSE
    }

    private final Window.Source windows;
    private Window window;
    private JournalFile file;
    private RollBytes bytes;
    private long size;
    private long windowStart;
    private int windowLength;
    private long position;
    private long documentPosition;
    private int documentLength;
    private long documents;
    /** Bytes of the next read, unless a document needs more. */
    private int readBytes = Integer.MAX_VALUE;
    private Stop stop = Stop.NONE;

    /** Creates a scanner with its own window. */
    public DocumentScanner() {
        this(Window.Source.one(WINDOW_BYTES));
    }

    /** Creates a scanner with windows that the caller manages. */
    DocumentScanner(final Window.Source windows) {
        this.windows = windows;
    }

    /**
     * Starts at the first document of a file.
     *
     * @param next file of a journal
     */
    public void open(final JournalFile next) {
        close();
        file = next;
        try {
            bytes = file.open();
            size = bytes.size();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + file.path(), e);
        }
        windowStart = 0;
        windowLength = 0;
        position = 0;
        documents = 0;
        stop = Stop.NONE;
    }

    /**
     * Moves to the next document with data.
     *
     * @return false = the end: {@link #stop()} gives the reason, {@link #position()} the place
     */
    public boolean next() {
        while (stop == Stop.NONE) {
            if (!load(position, WORD_BYTES)) {
                stop = Stop.CUT;
                return false;
            }
            final int word = window.memory.getInt((int) (position - windowStart));
            final int length = word & LENGTH_MASK;
            stop = stopAt(word);
            if (stop == Stop.NONE && !load(position, WORD_BYTES + length)) {
                stop = Stop.CUT;
            } else if (stop == Stop.NONE && (word & METADATA) != 0 && length >= EntryLayout.HEADER_BYTES && isEntry()) {
                stop = Stop.NONSENSE;
            }
            if (stop != Stop.NONE) {
                return false;
            }
            documentPosition = position;
            documentLength = length;
            position += WORD_BYTES + (length + 3 & ~3);
            if ((word & METADATA) == 0) {
                documents++;
                return true;
            }
        }
        return false;
    }

    /**
     * Continues a scan that has stopped, with what a writer has added since. It reads little at first.
     *
     * @param again whether the last document is read once more
     */
    void resume(final boolean again) {
        if (again) {
            position = documentPosition;
            documents--;
        }
        try {
            size = bytes.size();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + file.path(), e);
        }
        windowLength = 0;
        readBytes = FIRST_READ_BYTES;
        stop = Stop.NONE;
    }

    /** Continues at a position of a stored file. Documents are no longer counted correctly. */
    void seek(final long next) {
        position = next;
        stop = Stop.NONE;
    }

    /** Whether the scan has stopped at a document that its writer has begun, but not published. */
    boolean isUnfinished() {
        return stop == Stop.NONSENSE && (window.memory.getInt((int) (position - windowStart)) & INCOMPLETE) != 0;
    }

    private static Stop stopAt(final int word) {
        if (word == 0) {
            return Stop.OPEN;
        }
        if (word == END_OF_FILE) {
            return Stop.ENDED;
        }
        final boolean isDocument = (word & INCOMPLETE) == 0 && (word & LENGTH_MASK) != 0 && (word & LENGTH_MASK) <= LONGEST;
        return isDocument ? Stop.NONE : Stop.NONSENSE;
    }

    private boolean isEntry() {
        return window.memory.getInt((int) (position - windowStart) + WORD_BYTES + EntryLayout.LEAD_BYTES) == EntryLayout.MAGIC;
    }

    private boolean load(final long from, final int length) {
        if (from >= windowStart && from + length <= windowStart + windowLength) {
            return true;
        }
        if (from + length > size) {
            return false;
        }
        window = windows.next(window);
        windowStart = from;
        window.memory.clear();
        try {
            final int wanted = Math.min(window.memory.capacity(), Math.max(length, readBytes));
            windowLength = bytes.read(from, wanted == window.memory.capacity() ? window.memory : window.memory.slice(0, wanted));
            readBytes = 2 * wanted;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + file.path() + " at offset " + from, e);
        }
        return length <= windowLength;
    }

    /** Reads from a position until the target is full or the file ends. Returns the number of bytes. */
    public static int read(final SeekableByteChannel channel, final long from, final ByteBuffer target) throws IOException {
        target.clear();
        channel.position(from);
        while (target.hasRemaining() && channel.read(target) > 0) {
            // until the window is full or the file ends
        }
        return target.position();
    }

    /** The scanner's window with the document, valid until its next step. */
    public Window window() {
        return window;
    }

    /** Position of the window's first byte in the file. */
    long windowStart() {
        return windowStart;
    }

    /** Offset in the window of the document's first byte after the header word. */
    public int offset() {
        return (int) (documentPosition - windowStart) + WORD_BYTES;
    }

    /** Bytes of the document, without header word and padding. */
    public int length() {
        return documentLength;
    }

    /** Position of the document's header word in the file, a byte offset. */
    public long documentPosition() {
        return documentPosition;
    }

    /** Position of the next header word in the file, a byte offset. */
    public long position() {
        return position;
    }

    /** Documents with data so far. */
    public long documents() {
        return documents;
    }

    /**
     * Fault at which {@link #next()} stopped and that no writer causes: an invalid header word, a document that the end
     * of the file cuts, or an unreadable archive.
     *
     * @return short description; null = the documents have ended normally
     */
    String fault() {
        if (stop == Stop.CUT && bytes != null && bytes.fault() != null) {
            return bytes.fault();
        }
        return stop == Stop.NONSENSE || (stop == Stop.CUT && position != size) ? "the header of a document is invalid" : null;
    }

    /** Reason why {@link #next()} returned false. */
    public Stop stop() {
        return stop;
    }

    @Override
    public void close() {
        if (bytes != null) {
            try {
                bytes.close();
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
            bytes = null;
        }
    }
}
