package io.suanpan.journal;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.ledger.ReplayException;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.EntryHandler;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.entry.EntryChain;
import io.suanpan.journal.entry.EntryLayout;
import io.suanpan.journal.entry.EntryOrder;
import io.suanpan.journal.entry.EntryView;
import io.suanpan.journal.entry.JournalPlace;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.journal.entry.Parameters;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalWalk;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.journal.file.StoreHeader;
import io.suanpan.journal.file.UnwrittenPages;
import io.suanpan.journal.file.WalkAhead;
import io.suanpan.journal.queue.EntryAppender;
import io.suanpan.journal.queue.QueueAppender;
import io.suanpan.journal.queue.QueueRewrite;
import io.suanpan.journal.queue.QueueSettings;
import io.suanpan.journal.queue.QueueSyncer;
import io.suanpan.journal.queue.UnreadableQueueException;
import io.suanpan.journal.recovery.LastRun;
import io.suanpan.journal.recovery.RecoveryReport;
import io.suanpan.journal.recovery.TailRepair;
import io.suanpan.journal.ring.CommitRing;
import io.suanpan.journal.ring.RingFile;
import io.suanpan.journal.ring.RingScan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One recovery of a journal after a given state: reads the ring, walks through the files, cuts, reopens, restores, and
 * only then starts to write. A crash at any moment leaves a journal from which the next recovery gets the same result.
 * Opening thread.
 */
final class Recovery {
    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

    private final JournalContext context;
    private final DirectoryLock lock;
    private final EntryOrder order;
    private final QueueSettings settings;
    private final long after;
    private final LastRun lastRun;
    private final RingScan ring;
    private final List<JournalFile> files;
    private final List<JournalFile> walked;
    private final long totalBytes;
    private final byte[] parameters;
    private RecoveryReport report;
    private EntryHandler handler;
    private long documents;
    private long entries;
    private long restored;
    private long stateTimestamp;

    Recovery(final JournalContext context, final DirectoryLock lock, final EntryOrder order, final long after) {
        this.context = context;
        this.lock = lock;
        this.order = order;
        settings = context.queueSettings();
        this.after = after;
        files = JournalFile.list(settings.directory());
        final List<JournalFile> all = context.files().list();
        ring = RingScan.of(context.ringFile());
        lastRun = new LastRun(lock.powerMayHaveFailed(context.boot()), ring != null, context.followsLog(), lock.syncedSequence(),
            lock.wasClosedCleanly());
        walked = all.subList(firstToWalk(all), all.size());
        totalBytes = walked.stream().mapToLong(JournalFile::bytes).sum();
        parameters = Parameters.encode(context.parameters());
    }

    /** With a ring, a state can be ahead of the synced files. After an unclean end, the ring must complete them too. */
    private int firstToWalk(final List<JournalFile> all) {
        final int needed = JournalFile.indexOf(all, after + 1);
        return ring == null || lock.wasClosedCleanly() ? needed
            : Math.min(needed, all.size() - files.size() + JournalFile.indexOf(files, ring.syncedThrough() + 1));
    }

    EntryStore run(final EntryHandler entryHandler) {
        handler = entryHandler;
        QueueRewrite.clear(settings.directory());
        begin();
        requireRing();
        requireStart();
        writeUnwritten();
        try (WalkAhead ahead = new WalkAhead(walked, after)) {
            replay(ahead);
            final JournalWalk walk = ahead.walk();
            requireVersion(walk);
            requireOneBeginning(walk);
            requireArchived(walk);
            requireEnd(walk);
            final TailRepair repair = new TailRepair(beginsAFile(walk) ? settings.withFullFiles() : settings,
                files.stream().map(JournalFile::path).toList(), ring, lastRun);
            repair.repair(walk);
            repair.secureFrom(syncedSequence());
            if (walk.parameters() != null) {
                order.begin(walk.order().point());
            }
            final EntryStore store = reopen(repair, walk.place().offset());
            report = repair.report(entries, order.nextSequence() - 1, walk.bytes(), restored, stateTimestamp);
            lock.opened(context.boot(), context.durability() == Durability.DISK, order.nextSequence() - 1);
            return store;
        }
    }

    /** A backup's newest file gets no more commands, because the archive may have it already: its node can have closed it there. */
    private boolean beginsAFile(final JournalWalk walk) {
        return context.isMigrating() || (walk.documentsInFile() > 1 && RestoreMark.exists(context.directory()));
    }

    /** Sequence up to which the files were certainly synced. */
    private long syncedSequence() {
        return ring == null ? Math.max(after, lastRun.syncedSequence()) : ring.syncedThrough();
    }

    /** Before the walk: a page that only the cache has could leave it between the walk and a later comparison. */
    private void writeUnwritten() {
        if (lock.wasClosedCleanly() || lastRun.powerFailed()) {
            return;
        }
        try {
            for (final JournalFile file : files.subList(JournalFile.indexOf(files, syncedSequence()), files.size())) {
                UnwrittenPages.write(file.path());
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    private void begin() {
        if (files.isEmpty() && context.beginning() != null) {
            order.begin(context.beginning());
            stateTimestamp = order.lastTimestamp();
        } else {
            order.begin(new JournalPoint(1, 0, EntryChain.first(parameters)));
        }
    }

    /** An answered command may be only in the ring until Chronicle has it too. */
    private void requireRing() {
        if (ring == null && lock.needsRing()) {
            throw new DamagedJournalException(new JournalPlace(context.ringFile(), 0, 0, after + 1),
                "the commit ring is missing. The last run ended without a clean stop, so it may contain acknowledged commands");
        }
    }

    private void requireStart() {
        final long first = walked.isEmpty() ? JournalFile.UNKNOWN : walked.get(0).firstSequence();
        if (first > after + 1) {
            throw new DamagedJournalException(new JournalPlace(walked.get(0).path(), 0, 0, first), "the journal begins at sequence "
                + first + "; the state ends at " + after + ": the entries in between are missing or archived");
        }
        if (first == after + 1) {
            stateTimestamp = walked.get(0).timestampBefore();
        }
    }

    /** An entry of another version may be acknowledged, so it is never cut off like the rest of a write. */
    private static void requireVersion(final JournalWalk walk) {
        if (walk.otherVersion()) {
            throw DamagedJournalException.otherVersion(walk.place(), walk.fault());
        }
    }

    /** No crash leaves a second file that begins with sequence 1. Either of the two can be from another journal, so neither is cut. */
    private static void requireOneBeginning(final JournalWalk walk) {
        final JournalPlace place = walk.place();
        if (walk.fault() != null && place.document() == 0 && place.sequence() > 1 && new JournalFile(place.file()).firstSequence() == 1) {
            throw new DamagedJournalException(place, walk.fault());
        }
    }

    /**
     * Only the file that was being written can have an incomplete end: not an archive, and no file that is followed by
     * another.
     */
    private void requireArchived(final JournalWalk walk) {
        if (walked.isEmpty() || !JournalFile.isArchived(walked.get(0).path())) {
            return;
        }
        final JournalPlace place = walk.place();
        final boolean between = walk.fault() != null && place.document() == 0 && place.file().equals(files.get(0).path());
        if (files.isEmpty() || between || JournalFile.isArchived(place.file())) {
            throw new DamagedJournalException(place,
                walk.fault() == null ? "the archive ends here, and the data directory has no file that continues it" : walk.fault());
        }
    }

    /** Checked before anything is cut: if a state contains the results of entries, the journal must have had them. */
    private void requireEnd(final JournalWalk walk) {
        final long next = files.isEmpty() ? order.nextSequence() : walk.place().sequence();
        final long last = Math.max(next - 1, ring == null ? 0 : ring.lastSequence());
        if (last < after) {
            throw walk.fault() == null ? DamagedJournalException.endsEarly(walk.place(), last, "the snapshot's state", after)
                : new DamagedJournalException(walk.place(), walk.fault() + ", but the state continues to sequence " + after);
        }
    }

    private void replay(final WalkAhead walk) {
        while (walk.next()) {
            if (straddles(walk.entry())) {
                throw straddled(walk.entryPlace(), walk.entry());
            }
            deliver(walk.entry(), walk.entryPlace(), walk.bytes());
        }
    }

    private boolean straddles(final EntryView entry) {
        return entry.firstSequence() <= after && entry.lastSequence() > after;
    }

    private DamagedJournalException straddled(final JournalPlace place, final EntryView entry) {
        return new DamagedJournalException(place, "the entry holds sequences " + entry.firstSequence() + " to " + entry.lastSequence()
            + "; the state ends at " + after + ", within it");
    }

    private void deliver(final EntryView entry, final JournalPlace place, final long bytes) {
        final long last = entry.lastSequence();
        documents++;
        if (last > after) {
            apply(entry, place);
            entries++;
        } else if (last == after) {
            stateTimestamp = entry.lastTimestamp();
        }
        context.progress().onProgress(documents, last, bytes, totalBytes);
    }

    private void apply(final EntryView entry, final JournalPlace place) {
        try {
            handler.onEntry(entry.frames(), entry.digestSequence(), entry.digest(), entry.bookDate());
        } catch (final ReplayException e) {
            throw DamagedJournalException.replayDiffers(place, e.getMessage());
        }
    }

    private EntryStore reopen(final TailRepair repair, final long position) {

        final QueueAppender queue = queue(repair, position);
        boolean opened = false;
        try {
            final EntryAppender appender = new EntryAppender(queue, parameters, order, context.rollListener());
            appender.closeAfterMs(context.closeAfterMs());
            restore(appender);
            final EntryStore store = open(appender);
            opened = true;
            return store;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot open the journal: " + e.getMessage(), e);
        } finally {
            if (!opened) {
                queue.close();
            }
        }
    }

    private QueueAppender queue(final TailRepair repair, final long position) {
        try {
            return open(repair, position);
        } catch (final UnreadableQueueException e) {
            // All documents that the walk has read are complete. They are written again, with a complete header.
            for (final JournalFile file : files.subList(Math.max(0, files.size() - walked.size() - 1), files.size())) {
                if (FileLookup.exists(file.path()) && isUnreadable(file)) {
                    writeAnew(file, repair.continued() && file.path().equals(repair.newest()) ? position : file.bytes(), e);
                }
            }
        }
        try {
            return open(repair, position);
        } catch (final UnreadableQueueException e) {
            throw unreadable(e, new JournalFile(repair.newest()));
        }
    }

    private void writeAnew(final JournalFile file, final long end, final UnreadableQueueException cause) {
        if (walked.stream().noneMatch(each -> each.path().equals(file.path()))) {
            throw unreadable(cause, file);
        }
        final Path kept = QueueRewrite.cut(settings, file.path(), end, true);
        LOG.warn("{}: Chronicle's header was damaged ({}) and is now rewritten. Copy of the old file: {}", file.path(), cause.getMessage(),
            kept);
    }

    private QueueAppender open(final TailRepair repair, final long position) {
        return repair.continued() ? QueueAppender.continuing(settings, repair.newest(), position)
            : QueueAppender.behind(settings, repair.newest());
    }

    private boolean isUnreadable(final JournalFile file) {
        return StoreHeader.writePosition(file.path()) > file.bytes() || !QueueRewrite.tryToRead(settings, file.path());
    }

    private static DamagedJournalException unreadable(final UnreadableQueueException cause, final JournalFile file) {
        return new DamagedJournalException(new JournalPlace(file.path(), 0, 0, file.firstSequence()),
            "Chronicle cannot read its header at the start of the file: " + cause.getMessage());
    }

    private void restore(final EntryAppender appender) {
        if (ring == null) {
            return;
        }
        ring.continueJournal(order, (memory, buffer, offset, entry) -> {
            final JournalPlace place = new JournalPlace(context.ringFile(), ++restored, offset, entry.firstSequence());
            if (straddles(entry)) {
                throw straddled(place, entry);
            }
            appender.append(buffer, offset);
            deliver(entry, place, totalBytes);
        });
    }

    /** Fsyncs Chronicle before the ring starts again, because the ring's old entries are lost then. */
    private EntryStore open(final EntryAppender appender) throws IOException {
        final long base = order.nextSequence() - 1;
        appender.fsync();
        if (context.durability() == Durability.PROCESS) {
            if (ring != null) {
                lock.opened(context.boot(), false, base); // first, because a start refuses a lock that names a missing ring
                RingFile.remove(context.ringFile());
            }
            return new ProcessStore(appender, context.entryCommands());
        }
        final QueueSyncer syncer = new QueueSyncer(appender.unsynced(), context.disk(), context.ringBytes());
        final CommitRing commits = new CommitRing(context.ringFile(), context.disk(), context.ringBytes(),
            EntryLayout.maxBytes(context.entryCommands()), base, syncer);
        syncer.start(base);
        return new DiskStore(appender, commits, syncer);
    }

    RecoveryReport report() {
        return report;
    }
}
