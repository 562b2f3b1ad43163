package io.suanpan.migration;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.file.SparseCopy;
import io.suanpan.engine.ledger.DivergenceException;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.ReplayException;
import io.suanpan.engine.ledger.books.UnbalancedException;
import io.suanpan.engine.state.StateException;
import io.suanpan.history.HistoryException;
import io.suanpan.journal.FormatOneJournal;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.ParametersMismatchException;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.queue.JournalFullException;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.seed.FormatOneLog;
import io.suanpan.replication.seed.LogEnd;
import io.suanpan.replication.seed.SeedException;
import io.suanpan.snapshot.format.SnapshotException;
import io.suanpan.standalone.compose.OpeningException;
import io.suanpan.standalone.config.StandaloneSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * Migration into a new directory (docs/operate/migrate.md): of format 1, or of books that wrong hashes may have touched. It only reads the
 * old directory. No node opens the new one before it is complete.
 */
public final class Migration {
    private static final long MIB = 1 << 20;
    /** Room for the reserved blocks of new journal files, and for the history's log. */
    private static final long SPARE_BYTES = 256 * MIB;
    /** Bytes of the new journal and history for each byte of packed commands. */
    private static final int PACKED_SHARE = 4;

    private final StandaloneSettings settings;
    private final List<Path> archives;
    private final Consumer<String> report;
    private final JournalProgress progress;
    private ToLongFunction<Path> freeBytes = directory -> directory.toFile().getUsableSpace();
    private long from;

    /**
     * Creates a migration.
     *
     * @param archives directories with earlier files of the journal
     * @param report   receives a line for each step
     * @param progress receives the progress of the replay
     */
    public Migration(final StandaloneSettings settings, final List<Path> archives, final Consumer<String> report,
        final JournalProgress progress) {
        this.settings = settings;
        this.archives = List.copyOf(archives);
        this.report = report;
        this.progress = progress;
    }

    /** Lets books of format 3 start from the oldest snapshot that has at least a sequence. */
    public Migration from(final long sequence) {
        from = sequence;
        return this;
    }

    /** Lets tests choose the free space of a disk. */
    public Migration freeBytes(final ToLongFunction<Path> value) {
        freeBytes = value;
        return this;
    }

    /**
     * Migrates a directory.
     *
     * @param to missing or empty directory, or the target of an earlier migration that did not finish
     * @throws OpeningException if it cannot be migrated
     */
    public void run(final Path data, final Path to) {
        final Map<Path, FileChannel> locks = new HashMap<>();
        try {
            final List<Path> members = members(data);
            for (final Path each : members.isEmpty() ? List.of(data) : members) {
                requireMigratable(each, !members.isEmpty());
                locks.put(each, DirectoryLock.share(each));
                locks.put(each.resolve(MemberParts.CLUSTER), DirectoryLock.share(each.resolve(MemberParts.CLUSTER)));
            }
            requireApart(data, to);
            try (MigrationTarget target = MigrationTarget.take(to)) {
                requireRoom(members.isEmpty() ? List.of(data) : members, to);
                if (!isAfterFormatOne(data)) {
                    migrateFormatOne(data, members, to, locks);
                } else if (!new OutcomeMigration(settings, new JournalFiles(data, archives, 0), to, report, progress)
                    .run(locks.get(data), from)) {
                    target.abandon();
                    throw new OpeningException(data + ": needs no migration; this build opens it as it is", null);
                }
                target.finish();
            }
        } catch (final DirectoryInUseException e) {
            throw new OpeningException(e.getMessage() + ". Stop the node first", e);
        } catch (final IOException | UncheckedIOException | DamagedJournalException | ParametersMismatchException | JournalFullException
            | ReplayException | DivergenceException | UnbalancedException | StateException | HistoryException | SnapshotException
            | SeedException e) {
            throw new OpeningException("the migration has failed, and " + data + " is unchanged: " + e.getMessage(), e);
        } finally {
            CloseHelper.quietCloseAll(locks.values());
        }
    }

    private void migrateFormatOne(final Path data, final List<Path> members, final Path to, final Map<Path, FileChannel> locks)
        throws IOException {
        final Path newest = members.isEmpty() ? data : newest(members, to);
        final Path migrated = members.isEmpty() ? to : to.resolve(newest.getFileName());
        new DirectoryMigration(settings, new JournalFiles(migrated, archives, 0), report, progress).run(newest, locks.get(newest));
        for (final Path member : members.stream().filter(each -> !each.equals(newest)).toList()) {
            copy(migrated, to.resolve(member.getFileName()));
            report.accept("member      " + member.getFileName() + " is a copy of " + newest.getFileName());
        }
    }

    /** Directories of members in a directory, as {@code cluster start} names them. */
    private static List<Path> members(final Path data) throws IOException {
        if (!FileLookup.isDirectory(data)) {
            throw new OpeningException(data + ": is no directory", null);
        }
        try (Stream<Path> all = Files.list(data)) {
            return all.filter(each -> each.getFileName().toString().matches("member-\\d+") && new ClusterFiles(each).exist()).sorted()
                .toList();
        }
    }

    private void requireMigratable(final Path data, final boolean isOneOfMany) {
        FormatOneJournal.refuseUnfinished(data);
        if (JournaledParameters.read(data).isEmpty() && !new ClusterFiles(data).exist()) {
            throw new OpeningException(data + ": has no journal that names its ledger's parameters, and no log of a cluster", null);
        }
        if (isOneOfMany && isAfterFormatOne(data)) {
            throw new OpeningException(data + ": needs no migration, unless wrong hashes have touched it. In that case, name only the"
                + " directory of the last leader with --data (docs/operate/wrong-hashes.md)", null);
        }
        if (from != 0 && !isAfterFormatOne(data)) {
            throw new OpeningException(data + ": has format 1, whose migration chooses its own start. Leave out --from", null);
        }
    }

    private static boolean isAfterFormatOne(final Path data) {
        return !JournaledParameters.read(data).isEmpty() && !FormatOneJournal.isIn(data);
    }

    private void requireApart(final Path data, final Path to) throws IOException {
        final Path real = FileTree.realPath(to);
        final List<Path> read = new ArrayList<>(archives);
        read.add(data);
        for (final Path each : read) {
            if (real.startsWith(each.toRealPath()) || each.toRealPath().startsWith(real)) {
                throw new OpeningException(to + " and " + each + " must not contain each other", null);
            }
        }
    }

    /** A command takes 128 bytes in the old files. In the history and in the snapshot it takes less. */
    private void requireRoom(final List<Path> directories, final Path to) throws IOException {
        long most = 0;
        for (final Path data : directories) {
            final long copied = bytes(data);
            final long archived = new JournalFiles(data, archives, 0).list().stream().filter(file -> JournalFile.isArchived(file.path()))
                .mapToLong(JournalFile::bytes).sum();
            final long written = JournaledParameters.hasJournal(data) ? 0 : copied;
            final long tables = LedgerContext.of(JournaledParameters.read(data)).sizes().bytes();
            most = Math.max(most, 2 * copied + written + (isAfterFormatOne(data) ? PACKED_SHARE : 1) * archived
                + Math.min(tables, 2 * (copied + archived)) + SPARE_BYTES);
        }
        final long needed = most * directories.size() / MIB;
        final long free = freeBytes.applyAsLong(to) / MIB;
        if (free < needed) {
            throw new OpeningException(String.format(Locale.ROOT,
                "the migration needs up to %,d MiB in %s, but only %,d MiB are free. Free some space, or name another disk with --to",
                needed, to, free), null);
        }
        report.accept(String.format(Locale.ROOT, "space       up to %,d MiB are needed, %,d MiB are free", needed, free));
    }

    private static long bytes(final Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }

    /** The member that an election would prefer. */
    private Path newest(final List<Path> members, final Path to) throws IOException {
        Path newest = null;
        LogEnd end = null;
        for (final Path member : members) {
            try (FormatOneLog log = FormatOneLog.open(member, to.resolve(DirectoryMigration.OLD_LOG))) {
                report.accept("member      " + member.getFileName() + " has " + DirectoryMigration.text(log.end()));
                if (end == null || log.end().isAfter(end)) {
                    newest = member;
                    end = log.end();
                }
            }
        }
        return newest;
    }

    static void copy(final Path from, final Path to) throws IOException {
        final SparseCopy copy = new SparseCopy();
        try (Stream<Path> all = Files.walk(from)) {
            for (final Path directory : all.filter(FileLookup::isDirectory).toList()) {
                copy.directory(directory, to.resolve(from.relativize(directory)), name -> true);
            }
        }
    }
}
