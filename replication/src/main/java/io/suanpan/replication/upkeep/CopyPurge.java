package io.suanpan.replication.upkeep;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import java.io.File;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the size of a copied log. It deletes old snapshots, and the log before the remaining ones. Only the copy's own
 * process needs them. One thread.
 */
public final class CopyPurge {
    private static final Logger LOG = LoggerFactory.getLogger(CopyPurge.class);

    private final Supplier<AeronArchive.Context> archive;
    private final File clusterDirectory;
    private final UpkeepContext context;

    /**
     * Creates a purge.
     *
     * @param archive          creates new settings for a client of the copy's archive
     * @param clusterDirectory directory with the copy's list of terms and snapshots
     * @param context          number of snapshots to keep, and whether to purge
     */
    public CopyPurge(final Supplier<AeronArchive.Context> archive, final File clusterDirectory, final UpkeepContext context) {
        this.archive = archive;
        this.clusterDirectory = clusterDirectory;
        this.context = context;
    }

    /**
     * Deletes snapshots and log that are no longer needed. Recordings that are being read wait for the next run.
     *
     * @param neededPosition position of a snapshot that must stay. Nothing is deleted while it is not among the newest
     */
    public void run(final long neededPosition) {
        if (!context.purges()) {
            return;
        }
        final KeptSnapshots kept = KeptSnapshots.read(clusterDirectory, context.keep());
        if (kept.oldestPosition() > neededPosition) {
            return;
        }
        try (LogArchive copy = new LogArchive(archive.get())) {
            final int snapshots = copy.purgeSnapshotsBut(kept);
            final LogExtent log = copy.log();
            if (kept.oldestPosition() != KeptSnapshots.NONE && log.hasFilesBelow(kept.oldestPosition())) {
                final long files = copy.purge(log, kept.oldestPosition());
                LOG.info("Deleted {} recordings of old snapshots and {} files of the log. The log now begins at position {}",
                    snapshots, files, log.floor(kept.oldestPosition()));
            }
        } catch (final ArchiveException e) {
            LOG.warn("Cannot delete the part of the copied log before its snapshot: {}", e.getMessage());
        }
    }
}
