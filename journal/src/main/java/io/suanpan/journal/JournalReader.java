package io.suanpan.journal;

import io.suanpan.engine.log.EntryHandler;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.entry.EntryView;
import io.suanpan.journal.entry.JournalPlace;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalWalk;
import io.suanpan.journal.ring.RingScan;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/**
 * Reads the entries of a journal in order and checks each. Takes no lock and writes nothing. It is meant for a stopped
 * node; on a running one it is harmless, and sees the entries that are published when it reaches them. Entries that are
 * only in the commit ring appear after the next start.
 *
 * <pre>{@code
 * try (JournalReader reader = JournalReader.open(Path.of("data"), 1, Long.MAX_VALUE)) {
 *     while (reader.next()) {
 *         EntryView entry = reader.entry();
 *     }
 *     if (reader.fault() != null) {
 *         System.err.println(reader.fault() + " at " + reader.place());
 *     }
 * }
 * }</pre>
 *
 * <p>Single thread.
 */
public final class JournalReader implements AutoCloseable {
    private final List<JournalFile> files;
    private final JournalWalk walk;
    private final Path ringFile;
    private final long from;
    private final long to;
    private boolean inEntry;
    private long totalBytes = -1;

    private JournalReader(final List<JournalFile> files, final Path ringFile, final long from, final long to) {
        this.files = files;
        walk = new JournalWalk(files, from > 1 ? from : Long.MIN_VALUE);
        this.ringFile = ringFile;
        this.from = from;
        this.to = to;
    }

    /**
     * Opens a journal at the file with the first requested sequence; older files are not read. If the journal begins
     * later, the reader starts at its beginning: see {@link #firstSequence()}.
     *
     * @param directory the data directory
     * @param from      first requested sequence; an entry that contains it is returned completely
     * @param to        last requested sequence
     * @return the reader, before the first entry
     */
    public static JournalReader open(final Path directory, final long from, final long to) {
        return open(JournalFiles.of(directory), from, to);
    }

    /**
     * Opens a journal with archives, at the file with the first requested sequence.
     *
     * @param files files of the journal
     * @param from  first requested sequence; an entry that contains it is returned completely
     * @param to    last requested sequence
     * @return the reader, before the first entry
     */
    public static JournalReader open(final JournalFiles files, final long from, final long to) {
        final List<JournalFile> all = files.list();
        return new JournalReader(all.subList(JournalFile.indexOf(all, from), all.size()), files.ring(), from, to);
    }

    /**
     * Moves to the next entry with a requested sequence.
     *
     * @return false = end of the range or of the journal, or a {@link #fault()}
     */
    public boolean next() {
        inEntry = false;
        while (walk.order().nextSequence() <= to && walk.next()) {
            if (walk.entry().lastSequence() >= from) {
                inEntry = true;
                return true;
            }
        }
        return false;
    }

    /**
     * Passes the remaining entries to a handler.
     *
     * @throws DamagedJournalException at the first fault
     */
    public void replay(final EntryHandler handler, final JournalProgress progress) {
        while (next()) {
            handler.onEntry(entry().frames(), entry().digestSequence(), entry().digest(), entry().bookDate());
            progress.onProgress(documents(), lastSequence(), bytes(), totalBytes());
        }
        checkRest();
    }

    /**
     * Reads the remaining entries only to check them.
     *
     * @throws DamagedJournalException at the first fault
     */
    public void checkRest() {
        while (next()) {
            // The walk checks each entry.
        }
        if (fault() != null) {
            throw new DamagedJournalException(place(), fault());
        }
    }

    /** Current entry, valid until {@link #next()}. */
    public EntryView entry() {
        return walk.entry();
    }

    /** Place of the current entry; after the last one, place of the end or of the fault. */
    public JournalPlace place() {
        return inEntry ? walk.entryPlace() : walk.place();
    }

    /** Fault at which the reader stopped; null = the range or the journal has ended normally. */
    public String fault() {
        return walk.fault();
    }

    /** First sequence of the files that are read; 0 = there are no files, or the beginning is unreadable. */
    public long firstSequence() {
        return files.isEmpty() ? JournalFile.UNKNOWN : files.get(0).firstSequence();
    }

    /** Last sequence that was read so far; 0 before the first entry. */
    public long lastSequence() {
        return walk.order().nextSequence() - 1;
    }

    /**
     * Last sequence in the commit ring of a stopped node, after the journal was read to its end. The next start copies
     * entries that only the ring has to the journal.
     *
     * @return 0 = there is no ring, or it is empty
     * @throws DamagedJournalException if the ring is unreadable, or the journal ends before the sequence to which it
     *                                 was synced
     */
    public long ringSequence() {
        final RingScan ring = RingScan.of(ringFile);
        if (ring == null) {
            return 0;
        }
        if (lastSequence() < ring.syncedThrough()) {
            throw DamagedJournalException.endsEarly(place(), lastSequence(), RingScan.TEXT, ring.lastSequence());
        }
        return ring.lastSequence();
    }

    /** Ledger parameters of the journal, sorted by name; empty before the first file was read. */
    public SortedMap<String, String> parameters() {
        return walk.parameters() == null ? Collections.emptySortedMap() : walk.parameters();
    }

    /** Entries that were read so far, including those before the range in the first file. */
    public long documents() {
        return walk.documents();
    }

    /** Size of the documents that were read so far. */
    public long bytes() {
        return walk.bytes();
    }

    /** Size of all files to read, including reserved space at the end of the newest one. */
    public long totalBytes() {
        if (totalBytes < 0) { // only on demand, because it asks every file
            totalBytes = files.stream().mapToLong(JournalFile::bytes).sum();
        }
        return totalBytes;
    }

    /** Beginning of the files that are read. */
    JournalPlace start() {
        return new JournalPlace(files.isEmpty() ? null : files.get(0).path(), 0, 0, firstSequence());
    }

    JournalWalk walk() {
        return walk;
    }

    @Override
    public void close() {
        walk.close();
    }
}
