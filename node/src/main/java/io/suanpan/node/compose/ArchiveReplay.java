package io.suanpan.node.compose;

import io.suanpan.replication.member.SnapshotRange;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.host.BooksMark;
import io.suanpan.engine.host.Resend;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.LedgerReplay;
import io.suanpan.engine.ledger.ReplayException;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.state.Lineage;
import io.suanpan.history.HistoryException;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.archive.ArchiveEnd;
import io.suanpan.journal.archive.ArchiveReturn;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.journal.ring.RingFile;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.seed.ContinuedLog;
import io.suanpan.replication.seed.LogEnd;
import io.suanpan.replication.service.HistoryOpening;
import io.suanpan.snapshot.SnapshotChoice;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.format.SnapshotException;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.HeapNeed;
import io.suanpan.standalone.compose.NodeEngine;
import io.suanpan.standalone.compose.OpeningException;
import io.suanpan.standalone.compose.OwnParts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Replay of an archive into restored books that no process uses. The commands keep their sequences and times, so they have their first
 * results, and the digests in the archive prove that. The books stay closed.
 *
 * @param data    directory of a standalone node, or of a seeded member that has not run yet
 * @param archive archive of the journal from before the restore
 */
public record ArchiveReplay(NodeSettings settings, Path data, Path archive, JournalProgress progress) {
    private static final String AGAIN = "Restore the backup again, and replay the archive first";

    /**
     * Result of a replay.
     *
     * @param before last command that the books had in common with the archive, or of the snapshot from which a member's replay began
     * @param after  their last command now; {@code before} = the archive has nothing that they lack
     */
    public record Result(long before, long after) {}

    /**
     * Replays the archive.
     *
     * @throws OpeningException if it does not belong to these books, or they have changed since the restore
     */
    public Result run() throws IOException {
        return run(false);
    }

    /** As {@link #run()}, for a copy of a backup on which no node has run. The time of its books stays that of the last command. */
    public Result runOnNewCopy() throws IOException {
        return run(true);
    }

    private Result run(final boolean isNewCopy) throws IOException {
        OwnParts.requireOfCluster(data, null);
        final ArchiveEnd end = ArchiveEnd.of(archive);
        final String foreign = end.foreignTo(LineageNote.ofData(data));
        if (foreign != null || end.sequence() == 0) {
            throw new OpeningException(foreign != null ? foreign : archive + ": has no archived journal files", null);
        }
        try {
            return new ClusterFiles(data).exist() ? intoMember(end) : isNewCopy ? intoNewCopy(end) : intoStandalone(end);
        } catch (final ReplayException | HistoryException | SnapshotException e) {
            throw new OpeningException(e.getMessage(), e);
        }
    }

    private Result intoNewCopy(final ArchiveEnd end) throws IOException {
        final List<JournalFile> own = JournalFile.list(queue());
        final JournalFile newest = own.get(own.size() - 1);
        long sequence = newest.firstSequence() - 1;
        long timestamp = newest.timestampBefore();
        try (JournalReader reader = JournalReader.open(data, sequence + 1, Long.MAX_VALUE)) {
            while (reader.next()) {
                sequence = reader.entry().lastSequence();
                timestamp = reader.entry().lastTimestamp();
            }
        }
        if (end.sequence() > sequence) {
            new ArchiveReturn(archive, sequence, timestamp).replaceEnd(queue());
        }
        return new Result(sequence, Math.max(sequence, end.sequence()));
    }

    @SuppressWarnings("try") // the lock is only held
    private Result intoStandalone(final ArchiveEnd end) throws IOException {
        final BooksMark kept = kept();
        if (end.sequence() <= kept.sequence()) {
            return new Result(kept.sequence(), kept.sequence());
        }
        try (DirectoryLock lock = DirectoryLock.take(data)) {
            final ArchiveReturn files = new ArchiveReturn(archive, kept.sequence(), kept.timestamp());
            requireUnchangedAfter(kept.sequence());
            final List<CatalogEntry> snapshots = new SnapshotCatalog(data).list();
            if (!files.continues(queue()) || (JournalFile.list(queue()).get(0).firstSequence() > 1
                && snapshots.stream().noneMatch(entry -> entry.fault() == null && entry.sequence() <= kept.sequence()))) {
                throw new OpeningException(data + ": no longer has the snapshot and the journal files of its backup. " + AGAIN, null);
            }
            RestoreMark.put(data);
            for (final CatalogEntry snapshot : snapshots) {
                if (snapshot.sequence() > kept.sequence()) {
                    DurableFiles.delete(snapshot.file());
                }
            }
            DurableFiles.delete(data.resolve(RingFile.NAME));
            files.replaceEnd(queue());
        }
        return new Result(kept.sequence(), kept().sequence());
    }

    /** Recovers the books, which closes them if they have the mark. Returns their last command before that. */
    private BooksMark kept() {
        try (NodeEngine engine = new EngineOpening(settings).keptIn(data, Durability.DISK).keepingRules().progress(progress).open()) {
            final Lineage lineage = engine.host().lineage();
            return lineage.isClosed() ? new BooksMark(0, lineage.keptSequence(), lineage.keptTimestamp())
                : new BooksMark(0, engine.host().atStart().sequence(), engine.host().atStart().timestamp());
        }
    }

    private void requireUnchangedAfter(final long sequence) {
        try (JournalReader reader = JournalReader.open(data, sequence + 1, Long.MAX_VALUE)) {
            reader.replay((frames, digestSequence, digest, bookDate) -> {
                for (int i = 0; i < frames.count(); i++) {
                    final long number = CommandFrame.sequence(frames.buffer(), frames.offset(i));
                    if (number > sequence && Resend.areChanges(Operations.bit(CommandFrame.operation(frames.buffer(), frames.offset(i))))) {
                        throw new OpeningException(
                            "command " + number + " has changed the books since the restore, and a replay would lose it. " + AGAIN, null);
                    }
                }
            }, progress);
        }
    }

    /** The member gets a log that is empty, and a snapshot at the position of the archive's last command. */
    @SuppressWarnings("try") // the lock is only held
    private Result intoMember(final ArchiveEnd end) throws IOException {
        if (!RestoreMark.exists(data) || !new ClusterFiles(data).isCopy()) {
            throw new OpeningException(
                data + ": belongs to a member that has run. Stop all members, seed each of them again, and replay the"
                    + " archive before their start",
                null);
        }
        try (DirectoryLock lock = DirectoryLock.take(data.resolve(MemberParts.CLUSTER))) {
            final JournalFiles archived = new JournalFiles(data.resolve(OwnParts.REPLAY_PART), List.of(archive), 0);
            final LogEnd log = LogEnd.of(data);
            final long position = position(archived, end.sequence());
            if (log == null || position <= log.position()) {
                return new Result(end.sequence(), end.sequence());
            }
            final LedgerContext context = settings.clusterLedger(JournaledParameters.read(archived));
            HeapNeed.require(context, Runtime.getRuntime().maxMemory());
            final Ledger ledger = new Ledger(context);
            new SnapshotChoice(SnapshotRange.catalog(data), context.parameters(), facts -> true).load(ledger);
            final long before = ledger.sequence();
            final ArchiveReturn files = new ArchiveReturn(archive, before, ledger.timestamp());
            try (RecordHistory history = HistoryOpening.open(MemberNode.history(settings, context, data), ledger);
                JournalReader reader = JournalReader.open(archived, before + 1, end.sequence())) {
                reader.replay(new LedgerReplay(ledger), progress);
                if (history != null) {
                    history.fsync();
                    history.copy();
                }
            }
            replaceLog(new ContinuedLog(data.resolve(OwnParts.REPLAY_PART), log.at(position)), ledger, context, files);
            return new Result(before, ledger.sequence());
        }
    }

    private static long position(final JournalFiles files, final long sequence) {
        try (JournalReader reader = JournalReader.open(files, sequence, sequence)) {
            final long position = reader.next() ? reader.entry().logPosition() : 0;
            reader.checkRest();
            if (position == 0) {
                throw new OpeningException(files.archives().get(0) + ": is the archive of a standalone node. Name that of a member", null);
            }
            return position;
        }
    }

    private void replaceLog(final ContinuedLog log, final Ledger ledger, final LedgerContext context, final ArchiveReturn files)
        throws IOException {
        final Path part = data.resolve(OwnParts.REPLAY_PART);
        log.write(ledger, context.parameters(), files.end());
        DurableFiles.fsyncTree(part);
        DurableFiles.fsync(data);
        files.replaceEnd(queue());
        log.replaceLogOf(data);
        DurableFiles.fsync(data);
        LineageNote.writeAll(data, ledger.lineage());
    }

    private Path queue() {
        return data.resolve(JournalContext.QUEUE_DIRECTORY);
    }
}
