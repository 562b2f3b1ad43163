package io.suanpan.migration;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import io.suanpan.replication.member.SnapshotRange;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.IdMemory;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.LedgerReplay;
import io.suanpan.migration.outcomes.ProvenReplay;
import io.suanpan.migration.outcomes.WrongOutcomes;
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
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.standalone.config.StandaloneSettings;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.snapshot.SnapshotLoader;
import io.suanpan.snapshot.StillState;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.file.SnapshotFile;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.HeapNeed;
import io.suanpan.standalone.compose.OpeningException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Migration of books that release 5dd34a37 may have written with wrong hashes (docs/internals/decisions/versions.md). A first replay
 * writes the journal again, with marks for the outcomes that its digests prove. A second one reads that journal as a node does, and makes
 * the history, the report and a snapshot. The result is the directory of a standalone node.
 */
final class OutcomeMigration {
    /** Directory in the target for a copy of the old journal, because its recovery writes. */
    private static final String OLD = "old";
    private static final List<String> HISTORY = List.of("history", "history-rebuilt");
    private static final List<String> UNCHANGED = List.of("keys", "events", "tasks", "feeds", RestoreMark.NAME);

    private final StandaloneSettings settings;
    private final Path data;
    private final Path to;
    private final JournalFiles old;
    private final Consumer<String> report;
    private final JournalProgress progress;
    /** Usable snapshots of the old directory, by sequence. */
    private final TreeMap<Long, CatalogEntry> snapshots = new TreeMap<>();

    private LedgerContext context;
    private boolean hasHistory;
    /** Sequence of the snapshot from which both replays start; 0 = none. */
    private long start;
    private long provenDigest;

    /** Takes the old directory with its archives, and the empty new one. */
    OutcomeMigration(final StandaloneSettings settings, final JournalFiles from, final Path to, final Consumer<String> report,
        final JournalProgress progress) {
        this.settings = settings;
        this.to = to;
        this.report = report;
        this.progress = progress;
        data = from.directory();
        old = new JournalFiles(to.resolve(OLD), from.archives(), 0);
    }

    /**
     * Migrates the directory. Returns false if no hash can have touched it; the target is useless then.
     *
     * @param lock its lock file, which must not be opened twice; null = it has none
     * @param from least sequence of the state from which to start
     */
    boolean run(final FileChannel lock, final long from) throws IOException {
        DirectoryMigration.copyJournal(data, old.directory(), lock);
        LineageNote.writeAll(old.directory(), LineageNote.ofData(data));
        context = settings.ledger(JournaledParameters.read(old));
        HeapNeed.require(context, Runtime.getRuntime().maxMemory());
        hasHistory = context.remembersAll() || FileLookup.isDirectory(data.resolve(HISTORY.get(0)));
        chooseStart(Math.max(from, old.list().get(0).firstSequence() - 1));
        copy(HISTORY);
        try (MigrationReport findings = new MigrationReport(to)) {
            if (!rewriteJournal(findings) && !findings.hasUnproven()) {
                return false;
            }
            FileTree.delete(old.directory());
            replay(findings);
            copy(UNCHANGED);
            if (findings.hasUnproven() || new ClusterFiles(data).exist()) { // a member answers before its journal has the command
                RestoreMark.put(to);
            }
            findings.summary().forEach(report);
            report.accept("report      " + to.resolve(MigrationReport.FILE));
        }
        return true;
    }

    private void chooseStart(final long earliest) {
        SnapshotRange.reached(data).stream().filter(entry -> entry.fault() == null).forEach(each -> snapshots.put(each.sequence(), each));
        if (earliest <= 0) {
            report.accept("start       first command");
            return;
        }
        start = snapshots.tailMap(earliest).values().stream().filter(entry -> SnapshotRange.catalog(data).checked(entry).fault() == null)
            .findFirst().orElseThrow(() -> new OpeningException(data + ": has no snapshot at sequence " + earliest + " or later. Name the"
                + " archives of the earlier commands with --archive, and leave out --from", null))
            .sequence();
        report.accept(String.format(Locale.ROOT, "start       snapshot of sequence %,d", start));
        report.accept("warning     the report lacks the commands up to that snapshot. Their outcomes stay as they were answered");
    }

    private void copy(final List<String> names) throws IOException {
        for (final String name : names) {
            if (FileLookup.isDirectory(data.resolve(name))) {
                Migration.copy(data.resolve(name).toRealPath(), to.resolve(name));
            } else if (FileLookup.exists(data.resolve(name))) {
                Files.copy(data.resolve(name), to.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /** Returns true if the node may have hashed order numbers. */
    private boolean rewriteJournal(final MigrationReport findings) throws IOException {
        final boolean wasClean;
        try (DirectoryLock lock = DirectoryLock.take(old.directory())) {
            wasClean = lock.wasClosedCleanly();
        }
        final Ledger ledger = ledger(JournaledParameters.read(old));
        final JournalPoint beginning = FormatOneJournal.copyOldFiles(old, to);
        try (DiskHistory history = history();
            ChronicleCommandLog source = FormatOneJournal.openCopy(journal(old.directory()).archives(old.archives()).progress(progress));
            ChronicleCommandLog target = FormatOneJournal.openCopy(journal(to).beginning(beginning))) {
            target.replay(beginning.nextSequence() - 1, (frames, digestSequence, digest, bookDate) -> {});
            final EntryHandler writer = (frames, digestSequence, digest, bookDate) -> {
                if (last(frames) > target.lastSequence()) {
                    target.append(frames, digestSequence, digest, bookDate);
                    target.commit();
                }
            };
            final ProvenReplay replay = new ProvenReplay(ledger, history, writer, findings::addUnproven);
            source.replay(old.list().get(0).firstSequence() - 1, (frames, digestSequence, digest, bookDate) -> {
                (last(frames) > start ? replay : writer).onEntry(frames, digestSequence, digest, bookDate);
                final CatalogEntry snapshot = snapshots.get(last(frames));
                if (snapshot != null) {
                    replay.onDigest(snapshot.sequence(), snapshot.header().facts().digest());
                }
            });
            replay.finish(wasClean && history != null);
            requireNoLaterSnapshot(target.lastSequence(), source.lastSequence());
            provenDigest = ledger.digest();
            return replay.hasNumbers() || (start > 0 && ledger.rules().has(RuleChange.ONE_ATTEMPT_SUCCEEDS));
        }
    }

    /** A later snapshot has answered balances that the proven commands lack. */
    private void requireNoLaterSnapshot(final long proven, final long journaled) {
        if (snapshots.higherKey(journaled) != null) {
            throw new OpeningException("the journal ends at sequence " + journaled + ", before the newest snapshot. Put its newest file"
                + " back", null);
        }
        if (snapshots.higherKey(proven) != null) {
            throw new OpeningException("no outcomes were found that give the digest of the entry after sequence " + proven + ". A snapshot"
                + " has the books after it: migrate again with --from " + snapshots.higherKey(proven), null);
        }
    }

    private void replay(final MigrationReport findings) throws IOException {
        final Ledger ledger = ledger(JournaledParameters.read(to));
        if (start > 0) { // an audit can begin nowhere earlier
            StillState.write(ledger, context.parameters(), new SnapshotCatalog(to));
        }
        for (final String name : HISTORY) {
            if (start == 0 && FileLookup.exists(to.resolve(name))) {
                FileTree.delete(to.resolve(name));
            }
        }
        try (DiskHistory history = history(); JournalReader reader = JournalReader.open(to, start + 1, Long.MAX_VALUE)) {
            if (history != null) {
                ledger.history(history);
            }
            final LedgerReplay replay = new LedgerReplay(ledger);
            final WrongOutcomes wrong = new WrongOutcomes(ledger, history);
            reader.replay((frames, digestSequence, digest, bookDate) -> {
                replay.onEntry(frames, digestSequence, digest, bookDate);
                findings.add(frames, wrong.of(frames, replay.results()));
            }, progress);
        }
        if (ledger.digest() != provenDigest) {
            throw new OpeningException("the migration has failed: the new journal does not give the proven digest", null);
        }
        if (ledger.sequence() > start) {
            StillState.write(ledger, context.parameters(), new SnapshotCatalog(to));
        }
        LineageNote.writeAll(to, ledger.lineage());
        report.accept(String.format(Locale.ROOT, "state       sequence %,d, digest %016x", ledger.sequence(), ledger.digest()));
    }

    /** Creates the state from which a replay starts. The heap has room for only one. */
    private Ledger ledger(final SortedMap<String, String> journaled) {
        final Ledger ledger = new Ledger(context);
        if (start > 0) {
            try (SnapshotFile file = SnapshotRange.catalog(data).open(snapshots.get(start).file())) {
                SnapshotLoader.load(file, ledger, context.parameters());
            }
        } else if (FormatOneParameters.are(journaled)) {
            ledger.rules(RulesVersion.V1);
        }
        if (hasHistory) {
            new IdMemory(ledger).prepareHistory();
        }
        return ledger;
    }

    private DiskHistory history() {
        return hasHistory ? new DiskHistory(EngineOpening.history(settings, context, to).keepForMs(0)) : null;
    }

    private JournalContext journal(final Path directory) {
        return settings.journal().directory(directory).parameters(context.parameters());
    }

    private static long last(final FrameWindow frames) {
        return CommandFrame.sequence(frames.buffer(), frames.offset(frames.count() - 1));
    }
}
