package io.suanpan.standalone.compose;

import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.acts.Act;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.ReplayException;
import io.suanpan.engine.ledger.books.UnbalancedException;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.state.StateException;
import io.suanpan.history.DiskHistory;
import io.suanpan.history.HistoryContext;
import io.suanpan.history.HistoryException;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.FormatOneJournal;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.ParametersMismatchException;
import io.suanpan.journal.archive.ArchiveIdentity;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.journal.file.MemberMark;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.journal.queue.JournalFullException;
import io.suanpan.settings.SettingsException;
import io.suanpan.snapshot.SnapshotChoice;
import io.suanpan.snapshot.SnapshotContext;
import io.suanpan.snapshot.Snapshotter;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.file.SnapshotPhase;
import io.suanpan.snapshot.format.SnapshotException;
import io.suanpan.standalone.config.Cores;
import io.suanpan.standalone.config.StandaloneSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.agrona.concurrent.EpochNanoClock;
import org.slf4j.LoggerFactory;

/** Settings with which one engine is opened, and its recovery from snapshot and journal. */
public final class EngineOpening {
    private final StandaloneSettings settings;
    private Path data;
    private Durability durability = Durability.MEMORY;
    private Cores cores = Cores.ONE;
    private EpochNanoClock clock;
    private JournalProgress progress = (documents, sequence, bytes, totalBytes) -> {};
    private Consumer<Throwable> faultHandler = fault -> {};
    private List<Path> archives = List.of();
    private SortedMap<String, String> tables = new TreeMap<>();
    private boolean fromGenesis;
    private boolean takesSnapshots;
    private boolean keepsRules;
    private boolean sendsNoCommand;
    private Consumer<SnapshotPhase> snapshotPhases = phase -> {};
    private final HistoryDamage damage = new HistoryDamage();

    /** Starts with settings for an engine without a journal. It loses all data when it closes. */
    public EngineOpening(final StandaloneSettings settings) {
        this.settings = settings;
    }

    /**
     * Sets the directory of the journal, which is created if it does not exist.
     *
     * @param directory data directory; {@link Durability#MEMORY} does not use it
     * @param level     failures that an acknowledged command survives
     */
    public EngineOpening keptIn(final Path directory, final Durability level) {
        data = directory;
        durability = level;
        return this;
    }

    /**
     * Sets default capacities of a ledger without a journal.
     *
     * @param value capacities, by the names of {@link LedgerContext#parameters()}; the settings file overrides them
     */
    public EngineOpening tables(final Map<String, String> value) {
        tables = new TreeMap<>(value);
        return this;
    }

    /**
     * Sets the archives of the journal. The recovery reads them only for entries that the data directory does not have.
     */
    public EngineOpening archives(final List<Path> value) {
        archives = List.copyOf(value);
        return this;
    }

    /** Lets the engine choose its threads from the cores of the process, as a node does and a tool does not. */
    public EngineOpening usingAllCores() {
        cores = Cores.ofProcess();
        return this;
    }

    /** Sets the clock that stamps commands, in nanoseconds since 1970; null = the engine's own. */
    public EngineOpening clock(final EpochNanoClock value) {
        clock = value;
        return this;
    }

    /** Sets the receiver of the recovery's progress, called after each entry. */
    public EngineOpening progress(final JournalProgress value) {
        progress = value;
        return this;
    }

    /** Sets the receiver of a fault that stops the engine. One of the engine's threads calls it, once. */
    public EngineOpening faultHandler(final Consumer<Throwable> value) {
        faultHandler = value;
        return this;
    }

    /** Sets whether the recovery ignores snapshots and starts with the first command. */
    public EngineOpening fromGenesis(final boolean value) {
        fromGenesis = value;
        return this;
    }

    /** Lets the engine take snapshots, according to the settings. */
    public EngineOpening takingSnapshots() {
        takesSnapshots = true;
        return this;
    }

    /** For a task that takes no payments: the books do not switch to the newest rules, and get no history. */
    public EngineOpening keepingRules() {
        keepsRules = true;
        return this;
    }

    /**
     * For a task that sends no command. It may open a member's directory, whose journal then stays as it is. A backup, a standby or a
     * seed keeps its mark, so that its next start closes the books.
     */
    public EngineOpening sendingNoCommand() {
        sendsNoCommand = true;
        return keepingRules();
    }

    /** Sets the receiver of a snapshot's phases. */
    public EngineOpening snapshotPhases(final Consumer<SnapshotPhase> value) {
        snapshotPhases = value;
        return this;
    }

    /**
     * Recovers the state and opens the engine.
     *
     * @throws OpeningException if it cannot be opened; nothing stays open
     */
    public NodeEngine open() {
        final SuanpanContext context = settings.engine(cores).clock(clock).faultHandler(faultHandler)
            .warnings(takesSnapshots || durability != Durability.MEMORY ? LoggerFactory.getLogger(Suanpan.class)::warn : unused -> {});
        context.cores(new ThreadPinning(), settings.ringThreads(cores).pins());
        if (durability == Durability.MEMORY) {
            final LedgerContext ledger = fitting(settings.newLedger(tables)).remembersAll(false);
            if (settings.obstacleToNewBooks() == null) { // otherwise the settings ask for forgetting
                ledger.stoppingWhenFull();
            }
            return new NodeEngine(Suanpan.open(context.ledger(ledger)), ledger, null, null, null, null, null, null);
        }
        try {
            final NodeEngine engine = openJournaled(context);
            return engine != null ? engine : Objects.requireNonNull(openJournaled(context), "history");
        } catch (final DirectoryInUseException | ParametersMismatchException | DamagedJournalException | ReplayException
            | JournalFullException | UnbalancedException | HistoryException | StateException e) {
            throw new OpeningException(e.getMessage(), e);
        } catch (final UncheckedIOException e) {
            throw new OpeningException(e.getMessage() + ": " + reason(e.getCause()), e);
        }
    }

    /** Refuses a directory of format 1, before anything is written to it. */
    public static void requireMigrated(final Path data) {
        try {
            FormatOneJournal.refuse(data);
        } catch (final DamagedJournalException e) {
            throw new OpeningException(e.getMessage(), e);
        }
    }

    private static LedgerContext fitting(final LedgerContext ledger) {
        HeapNeed.require(ledger, Runtime.getRuntime().maxMemory());
        return ledger;
    }

    /** Reason of a file system's exception. Its class tells the reason, and its message is only the path. */
    private static String reason(final IOException failure) {
        if (failure instanceof AccessDeniedException) {
            return "access to " + failure.getMessage() + " is denied; give user " + System.getProperty("user.name") + " write permission";
        }
        if (failure instanceof FileAlreadyExistsException) {
            return failure.getMessage() + " exists, but is not a directory";
        }
        if (failure instanceof NoSuchFileException) {
            return failure.getMessage() + " cannot be created";
        }
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }

    private LedgerContext ledger(final SortedMap<String, String> journaled, final SnapshotCatalog catalog) {
        if (JournaledParameters.areOmitted(data)) {
            return settings.ledger(journaled).remembersAll(false);
        }
        if (!journaled.isEmpty() || !catalog.list().isEmpty() || !new JournalFiles(data, archives, 0).list().isEmpty()) {
            return settings.ledger(journaled);
        }
        if (settings.obstacleToNewBooks() != null) {
            throw new SettingsException(settings.obstacleToNewBooks(), null);
        }
        return HeapNeed.ofNewBooks(settings, Runtime.getRuntime().maxMemory());
    }

    /** Returns null if it has created the directory of a missing history; the next call fills that from the journal. */
    private NodeEngine openJournaled(final SuanpanContext context) {
        requireMigrated(data);
        OwnParts.requireArchive(data, ownArchive());
        final SortedMap<String, String> journaled = JournaledParameters.read(data);
        final SnapshotCatalog catalog = new SnapshotCatalog(data);
        final LedgerContext ledger = fitting(ledger(journaled, catalog));
        final AtomicReference<RecordHistory> opened = new AtomicReference<>();
        final SnapshotChoice choice = new SnapshotChoice(catalog, ledger.parameters(), facts -> !fromGenesis)
            .withRestartPoint(opened::get);
        if (fromGenesis && (ledger.remembersAll() || FileLookup.isDirectory(data.resolve("history")))) {
            requireReadableUpTo(catalog.list().stream().mapToLong(CatalogEntry::sequence).max().orElse(0));
        }
        final List<Path> read = HistoryRecovery.archives(data, archives, settings.archiveTo());
        final boolean isOfMember = sendsNoCommand && MemberMark.refusal(data) != null;
        final JournalTrim trim = takesSnapshots && !isOfMember
            ? new JournalTrim(data, settings, ArchiveIdentity.STANDALONE, () -> catalog.oldestComplete(catalog.list())) : null;
        final Snapshotter snapshotter = takesSnapshots ? snapshotter(ledger, catalog, trim) : null;
        if (snapshotter != null) {
            context.onDrained(snapshotter::onDrained);
        }
        context.ledger(ledger).state(loaded -> {
            choice.load(loaded);
            choice.requireOf(LineageNote.ofData(data).identity(), loaded);
        });
        while (true) {
            final JournalContext journal = journal(ledger).archives(read);
            final ChronicleCommandLog log = ChronicleCommandLog.open(isOfMember ? journal.followingLog() : journal);
            try {
                final DiskHistory history = history(ledger, log);
                opened.set(history);
                final HistoryRecovery recovery = new HistoryRecovery(log, new JournalFiles(data, read, 0));
                final NodeEngine engine = new NodeEngine(Suanpan.open(context.commandLog(log).history(history).recovery(recovery::recover)),
                    history == null ? ledger : ledger.conclude().remembersAll(true), log, history, choice, snapshotter, trim, data);
                requireSameBooks(engine, choice);
                if (!isOfMember) { // these can journal a command
                    closeOrSwitch(engine);
                    if (history == null && (!recovery.forgets() || !(keepsRules || settings.refusesHistory()))) {
                        engine.close();
                        fitting(ledger.conclude().remembersAll(true));
                        HistoryRecovery.prepare(data);
                        return null;
                    }
                    grow(engine, settings.sizes(journaled));
                }
                if (history != null && history.lost() > 0) {
                    damage.report("records 1 to " + history.lost() + " are missing");
                } else if (history != null && history.lacksReferences()) {
                    damage.report("the references of earlier payments are missing");
                }
                choice.setDamagedAside();
                start(engine, snapshotter, choice);
                if (trim != null) {
                    trim.watch(engine.ring()::wake);
                }
                return engine;
            } catch (final SnapshotException e) {
                choice.refuse(e);
            }
        }
    }

    /**
     * Reads the journal before a replay from its beginning. That replay writes the history again. If it ended at a gap, the
     * node would lose the records after the gap, although it could still start from its snapshot.
     */
    private void requireReadableUpTo(final long snapshotSequence) {
        try (JournalReader reader = JournalReader.open(new JournalFiles(data, archives, 0), 1, snapshotSequence)) {
            reader.checkRest();
        } catch (final DamagedJournalException e) {
            throw new OpeningException(e.getMessage() + ". Nothing was changed. Start without --from-genesis", e);
        }
    }

    /** Archive that this engine continues; null = none. */
    private Path ownArchive() {
        return takesSnapshots ? settings.archiveTo() : null;
    }

    /**
     * Makes restored books read-only, and switches all others to the newest rules. Restored books switch when they are opened, so that
     * lost commands get their first results again. The mark goes only when the journal has the act on disk.
     */
    private void closeOrSwitch(final NodeEngine engine) {
        try {
            final boolean isRestored = !(sendsNoCommand && RestoreMark.exists(data))
                && OwnParts.isRestored(data, ownArchive(), engine.host());
            final boolean canClose = engine.host().rules().has(RuleChange.IDENTITY);
            if (!keepsRules && !engine.engine().isAwaitingOpening() && !(isRestored && canClose)) {
                engine.engine().upgrade();
            }
            if (isRestored && engine.host().rules().has(RuleChange.IDENTITY)) {
                engine.engine().execute(Act.RESTORED.command());
                engine.engine().fsyncLog();
                RestoreMark.remove(data);
            }
            LineageNote.writeAll(data, engine.host().lineage());
        } catch (final RuntimeException e) {
            engine.close();
            throw e;
        }
    }

    /** Enlarges the tables if the settings have larger sizes now. */
    private static void grow(final NodeEngine engine, final TableRows wanted) {
        final TableRows now = engine.engine().status().ledger().sizes();
        if (now.max(wanted).equals(now)) {
            return;
        }
        try {
            engine.engine().grow(wanted);
        } catch (final IllegalArgumentException e) {
            engine.close();
            throw new OpeningException(e.getMessage(), e);
        }
    }

    /** Settings of the history in a data directory. In a cluster, the ledger tells it what to delete. */
    public static HistoryContext history(final StandaloneSettings settings, final LedgerContext ledger, final Path data) {
        final HistoryContext history = ledger.keepForS() == 0 ? settings.history() : settings.history().keepForMs(0);
        return HeapNeed.fit(history, ledger, Runtime.getRuntime().maxMemory()).directory(data.resolve("history"))
            .shrink(Integer.getInteger(HistoryContext.SCALE, 1)).indexListener(HistoryDamage::warn);
    }

    /** A ledger can have got its history later than its journal, whose parameters then name none. */
    private DiskHistory history(final LedgerContext ledger, final ChronicleCommandLog log) {
        if (!ledger.remembersAll() && !FileLookup.isDirectory(data.resolve("history"))) {
            return null;
        }
        try {
            return OwnParts.own(new DiskHistory(history(settings, ledger, data).damageListener(damage::report)), data);
        } catch (final HistoryException | StateException e) {
            log.close();
            throw e;
        }
    }

    /**
     * Refuses a snapshot of another ledger. It can end at a sequence that this journal has, but hardly in the same
     * nanosecond.
     */
    private static void requireSameBooks(final NodeEngine engine, final SnapshotChoice choice) {
        final long journaled = engine.recovery().stateTimestamp();
        if (choice.loaded() != null && journaled != 0 && journaled != choice.loaded().timestamp()) {
            engine.close();
            throw choice.ofOtherBooks(journaled);
        }
    }

    private JournalContext journal(final LedgerContext ledger) {
        return settings.journal().directory(data).durability(durability)
            .parameters(JournaledParameters.areOmitted(data) ? new TreeMap<>() : ledger.parameters())
            .closeAfterMs(takesSnapshots ? settings.archiveAfterMs() : 0).progress(progress);
    }

    /** Creates the snapshots. They may use only a quarter of the heap that the ledger leaves free. */
    private Snapshotter snapshotter(final LedgerContext ledger, final SnapshotCatalog catalog, final JournalTrim trim) {
        final SnapshotContext snapshot = settings.snapshot().phaseListener(snapshotPhases);
        if (trim != null) {
            snapshot.whenTaken(trim::begin).completeAfter(sequence -> trim.wantsSnapshotAfter(sequence, snapshot.keep()));
        }
        final long spare = (Runtime.getRuntime().maxMemory() - HeapNeed.bytes(ledger)) / 4;
        snapshot.copiedBytes(Math.max(SnapshotContext.LEAST_COPIED_BYTES, Math.min(snapshot.copiedBytes(), spare)));
        return new Snapshotter(snapshot, catalog, ledger.parameters());
    }

    private static void start(final NodeEngine engine, final Snapshotter snapshotter, final SnapshotChoice choice) {
        if (snapshotter == null) {
            return;
        }
        try {
            snapshotter.start(engine.engine(), choice.complete(), choice.loaded());
        } catch (final IOException e) {
            engine.close();
            throw new UncheckedIOException("cannot take snapshots", e);
        }
    }
}
