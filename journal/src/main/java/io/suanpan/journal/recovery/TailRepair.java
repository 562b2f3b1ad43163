package io.suanpan.journal.recovery;

import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.entry.JournalPlace;
import io.suanpan.journal.file.CycleFiles;
import io.suanpan.journal.file.EndMark;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalWalk;
import io.suanpan.journal.file.StoreHeader;
import io.suanpan.journal.file.TailScan;
import io.suanpan.journal.queue.QueueRewrite;
import io.suanpan.journal.queue.QueueSettings;
import io.suanpan.journal.ring.RingScan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides where a journal ends, and cuts it if that is safe.
 *
 * <p>The rules in order: Everything that Chronicle had synced must be present. A gap with whole entries or files behind
 * it is damage, unless the commit ring has all of them, or the power has failed in a run without a ring.
 * Everything else after the last complete entry was being written
 * when the writer died, and is cut. Unpublished bytes are overwritten in place. The file is written again if a
 * published document is damaged, if an earlier boot left the file in disorder, or if Chronicle's index is beyond its
 * documents. Later files, and a file without a whole entry, are removed.
 */
public final class TailRepair {
    private static final Logger LOG = LoggerFactory.getLogger(TailRepair.class);
    private static final int WIPE_BYTES = 1 << 20;

    private final QueueSettings settings;
    private final List<Path> files;
    /** Last sequence that Chronicle had certainly synced; 0 = unknown. The commit ring has the later ones. */
    private final long syncedThrough;
    /** Last sequence in the commit ring; 0 = there is no ring. */
    private final long ringSequence;
    private final LastRun lastRun;
    private Path newest;
    private boolean continued;
    private long cutBytes;
    private String reason;
    private boolean published;
    private boolean rewritten;
    private Path keptAside;

    /**
     * Prepares a repair.
     *
     * @param settings    settings of the queue
     * @param files       files of the queue, oldest first
     * @param ring        contents of the commit ring; null = there is none
     * @param lastRun     facts about the last run
     */
    public TailRepair(final QueueSettings settings, final List<Path> files, final RingScan ring, final LastRun lastRun) {
        this.settings = settings;
        this.files = List.copyOf(files);
        this.syncedThrough = ring == null ? 0 : ring.syncedThrough();
        this.ringSequence = ring == null ? 0 : ring.lastSequence();
        this.lastRun = lastRun;
    }

    /**
     * Repairs the end.
     *
     * @param walk walk that has reached its end
     * @throws DamagedJournalException if this is no end
     */
    public void repair(final JournalWalk walk) {
        final JournalPlace place = walk.place();
        if (place.sequence() <= syncedThrough) {
            throw walk.fault() == null
                ? DamagedJournalException.endsEarly(place, place.sequence() - 1, RingScan.TEXT, ringSequence)
                : new DamagedJournalException(place,
                    walk.fault() + ", but the disk confirmed all entries up to sequence " + syncedThrough);
        }
        if (place.file() == null) {
            report(place);
            return;
        }
        final int index = files.indexOf(place.file());
        final boolean drop = walk.documentsInFile() == 0 || (walk.fault() != null && place.document() == 0);
        final TailScan tail = TailScan.of(place.file(), walk.ended() ? place.offset() + Integer.BYTES : place.offset());
        final long highest = Math.max(tail.highestSequence(), highestElsewhere(walk, index, drop));
        requireTail(walk, index, highest);
        published = walk.fault() != null || (lastRun.mayHaveGaps() && highest >= place.sequence());
        cut(walk, index, drop, tail);
        if (newest != null && !continued) {
            EndMark.write(newest);
        }
        report(place);
    }

    /** Fsyncs the remaining files from the one with a sequence on, and restores the end marks that a power failure has taken. */
    public void secureFrom(final long sequence) {
        final List<JournalFile> left = JournalFile.list(settings.directory());
        for (final JournalFile file : left.subList(JournalFile.indexOf(left, sequence), left.size())) {
            if (lastRun.powerFailed() && !file.path().equals(newest)) {
                EndMark.write(file.path());
            }
            CycleFiles.fsync(file.path());
        }
    }

    /** Highest complete entry in later files, or in the previous file if it has no end mark. */
    private long highestElsewhere(final JournalWalk walk, final int index, final boolean drop) {
        long highest = 0;
        for (final Path later : files.subList(index + 1, files.size())) {
            highest = Math.max(highest, TailScan.of(later, 0).highestSequence());
        }
        final boolean opened = drop && index > 0 && !walk.previousEnded();
        return opened ? Math.max(highest, TailScan.of(files.get(index - 1), walk.previousEnd()).highestSequence()) : highest;
    }

    private void requireTail(final JournalWalk walk, final int index, final long highest) {
        final long next = walk.place().sequence();
        final boolean gap = highest > next || (walk.fault() != null && index < files.size() - 1);
        if (lastRun.mayHaveGaps() ? next <= lastRun.syncedSequence() : gap && Math.max(next, highest) > ringSequence) {
            throw new DamagedJournalException(walk.place(), fault(walk));
        }
    }

    private static String fault(final JournalWalk walk) {
        return walk.fault() == null ? "a document is missing" : walk.fault();
    }

    private void cut(final JournalWalk walk, final int index, final boolean drop, final TailScan tail) {
        final long offset = walk.place().offset();
        final boolean keep = published && !(lastRun.mayHaveGaps() && lastRun.followedLog());
        cutBytes = walk.ended() ? 0 : tail.end() - offset;
        if (cutBytes > 0) {
            reason = published ? fault(walk) : "an entry that was not written completely";
        }
        for (int later = files.size() - 1; later > index; later--) {
            QueueRewrite.drop(files.get(later), keep && lastRun.mayHaveGaps());
        }
        if (drop) {
            keptAside = QueueRewrite.drop(files.get(index), keep);
            fallBack(walk, index - 1);
            return;
        }
        newest = files.get(index);
        continued = !walk.ended() && offset < settings.rollBytes();
        if (published || lastRun.powerFailed() || StoreHeader.writePosition(newest) >= offset) {
            rewritten = true;
            keptAside = QueueRewrite.cut(settings, newest, offset, keep);
        } else if (cutBytes > 0) {
            wipe(newest, offset, tail.end());
        }
    }

    /** The file before becomes the newest; what follows goes into another. */
    private void fallBack(final JournalWalk walk, final int index) {
        if (index >= 0) {
            newest = files.get(index);
            final boolean torn = !walk.previousEnded() && TailScan.of(newest, walk.previousEnd()).end() > walk.previousEnd();
            if (torn || lastRun.powerFailed()) {
                rewritten = true;
                QueueRewrite.cut(settings, newest, walk.previousEnd(), false);
            }
        }
    }

    private void report(final JournalPlace place) {
        if (published || cutBytes > 0) {
            LOG.warn("The journal's end was cut at {}: {} bytes, because: {}{}", place, cutBytes, reason,
                keptAside == null ? "" : ". Copy of the old file: " + keptAside);
        }
        if (lastRun.followedLog()) {
            if (published) {
                LOG.info("The journal takes the entries after sequence {} from the cluster's log", place.sequence() - 1);
            }
        } else if (lastRun.mayHaveGaps()) {
            LOG.error("ANSWERED PAYMENTS MAY BE LOST: the machine stopped while the node ran with durability process. The journal ends at"
                + " sequence {}. Let clients send their last commands again. Durability disk prevents this", place.sequence() - 1);
        } else if (published && (ringSequence >= place.sequence() || lastRun.powerFailed())) {
            LOG.info("The commit ring has all answered commands after sequence {}", place.sequence() - 1);
        } else if (published) {
            LOG.error("THE JOURNAL'S LAST ENTRY IS LOST AND MAY HAVE BEEN ACKNOWLEDGED. Check the disk, and let clients send the commands"
                + " after sequence {} again", place.sequence() - 1);
        }
    }

    private static void wipe(final Path file, final long from, final long to) {
        final ByteBuffer zeros = ByteBuffer.allocateDirect(WIPE_BYTES);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            long position = from;
            while (position < to) {
                zeros.clear().limit((int) Math.min(WIPE_BYTES, to - position));
                position += channel.write(zeros, position);
            }
            channel.force(false);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot cut " + file, e);
        }
    }

    /** The newest file that is left; null = none. */
    public Path newest() {
        return newest;
    }

    /** Whether the newest file can be continued at the end of the walk; false = begin a new file. */
    public boolean continued() {
        return continued;
    }

    /**
     * Creates the report.
     *
     * @param entries  number of replayed entries, including restored ones
     * @param last     last sequence
     * @param bytes    bytes that were read
     * @param restored number of entries from the ring
     * @param stateTimestamp timestamp of the last command before the replayed ones
     * @return the report
     */
    public RecoveryReport report(
        final long entries, final long last, final long bytes, final long restored, final long stateTimestamp) {
        return new RecoveryReport(entries, last, bytes, cutBytes, reason, published, rewritten, keptAside, restored, stateTimestamp);
    }
}
