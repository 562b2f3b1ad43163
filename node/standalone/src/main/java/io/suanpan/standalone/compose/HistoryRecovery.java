package io.suanpan.standalone.compose;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.ledger.IdMemory;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerRecovery;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.MigratedJournal;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.snapshot.StillState;
import io.suanpan.snapshot.file.SnapshotCatalog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovery of standalone books, whose history can be younger than their journal. On the opening thread.
 *
 * <p>A journal that began without a history is replayed by its own rules, and the history receives what the ledger forgets. Then the
 * commands of {@link MigratedJournal} end the forgetting, and a snapshot saves later starts and backups from doing it again. A crash at any
 * moment leaves a directory in which the next start continues. A history that began without the first journal files is completed by the
 * first start that finds them.
 */
public final class HistoryRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryRecovery.class);
    private static final String HISTORY = "history";
    /** File that exists from the creation of a late history until its snapshot, and for as long as it lacks the first records. */
    private static final String BEGINS = "history-begins";

    private final ChronicleCommandLog log;
    private final JournalFiles files;
    private boolean forgets;

    /** Prepares the recovery of a journal that is open, and not replayed yet. */
    public HistoryRecovery(final ChronicleCommandLog log, final JournalFiles files) {
        this.log = log;
        this.files = files;
    }

    /** Lets the next recovery of a data directory give its books a history. No setting undoes that. */
    public static void prepare(final Path data) {
        try {
            DurableFiles.write(data.resolve(BEGINS), "");
            DurableFiles.createDirectories(data.resolve(HISTORY));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot begin a history in " + data, e);
        }
    }

    /**
     * Returns the archives that a recovery reads. A history that begins also needs the node's own, unless that continues the journal.
     *
     * @param own null = there is none
     */
    public static List<Path> archives(final Path data, final List<Path> named, final Path own) {
        if (own == null || !FileLookup.exists(data.resolve(BEGINS)) || !FileLookup.isDirectory(own)) {
            return named;
        }
        final List<Path> all = Stream.concat(named.stream(), Stream.of(own)).distinct().toList();
        final List<JournalFile> merged = new JournalFiles(data, all, 0).list();
        return merged.isEmpty() || JournalFile.isArchived(merged.get(merged.size() - 1).path()) ? named : all;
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
        final boolean lacksRecords = new IdMemory(ledger).forgets() || history.durable() < ledger.memoryAfter() || history.lost() > 0
            || history.beganLate();
        if (ledger.sequence() > 0 && lacksRecords && isWholeUpTo(ledger.sequence())) {
            LOG.info("The history in {} lacks records, so the journal is replayed from its first command", files.directory());
            ledger = null; // the heap may have room for only one
            ledger = new Ledger(steps.settings());
        }
        try {
            if (new IdMemory(ledger).forgets()) {
                beginHistory(steps, ledger);
                save(steps, ledger);
            } else {
                steps.replay(ledger, () -> {});
            }
            if (!history.beganLate()) {
                Files.deleteIfExists(files.directory().resolve(BEGINS));
            }
            return ledger;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot begin the history in " + files.directory(), e);
        }
    }

    private boolean isWholeUpTo(final long sequence) {
        try (JournalReader reader = JournalReader.open(files, 1, sequence)) {
            while (reader.firstSequence() == 1 && reader.next()) {
                // The reader checks each entry.
            }
            return reader.firstSequence() == 1 && reader.fault() == null;
        }
    }

    private void beginHistory(final LedgerRecovery steps, final Ledger ledger) throws IOException {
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
        }
    }

    private void save(final LedgerRecovery steps, final Ledger ledger) throws IOException {
        log.fsync();
        steps.history().fsync();
        steps.history().references().fsync();
        StillState.write(ledger, steps.settings().parameters(), new SnapshotCatalog(files.directory()));
    }
}
