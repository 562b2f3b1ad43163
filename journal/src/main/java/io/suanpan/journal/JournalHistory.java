package io.suanpan.journal;

import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.ledger.IdMemory;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.LedgerRecovery;
import io.suanpan.engine.log.FormatOneParameters;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.history.DiskHistory;
import io.suanpan.history.HistoryContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovery that gives an engine with a journal a history in the same directory, unless the program turns that off or has its own.
 * On the opening thread.
 *
 * <p>A new journal names the history in its parameters. An older one, whose ledger forgets, is replayed by its own rules, and the
 * history receives what the ledger forgets. Then the commands of {@link MigratedJournal} end the forgetting. A crash at any
 * moment leaves a directory in which the next start continues.
 */
final class JournalHistory {
    private static final Logger LOG = LoggerFactory.getLogger(JournalHistory.class);
    private static final long MIB = 1 << 20;

    /** Heap for the history's buffers, and for the program. */
    private static final long SPARE_BYTES = 32 * MIB;
    private static final int FILTER_SHARE = 3;

    private final ChronicleCommandLog log;
    private final JournalContext context;
    private final LedgerRecovery steps;
    private final LedgerContext settings;
    private final Path directory;
    private final boolean isFormatOne;
    private final boolean isAutomatic;
    private final AtomicBoolean isDamageLogged = new AtomicBoolean();

    JournalHistory(final ChronicleCommandLog log, final JournalContext context, final LedgerRecovery steps) {
        this.log = log;
        this.context = context;
        this.steps = steps;
        settings = steps.settings();
        directory = context.directory().resolve("history");
        isFormatOne = FormatOneParameters.are(context.parameters());
        isAutomatic = steps.history() == null;
    }

    Ledger recover() {
        chooseParameters();
        Ledger ledger = steps.load();
        if (!getsHistory(new IdMemory(ledger)) || (!isAutomatic && settings.remembersAll() && !isFormatOne)) {
            return withNeededHistory(steps.replay(ledger, () -> {}));
        }
        final RecordHistory history = isAutomatic ? open() : steps.history();
        final boolean lacksRecords = new IdMemory(ledger).forgets() || history.durable() < ledger.memoryAfter() || history.lost() > 0;
        if (ledger.sequence() > 0 && lacksRecords && isWholeUpTo(ledger.sequence())) {
            LOG.info("The history in {} lacks records, so the journal is replayed from its first command", directory);
            ledger = null; // the heap may have room for only one
            ledger = new Ledger(settings);
        }
        if (ledger.sequence() == 0 && log.beginsInFormatOne()) {
            ledger.rules(RulesVersion.V1);
        }
        return new IdMemory(ledger).forgets() ? beginHistory(ledger, history) : reportLoss(steps.replay(ledger, () -> {}));
    }

    /** Lets the ledger have a history from its first command, if the journal allows that. */
    private void chooseParameters() {
        if (settings.refusesHistory()) {
            log.requireSameParameters();
            return;
        }
        final boolean isNew = ParametersCheck.journaled(context) == null && context.beginning() == null;
        final boolean isOpen = isFormatOne || (isNew && FormatOneParameters.isWithoutHistory(context.parameters()));
        final long before = settings.sizes().bytes();
        final long needed = before + (settings.sizes().withHistory().bytes() - before) * 5 / 3;
        if (isOpen ? !isAutomatic || FileLookup.isDirectory(directory) || fits(needed)
            : FormatOneParameters.isWithHistory(context.parameters())) {
            settings.remembersAll(true);
            log.withHistory(context.parameters(FormatOneParameters.withHistory(context.parameters())));
        } else if (isOpen) {
            settings.remembersAll(false);
        }
    }

    private boolean getsHistory(final IdMemory ids) {
        if (settings.remembersAll() || !ids.forgets()) {
            return true;
        }
        final boolean hasBegun = ParametersCheck.journaled(context) != null && FileLookup.isDirectory(directory);
        return !isFormatOne && (hasBegun || (!settings.refusesHistory() && (!isAutomatic || fits(ids.bytesForHistory() * 5 / 3))));
    }

    /** Whether a program that ran without a history can have one. If not, logs the cure. */
    private boolean fits(final long tableBytes) {
        String cure = null;
        try {
            Class.forName("io.suanpan.history.DiskHistory", false, getClass().getClassLoader());
            Class.forName("org.rocksdb.RocksDB", false, getClass().getClassLoader());
            withRoomForRecalls();
        } catch (final ClassNotFoundException e) {
            cure = "add the jars suanpan-history and rocksdbjni to the class path";
        } catch (final IllegalArgumentException e) {
            cure = "give the journal room for the largest batches (" + e.getMessage() + ")";
        }
        if (tableBytes + SPARE_BYTES > Runtime.getRuntime().maxMemory()) {
            cure = "start Java with at least -Xmx" + ((tableBytes + 2 * SPARE_BYTES) / MIB) + "m";
        }
        if (cure != null) {
            LOG.warn("The ledger in {} gets no history. To give it one, {}", context.directory(), cure);
        }
        return cure == null;
    }

    /** Settings with which every batch fits into an entry, with the records that are recalled for it. */
    private JournalContext withRoomForRecalls() {
        return context.conclude().entryCommands(Math.max(context.entryCommands(), JournalContext.LARGEST_BATCH)).conclude();
    }

    private RecordHistory open() {
        log.withHistory(withRoomForRecalls());
        final long spare = Math.max(0, Runtime.getRuntime().maxMemory() - settings.sizes().withHistory().bytes());
        steps.history(Opener.open(directory, settings, spare / FILTER_SHARE, this::reportDamage));
        return steps.history();
    }

    private boolean isWholeUpTo(final long sequence) {
        try (JournalReader reader = JournalReader.open(context.files(), 1, sequence)) {
            while (reader.firstSequence() == 1 && reader.next()) {
                // The reader checks each entry.
            }
            return reader.firstSequence() == 1 && reader.fault() == null;
        }
    }

    private Ledger beginHistory(final Ledger ledger, final RecordHistory history) {
        final IdMemory ids = new IdMemory(ledger);
        ids.prepareHistory();
        if (history.durable() < ledger.memoryAfter()) {
            history.beginAfterForgotten(ledger.memoryAfter());
        }
        try (MigratedJournal commands = new MigratedJournal(ledger, context.directory())) {
            steps.replay(ledger, commands::onEntry);
            if (ids.forgets()) {
                commands.upgrade(log, 0);
                LOG.warn("The ledger in {} has a history from now on. Earlier releases cannot open it any more", context.directory());
            }
            if (commands.isUnfinished()) {
                if (isFormatOne) {
                    log.leaveFormatOne();
                }
                commands.finish(log, history, 0);
            }
            return ledger;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot begin the history in " + directory, e);
        }
    }

    /** Opens a history if the journal has begun one, although its directory is gone. */
    private Ledger withNeededHistory(final Ledger ledger) {
        if (steps.history() != null || new IdMemory(ledger).forgets()) {
            return ledger;
        }
        ledger.history(open());
        return reportLoss(ledger);
    }

    private Ledger reportLoss(final Ledger ledger) {
        if (steps.history().lost() > 0) {
            reportDamage("records 1 to " + steps.history().lost() + " are missing");
        }
        return ledger;
    }

    private void reportDamage(final String message) {
        if (!isDamageLogged.getAndSet(true)) {
            LOG.error("THE HISTORY IS DAMAGED: {}. Commands that need the lost records answer recall_needed. Run"
                + " `suanpan history rebuild --data {}` to restore them", message, context.directory());
        }
    }

    /** The only user of the history's module, which a class path that was written by hand may lack. */
    private static final class Opener {
        static RecordHistory open(final Path directory, final LedgerContext ledger, final long filterBytes, final Consumer<String> damage) {
            final HistoryContext history = new HistoryContext().directory(directory).segmentRows(HistoryContext.segmentRowsFor(ledger));
            return new DiskHistory(history.filterBytes(Math.min(history.filterBytes(), filterBytes)).damageListener(damage));
        }
    }
}
