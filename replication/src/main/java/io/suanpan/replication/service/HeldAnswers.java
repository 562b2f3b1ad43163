package io.suanpan.replication.service;

import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.past.PastStatements;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.replication.wire.EgressMessage;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers of one session that wait for the history: statements with old rows, and all answers after them, because a client expects
 * them in order. Other sessions do not wait. The history reads one statement of a session at a time.
 *
 * <p>Owned by the service's thread. Allocates only while a statement waits.
 */
final class HeldAnswers implements MessageSender {
    private static final Logger LOG = LoggerFactory.getLogger(HeldAnswers.class);

    private final Session session;
    private final BiConsumer<ResultBatch, ResultHandler> oldRows;
    private final int mostBytes;
    private final Queue<Held> held = new ArrayDeque<>();
    private RowAnswers rows;
    private long heldBytes;

    /** Receiver of complete answers. */
    interface Session extends MessageSender {
        /** True for a direct client of the leader. A member adds old rows itself, and a follower sends no answers. */
        boolean wantsOldRows();

        /** Gives the session up, because it will miss an answer. */
        void lose();
    }

    /** Answer that waits, and the attempt to send it. */
    private record Held(int bytes, BooleanSupplier send) {}

    HeldAnswers(final Session session, final BiConsumer<ResultBatch, ResultHandler> oldRows, final int mostBytes) {
        this.session = session;
        this.oldRows = oldRows;
        this.mostBytes = mostBytes;
    }

    @Override
    public long principal() {
        return session.principal();
    }

    @Override
    public boolean wantsAnswers() {
        return session.wantsAnswers();
    }

    @Override
    public boolean completes(final ResultBatch results, final long correlationId, final long firstSequence) {
        final boolean isWanted = session.wantsOldRows();
        if (isWanted) {
            hold(results.frames().bytes() + results.rowCount() * RowMemory.ROW_BYTES,
                new Statement(results.copy(), correlationId, firstSequence)::send);
        }
        return isWanted;
    }

    @Override
    public void onAnswer(final DirectBuffer buffer, final int offset, final int length) {
        if (held.isEmpty()) {
            session.onAnswer(buffer, offset, length);
            return;
        }
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
        copy.putBytes(0, buffer, offset, length);
        hold(length, () -> {
            session.onAnswer(copy, 0, length);
            return true;
        });
    }

    private void hold(final int bytes, final BooleanSupplier send) {
        held.add(new Held(bytes, send));
        heldBytes += bytes;
        if (heldBytes > mostBytes) {
            session.lose();
            clear();
        }
    }

    boolean isEmpty() {
        return held.isEmpty();
    }

    /** Passes the oldest answer to the session if it is complete. Returns whether it was. */
    boolean sendNext() {
        final boolean isSent = !held.isEmpty() && held.peek().send.getAsBoolean();
        if (isSent) {
            heldBytes -= held.remove().bytes;
        }
        return isSent;
    }

    void clear() {
        held.clear();
        heldBytes = 0;
    }

    /** Results of a message, which a thread of the history completes. */
    private final class Statement implements ResultHandler {
        private final ResultBatch fromMemory;
        private final long correlationId;
        private final long firstSequence;
        private boolean isAsked;
        private volatile ResultBatch whole;

        Statement(final ResultBatch fromMemory, final long correlationId, final long firstSequence) {
            this.fromMemory = fromMemory;
            this.correlationId = correlationId;
            this.firstSequence = firstSequence;
        }

        boolean send() {
            if (!isAsked) {
                isAsked = true;
                oldRows.accept(fromMemory, this);
            }
            final ResultBatch results = whole;
            if (results == null) {
                return false;
            }
            rows = rows == null ? new RowAnswers() : rows;
            rows.answer(results, correlationId, firstSequence, session);
            final UnsafeBuffer answer = new UnsafeBuffer(new byte[EgressMessage.bytes(results.count())]);
            results.frames().copyTo(answer, EgressMessage.HEADER_BYTES);
            session.onAnswer(answer, 0,
                EgressMessage.putFramesHeader(answer, 0, EgressMessage.RESULTS, correlationId, results.count(), firstSequence));
            return true;
        }

        @Override
        public void onResults(final ResultBatch results) {
            whole = results.copy();
        }

        /** The message can have payments too, so it is answered in any case. */
        @Override
        public void onUnknown(final Throwable cause) {
            LOG.warn("A statement is answered with truncated_at, because its old rows cannot be read: {}", cause.getMessage());
            PastStatements.markLost(fromMemory);
            whole = fromMemory;
        }
    }
}
