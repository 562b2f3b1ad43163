package io.suanpan.journal.archive;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalWalk;
import io.suanpan.journal.file.LineageNote;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Identity of a node's archive: a file there with the node's role and a random number. A note beside the journal repeats it, with the
 * archive's path. So the node can tell its archive from an empty mount point, and from the archive of another node. Single thread.
 *
 * @param queue   directory of the journal's files
 * @param archive directory of the archive
 */
public record ArchiveIdentity(Path queue, Path archive) {
    /** Role of a node whose journal no other node has. */
    public static final String STANDALONE = "a standalone node";
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveIdentity.class);
    /** Hidden, so that it stays if a script moves the archived files on. */
    private static final String FILE = ".archive-id";
    private static final String NOTE = "archive-id";
    private static final String ASIDE = "until-";

    /** Directories in an archive with the files of the nodes that its owner has replaced. */
    static Stream<Path> putAside(final Path archive) {
        if (!FileLookup.isDirectory(archive)) {
            return Stream.empty();
        }
        try (Stream<Path> entries = Files.list(archive)) {
            return entries.filter(entry -> entry.getFileName().toString().matches(ASIDE + "[0-9]+")).toList().stream();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot list " + archive, e);
        }
    }

    /** Returns true if the directory is the archive that the node has claimed. */
    public boolean isClaimed() throws IOException {
        return read(queue.resolve(NOTE)).equals(place() + identity());
    }

    /** Refuses a directory that stands in the place of the node's archive. A copy that has lost only its identity passes. */
    void requirePresent() throws IOException {
        if (!isNoted() || isClaimed() || (identity().isEmpty() && continues(ArchiveEnd.newest(archive)))) {
            return;
        }
        throw new IOException((identity().isEmpty() ? "this node's archive is missing there" : "it is another archive, of " + owner())
            + ". Mount the volume of this node's archive. If that is lost, name a new directory, or delete " + queue.resolve(NOTE));
    }

    /**
     * Makes the directory the archive of a node. The caller holds the archive's lock, and has compared the ledgers.
     *
     * @return false = the journal has not reached the archive's end yet, and nothing has changed
     */
    boolean claim(final String role) throws IOException {
        if (isClaimed()) {
            return true;
        }
        final ArchiveManifest newest = ArchiveEnd.newest(archive);
        final boolean isReplacement = newest != null && !continues(newest);
        if (isReplacement && !replace(role, newest)) {
            return false;
        }
        if (isReplacement || !owner().equals(role)) {
            DurableFiles.write(archive.resolve(FILE), role + '\n' + UUID.randomUUID() + '\n');
        }
        DurableFiles.write(queue.resolve(NOTE), place() + identity());
        return true;
    }

    /** Returns true if the journal's files go on from an archived one, in their names and entries. */
    private boolean continues(final ArchiveManifest newest) {
        if (newest == null) {
            return false;
        }
        final List<JournalFile> files = JournalFile.list(queue);
        final int next = (int) files.stream().filter(file -> name(file).compareTo(newest.file()) <= 0).count();
        return next < files.size() && newest.end().equals(JournalArchiver.begin(files.get(next).path()))
            && (next == 0 || (name(files.get(next - 1)).equals(newest.file())
                && files.get(next - 1).firstSequence() == newest.firstSequence()));
    }

    /** A seeded node has other files than the one that it replaces. They overlap the archived ones, or leave a gap. */
    private boolean replace(final String role, final ArchiveManifest newest) throws IOException {
        if (!identity().isEmpty() && !owner().equals(role)) {
            throw new IOException("it is the archive of " + owner() + ", and this is " + role + ". Give each node a directory of its own");
        }
        final JournalPoint end = newest.end();
        if (!role.equals(STANDALONE)) {
            final List<JournalFile> files = JournalFile.list(queue);
            final JournalPoint own = pointFrom(files, end.nextSequence());
            if (own == null) {
                return false;
            }
            if (own.equals(end) || files.get(0).firstSequence() > end.nextSequence()) {
                setAside(archive.resolve(ASIDE + newest.lastSequence()));
                return true;
            }
        }
        throw new IOException("it ends at sequence " + newest.lastSequence() + ", and this journal does not continue it."
            + " Keep this archive, and name a new directory");
    }

    /** First point of a journal that is not before a sequence; null = the journal ends earlier. */
    private static JournalPoint pointFrom(final List<JournalFile> files, final long sequence) {
        try (JournalWalk walk = new JournalWalk(files.subList(JournalFile.indexOf(files, sequence), files.size()))) {
            while (walk.next() && walk.order().nextSequence() < sequence) {
                // up to the entry before it
            }
            if (walk.begin() == null || walk.order().nextSequence() < sequence) {
                return null;
            }
            return walk.begin().nextSequence() >= sequence ? walk.begin() : walk.order().point();
        }
    }

    /** The newest manifest moves last, so that the next run completes an interrupted one. No file is overwritten. */
    private void setAside(final Path earlier) throws IOException {
        LineageNote.write(DurableFiles.createDirectories(earlier), LineageNote.read(archive));
        final List<ArchivedFile> files = ArchivedFile.list(archive);
        for (final ArchivedFile file : files) {
            move(file.archive(), earlier);
            move(file.signature(), earlier);
        }
        DurableFiles.fsync(earlier);
        for (final ArchivedFile file : files) {
            move(file.manifest(), earlier);
        }
        DurableFiles.fsync(earlier);
        LOG.info("This node replaces the one that has written {}. The files of that node are now in {}", archive, earlier);
    }

    private static void move(final Path file, final Path directory) throws IOException {
        if (FileLookup.exists(file)) {
            Files.move(file, directory.resolve(file.getFileName()));
        }
    }

    private boolean isNoted() throws IOException {
        return read(queue.resolve(NOTE)).startsWith(place());
    }

    private String place() {
        return archive.toAbsolutePath().normalize() + "\n";
    }

    private String owner() throws IOException {
        return identity().lines().findFirst().orElse("");
    }

    private String identity() throws IOException {
        return read(archive.resolve(FILE));
    }

    private static String name(final JournalFile file) {
        return file.path().getFileName().toString();
    }

    private static String read(final Path file) throws IOException {
        return !FileLookup.exists(file) ? "" : new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
