package io.suanpan.replication.recording;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;

/**
 * Recording of the cluster's log in an archive. There is only one, which is extended after a restart.
 *
 * @param id            id of the recording
 * @param startPosition position at which it begins; above 0 if older parts were purged, or never copied
 */
public record RecordedLog(long id, long startPosition) {
    /** File in which an archive lists its recordings. */
    public static final String CATALOG = "archive.catalog";

    /**
     * Finds the log in an archive. Waits for the archive's answer.
     *
     * @param archive client of the archive
     * @return null = there is no log
     */
    public static RecordedLog find(final AeronArchive archive) {
        final RecordedLog[] found = new RecordedLog[1];
        final int streamId = ConsensusModule.Configuration.logStreamId();
        archive.listRecordings(0, Integer.MAX_VALUE, (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp,
            startPosition, stopPosition, initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, stream,
            strippedChannel, originalChannel, sourceIdentity) -> {
            if (stream == streamId) {
                found[0] = new RecordedLog(recordingId, startPosition);
            }
        });
        return found[0];
    }

    /**
     * End of the log, also while it is being written. Waits for the archive's answer.
     *
     * @param archive client of the archive
     * @return position in the log
     */
    public long end(final AeronArchive archive) {
        final long end = archive.getMaxRecordedPosition(id);
        return end == Aeron.NULL_VALUE ? startPosition : end;
    }
}
