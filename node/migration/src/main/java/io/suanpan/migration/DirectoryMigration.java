package io.suanpan.migration;

import io.suanpan.engine.file.SparseCopy;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.LedgerReplay;
import io.suanpan.engine.log.EntryHandler;
import io.suanpan.engine.log.FormatOneParameters;
import io.suanpan.history.DiskHistory;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.FormatOneJournal;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.MigratedJournal;
import io.suanpan.journal.archive.ArchiveCheck;
import io.suanpan.journal.archive.ArchivedFile;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.journal.file.CycleFiles;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.ring.RingFile;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.seed.ContinuedLog;
import io.suanpan.replication.seed.FormatOneLog;
import io.suanpan.replication.seed.LogEnd;
import io.suanpan.snapshot.SnapshotLoader;
import io.suanpan.snapshot.StillState;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.file.SnapshotFile;
import io.suanpan.snapshot.format.SnapshotException;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.HeapNeed;
import io.suanpan.standalone.compose.OpeningException;
import io.suanpan.standalone.config.StandaloneSettings;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * Migration of one node's directory. It copies the journal, and replays it by the rules of format 1 from the earliest state that it
 * has, which fills the history. Then it appends the commands that end these rules, and writes a snapshot.
 */
final class DirectoryMigration {
    /** Directory in the target for a copy of the cluster's old log. */
    static final String OLD_LOG = "old-log";

    private final StandaloneSettings settings;
    private final Path to;
    private final Consumer<String> report;
    private final JournalProgress progress;
    /** Digests of the old snapshots, by sequence. */
    private final Map<Long, Long> digests = new HashMap<>();
    /** The copy of the journal, and the archives that lead to it. */
    private JournalFiles files;
    /** Null = a standalone node. */
    private FormatOneLog log;
    private SortedMap<String, String> parameters;
    private LedgerContext context;
    private Ledger ledger;
    /** Position in the cluster's log of the state from which the replay starts. */
    private long startPosition;
    /** Point at which a new journal begins; null = at the first command, or the directory has one. */
    private JournalPoint beginning;
    private MigratedBalances balances;

    DirectoryMigration(final StandaloneSettings settings, final JournalFiles files, final Consumer<String> report,
        final JournalProgress progress) {
        this.settings = settings;
        this.files = files;
        this.to = files.directory();
        this.report = report;
        this.progress = progress;
    }

    static String text(final LogEnd end) {
        return String.format(Locale.ROOT, "term %d, position %,d", end.term().id(), end.position());
    }

    /**
     * Migrates a directory.
     *
     * @param lock its lock file, which must not be opened twice; null = it has none
     */
    void run(final Path data, final FileChannel lock) throws IOException {
        copyJournal(data, to, lock);
        report.accept(String.format(Locale.ROOT, "journal     %,d files copied", JournalFiles.of(to).list().size()));
        final JournalPoint journalEnd;
        try (FormatOneLog opened = new ClusterFiles(data).exist() ? FormatOneLog.open(data, to.resolve(OLD_LOG)) : null) {
            log = opened;
            chooseParameters();
            start(data);
            journalEnd = migrate();
        }
        final long digest = ledger.digest();
        final Ledger written = writeAndRead(journalEnd);
        balances.requireEqual(written);
        if (written.digest() != digest) {
            throw new OpeningException("the migration has failed: its snapshot has another digest than its ledger", null);
        }
        report.accept(String.format(Locale.ROOT, "balances    equal in all %,d accounts", written.accounts()));
        report.accept(String.format(Locale.ROOT, "state       sequence %,d, digest %016x", written.sequence(), digest));
        if (log != null) {
            report.accept("log         " + text(log.end()));
        }
    }

    /** The lock file says how the last run has ended, which decides how the end of the journal is repaired. */
    static void copyJournal(final Path data, final Path to, final FileChannel lock) throws IOException {
        final SparseCopy copy = new SparseCopy();
        copy.directory(data, to, RingFile.NAME::equals);
        if (JournaledParameters.hasJournal(data)) {
            copy.directory(data.resolve(JournalContext.QUEUE_DIRECTORY), to.resolve(JournalContext.QUEUE_DIRECTORY),
                name -> name.endsWith(CycleFiles.SUFFIX));
        }
        if (lock != null) {
            Files.copy(Channels.newInputStream(lock), to.resolve(DirectoryLock.FILE));
        }
    }

    /** A backup has no journal. Its archives help only if the log continues them, and its settings may be the only source. */
    private void chooseParameters() {
        final List<JournalFile> all = files.list();
        if (JournalFiles.of(to).list().isEmpty() && !all.isEmpty()) {
            beginning = new ArchiveCheck(null).manifest(ArchivedFile.of(all.get(all.size() - 1).path())).end();
            final long position = position(beginning.nextSequence() - 1);
            if (position > log.end().position()
                || (log.start() > 0 && log.snapshots().stream().noneMatch(snapshot -> snapshot.position() <= position))) {
                report.accept("archives    not used, because the log does not continue them");
                files = JournalFiles.of(to);
                beginning = null;
            }
        }
        parameters = JournaledParameters.read(files);
        if (parameters.isEmpty()) {
            parameters = log.snapshots().isEmpty() ? FormatOneParameters.of(settings.ledger(parameters).parameters())
                : log.snapshots().get(0).head().parameters();
        }
        if (!FormatOneParameters.are(parameters)) {
            throw new OpeningException("the archives or snapshots are not of format 1; this build opens them as they are", null);
        }
        context = LedgerContext.of(parameters).toleratedDivergence(settings.ledger(parameters).toleratedDivergence());
        HeapNeed.require(context, Runtime.getRuntime().maxMemory());
    }

    /** Position in the cluster's log of the entry with a sequence; 0 = the journal has none. */
    private long position(final long sequence) {
        try (JournalReader reader = JournalReader.open(files, sequence, sequence)) {
            return sequence > 0 && reader.next() ? reader.entry().logPosition() : 0;
        }
    }

    /** Creates the ledger with the earliest state that the commands continue. */
    private void start(final Path data) throws IOException {
        final List<CatalogEntry> snapshots = new SnapshotCatalog(data).list().stream().filter(entry -> entry.fault() == null).toList();
        snapshots.forEach(entry -> digests.put(entry.sequence(), entry.header().facts().digest()));
        final List<JournalFile> all = files.list();
        if (all.isEmpty() ? log.start() == 0 : all.get(0).firstSequence() <= 1) {
            ledger = new Ledger(context);
            report.accept("start       first command");
            return;
        }
        final long earliest = all.isEmpty() ? 0 : all.get(0).firstSequence() - 1;
        for (int i = snapshots.size() - 1; i >= 0 && ledger == null; i--) {
            if (snapshots.get(i).sequence() >= earliest) {
                startAt(snapshots.get(i));
            }
        }
        for (final FormatOneLog.Snapshot snapshot : log == null ? List.<FormatOneLog.Snapshot>of() : log.snapshots()) {
            if (ledger == null && snapshot.head().sequence() >= earliest && (!all.isEmpty() || snapshot.position() >= log.start())) {
                ledger = log.load(snapshot, context);
                startPosition = snapshot.position();
                beginning = all.isEmpty() ? snapshot.head().journal() : beginning;
            }
        }
        if (ledger == null) {
            throw new OpeningException("commands 1 to " + earliest + " are missing, and no snapshot has them. Add their archives with"
                + " --archive", null);
        }
        report.accept(String.format(Locale.ROOT, "start       snapshot of sequence %,d", ledger.sequence()));
        if (ledger.memoryAfter() > 0) {
            report.accept(String.format(Locale.ROOT, "warning     the first %,d records stay forgotten, as in format 1. If you have the"
                + " earlier journal files, migrate again with --archive", ledger.memoryAfter()));
        }
    }

    /** The new directory keeps this snapshot, because an audit can begin nowhere earlier. */
    private void startAt(final CatalogEntry snapshot) throws IOException {
        final Ledger loaded = new Ledger(context);
        try (SnapshotFile file = SnapshotFile.open(snapshot.file())) {
            SnapshotLoader.load(file, loaded, context.parameters());
        } catch (final SnapshotException e) {
            report.accept("warning     " + e.getMessage());
            return;
        }
        final SnapshotCatalog catalog = new SnapshotCatalog(to);
        catalog.prepare();
        Files.copy(snapshot.file(), catalog.file(snapshot.sequence()));
        ledger = loaded;
    }

    /** Fills the history and completes the journal. Returns its end. */
    private JournalPoint migrate() throws IOException {
        final long logPosition = log == null ? 0 : log.end().position();
        final long forgotten = ledger.memoryAfter();
        try (DiskHistory history = new DiskHistory(EngineOpening.history(settings, context, to).keepForMs(0));
            MigratedJournal commands = new MigratedJournal(ledger, to)) {
            history.beginAfterForgotten(forgotten);
            ledger.history(history);
            try (ChronicleCommandLog old = FormatOneJournal.openCopy(journal(parameters).progress(progress))) {
                replay(old, commands);
                balances = new MigratedBalances(ledger);
                commands.upgrade(old, logPosition);
            }
            try (ChronicleCommandLog journal = FormatOneJournal.openCopy(journal(context.parameters()))) {
                journal.replay(ledger.sequence(), (frames, digestSequence, digest, bookDate) -> {});
                commands.finish(journal, history, logPosition);
                history.fsync();
                report.accept(String.format(Locale.ROOT, "history     %,d records", history.durable() - forgotten));
                if (log != null) {
                    history.copy();
                }
                return journal.point();
            }
        }
    }

    private JournalContext journal(final SortedMap<String, String> journaled) {
        return settings.journal().directory(to).archives(beginning == null ? files.archives() : List.of()).beginning(beginning)
            .parameters(journaled);
    }

    /** Applies all old commands: from archives, journal and commit ring, and then from the cluster's log. */
    private void replay(final ChronicleCommandLog old, final MigratedJournal commands) {
        final LedgerReplay replay = new LedgerReplay(ledger);
        final EntryHandler handler = (frames, digestSequence, digest, bookDate) -> {
            replay.onEntry(frames, digestSequence, digest, bookDate);
            commands.onEntry();
            if (!digests.isEmpty() && digests.getOrDefault(ledger.sequence(), ledger.digest()) != ledger.digest()) {
                throw new OpeningException("the snapshot of sequence " + ledger.sequence() + " differs from the journal", null);
            }
        };
        if (beginning != null && !files.list().isEmpty()) {
            try (JournalReader reader = JournalReader.open(files, ledger.sequence() + 1, Long.MAX_VALUE)) {
                reader.replay(handler, progress);
            }
        }
        old.replay(ledger.sequence(), handler);
        if (digests.keySet().stream().anyMatch(sequence -> sequence > ledger.sequence())) {
            throw new OpeningException("the journal ends at sequence " + ledger.sequence() + ", before the newest snapshot. Put its newest"
                + " file back", null);
        }
        if (log != null) {
            log.applyAfter(Math.max(startPosition, position(ledger.sequence())), ledger, (frames, before, digest, bookDate, position) -> {
                old.append(frames, before, digest, bookDate, position);
                old.commit();
                commands.onEntry();
                progress.onProgress(0, ledger.sequence(), position, log.end().position());
            });
        }
        report.accept(String.format(Locale.ROOT, "replayed    up to sequence %,d, with the digests of format 1", ledger.sequence()));
    }

    /** Writes the snapshot, and loads it as a node does. The heap has room for only one ledger. */
    private Ledger writeAndRead(final JournalPoint journalEnd) throws IOException {
        if (log != null) {
            final ContinuedLog continued = new ContinuedLog(to, log.end());
            continued.write(ledger, context.parameters(), journalEnd);
            ledger = null;
            return continued.read(context);
        }
        final Path snapshot = StillState.write(ledger, context.parameters(), new SnapshotCatalog(to));
        ledger = null;
        final Ledger loaded = new Ledger(context);
        try (SnapshotFile file = SnapshotFile.open(snapshot)) {
            SnapshotLoader.load(file, loaded, context.parameters());
        }
        return loaded;
    }
}
