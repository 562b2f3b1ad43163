package io.suanpan.journal;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.entry.EntryLayout;
import io.suanpan.journal.entry.EntryView;
import io.suanpan.journal.entry.JournalPlace;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.journal.file.DirectoryChanges;
import io.suanpan.journal.file.DocumentScanner;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalWalk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Reader that follows a journal while its node writes, rolls, crashes and recovers. Takes no lock and writes nothing. It never waits:
 * the caller asks again. If the file under it is replaced, it finds its place in the new one. Single thread.
 */
public final class JournalTail implements AutoCloseable {
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(200);
    /** A read can meet a write. A fault that stays is damage. */
    private static final int READS_OF_A_FAULT = 3;

    private final JournalFiles files;
    private final DirectoryChanges changes;

    private long sequence;
    private long timestamp;
    /** Link of the next entry; null = unknown before the first. */
    private Long chain;
    private JournalWalk walk;
    private boolean isAtPlace;
    /** Newest file of the walk, and its identity in the file system. */
    private Path newest;
    private Object newestKey;
    /** Place of the last entry that was read, and the checksum of its header. */
    private JournalPlace last;
    private int lastCrc;
    private long lookedNs;
    private boolean awaitsPreamble;

    /**
     * Creates a reader behind a command that ends an entry.
     *
     * @param sequence  its sequence; 0 = before the first
     * @param timestamp its timestamp, nanoseconds since 1970
     */
    public JournalTail(final JournalFiles files, final long sequence, final long timestamp) {
        this.files = files;
        changes = new DirectoryChanges(files.directory().resolve(JournalContext.QUEUE_DIRECTORY), System::nanoTime);
        this.sequence = sequence;
        this.timestamp = timestamp;
    }

    /**
     * Moves to the next entry.
     *
     * @return false = the journal has none now
     * @throws LostPlaceException      if the journal does not continue what was read
     * @throws DamagedJournalException if it is damaged
     */
    public boolean next() {
        if (walk != null && step()) {
            return true;
        }
        for (int read = 1; read <= READS_OF_A_FAULT; read++) {
            if (walk == null || read > 1 || walk.ended() || System.nanoTime() - lookedNs > LOOK_NS) {
                look();
            }
            if (walk == null) {
                return false;
            }
            walk.resume();
            if (step()) {
                return true;
            }
            if (walk.fault() == null || walk.isUnfinished()) {
                return false;
            }
        }
        throw new DamagedJournalException(walk.place(), walk.fault());
    }

    /** Current entry, valid until {@link #next()}. */
    public EntryView entry() {
        return walk.entry();
    }

    /** File of the last entry that was read; null = none. */
    public Path file() {
        return last == null ? null : last.file();
    }

    /** Whether the journal ends before the reader's place. Ask when {@link #next()} has returned false. */
    public boolean isBehind() {
        return !isAtPlace && sequence > 0;
    }

    /** Last sequence that was seen in the journal. */
    public long lastSequence() {
        return walk == null ? 0 : walk.order().nextSequence() - 1;
    }

    private boolean step() {
        while (walk.next()) {
            last = walk.entryPlace();
            lastCrc = walk.entry().headerCrc();
            if (!isAtPlace) {
                compare(walk.begin());
            }
            if (isAtPlace) {
                sequence = walk.entry().lastSequence();
                timestamp = walk.order().lastTimestamp();
                chain = walk.order().chain();
                return true;
            }
            if (walk.entry().lastSequence() > sequence) {
                throw otherCommands();
            }
            compare(walk.order().point());
        }
        if (!isAtPlace && walk.begin() != null) {
            compare(walk.begin());
        }
        return false;
    }

    private void compare(final JournalPoint point) {
        if (point.nextSequence() > sequence + 1) {
            throw new LostPlaceException("the journal begins at sequence " + point.nextSequence() + ", after " + (sequence + 1), true);
        }
        isAtPlace = point.nextSequence() == sequence + 1;
        if (isAtPlace && (point.lastTimestamp() != timestamp || (chain != null && point.chain() != chain))) {
            throw otherCommands();
        }
    }

    private LostPlaceException otherCommands() {
        return new LostPlaceException("the journal has other commands up to sequence " + sequence, false);
    }

    /** Adds new files to the walk, or begins it again. A file counts when it has its preamble. */
    private void look() {
        lookedNs = System.nanoTime();
        if (walk != null && !isUnchanged()) {
            close();
        }
        if (!changes.poll() && walk != null && !walk.ended() && !awaitsPreamble) {
            return;
        }
        awaitsPreamble = false;
        final List<JournalFile> all = new ArrayList<>(files.list());
        all.removeIf(file -> newest != null && nameOf(file.path()).compareTo(nameOf(newest)) <= 0);
        while (!all.isEmpty() && !hasPreamble(all.get(all.size() - 1))) {
            all.remove(all.size() - 1);
            awaitsPreamble = true;
        }
        if (all.isEmpty()) {
            return;
        }
        newest = all.get(all.size() - 1).path();
        newestKey = keyOf(newest);
        if (walk == null) {
            walk = new JournalWalk(all.subList(JournalFile.indexOf(all, sequence + 1), all.size()));
        } else {
            all.forEach(walk::add);
        }
    }

    private static String nameOf(final Path file) {
        return file.getFileName().toString().replace(JournalFile.ARCHIVED, "");
    }

    /** A recovery can remove a file that has none. */
    private static boolean hasPreamble(final JournalFile file) {
        try {
            return file.firstSequence() != JournalFile.UNKNOWN;
        } catch (final UncheckedIOException e) {
            if (FileLookup.exists(file.path())) {
                throw e;
            }
            return false;
        }
    }

    private boolean isUnchanged() {
        if (newestKey == null || !newestKey.equals(keyOf(newest))) {
            return false;
        }
        if (last == null || JournalFile.isArchived(last.file())) {
            return true;
        }
        final ByteBuffer crc = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        try (FileChannel channel = FileChannel.open(last.file())) {
            channel.read(crc, last.offset() + DocumentScanner.WORD_BYTES + EntryLayout.LEAD_BYTES + EntryLayout.HEADER_CRC_OFFSET);
            return crc.getInt(0) == lastCrc;
        } catch (final IOException e) {
            return false; // the new walk reports what is wrong
        }
    }

    /** Null = the file does not exist. */
    private static Object keyOf(final Path file) {
        try {
            return Objects.requireNonNullElse(Files.readAttributes(file, BasicFileAttributes.class).fileKey(), file);
        } catch (final IOException e) {
            return null;
        }
    }

    @Override
    public void close() {
        if (walk != null) {
            walk.close();
        }
        walk = null;
        newest = null;
        last = null;
        isAtPlace = false;
    }
}
