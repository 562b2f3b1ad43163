package io.suanpan.node.compose;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.history.DiskHistory;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.roster.RosterFile;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.ClusterMemberContext;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.seed.ContinuedLog;
import io.suanpan.replication.seed.LogEnd;
import io.suanpan.settings.SettingsException;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.format.SnapshotException;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.NodeEngine;
import io.suanpan.standalone.compose.OpeningException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * Conversion of a standalone node's directory into that of a member, in place, so that no second copy of the books can be started.
 * Journal and history stay. It adds an empty log with a snapshot, and one rename makes them count.
 */
public final class Conversion {
    private static final String PART = "cluster.part";
    private static final String RESTORED = "it is a backup, or was restored. First start it as a standalone node, and open its books";
    /** Above 0, so that no empty member takes the log for the whole past of the books. */
    private static final long LOG_POSITION = 4_096;

    private final NodeSettings settings;
    private final Path data;
    private final Path part;
    private final Consumer<String> report;

    private record Written(ContinuedLog log, long sequence, long digest) {}

    /** Creates the conversion of a directory, which reports a line for each step. */
    public Conversion(final NodeSettings settings, final Path data, final Consumer<String> report) {
        this.settings = settings;
        this.data = data;
        this.part = data.resolve(PART);
        this.report = report;
    }

    /** Refuses to start a member on the books of a standalone node. It would begin an empty ledger beside them. */
    static void requireConverted(final Path data) {
        if (!JournaledParameters.hasJournal(data) || new ClusterFiles(data).exist()) {
            return;
        }
        try (JournalReader reader = JournalReader.open(JournalFiles.of(data), 1, Long.MAX_VALUE)) {
            if (reader.next() && reader.entry().logPosition() == 0) {
                throw new SettingsException("cluster.members: is set, but " + data + " has the books of a standalone node. Remove the"
                    + " setting, or run suanpan cluster convert", null);
            }
        }
    }

    /**
     * Converts the directory, or finishes that.
     *
     * @throws OpeningException if it cannot; the directory is still that of a standalone node then
     */
    @SuppressWarnings("try") // the lock is only held
    public void run(final JournalProgress progress) throws IOException {
        final LedgerContext context = MemberNode.ledger(settings, data);
        final boolean hasLog = new ClusterFiles(data).exist();
        if (hasLog && !FileLookup.isDirectory(part)) {
            throw new OpeningException(data + ": has the log of a cluster already. Start it with suanpan serve", null);
        }
        if (RestoreMark.exists(data)) {
            throw failed(RESTORED, null);
        }
        if (!settings.ledger(JournaledParameters.read(data)).remembersAll()
            && (!settings.refusesHistory() || FileLookup.isDirectory(data.resolve(MemberParts.HISTORY)))) {
            throw failed("its journal began without a history, and members cannot add one. Keep it standalone", null);
        }
        final Written written = hasLog ? null : write(progress);
        try (DirectoryLock lock = DirectoryLock.take(data)) {
            if (written != null) {
                check(written, context);
                commit();
            }
            FileTree.deleteIfExists(data.resolve(SnapshotCatalog.DIRECTORY)); // a member never deletes them, and would keep their journal
            FileTree.deleteIfExists(part);
        }
    }

    private Written write(final JournalProgress progress) throws IOException {
        try (NodeEngine engine = new EngineOpening(settings).keptIn(data, Durability.DISK).progress(progress).open()) {
            if (engine.engine().isAwaitingOpening()) {
                throw failed(RESTORED, null);
            }
            requireWholeHistory(engine.history());
            clear();
            final CompletableFuture<Written> written = new CompletableFuture<>();
            engine.host().onLedger(ledger -> {
                try {
                    written.complete(write(ledger, engine));
                } catch (final IOException | RuntimeException | Error e) {
                    written.completeExceptionally(e);
                }
            });
            return written.join();
        } catch (final CompletionException e) {
            throw failed(e.getCause().getMessage(), e.getCause());
        }
    }

    private Written write(final Ledger ledger, final NodeEngine engine) throws IOException {
        report.accept(String.format(Locale.ROOT, "books       sequence %,d, %,d accounts", ledger.sequence(), ledger.accounts()));
        if (engine.history() != null) {
            engine.history().fsync();
            engine.history().copy();
            report.accept(String.format(Locale.ROOT, "history     %,d records", engine.history().durable()));
        }
        final ClusterMemberContext member = settings.cluster().member().conclude();
        final ContinuedLog log = new ContinuedLog(part, new LogEnd(List.of(new LogEnd.Term(0, 0, ledger.timestamp())), LOG_POSITION, 0,
            member.network().termBytes(), member.network().mtuBytes(member.members()), member.upkeep().segmentBytes()));
        log.write(ledger, engine.ledger().parameters(), engine.log().point());
        return new Written(log, ledger.sequence(), ledger.digest());
    }

    /** Members must give the same answers, so none may have forgotten anything by its own clock. */
    private void requireWholeHistory(final DiskHistory history) {
        if (history != null && (history.lost() > 0 || history.keptSinceNs() > 0)) {
            throw failed("its history lacks records. Run suanpan history rebuild, without history.keep-for", null);
        }
    }

    /** Deletes what an interrupted run has left, and nothing else: an operator's own directory can have the name of Aeron's archive. */
    private void clear() throws IOException {
        final Path archive = data.resolve(MemberParts.ARCHIVE);
        if (new ClusterFiles(part).exist() && !FileLookup.exists(part.resolve(MemberParts.ARCHIVE))) {
            FileTree.deleteIfExists(archive);
        }
        for (final Path needed : List.of(archive, data.resolve(MemberParts.CLUSTER))) {
            if (FileLookup.exists(needed)) {
                throw failed("a member needs the name " + needed + ". Move that directory away", null);
            }
        }
        FileTree.deleteIfExists(part);
    }

    /** Loads the snapshot as the member will. */
    private void check(final Written written, final LedgerContext context) throws IOException {
        try (JournalReader reader = JournalReader.open(data, written.sequence() + 1, Long.MAX_VALUE)) {
            if (reader.next()) {
                throw failed("another process has written to the journal meanwhile. Stop it, and convert again", null);
            }
            if (written.log().read(context).digest() != written.digest()) {
                throw failed("the snapshot has another digest than the ledger", null);
            }
        } catch (final SnapshotException e) {
            throw failed(e.getMessage(), e);
        }
        report.accept(String.format(Locale.ROOT, "snapshot    read again, digest %016x", written.digest()));
    }

    private void commit() throws IOException {
        new RosterFile(part).markSeeded();
        DurableFiles.fsyncTree(part);
        for (final String name : List.of(MemberParts.ARCHIVE, MemberParts.CLUSTER)) {
            DurableFiles.rename(part.resolve(name), data.resolve(name));
        }
    }

    private OpeningException failed(final String reason, final Throwable cause) {
        return new OpeningException(data + " is still that of a standalone node: " + reason, cause);
    }
}
