package io.suanpan.replication.backup;

import io.aeron.cluster.ClusterBackupEventsListener;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.RecordingLog;
import io.suanpan.replication.recording.SnapshotEnds;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Events that Aeron reports about a backup. Written by the backup agent's thread, read by any thread. */
final class BackupEvents implements ClusterBackupEventsListener {
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int MOST_LOOKS = 2_000;

    /** Member from which the backup copies. */
    record Source(int memberId, String archiveEndpoint) {}

    /** Number of times that the backup had to start again, and the last reason. */
    record Failures(long count, String last) {}

    private final SnapshotEnds ends;
    private final SourceCheck check;
    private final Queue<Long> discarded = new ConcurrentLinkedQueue<>();
    private volatile Source source;
    private volatile long termPosition = -1;
    private volatile long snapshot = -1;
    private volatile Failures failures = new Failures(0, null);

    BackupEvents(final SnapshotEnds ends, final SourceCheck check) {
        this.ends = ends;
        this.check = check;
    }

    /**
     * Reads the state from the directory. It discards a snapshot that was copied before its member had finished it. Then Aeron copies
     * it again after the next query.
     */
    void onRecordingLog(final RecordingLog recordingLog) {
        ends.discardUnfinished(recordingLog).forEach(entry -> discarded.add(entry.recordingId));
        final RecordingLog.Entry newest = recordingLog.getLatestSnapshot(SnapshotEnds.LEDGER_SERVICE);
        if (newest != null && ends.isWhole(newest.recordingId)) {
            snapshot = newest.logPosition;
        }
        final RecordingLog.Entry term = recordingLog.findLastTerm();
        termPosition = term == null ? -1 : term.termBaseLogPosition;
    }

    @Override
    public void onBackupQuery() {
        // The answer is reported as well.
    }

    @Override
    public void onPossibleFailure(final Exception failure) {
        check.onFailure(failure);
        failures = new Failures(failures.count + 1, failure.getMessage());
    }

    @Override
    public void onBackupResponse(
        final ClusterMember[] members, final ClusterMember logSource, final List<RecordingLog.Snapshot> snapshotsToRetrieve) {
        check.require();
        source = new Source(logSource.id(), logSource.archiveEndpoint());
    }

    @Override
    public void onUpdatedRecordingLog(final RecordingLog recordingLog, final List<RecordingLog.Snapshot> snapshotsRetrieved) {
        // The archive has all bytes of a copy a moment before it notes their end.
        for (final RecordingLog.Snapshot copied : snapshotsRetrieved) {
            for (int looks = 0; looks < MOST_LOOKS && ends.of(copied.recordingId()) == SnapshotEnds.End.OPEN; looks++) {
                LockSupport.parkNanos(LOOK_NS);
            }
        }
        onRecordingLog(recordingLog);
    }

    @Override
    public void onLiveLogProgress(final long recordingId, final long recordingPosCounterId, final long logPosition) {
        // The progress is read from the counter instead.
    }

    /** Member from which the backup copies; null = none found yet. */
    Source source() {
        return source;
    }

    /** Takes the id of a recording that no valid snapshot names any more; null = there is none. */
    Long nextDiscarded() {
        return discarded.poll();
    }

    Failures failures() {
        return failures;
    }

    /** Position at which the newest leadership term begins; -1 = unknown. */
    long termPosition() {
        return termPosition;
    }

    /** Position of the newest snapshot; -1 = none. */
    long snapshot() {
        return snapshot;
    }
}
