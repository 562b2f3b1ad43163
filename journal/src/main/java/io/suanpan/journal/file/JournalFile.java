package io.suanpan.journal.file;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.journal.entry.EntryLayout;
import io.suanpan.journal.entry.EntryView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.List;

/**
 * File of a journal, with the contents of its preamble. All walks through a journal open files here, so they do not
 * need to know how the bytes are stored. Single thread.
 */
public final class JournalFile {
    /** Suffix of an archived file, after the complete original name. */
    public static final String ARCHIVED = ".zst";
    /** Result of {@link #firstSequence()} for a file without a complete preamble. */
    public static final long UNKNOWN = 0;

    /** Chronicle's header and first index, 17 KiB, and the longest preamble. */
    private static final int PREAMBLE_WINDOW_BYTES = 128 * 1024;
    private static final long NOT_READ = -1;

    private final Path path;
    private final MessageDigest archiveHash;
    private final MessageDigest rawHash;
    private long firstSequence = NOT_READ;
    private long endSequence = Long.MAX_VALUE;
    private long timestampBefore;

    /**
     * Creates a file. Nothing is read yet.
     *
     * @param path path of Chronicle's file, or of its archive
     */
    public JournalFile(final Path path) {
        this(path, null, null);
    }

    /**
     * Creates an archived file for one reading. All its bytes are hashed, also those that the reader skips.
     *
     * @param path        path of the archive
     * @param archiveHash receives the bytes of the archive
     * @param rawHash     receives the bytes of the original file
     */
    public JournalFile(final Path path, final MessageDigest archiveHash, final MessageDigest rawHash) {
        this.path = path;
        this.archiveHash = archiveHash;
        this.rawHash = rawHash;
    }

    /**
     * The files of a journal.
     *
     * @param directory directory of the queue, which may be missing
     * @return oldest first
     */
    public static List<JournalFile> list(final Path directory) {
        return CycleFiles.list(directory).stream().map(JournalFile::new).toList();
    }

    /**
     * Finds the file that contains a sequence, or that the sequence would follow. Goes back from the newest in growing
     * steps, then bisects. A file that begins with sequence 1 does not hide those before it: it can be from another journal.
     *
     * @param files    oldest first
     * @param sequence the sequence
     * @return index of the file; 0 = none
     */
    public static int indexOf(final List<JournalFile> files, final long sequence) {
        int found = 0;
        int end = files.size();
        for (long step = 1; end - found > 1; step = Math.min(2 * step, end)) {
            final int probe = (int) Math.max(end - step, (found + end) / 2);
            int known = probe;
            while (known < end && !isPlaced(files, known)) {
                known++;
            }
            if (known < end && files.get(known).firstSequence() <= sequence) {
                found = known;
            } else {
                end = probe;
            }
        }
        return found;
    }

    /** Returns true if the preamble of a file says where it is in the journal. */
    private static boolean isPlaced(final List<JournalFile> files, final int index) {
        try {
            final long first = files.get(index).firstSequence();
            return first != UNKNOWN && (first > 1 || !files.get(index - 1).isInJournal());
        } catch (final UncheckedIOException e) {
            return false; // the search can meet a file that is being deleted. A walk that needs the file reports it
        }
    }

    private boolean isInJournal() {
        return !isArchived(path) && firstSequence() != UNKNOWN;
    }

    /** The part of this file before a sequence, at which another journal continues it. */
    public JournalFile before(final long sequence) {
        final JournalFile part = new JournalFile(path);
        part.endSequence = sequence;
        return part;
    }

    /** Returns true if this is the result of {@link #before}. */
    public boolean isPart() {
        return endSequence != Long.MAX_VALUE;
    }

    long endSequence() {
        return endSequence;
    }

    /** Path of the file. */
    public Path path() {
        return path;
    }

    /**
     * Size of the file, with its reserved space; for an archive, the size of its content; 0 = the file does not exist.
     */
    public long bytes() {
        if (!isArchived(path) || !FileLookup.exists(path)) {
            return FileLookup.size(path);
        }
        try {
            return ArchivedBytes.size(path);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + path, e);
        }
    }

    /**
     * Opens the file for reading. The caller must close it.
     *
     * @throws IOException if it cannot be opened
     */
    RollBytes open() throws IOException {
        return isArchived(path) || archiveHash != null
            ? new ArchivedBytes(path, archiveHash, rawHash)
            : new StoredBytes(FileChannel.open(path, StandardOpenOption.READ));
    }

    /** Whether a file with this name is an archive. */
    public static boolean isArchived(final Path path) {
        return path.getFileName().toString().endsWith(ARCHIVED);
    }

    /** First sequence, from the preamble; {@link #UNKNOWN} = there is no complete preamble. */
    public long firstSequence() {
        if (firstSequence == NOT_READ) {
            firstSequence = readPreamble();
        }
        return firstSequence;
    }

    /**
     * Timestamp of the last command before this file, in nanoseconds since 1970; 0 = none, or the preamble is
     * incomplete.
     */
    public long timestampBefore() {
        return firstSequence() == UNKNOWN ? 0 : timestampBefore;
    }

    private long readPreamble() {
        try (DocumentScanner scanner = new DocumentScanner(Window.Source.one(PREAMBLE_WINDOW_BYTES))) {
            scanner.open(this);
            if (!scanner.next()) {
                return UNKNOWN;
            }
            final int entry = scanner.offset() + EntryLayout.LEAD_BYTES;
            final int length = scanner.length() - EntryLayout.LEAD_BYTES;
            final EntryView view = new EntryView().wrap(scanner.window().buffer(), entry);
            final boolean whole = scanner.window().check.fault(entry, length) == null
                && view.kind() == EntryLayout.PREAMBLE && view.bytes() == length && scanner.window().buffer().getInt(scanner.offset()) == 0;
            timestampBefore = whole ? view.timestamp() : 0;
            return whole ? Math.max(UNKNOWN, view.firstSequence()) : UNKNOWN;
        }
    }
}
