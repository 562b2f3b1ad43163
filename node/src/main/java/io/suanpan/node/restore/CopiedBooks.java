package io.suanpan.node.restore;

import io.suanpan.backoffice.restore.RestoredBooks;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.LedgerRecovery;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.history.DiskHistory;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.node.compose.MemberNode;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.seed.SeededBooks;
import io.suanpan.replication.service.CommandApplier;
import io.suanpan.snapshot.SnapshotChoice;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.HeapNeed;
import io.suanpan.standalone.compose.HistoryRecovery;
import io.suanpan.standalone.compose.OpeningException;
import io.suanpan.standalone.compose.OwnParts;
import io.suanpan.standalone.config.DayCutSchedule;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/** Books in the copy of a backup, without ports and without a clock. One thread. */
abstract class CopiedBooks implements RestoredBooks, AutoCloseable {
    final NodeSettings settings;
    final Path data;
    private final DayCutSchedule schedule;
    private Ledger ledger;

    private CopiedBooks(final NodeSettings settings, final Path data) {
        this.settings = settings;
        this.data = data;
        this.schedule = settings.dayCut();
    }

    /** The archive is null if there is none. Later commands can need a history that the backup did not have yet. */
    static CopiedBooks in(final NodeSettings settings, final Path data, final Path archive, final boolean hasLaterCommands) {
        if (new ClusterFiles(data).exist()) {
            return new OfMember(settings, data);
        }
        if (hasLaterCommands && !settings.refusesHistory() && !settings.ledger(JournaledParameters.read(data)).remembersAll()) {
            HistoryRecovery.prepare(data);
        }
        return new OfStandalone(settings, data, HistoryRecovery.archives(data, List.of(), archive));
    }

    /** Recovers the ledger as a start would, and so checks all that a start needs. */
    final void open(final JournalProgress progress) throws IOException {
        ledger = recover(progress);
    }

    @Override
    public final void grow() {
        final TableRows wanted = settings.sizes(JournaledParameters.read(data));
        if (!ledger.sizes().max(wanted).equals(ledger.sizes())) {
            final CommandBatch batch = CommandBatch.onHeap(1);
            Command.of(Operation.GROW).sizes(wanted).build().encode(batch);
            apply(batch, 0);
        }
    }

    @Override
    public final Ledger ledger() {
        return ledger;
    }

    @Override
    public final LocalDate scheduledDate(final long timeNs) {
        return schedule == null ? null : schedule.dateAt(Instant.EPOCH.plusNanos(timeNs));
    }

    @Override
    public final long scheduledCutNs(final LocalDate bookDate) {
        return TimeUnit.SECONDS.toNanos(schedule.begin(bookDate).getEpochSecond());
    }

    @Override
    public final int maxDaysAhead() {
        return settings.engine().maxDaysAhead();
    }

    abstract Ledger recover(JournalProgress progress) throws IOException;

    /** Number of the first records that the history has lost. A member does not open with such a history. */
    long lostRecords() {
        return 0;
    }

    /** Keeps the commands that were applied. */
    abstract void finish(Path scratch) throws IOException;

    @Override
    public abstract void close();

    private static final class OfMember extends CopiedBooks {
        private SeededBooks books;

        OfMember(final NodeSettings settings, final Path data) {
            super(settings, data);
        }

        @Override
        Ledger recover(final JournalProgress progress) throws IOException {
            final LedgerContext context = MemberNode.ledger(settings, data).conclude();
            books = new SeededBooks(data, context);
            return books.open(settings.journal(), MemberNode.history(settings, context, data), progress);
        }

        @Override
        public ResultBatch apply(final CommandBatch batch, final long timeNs) {
            return books.apply(batch, timeNs);
        }

        @Override
        void finish(final Path scratch) throws IOException {
            books.finish(scratch);
        }

        @Override
        public void close() {
            CloseHelper.close(books);
        }
    }

    private static final class OfStandalone extends CopiedBooks {
        private final List<Path> archives;
        private ChronicleCommandLog log;
        private LedgerRecovery recovery;
        private CommandApplier applier;

        OfStandalone(final NodeSettings settings, final Path data, final List<Path> archives) {
            super(settings, data);
            this.archives = archives;
        }

        @Override
        Ledger recover(final JournalProgress progress) {
            final LedgerContext context = settings.ledger(JournaledParameters.read(data)).conclude();
            HeapNeed.require(context, Runtime.getRuntime().maxMemory());
            final SnapshotChoice snapshot = new SnapshotChoice(new SnapshotCatalog(data), context.parameters(), facts -> true);
            log = ChronicleCommandLog.open(settings.journal().directory(data).archives(archives).durability(Durability.PROCESS)
                .parameters(context.parameters()).progress(progress));
            recovery = new LedgerRecovery(context, log, snapshot::load,
                !FileLookup.isDirectory(data.resolve(MemberParts.HISTORY))
                    ? null : OwnParts.own(new DiskHistory(EngineOpening.history(settings, context, data)), data));
            final HistoryRecovery books = new HistoryRecovery(log, new JournalFiles(data, archives, 0));
            final Ledger ledger = books.recover(recovery);
            if (recovery.history() == null && !books.forgets()) {
                throw new OpeningException("the backup has no history. Put its directory history back, or use another backup", null);
            }
            applier = new CommandApplier(ledger, log::append, new LedgerProgress());
            return applier.ledger();
        }

        @Override
        public ResultBatch apply(final CommandBatch batch, final long timeNs) {
            if (lostRecords() > 0) {
                throw new OpeningException("the backup's history lacks records. Run suanpan history rebuild on it, or use another", null);
            }
            final ResultBatch results = applier.applyAgain(batch, timeNs, 0);
            log.commit();
            log.doDeferredWork();
            return results;
        }

        @Override
        long lostRecords() {
            return recovery.history() == null ? 0 : recovery.history().lost();
        }

        @Override
        void finish(final Path scratch) {
            log.fsync();
        }

        @Override
        public void close() {
            CloseHelper.closeAll(log, recovery == null ? null : recovery.history());
        }
    }
}
