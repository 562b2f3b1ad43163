package io.suanpan.replication.recording;

import io.aeron.Image;
import io.aeron.ImageControlledFragmentAssembler;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.codecs.ClientSessionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SnapshotMark;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import io.suanpan.replication.service.Principal;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.IdleStrategy;

/**
 * Snapshot of the service, replayed from a recording on this machine. Aeron's own part with the sessions comes first,
 * then the state.
 */
public final class ServiceSnapshot implements AutoCloseable {
    private static final int STREAM_ID = 2_001;
    private static final int FRAGMENTS_AT_ONCE = 16;

    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final SnapshotMarkerDecoder marker = new SnapshotMarkerDecoder();
    private final ClientSessionDecoder session = new ClientSessionDecoder();
    private final Map<Long, byte[]> sessions = new HashMap<>();
    private final Subscription subscription;
    private final Image image;
    private boolean isAtState;

    private ServiceSnapshot(final Subscription subscription, final IdleStrategy idle) {
        this.subscription = subscription;
        while (subscription.imageCount() == 0) {
            idle.idle();
        }
        image = subscription.imageAtIndex(0);
    }

    /**
     * Replays a snapshot up to the beginning of the state.
     *
     * @param archive     client of the archive on this machine
     * @param recordingId id of the snapshot's recording
     * @param idle        idle strategy
     * @return the snapshot, which the caller must close
     */
    public static ServiceSnapshot open(final AeronArchive archive, final long recordingId, final IdleStrategy idle) {
        final long start = archive.getStartPosition(recordingId);
        final ServiceSnapshot snapshot = new ServiceSnapshot(
            archive.replay(recordingId, start, archive.getStopPosition(recordingId) - start, "aeron:ipc", STREAM_ID), idle);
        snapshot.readSessions(idle);
        return snapshot;
    }

    private void readSessions(final IdleStrategy idle) {
        final ImageControlledFragmentAssembler assembler = new ImageControlledFragmentAssembler(this::onFragment);
        while (!isAtState) {
            final int fragments = image.controlledPoll(assembler, FRAGMENTS_AT_ONCE);
            if (fragments == 0 && (image.isClosed() || image.isEndOfStream())) {
                throw new IllegalStateException("the copy of a snapshot is incomplete");
            }
            idle.idle(fragments);
        }
    }

    private Action onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        messageHeader.wrap(buffer, offset);
        if (messageHeader.templateId() == ClientSessionDecoder.TEMPLATE_ID) {
            session.wrapAndApplyHeader(buffer, offset, messageHeader);
            session.skipResponseChannel();
            final byte[] principal = new byte[session.encodedPrincipalLength()];
            session.getEncodedPrincipal(principal, 0, principal.length);
            sessions.put(session.clusterSessionId(), principal);
        } else if (messageHeader.templateId() == SnapshotMarkerDecoder.TEMPLATE_ID) {
            isAtState = marker.wrapAndApplyHeader(buffer, offset, messageHeader).mark() == SnapshotMark.END;
        }
        return isAtState ? Action.BREAK : Action.CONTINUE;
    }

    /** Principals of the sessions that were open, by session id. */
    public Long2LongHashMap principals() {
        final Long2LongHashMap principals = new Long2LongHashMap(0);
        sessions.forEach((id, encoded) -> principals.put(id.longValue(), Principal.decode(encoded)));
        return principals;
    }

    /** As {@link #principals}, but as the log has them. */
    public Map<Long, byte[]> sessions() {
        return sessions;
    }

    /** Replay of the state. Read it to its end, or close it with this object. */
    public Image image() {
        return image;
    }

    @Override
    public void close() {
        subscription.close();
    }
}
