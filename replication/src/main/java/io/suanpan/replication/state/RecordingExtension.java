package io.suanpan.replication.state;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.protocol.DataHeaderFlyweight;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.concurrent.status.CountersReader;

/**
 * Continuation of a snapshot's recording after Aeron has ended it. A replay cannot tell that it was written in two parts. The
 * service's thread creates it; one other thread appends.
 */
public final class RecordingExtension {
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Patience with the archive. Looks are counted instead of time, so that a pause of the process does not end it. */
    private static final int MOST_LOOKS = 30_000;

    private final long recordingId;
    private final int streamId;
    private final long position;
    private final String channel;

    /** Notes the recording of a publication, to which nothing more will be offered. */
    public RecordingExtension(final CountersReader counters, final ExclusivePublication first) {
        final int counter = RecordingPos.findCounterIdBySession(counters, first.sessionId(), Aeron.NULL_VALUE);
        if (counter == CountersReader.NULL_COUNTER_ID) {
            throw new IllegalStateException("cannot record the snapshot: its recording has stopped");
        }
        recordingId = RecordingPos.getRecordingId(counters, counter);
        streamId = first.streamId();
        position = first.position();
        channel = new ChannelUriStringBuilder(CommonContext.IPC_CHANNEL)
            .mtu(first.maxPayloadLength() + DataHeaderFlyweight.HEADER_LENGTH)
            .initialPosition(position, first.initialTermId(), first.termBufferLength()).build();
    }

    /**
     * Appends messages, and waits until the archive has them and has ended the recording again.
     *
     * @param writer offers the messages. If it fails, they are removed, so that they take no space
     */
    public void append(final AeronArchive archive, final Consumer<ExclusivePublication> writer) {
        await(archive, "end", () -> archive.getStopPosition(recordingId) == position);
        long end = AeronArchive.NULL_POSITION;
        try (ExclusivePublication publication = archive.context().aeron().addExclusivePublication(channel, streamId)) {
            archive.extendRecording(recordingId, ChannelUri.addSessionId(channel, publication.sessionId()), streamId, SourceLocation.LOCAL,
                true);
            await(archive, "continue", () -> publication.isConnected() && !hasStopped(archive));
            writer.accept(publication);
            end = publication.position();
        } catch (final RuntimeException e) {
            if (end == AeronArchive.NULL_POSITION) { // a whole state stays: the log before it may already be purged
                remove(archive, e);
            }
            throw e;
        }
        await(archive, "end", () -> hasStopped(archive));
        if (archive.getStopPosition(recordingId) != end) {
            throw new IllegalStateException("cannot record the snapshot: recording " + recordingId + " has stopped before its end");
        }
    }

    private void remove(final AeronArchive archive, final RuntimeException cause) {
        try {
            await(archive, "end", () -> hasStopped(archive));
            archive.truncateRecording(recordingId, position);
        } catch (final RuntimeException e) {
            cause.addSuppressed(e);
        }
    }

    private boolean hasStopped(final AeronArchive archive) {
        return archive.getStopPosition(recordingId) != AeronArchive.NULL_POSITION;
    }

    private void await(final AeronArchive archive, final String step, final BooleanSupplier isDone) {
        for (int looks = 0; !isDone.getAsBoolean(); looks++) {
            archive.checkForErrorResponse();
            if (looks == MOST_LOOKS) {
                throw new IllegalStateException("cannot record the snapshot: the archive does not " + step + " recording " + recordingId);
            }
            LockSupport.parkNanos(LOOK_NS);
        }
    }
}
