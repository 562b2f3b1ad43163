package io.suanpan.replication.upkeep;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.suanpan.replication.recording.SnapshotEnds;
import java.io.File;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/**
 * Snapshots to keep: the newest complete ones that a member's {@link RecordingLog} names.
 *
 * @param recordings     ids of their recordings
 * @param oldestPosition log position after the oldest of them; {@link #NONE} = there are fewer than should be kept
 * @param newestTime     time of the newest, nanoseconds since 1970; 0 = none
 * @param staleEntries   valid entries whose recordings may be deleted
 */
record KeptSnapshots(Set<Long> recordings, long oldestPosition, long newestTime, int staleEntries) {
    static final long NONE = -1;

    /** Reads the list that the consensus module writes. An entry is either complete or not visible yet. */
    static KeptSnapshots read(final File clusterDirectory, final int keep) {
        try (RecordingLog log = new RecordingLog(clusterDirectory, false)) {
            return of(log.entries(), keep, new SnapshotEnds(clusterDirectory)::isWhole);
        }
    }

    /** Chooses from entries that are sorted by position. The predicate receives the id of a service's recording. */
    static KeptSnapshots of(final List<RecordingLog.Entry> entries, final int keep, final LongPredicate isWhole) {
        final TreeSet<Long> positions = new TreeSet<>();
        long newestTime = 0;
        for (int i = entries.size() - 1; i > 0 && positions.size() < keep; i--) {
            final RecordingLog.Entry entry = entries.get(i);
            // Aeron lists its own part after the service's. The state may still be missing then.
            final RecordingLog.Entry service = entries.get(i - 1);
            if (isSnapshot(entry) && entry.serviceId == ConsensusModule.Configuration.SERVICE_ID && SnapshotEnds.isOfService(service)
                && service.logPosition == entry.logPosition && isWhole.test(service.recordingId)) {
                positions.add(entry.logPosition);
                newestTime = Math.max(newestTime, entry.timestamp);
            }
        }
        final Set<Long> recordings = new HashSet<>();
        int stale = 0;
        for (final RecordingLog.Entry entry : entries) {
            if (isSnapshot(entry)) {
                if (positions.contains(entry.logPosition)) {
                    recordings.add(entry.recordingId);
                } else {
                    stale++;
                }
            }
        }
        return new KeptSnapshots(recordings, positions.size() < keep ? NONE : positions.first(), newestTime, stale);
    }

    private static boolean isSnapshot(final RecordingLog.Entry entry) {
        return entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT && entry.isValid;
    }

    /**
     * Whether a snapshot's recording may be deleted, because it is older than one that is kept. Newer recordings may be
     * incomplete.
     */
    boolean isPast(final long recordingId) {
        return !recordings.contains(recordingId) && recordings.stream().anyMatch(kept -> kept > recordingId);
    }
}
