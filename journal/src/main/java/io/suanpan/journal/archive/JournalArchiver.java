package io.suanpan.journal.archive;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.state.Lineage;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.entry.JournalPlace;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.journal.file.CycleFiles;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalWalk;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.journal.queue.QueueMetadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.stream.Stream;

/**
 * Archives the closed roll files of a journal, oldest first.
 *
 * <p>A file is closed when Chronicle has marked its end and the next file continues there; the newest file is never
 * closed. A file is checked, compressed, read back and described ({@link ArchiveWriter}) before its original may be
 * deleted. Originals are deleted oldest first, so that the rest has no gap. An archive accepts the files of one journal
 * only.
 *
 * <p>Copying is safe beside a running node. To delete originals, the caller must own the journal's directory: it holds
 * the lock, or it is the node. Only one run at a time may use an archive, which has its own lock. Single thread; for
 * one use.
 */
public final class JournalArchiver {
    private final ArchiveSettings settings;
    private final List<ArchiveOutcome> outcomes = new ArrayList<>();
    private final ArchiveIdentity identity;
    /** Roll files that the archive has. */
    private NavigableSet<String> names;

    /**
     * Prepares a run.
     *
     * @param settings settings of the run
     */
    public JournalArchiver(final ArchiveSettings settings) {
        this.settings = settings;
        identity = new ArchiveIdentity(settings.queueDirectory(), settings.target());
    }

    /**
     * Archives all files in the range. After a failure, the files that were archived so far are valid, and the journal
     * has lost nothing.
     *
     * @return result for each file, oldest first
     * @throws IllegalArgumentException                     if the archive is within the journal
     * @throws io.suanpan.journal.file.DirectoryInUseException if another run uses the archive
     * @throws DamagedJournalException                      if the journal or the archive is damaged
     * @throws UncheckedIOException                         if a file cannot be read or written, for example on a full
     *                                                      disk
     */
    public List<ArchiveOutcome> run() {
        run(null);
        return List.copyOf(outcomes);
    }

    /**
     * As {@link #run()}, for the node that writes the journal. It claims the {@linkplain ArchiveIdentity archive}, and opens no file that
     * is archived already.
     *
     * @param role name of the node, the same for a node that replaces it
     * @return newest file of the journal, if the archive has all before it; null = try again soon
     */
    public Path catchUp(final String role) {
        return run(role);
    }

    @SuppressWarnings("try") // the lock is only held
    private Path run(final String role) {
        try {
            requireOutside();
            identity.requirePresent(); // first, because the lock creates the directory
            try (DirectoryLock lock = DirectoryLock.take(settings.target())) {
                clear();
                final Lineage lineage = LineageNote.read(settings.queueDirectory());
                requireSameBooks(lineage);
                return role == null || identity.claim(role) ? archiveAll(lineage, role != null) : null;
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot archive to " + settings.target() + ": " + e.getMessage(), e);
        }
    }

    private Path archiveAll(final Lineage lineage, final boolean onlyNew) throws IOException {
        // Otherwise the files of an interrupted run would look like those that a restore has lost.
        final Lineage noted = LineageNote.read(settings.target());
        if (noted.identity() != 0 && noted.epoch() < lineage.epoch()) {
            LineageNote.write(settings.target(), lineage);
        }
        names = ArchivedFile.described(settings.target());
        final List<Path> files = CycleFiles.list(settings.queueDirectory());
        int done = 0;
        while (done < files.size() - 1
            && ((onlyNew && names.contains(files.get(done).getFileName().toString())) || archive(files.get(done), files.get(done + 1)))) {
            done++;
        }
        if (done > 0 && !lineage.equals(Lineage.NONE)) {
            LineageNote.write(settings.target(), lineage);
        }
        return done == files.size() - 1 ? files.get(done) : null;
    }

    private void requireOutside() throws IOException {
        if (FileTree.realPath(settings.target()).startsWith(settings.queueDirectory().toRealPath())) {
            throw new IllegalArgumentException(settings.target() + ": must not be inside the journal's directory");
        }
    }

    private void requireSameBooks(final Lineage lineage) {
        final ArchiveEnd end = ArchiveEnd.of(settings.target());
        final String fault = end.foreignTo(lineage) != null || !end.isAheadOf(lineage) ? end.foreignTo(lineage)
            : "the archive has the commands up to sequence " + end.sequence() + ", but a restore has kept only those up to "
                + lineage.keptSequence() + ". Keep this archive, and name a new directory";
        if (fault != null) {
            throw new DamagedJournalException(new JournalPlace(settings.target(), 0, 0, end.sequence()), fault);
        }
    }

    /** Deletes incomplete files of a run that was killed. */
    private void clear() throws IOException {
        try (Stream<Path> files = Files.list(settings.target())) {
            for (final Path part : files.filter(JournalArchiver::isPart).toList()) {
                Files.delete(part);
            }
        }
    }

    private static boolean isPart(final Path file) {
        final String name = file.getFileName().toString();
        return name.endsWith(ArchiveWriter.PART) && name.contains(CycleFiles.SUFFIX + '.');
    }

    /** Archives one file. Returns false if neither this file nor a later one is due. */
    private boolean archive(final Path file, final Path follower) throws IOException {
        final JournalPoint end = begin(follower);
        if (end == null || end.nextSequence() - 1 > settings.upTo()) {
            return false;
        }
        final ArchivedFile archived = new ArchivedFile(file.getFileName().toString(), settings.target());
        final boolean stays = end.nextSequence() - 1 > settings.floor();
        final boolean described = FileLookup.exists(archived.manifest());
        if (described && stays) {
            outcomes.add(new ArchiveOutcome(signed(archived), false, false));
            return true;
        }
        final RollSummary original = RollCheck.of(new JournalFile(file), settings.progress()).requireWhole();
        if (!original.ended()) {
            return false;
        }
        requireFollows(original.end(), end, new JournalPlace(follower, 0, 0, end.nextSequence()));
        requireFollows(archivedEnd(archived), original.begin(), original.beginPlace());
        // A power failure must not take entries from the journal that the archive has.
        CycleFiles.fsync(file);
        CycleFiles.fsync(follower);
        CycleFiles.fsync(settings.queueDirectory());
        identity.requirePresent(); // a volume can go during a long run
        final ArchiveManifest manifest = described ? signed(archived) : new ArchiveWriter(settings, archived).write(original);
        names.add(archived.name());
        if (!stays) {
            remove(original, archived, described, follower);
        }
        outcomes.add(new ArchiveOutcome(manifest, !described, !stays));
        return true;
    }

    static JournalPoint begin(final Path file) {
        try (JournalWalk walk = new JournalWalk(List.of(new JournalFile(file)))) {
            walk.next();
            return walk.begin();
        }
    }

    private ArchiveManifest signed(final ArchivedFile archived) throws IOException {
        final ArchiveManifest manifest = new ArchiveCheck(null).manifest(archived);
        if (!FileLookup.exists(archived.signature())) {
            new ArchiveWriter(settings, archived).sign(Files.readAllBytes(archived.manifest()));
        }
        return manifest;
    }

    /** End of the archive before a file; null = the archive has nothing before it. */
    private JournalPoint archivedEnd(final ArchivedFile file) {
        final String before = names.lower(file.name());
        return before == null ? null : new ArchiveCheck(null).manifest(new ArchivedFile(before, settings.target())).end();
    }

    private static void requireFollows(final JournalPoint end, final JournalPoint begin, final JournalPlace place) {
        final String fault = end == null ? null : end.fault(begin);
        if (fault != null) {
            throw new DamagedJournalException(place, fault);
        }
    }

    /** Deletes an original. */
    private void remove(final RollSummary original, final ArchivedFile archived, final boolean earlier, final Path follower)
        throws IOException {
        if (earlier && !new ArchiveCheck(null).check(archived, settings.progress()).requireWhole().sameEntries(original)) {
            throw new DamagedJournalException(original.beginPlace(), archived.archive() + " contains other entries than this file");
        }
        DurableFiles.delete(original.file());
        QueueMetadata.onDeletedBefore(follower);
        settings.onStep().accept(ArchiveStep.REMOVED);
    }
}
