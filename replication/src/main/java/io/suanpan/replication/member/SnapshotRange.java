package io.suanpan.replication.member;

import io.suanpan.journal.JournalReader;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import java.nio.file.Path;
import java.util.List;

/** Sequences that the snapshots of a data directory cover. Recovery does not need the journal up to the oldest one. */
public final class SnapshotRange {
    private SnapshotRange() {}

    /** Snapshots of a node in any role, for reading. */
    public static SnapshotCatalog catalog(final Path data) {
        return new SnapshotCatalog(data, new ClusterFiles(data));
    }

    /** Snapshots of a directory, newest first, without those that a standby has copied but whose commands it has not journaled. */
    public static List<CatalogEntry> reached(final Path data) {
        final boolean isCopy = new ClusterFiles(data).isCopy();
        return catalog(data).list().stream().filter(entry -> !isCopy || entry.fault() != null || reaches(data, entry.sequence())).toList();
    }

    private static boolean reaches(final Path data, final long sequence) {
        try (JournalReader reader = JournalReader.open(data, sequence, sequence)) {
            return reader.firstSequence() > sequence || reader.next();
        }
    }

    /**
     * Sequence up to which no recovery needs the journal: that of the oldest complete snapshot; 0 = there is none, so
     * the whole journal is needed. Reads that snapshot completely.
     */
    public static long oldest(final Path data) {
        return catalog(data).oldestComplete(reached(data));
    }

    /** Last sequence in the newest snapshot; 0 = there is none. Reads only headers and ends of files. */
    public static long newest(final Path data) {
        return catalog(data).list().stream().filter(entry -> entry.fault() == null)
            .mapToLong(CatalogEntry::sequence).findFirst().orElse(0);
    }
}
