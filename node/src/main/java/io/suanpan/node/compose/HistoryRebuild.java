package io.suanpan.node.compose;

import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.ledger.IdMemory;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.LedgerReplay;
import io.suanpan.engine.ledger.ReplayException;
import io.suanpan.engine.log.FormatOneParameters;
import io.suanpan.engine.state.StateException;
import io.suanpan.history.DiskHistory;
import io.suanpan.history.HistoryContext;
import io.suanpan.history.HistoryException;
import io.suanpan.history.RebuiltHistory;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.HeapNeed;
import io.suanpan.standalone.compose.OpeningException;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * Rebuild of a history by replaying the journal from its first command. A standalone node may run meanwhile; it uses the
 * result as soon as it is finished. A member runs only with a whole history, because it must decide as the others do.
 *
 * @param settings settings of the node
 * @param files    its journal, with archives back to the first command
 * @param progress receives the progress of the replay
 */
public record HistoryRebuild(NodeSettings settings, JournalFiles files, JournalProgress progress) {
    /**
     * Result of a rebuild.
     *
     * @param records  number of transfers, holds, refunds and failed ids in the new history
     * @param sequence sequence of the last command in it
     */
    public record Result(long records, long sequence) {}

    /**
     * Rebuilds the history.
     *
     * @throws OpeningException if it cannot be rebuilt; the old history stays as it was
     */
    @SuppressWarnings("try") // the lock is only held
    public Result run() {
        EngineOpening.requireMigrated(files.directory());
        if (!FileLookup.isDirectory(files.directory().resolve(MemberParts.CLUSTER))) {
            return rebuild(RebuiltHistory::finish);
        }
        try (DirectoryLock lock = DirectoryLock.take(files.directory())) {
            return rebuild(RebuiltHistory::replace);
        } catch (final DirectoryInUseException e) {
            throw new OpeningException(e.getMessage() + ". Stop this member first; the others continue without it", e);
        }
    }

    private Result rebuild(final Consumer<HistoryContext> finish) {
        final SortedMap<String, String> journaled = JournaledParameters.read(files);
        final LedgerContext context = settings.ledger(journaled);
        if (!context.remembersAll() && !FileLookup.isDirectory(files.directory().resolve("history"))) {
            throw new OpeningException(files.directory() + " has no history. Start the node without history.enabled = false: a standalone"
                + " node then begins one", null);
        }
        HeapNeed.require(context, Runtime.getRuntime().maxMemory());
        final HistoryContext history = EngineOpening.history(settings, context, files.directory());
        try (JournalReader reader = JournalReader.open(files, 1, Long.MAX_VALUE)) {
            if (reader.firstSequence() > 1) {
                throw new OpeningException("the journal begins with command " + reader.firstSequence() + ". Commands 1 to "
                    + (reader.firstSequence() - 1) + " are missing: add the archives that have them with --archive", null);
            }
            final Result result;
            try (DiskHistory rebuilt = RebuiltHistory.begin(history)) {
                final Ledger ledger = new Ledger(context);
                if (FormatOneParameters.are(journaled)) {
                    ledger.rules(RulesVersion.V1);
                }
                new IdMemory(ledger).prepareHistory();
                ledger.history(rebuilt);
                reader.replay(new LedgerReplay(ledger), progress);
                rebuilt.fsync();
                result = new Result(rebuilt.durable(), ledger.sequence());
            }
            finish.accept(history);
            return result;
        } catch (final DamagedJournalException | ReplayException | HistoryException | StateException e) {
            throw new OpeningException(e.getMessage(), e);
        }
    }
}
