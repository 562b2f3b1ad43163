package io.suanpan.standalone.compose;

import io.suanpan.engine.ledger.IdMemory;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerRecovery;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.MigratedJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovery of standalone books, whose history can be younger than their journal. On the opening thread.
 *
 * <p>A journal that began without a history is replayed by its own rules, and the history receives what the ledger forgets. Then the
 * commands of {@link MigratedJournal} end the forgetting. A crash at any moment leaves a directory in which the next start continues.
 */
public final class HistoryRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryRecovery.class);

    private final ChronicleCommandLog log;
    private final JournalFiles files;
    private boolean forgets;

    /** Prepares the recovery of a journal that is open, and not replayed yet. */
    public HistoryRecovery(final ChronicleCommandLog log, final JournalFiles files) {
        this.log = log;
        this.files = files;
    }

    /** Returns the ledger after the last command of the journal. */
    public Ledger recover(final LedgerRecovery steps) {
        final Ledger ledger = steps.history() == null || steps.settings().remembersAll() ? steps.run() : withLateHistory(steps);
        forgets = new IdMemory(ledger).forgets();
        return ledger;
    }

    /** Whether the recovered ledger follows rules without a history. */
    public boolean forgets() {
        return forgets;
    }

    private Ledger withLateHistory(final LedgerRecovery steps) {
        final RecordHistory history = steps.history();
        Ledger ledger = steps.load();
        final boolean lacksRecords = new IdMemory(ledger).forgets() || history.durable() < ledger.memoryAfter() || history.lost() > 0;
        if (ledger.sequence() > 0 && lacksRecords && isWholeUpTo(ledger.sequence())) {
            LOG.info("The history in {} lacks records, so the journal is replayed from its first command", files.directory());
            ledger = null; // the heap may have room for only one
            ledger = new Ledger(steps.settings());
        }
        return new IdMemory(ledger).forgets() ? beginHistory(steps, ledger) : steps.replay(ledger, () -> {});
    }

    private boolean isWholeUpTo(final long sequence) {
        try (JournalReader reader = JournalReader.open(files, 1, sequence)) {
            while (reader.firstSequence() == 1 && reader.next()) {
                // The reader checks each entry.
            }
            return reader.firstSequence() == 1 && reader.fault() == null;
        }
    }

    private Ledger beginHistory(final LedgerRecovery steps, final Ledger ledger) {
        final IdMemory ids = new IdMemory(ledger);
        ids.prepareHistory();
        if (steps.history().durable() < ledger.memoryAfter()) {
            steps.history().beginAfterForgotten(ledger.memoryAfter());
        }
        try (MigratedJournal commands = new MigratedJournal(ledger, files.directory())) {
            steps.replay(ledger, commands::onEntry);
            if (ids.forgets()) {
                commands.upgrade(log, 0);
                LOG.warn("The ledger in {} has a history from now on", files.directory());
            }
            if (commands.isUnfinished()) {
                commands.finish(log, steps.history(), 0);
            }
            return ledger;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot begin the history in " + files.directory(), e);
        }
    }
}
