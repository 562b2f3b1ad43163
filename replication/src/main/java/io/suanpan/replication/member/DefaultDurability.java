package io.suanpan.replication.member;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Durability of a member whose settings name none. A new member forces its log. One that began with a released build goes on without,
 * so that an upgrade does not slow its cluster down. A file in the member's directory tells them apart.
 */
public final class DefaultDurability {
    private static final String NOTE = "forces-by-default";
    private static final String MIGRATED = "migrated";

    private DefaultDurability() {}

    /** Notes that a member began with format 1. Its directory has no votes yet, so it would look like a seeded one. */
    public static void noteMigrated(final Path directory) throws IOException {
        Files.write(directory.resolve(MemberParts.CLUSTER).resolve(MIGRATED), new byte[0]);
    }

    /** Default of a directory. Call it before each start, because it notes that a directory is new. */
    public static ClusterDurability note(final Path directory) {
        final ClusterFiles files = new ClusterFiles(directory);
        final Path note = directory.resolve(MemberParts.CLUSTER).resolve(NOTE);
        if (!FileLookup.exists(note) && !FileLookup.exists(note.resolveSibling(MIGRATED)) && (!files.exist() || files.isCopy())) {
            try {
                DurableFiles.createDirectories(note.getParent());
                DurableFiles.write(note, "");
            } catch (final IOException e) {
                throw new UncheckedIOException("cannot write " + note, e);
            }
        }
        return FileLookup.exists(note) ? ClusterDurability.CLUSTER_DISK : ClusterDurability.CLUSTER;
    }
}
