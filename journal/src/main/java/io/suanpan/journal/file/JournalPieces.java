package io.suanpan.journal.file;

import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.entry.EntryLayout;
import io.suanpan.journal.entry.EntryView;
import io.suanpan.journal.entry.JournalPlace;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Reads a journal in pieces, for a copy on another machine. The node may be writing it. Thread-safe.
 *
 * <p>A piece has entries of one file, as they are stored. They follow the file's offset after them, in 8 bytes, and the file's preamble.
 */
public final class JournalPieces {
    /** Most bytes of a piece. The longest entry fits. */
    public static final int BYTES = DocumentScanner.WINDOW_BYTES;

    private final Path queue;
    private final EntryView entry = new EntryView();
    /** Null before the first piece, because most nodes never send one. */
    private DocumentScanner scanner;

    /** Names the directory with the files of a journal. */
    public JournalPieces(final Path queue) {
        this.queue = queue;
    }

    /** First sequence of the journal; {@link JournalFile#UNKNOWN} = it has no file. */
    public long firstSequence() {
        final List<JournalFile> files = JournalFile.list(queue);
        return files.isEmpty() ? JournalFile.UNKNOWN : files.getFirst().firstSequence();
    }

    /**
     * Reads the next piece. It has no entries if the range is empty, or if the journal ends before it.
     *
     * @param from   first sequence
     * @param to     last sequence
     * @param offset offset in the previous piece from this node, which saves a search; 0 = none
     * @return null = the journal has no file
     * @throws DamagedJournalException if an entry is damaged
     */
    public synchronized byte[] read(final long from, final long to, final long offset) {
        final List<JournalFile> files = JournalFile.list(queue);
        if (files.isEmpty()) {
            return null;
        }
        if (scanner == null) {
            scanner = new DocumentScanner();
        }
        final JournalFile file = files.get(JournalFile.indexOf(files, from));
        final ByteBuffer piece = ByteBuffer.allocate(BYTES).order(ByteOrder.LITTLE_ENDIAN).position(Long.BYTES);
        try {
            scanner.open(file);
            if (!next(file, from)) {
                return null;
            }
            add(piece);
            long next = from;
            seek(from, offset);
            while (next <= to && next(file, next) && entry.bytes() <= piece.remaining()) {
                if (entry.firstSequence() >= from) {
                    add(piece);
                    next = entry.lastSequence() + 1;
                }
            }
            return Arrays.copyOf(piece.array(), piece.position());
        } finally {
            scanner.close();
        }
    }

    /** Goes to an offset if the entry with a sequence begins there. */
    private void seek(final long sequence, final long offset) {
        final long first = scanner.position();
        if (offset > first) {
            scanner.seek(offset);
            scanner.seek(scanner.next() && fault() == null && entry.firstSequence() == sequence ? offset : first);
        }
    }

    private boolean next(final JournalFile file, final long sequence) {
        final boolean isFound = scanner.next();
        final String fault = isFound ? fault() : scanner.fault();
        if (fault != null) {
            throw new DamagedJournalException(new JournalPlace(file.path(), scanner.documents(), scanner.position(), sequence), fault);
        }
        return isFound;
    }

    private String fault() {
        final int start = scanner.offset() + EntryLayout.LEAD_BYTES;
        entry.wrap(scanner.window().buffer, start);
        return scanner.window().check.fault(start, scanner.length() - EntryLayout.LEAD_BYTES, Long.MAX_VALUE);
    }

    private void add(final ByteBuffer piece) {
        scanner.window().buffer.getBytes(scanner.offset() + EntryLayout.LEAD_BYTES, piece, entry.bytes());
        piece.putLong(0, scanner.position());
    }
}
