package io.suanpan.replication.service;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.service.ClientSession;
import io.aeron.exceptions.AeronException;
import io.suanpan.access.Keys;
import io.suanpan.engine.host.HistoryReader;
import io.suanpan.replication.wire.EgressMessage;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableRingBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Answers to one session. Only the leader sends them; followers drop them.
 *
 * <p>Aeron's own session can send only while a message of the log is handled. Answers that wait must also leave when no
 * message comes, so this class has its own publication. If the queue of answers is full, or the client cannot be
 * reached, the session is {@linkplain #isLost() lost} and must be closed. Its client then connects again and repeats its
 * commands with the same ids.
 *
 * <p>Owned by the service's thread.
 */
final class SessionAnswers implements HeldAnswers.Session {
    private final ClientSession session;
    private final long principal;
    private final EgressHeader header;
    private final ExpandableRingBuffer queue;
    private final ExpandableRingBuffer.MessageConsumer sendQueued = (buffer, offset, length, end) -> !isLost()
        && send(buffer, offset, length);
    private final HeldAnswers held;
    private final UnsafeBuffer answer = new UnsafeBuffer();
    private Aeron aeron;
    private long registrationId = Aeron.NULL_VALUE;
    private Publication publication;
    private boolean lost;

    SessionAnswers(final ClientSession session, final EgressHeader header, final int queueBytes, final HistoryReader reader) {
        this.session = session;
        this.principal = Principal.decode(session.encodedPrincipal());
        this.header = header;
        this.queue = new ExpandableRingBuffer(0, BitUtil.findNextPositivePowerOfTwo(queueBytes), false);
        this.held = new HeldAnswers(this, reader::complete, queueBytes);
    }

    @Override
    public long principal() {
        return principal;
    }

    ClientSession session() {
        return session;
    }

    /** Receiver of the answers to commands. It adds old rows to statements before it passes them to this object. */
    MessageSender sender() {
        return held;
    }

    @Override
    public boolean wantsAnswers() {
        return aeron != null && !lost;
    }

    @Override
    public boolean wantsOldRows() {
        return wantsAnswers() && session.responseStreamId() != EgressMessage.MEMBER_STREAM;
    }

    @Override
    public void lose() {
        lost = true;
    }

    /** Sends answers from now on. They wait in the queue until the publication is open. */
    void connect(final Aeron client) {
        if (aeron == null) {
            aeron = client;
            lost = false;
            registrationId = client.asyncAddPublication(session.responseChannel(), session.responseStreamId());
        }
    }

    /** Stops sending, and drops the answers that wait. */
    void disconnect() {
        if (publication != null) {
            publication.close();
            publication = null;
        } else if (registrationId != Aeron.NULL_VALUE && !aeron.isClosed()) {
            aeron.asyncRemovePublication(registrationId);
        }
        registrationId = Aeron.NULL_VALUE;
        aeron = null;
        queue.reset(ExpandableRingBuffer.HEADER_LENGTH);
        held.clear();
    }

    @Override
    public void onAnswer(final DirectBuffer buffer, final int offset, final int length) {
        if (!wantsAnswers()) {
            return;
        }
        if (session.responseStreamId() != EgressMessage.MEMBER_STREAM && session.responseStreamId() != EgressMessage.TOOL_STREAM) {
            answer.wrap(buffer);
            EgressMessage.clearScopes(answer, offset, length);
        }
        if (queue.isEmpty() && publication != null && send(buffer, offset, length)) {
            return;
        }
        lost = lost || !queue.append(buffer, offset, length);
    }

    /** Whether answers wait, or the publication is not open yet. */
    boolean isWaiting() {
        return !lost && aeron != null && (publication == null || !queue.isEmpty() || !held.isEmpty());
    }

    /** Gives the session up if this member leads, and the session's key is no longer valid. */
    void checkKey(final Keys keys) {
        lost |= aeron != null && !keys.isValid(Principal.key(principal));
    }

    /** Whether the session missed an answer, or its key was revoked. */
    boolean isLost() {
        return lost;
    }

    /** Sends as many waiting answers as there is room for; returns 0 if it has sent none. */
    int poll() {
        if (publication == null && !adopt()) {
            return 0;
        }
        int work = queue.consume(sendQueued, Integer.MAX_VALUE);
        while (!lost && queue.isEmpty() && held.sendNext()) {
            work++;
        }
        return work;
    }

    private boolean adopt() {
        try {
            publication = aeron.getPublication(registrationId);
        } catch (final AeronException e) {
            lost = true; // the client gave a channel that cannot be opened
        }
        return publication != null;
    }

    /** Tries to send an answer; returns false if there is no room. */
    private boolean send(final DirectBuffer buffer, final int offset, final int length) {
        if (length + AeronCluster.SESSION_HEADER_LENGTH > publication.maxMessageLength()) {
            lost = true;
            return false;
        }
        final long position = header.offer(publication, session.id(), buffer, offset, length);
        lost = position == Publication.CLOSED || position == Publication.MAX_POSITION_EXCEEDED;
        return position > 0;
    }
}
