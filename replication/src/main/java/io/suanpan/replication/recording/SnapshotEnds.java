package io.suanpan.replication.recording;

import io.aeron.archive.CatalogView;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.snapshot.format.SnapshotLayout;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends of the snapshots in a directory. Aeron lists a snapshot before the state is appended to its recording, and a kill can leave it
 * so. A snapshot counts only if its recording ends with the trailer. Reads files; the node may be running. Any thread.
 */
public final class SnapshotEnds {
    /** Directory of the archive, beside that of the terms. */
    public static final String ARCHIVE = "archive";

    /** Aeron's number of the only service. */
    public static final int LEDGER_SERVICE = 0;

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotEnds.class);
    private static final int TRAILER_FRAME_BYTES = DataHeaderFlyweight.HEADER_LENGTH + SnapshotLayout.TRAILER_BYTES;
    private static final int LAST_BYTES = BitUtil.align(TRAILER_FRAME_BYTES, FrameDescriptor.FRAME_ALIGNMENT);

    private final Path archive;

    /** End of a snapshot's recording. */
    public enum End {
        /** It has the trailer. So the journal and the history of its writer are on disk up to its sequence. */
        WHOLE,
        /** The archive is writing it, or was killed meanwhile and has not started again. */
        OPEN,
        /** It has stopped before the trailer. */
        EARLY,
        /** It was deleted, or its last file is too short. */
        MISSING
    }

    private record Extent(long start, long stop, int termBytes, int segmentBytes) {}

    /** Describes the snapshots of the node that has its terms in this directory. */
    public SnapshotEnds(final File clusterDirectory) {
        archive = clusterDirectory.toPath().resolveSibling(ARCHIVE);
    }

    /** Whether a node can start from the service's recording with this id. */
    public boolean isWhole(final long recordingId) {
        return of(recordingId) == End.WHOLE;
    }

    /** Whether the recording with this id ends at or before a position. It can be a snapshot or the log. */
    public boolean hasStoppedBy(final long recordingId, final long position) {
        final Extent extent = extent(recordingId);
        return extent != null && extent.stop != AeronArchive.NULL_POSITION && extent.stop <= position;
    }

    /** Reads the end of the service's recording with this id. */
    public End of(final long recordingId) {
        final Extent extent = extent(recordingId);
        if (extent == null) {
            return End.MISSING;
        }
        if (extent.stop == AeronArchive.NULL_POSITION) {
            return End.OPEN;
        }
        final long position = Math.max(extent.start, extent.stop - LAST_BYTES);
        final long base = AeronArchive.segmentFileBasePosition(extent.start, position, extent.termBytes, extent.segmentBytes);
        if (position + LAST_BYTES > Math.min(extent.stop, base + extent.segmentBytes)) {
            return End.EARLY;
        }
        final Path file = archive.resolve(recordingId + "-" + base + ".rec");
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(position - base);
            final byte[] last = in.readNBytes(LAST_BYTES);
            return last.length < LAST_BYTES ? End.MISSING : isTrailer(last, position % extent.termBytes) ? End.WHOLE : End.EARLY;
        } catch (final NoSuchFileException | EOFException e) {
            return End.MISSING;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /** One of the trailer's two marks is enough: a damaged trailer must be reported, not taken for an early end. */
    private static boolean isTrailer(final byte[] last, final long termOffset) {
        final DataHeaderFlyweight frame = new DataHeaderFlyweight(new UnsafeBuffer(last));
        return frame.frameLength() == TRAILER_FRAME_BYTES && frame.termOffset() == termOffset
            && (frame.getInt(DataHeaderFlyweight.HEADER_LENGTH, ByteOrder.LITTLE_ENDIAN) == SnapshotLayout.TRAILER_MAGIC
                || frame.getLong(TRAILER_FRAME_BYTES - Long.BYTES, ByteOrder.LITTLE_ENDIAN) == SnapshotLayout.END_MAGIC);
    }

    private Extent extent(final long id) {
        final Extent[] found = new Extent[1];
        if (FileLookup.exists(archive.resolve(RecordedLog.CATALOG))) {
            CatalogView.listRecording(archive.toFile(), id, (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp,
                start, stop, initialTermId, segmentBytes, termBytes, mtuLength, sessionId, streamId, strippedChannel, originalChannel,
                sourceIdentity) -> found[0] = new Extent(start, stop, termBytes, segmentBytes));
        }
        return found[0];
    }

    /**
     * Lets a member that has not started yet begin before its unfinished snapshots. It takes them again when it applies the log. If
     * nothing older is usable, the list stays as it is, and the start reports the snapshot. The archive must have started.
     */
    public void skipUnfinished(final RecordingLog recordingLog) {
        final Extent log = extent(recordingLog.findLastTermRecordingId());
        final boolean hasBase = log != null && (log.start == 0 || recordingLog.entries().stream()
            .anyMatch(entry -> isOfService(entry) && entry.logPosition >= log.start && isWhole(entry.recordingId)));
        if (hasBase) {
            for (final RecordingLog.Entry skipped : discardUnfinished(recordingLog)) {
                if (skipped.serviceId == LEDGER_SERVICE) {
                    LOG.warn("The snapshot at log position {} was not finished. The member starts before it", skipped.logPosition);
                }
            }
        }
    }

    /**
     * Marks the newest snapshots as invalid, down to the first whole one.
     *
     * @return their entries, those of the service and those of the consensus module
     */
    public List<RecordingLog.Entry> discardUnfinished(final RecordingLog recordingLog) {
        final List<RecordingLog.Entry> discarded = new ArrayList<>();
        RecordingLog.Entry newest = recordingLog.getLatestSnapshot(LEDGER_SERVICE);
        // Aeron cannot mark a snapshot whose term it does not know, which happens in a new copy.
        while (newest != null && !isWhole(newest.recordingId) && !recordingLog.isUnknown(newest.leadershipTermId)) {
            discarded.add(newest);
            discarded.add(recordingLog.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID));
            if (!recordingLog.invalidateLatestSnapshot()) {
                throw new IllegalStateException("cannot mark the unfinished snapshot at log position " + newest.logPosition);
            }
            recordingLog.force(1);
            newest = recordingLog.getLatestSnapshot(LEDGER_SERVICE);
        }
        return discarded;
    }

    /** Whether an entry is the service's part of a valid snapshot. */
    public static boolean isOfService(final RecordingLog.Entry entry) {
        return entry.isValid && entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT && entry.serviceId == LEDGER_SERVICE;
    }
}
