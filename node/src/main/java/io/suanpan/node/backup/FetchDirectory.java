package io.suanpan.node.backup;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.node.roster.RosterFile;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.MemberParts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Directory {@code fetch} of a member, which exists while the member needs the books of the others. A copy grows in it, becomes a seed, and
 * then takes the place of the member's own books. Those are moved aside, and never deleted. The next start finishes an interrupted step.
 */
public final class FetchDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(FetchDirectory.class);
    /** Parts of the books. The votes leave first and the log arrives last, so a member never runs with some of them. */
    private static final List<String> PARTS = List.of(MemberParts.CLUSTER, MemberParts.ARCHIVE, MemberParts.MARKS,
        JournalContext.QUEUE_DIRECTORY, MemberParts.HISTORY, MemberParts.HISTORY + "-copy", DirectoryLock.FILE, RestoreMark.NAME);
    private static final String ASIDE = "behind-";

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

    /** Notes, durably, that the member needs the books. */
    public void create() throws IOException {
        DurableFiles.createDirectories(copy());
    }

    /** Deletes what was fetched. */
    public void delete() throws IOException {
        FileTree.deleteIfExists(copy());
    }

    /** Puts a finished seed into place, if there is one. The member must not have its directory open. */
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
                new RosterFile(data).passTo(seed());
                move(PARTS, data, DurableFiles.createDirectories(leaving));
                DurableFiles.rename(seed(), arriving);
            }
            putAside(leaving);
            move(PARTS.subList(1, PARTS.size()), arriving, data);
            move(PARTS.subList(0, 1), arriving, data);
            delete();
            DurableFiles.delete(arriving);
        }
        FileTree.delete(root);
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

    Path seed() {
        return root.resolve("seed");
    }

    /** Deletes all that was fetched but the history, and the note of its books. The cluster may have purged what follows that log. */
    void keepOnlyHistory() throws IOException {
        FileTree.deleteIfExists(root.resolve("seed.part"));
        DurableFiles.delete(copy().resolve(MemberParts.CLUSTER).resolve(ClusterFiles.TERMS));
        FileTree.deleteIfExists(copy().resolve(MemberParts.ARCHIVE));
    }

    private static void move(final List<String> names, final Path from, final Path to) throws IOException {
        for (final String name : names) {
            if (FileLookup.exists(from.resolve(name))) {
                DurableFiles.rename(from.resolve(name), to.resolve(name));
            }
        }
    }

    /** A member that has only waited leaves nothing but its roster. */
    private void putAside(final Path leaving) throws IOException {
        if (List.of(MemberParts.ARCHIVE, JournalContext.QUEUE_DIRECTORY, MemberParts.HISTORY).stream()
            .anyMatch(name -> FileLookup.exists(leaving.resolve(name)))) {
            int number = 1;
            while (FileLookup.exists(data.resolve(ASIDE + number))) {
                number++;
            }
            DurableFiles.rename(leaving, data.resolve(ASIDE + number));
            LOG.warn("The earlier books of this member are in {}. Delete that directory when you no longer need its journal",
                data.resolve(ASIDE + number));
        }
        FileTree.deleteIfExists(leaving);
    }
}
