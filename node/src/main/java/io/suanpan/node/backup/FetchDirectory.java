package io.suanpan.node.backup;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.file.IndexFiles;
import io.suanpan.engine.file.SparseCopy;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.JournalCopy;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalPieces;
import io.suanpan.journal.file.MemberMark;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.node.cluster.JournalFetch;
import io.suanpan.node.roster.RosterFile;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.DamagedRecordingException;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.seed.LogEnd;
import io.suanpan.replication.seed.MemberSeed;
import io.suanpan.replication.seed.SeedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Directory {@code fetch} of a member, standby or backup, which exists while that node needs the books of the cluster. A copy grows in
 * it, becomes a seed when it is whole, and then takes the place of the node's own books. The next start finishes an interrupted step.
 */
public final class FetchDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(FetchDirectory.class);
    /** Parts of the books. The votes leave first and the log arrives last, so a member never runs with some of them. */
    private static final List<String> PARTS = List.of(MemberParts.CLUSTER, MemberParts.ARCHIVE, MemberParts.MARKS,
        JournalContext.QUEUE_DIRECTORY, MemberParts.HISTORY, MemberParts.HISTORY + "-copy", DirectoryLock.FILE, RestoreMark.NAME);

    private final Path data;
    private final Path root;

    /** Names the directory in a data directory. */
    public FetchDirectory(final Path data) {
        this.data = data;
        root = data.resolve("fetch");
    }

    public boolean exists() {
        return FileLookup.isDirectory(copy());
    }

    /** Notes, durably, that the node needs the books. */
    public void create() throws IOException {
        DurableFiles.createDirectories(copy());
    }

    /** Deletes what was fetched. */
    public void delete() throws IOException {
        FileTree.deleteIfExists(copy());
    }

    /** Puts a finished seed into place, if there is one. The node must not have its directory open. */
    @SuppressWarnings("try") // the lock is only held
    public void install() throws IOException {
        final Path arriving = root.resolve("new");
        final Path leaving = root.resolve("old");
        if (!FileLookup.exists(seed()) && !FileLookup.exists(arriving)) {
            return;
        }
        try (DirectoryLock lock = DirectoryLock.take(root)) {
            if (FileLookup.exists(seed())) {
                DirectoryLock.requireFree(data.resolve(MemberParts.CLUSTER));
                if (FileLookup.exists(data.resolve(MemberMark.ROSTER))) {
                    new RosterFile(data).passTo(seed(), this::hasNothingAfterSeed);
                }
                move(PARTS, data, DurableFiles.createDirectories(leaving));
                DurableFiles.rename(seed(), arriving);
            }
            putAside(leaving, arriving);
            move(PARTS.subList(1, PARTS.size()), arriving, data);
            move(PARTS.subList(0, 1), arriving, data);
            delete();
            DurableFiles.delete(arriving);
        }
        FileTree.delete(root);
    }

    /** The seed has only committed entries. If they reach beyond the own log, it has all that this member can have helped to commit. */
    private boolean hasNothingAfterSeed() {
        try {
            final LogEnd own = new ClusterFiles(data).exist() ? LogEnd.of(data) : null;
            return own != null && own.position() <= new ClusterFiles(seed()).reached().snapshot();
        } catch (final IOException | SeedException | DamagedRecordingException | UncheckedIOException e) {
            LOG.warn("This member gives up its vote until the leader admits it, because its own log is unreadable: {}", e.getMessage());
            return false;
        }
    }

    /** Throws if fetched books could not be put into place. */
    public void requirePossible() throws IOException {
        final String obstacle = obstacle();
        if (obstacle != null) {
            throw new IOException("the members have purged a part of the log that this node lacks, and it cannot fetch their books: "
                + obstacle + ". Begin again in an empty directory");
        }
    }

    /** Reason why the parts cannot be replaced by renaming them; null = none. */
    String obstacle() throws IOException {
        for (final String name : PARTS) {
            final Path part = data.resolve(name);
            if (Files.isSymbolicLink(part) || (FileLookup.exists(part) && !Files.getFileStore(part).equals(Files.getFileStore(data)))) {
                return part + " is a link or another file system";
            }
        }
        return null;
    }

    Path copy() {
        return root.resolve("copy");
    }

    private Path seed() {
        return root.resolve("seed");
    }

    /** Begins the copy with links to the node's journal, and to a history that only a backup has written. Only the rest is fetched. */
    void prepare() throws IOException {
        create();
        DurableFiles.createDirectories(copy().resolve(MemberParts.CLUSTER));
        final Path part = root.resolve("links");
        final Path history = data.resolve(MemberParts.HISTORY);
        if (!FileLookup.exists(copy().resolve(JournalContext.QUEUE_DIRECTORY))
            && !FileLookup.exists(copy().resolve(MemberParts.HISTORY))) {
            FileTree.deleteIfExists(part);
            JournalCopy.link(data, part);
            if (FileLookup.exists(history) && !FileLookup.exists(history.resolve("LOCK"))) {
                final IndexFiles.Copier linker = (file, link) -> Files.createLink(link, file);
                SparseCopy.directory(history, part.resolve(MemberParts.HISTORY), name -> true, linker);
                IndexFiles.copy(history, part.resolve(MemberParts.HISTORY), linker);
            }
            DurableFiles.fsyncTree(part);
            move(List.of(DirectoryLock.FILE, JournalContext.QUEUE_DIRECTORY, MemberParts.HISTORY), part, copy());
            FileTree.delete(part);
        }
    }

    /** Deletes a snapshot that was begun, and its log. */
    void clearLog() throws IOException {
        DurableFiles.delete(copy().resolve(MemberParts.CLUSTER).resolve(ClusterFiles.TERMS));
        FileTree.deleteIfExists(copy().resolve(MemberParts.ARCHIVE));
    }

    /** Makes the whole copy a seed. */
    void finish() throws IOException {
        MemberSeed.deleteMarks(copy());
        DurableFiles.publish(copy(), seed());
    }

    private static void move(final List<String> names, final Path from, final Path to) throws IOException {
        for (final String name : names) {
            if (FileLookup.exists(from.resolve(name))) {
                DurableFiles.rename(from.resolve(name), to.resolve(name));
            }
        }
    }

    /** Deletes the earlier books, unless their journal has entries that the members no longer have. */
    private void putAside(final Path leaving, final Path arriving) throws IOException {
        final long first = firstSequence(leaving);
        if (first != JournalFile.UNKNOWN && first < firstSequence(arriving)) {
            final Path aside = JournalFetch.placeAside(data);
            DurableFiles.rename(leaving, aside);
            LOG.warn("The earlier books of this node are in {}. Delete that directory when you no longer need its journal", aside);
        }
        FileTree.deleteIfExists(leaving);
    }

    private static long firstSequence(final Path books) {
        return new JournalPieces(books.resolve(JournalContext.QUEUE_DIRECTORY)).firstSequence();
    }
}
