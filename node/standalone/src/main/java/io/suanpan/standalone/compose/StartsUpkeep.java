package io.suanpan.standalone.compose;

import io.suanpan.journal.JournalContext;
import io.suanpan.journal.archive.ArchiveIdentity;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.starts.ReplayStarts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Keeps the {@link ReplayStarts} of a running node. They follow the journal into its archive, or are deleted with it. They give way
 * before a disk is short enough for a warning. On the thread of the {@link JournalTrim}.
 *
 * @param archive        null = the node has none
 * @param deletes        whether the node deletes journal files. Otherwise an operator has moved the missing ones
 * @param freeBytes      disk space that starts never take
 * @param leastSequences least distance of two starts
 */
record StartsUpkeep(Path data, Path archive, boolean deletes, long freeBytes, long leastSequences) {
    /** Looks at the node's snapshots, after a new one. {@code onStep} can end a copy with an exception. */
    void run(final SnapshotCatalog ofNode, final Runnable onStep) throws IOException {
        final Path queue = data.resolve(JournalContext.QUEUE_DIRECTORY);
        final ReplayStarts own = new ReplayStarts(data);
        final ReplayStarts archived = archive != null && new ArchiveIdentity(queue, archive).isClaimed() ? new ReplayStarts(archive) : null;
        final List<CatalogEntry> kept = own.list();
        final List<CatalogEntry> known = kept.isEmpty() && archived != null ? archived.list() : kept;
        for (final CatalogEntry snapshot : ReplayStarts.choose(ofNode, known, leastSequences)) {
            own.add(ofNode, snapshot, freeBytes, onStep);
        }
        if (archived != null) {
            archived.makeRoom(freeBytes);
        }
        if (kept.isEmpty() || (archive == null ? !deletes : archived == null)) {
            return;
        }
        final long first = JournalFile.list(queue).stream().mapToLong(JournalFile::firstSequence).findFirst().orElse(0);
        for (final CatalogEntry start : kept) {
            if (start.sequence() < first - 1) {
                if (archived != null) {
                    archived.add(ofNode, start, freeBytes, onStep);
                }
                Files.deleteIfExists(start.file());
            }
        }
    }

    void makeRoom() throws IOException {
        new ReplayStarts(data).makeRoom(freeBytes);
    }
}
