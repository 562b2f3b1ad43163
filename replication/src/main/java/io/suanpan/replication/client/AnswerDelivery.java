package io.suanpan.replication.client;

import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.stages.Intake;
import io.suanpan.replication.wire.EgressMessage;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Matches answers with messages in flight. Each answer is compared with the oldest message in flight, split into the
 * batches of that message, and passed to their handlers. An answer to an older message belongs to a message that was
 * sent twice or given up, and is ignored. An answer to a younger message means that an answer before it was lost.
 *
 * <p><b>Messages that were sent twice.</b> Commands with an id answer {@code exists} the second time, with their first
 * outcome. Limits and freezes are set to the same value again. But a {@code day_cut} that answers
 * {@code book_date_must_advance}, or a control command whose chain is broken, is ambiguous: it was refused, or its
 * first sending was applied. If such a batch was sent twice, the client does not guess and answers it as unknown. The
 * caller can read the current state to find out.
 *
 * <p>Agent's thread only; allocates nothing but causes of unknown outcomes.
 */
final class AnswerDelivery {
    private static final int BOOK_DATE_MUST_ADVANCE = ResultCode.BOOK_DATE_MUST_ADVANCE.number();
    private static final int LINKED_EVENT_FAILED = ResultCode.LINKED_EVENT_FAILED.number();

    private final Intake intake;
    private final InFlight inFlight;
    private final ClusterClientStatus status;
    private final EgressMessage message = new EgressMessage();
    private final RowCollector collector;
    private final SeenState seen;
    private final UnsafeBuffer frames = new UnsafeBuffer(0, 0);
    private final ResultBatch results;

    AnswerDelivery(final Intake intake, final InFlight inFlight, final ClusterClientStatus status, final RowCollector collector,
        final SeenState seen) {
        this.seen = seen;
        this.intake = intake;
        this.inFlight = inFlight;
        this.status = status;
        this.collector = collector;
        this.results = new ResultBatch(collector.rows());
    }

    /** Handles a message of the cluster. Returns false if an earlier answer, or a part of this one, is missing. */
    boolean onMessage(final DirectBuffer buffer, final int offset, final int length) {
        message.wrap(buffer, offset, length);
        final long correlationId = message.isWellFormed() ? message.correlationId() : 0;
        if (correlationId < inFlight.oldest() || correlationId >= inFlight.next()) {
            return true;
        }
        if (message.kind() == EgressMessage.ROWS || message.kind() == EgressMessage.LEGS) {
            if (correlationId == inFlight.oldest()) {
                collector.onRows(message, buffer);
            }
            return true;
        }
        if (correlationId > inFlight.oldest()) {
            return false;
        }
        return message.kind() == EgressMessage.REFUSED ? onRefused(correlationId) : onResults(buffer, correlationId);
    }

    private boolean onRefused(final long correlationId) {
        giveUp(new RefusedException(message.refusal(), inFlight.is(correlationId, InFlight.RESENT)));
        return true;
    }

    private boolean onResults(final DirectBuffer buffer, final long correlationId) {
        final int count = inFlight.count(correlationId);
        final int answered = message.count();
        if (answered != count && answered != withoutReferences(inFlight.first(correlationId), count)) {
            return false;
        }
        frames.wrap(buffer, message.framesOffset(), answered * ResultFrame.BYTES);
        results.frames().wrap(frames, answered);
        final int rows = results.rowCount();
        if (!collector.isComplete(message, rows)) {
            return false;
        }
        if (rows > 0 && collector.isOverrun()) {
            giveUp(new DeadlineException("unknown: the answer has more rows than this client has memory for", true, null));
            return true;
        }
        if (inFlight.is(correlationId, InFlight.CONTROL) && inFlight.is(correlationId, InFlight.RESENT) && isAmbiguous(answered)) {
            giveUp(new DeadlineException(
                "unknown: the command was sent twice, and the second answer does not show the result of the first", true, null));
            return true;
        }
        seen.onResults(message.identity(), frames, answered);
        status.onAnswered(
            inFlight.is(correlationId, InFlight.READS) ? ResultFrame.sequence(frames, 0) : message.firstSequence() + count - 1,
            count);
        handOver(buffer, message.framesOffset(), inFlight.first(correlationId), count, answered == count);
        return true;
    }

    private int withoutReferences(final long first, final int count) {
        int commands = 0;
        for (long batch = first; batch < first + count; batch += intake.count(batch)) {
            commands += intake.results(batch);
        }
        return commands;
    }

    private boolean isAmbiguous(final int count) {
        for (int i = 0; i < count; i++) {
            final int offset = i * ResultFrame.BYTES;
            final int code = ResultFrame.resultCode(frames, offset);
            if (Operation.isOfOperators(ResultFrame.operation(frames, offset))
                && (code == BOOK_DATE_MUST_ADVANCE || code == LINKED_EVENT_FAILED)) {
                return true;
            }
        }
        return false;
    }

    private void handOver(final DirectBuffer buffer, final int offset, final long first, final int count, final boolean hasReferences) {
        int done = 0;
        int at = offset;
        while (done < count) {
            final int commands = intake.count(first + done);
            final int answered = intake.results(first + done);
            final ResultHandler handler = intake.take(first + done);
            frames.wrap(buffer, at, answered * ResultFrame.BYTES);
            at += (hasReferences ? commands : answered) * ResultFrame.BYTES;
            results.frames().wrap(frames, answered);
            done += commands;
            handler.onResults(results);
        }
        inFlight.remove();
        intake.free(first + count);
    }

    /**
     * Answers the remaining batches of the oldest message as unknown. Throws the exception of a handler only after
     * that.
     */
    void giveUp(final Throwable cause) {
        final long first = inFlight.first(inFlight.oldest());
        final int count = inFlight.count(inFlight.oldest());
        Throwable thrown = null;
        int done = 0;
        while (done < count) {
            final int commands = intake.count(first + done);
            final ResultHandler handler = intake.take(first + done);
            done += commands;
            if (handler != null) {
                ClusterClientStatus.add(status.unknown, commands);
                thrown = tell(handler, cause, thrown);
            }
        }
        inFlight.remove();
        intake.free(first + count);
        if (thrown != null) {
            LangUtil.rethrowUnchecked(thrown);
        }
    }

    private static Throwable tell(final ResultHandler handler, final Throwable cause, final Throwable thrown) {
        try {
            handler.onUnknown(cause);
        } catch (final Throwable e) { // also an Error: other batches still wait for their answers
            return thrown == null ? e : thrown;
        }
        return thrown;
    }
}
