package io.suanpan.replication.service;

import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowPage;
import io.suanpan.replication.wire.EgressMessage;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends the rows of a message's pages and legs before its results. Each result names its first row by its number among these
 * rows. The real place of a row in memory depends on earlier requests to this node, and must not be in the answer.
 *
 * <p>Owned by the thread that applies commands. Allocates nothing after construction.
 */
final class RowAnswers {
    private final UnsafeBuffer answer = new UnsafeBuffer(BufferUtil.allocateDirectAligned(EgressMessage.MAX_BYTES, Long.BYTES));
    private long correlationId;
    private long firstSequence;
    private MessageSender caller;
    private int kind;
    private int filled;

    void answer(final ResultBatch results, final long messageCorrelationId, final long sequence, final MessageSender to) {
        correlationId = messageCorrelationId;
        firstSequence = sequence;
        caller = to;
        sendAll(results, EgressMessage.LEGS, sendAll(results, EgressMessage.ROWS, 0));
        caller = null;
    }

    /** Sends the rows of one kind, numbered from a first one. Returns the next number. */
    private long sendAll(final ResultBatch results, final int rowKind, final long first) {
        kind = rowKind;
        long number = first;
        for (int i = 0; i < results.count(); i++) {
            if (results.hasRows(i) && results.isPage(i) == (kind == EgressMessage.ROWS)) {
                number += add(results, i, number);
            }
        }
        if (filled > 0) {
            send();
        }
        return number;
    }

    private int add(final ResultBatch results, final int index, final long number) {
        final RowPage rows = results.rows(index);
        for (int row = 0; row < rows.count(); row++) {
            rows.copy(row, answer, EgressMessage.bytesOfRows(filled));
            filled++;
            if (filled == EgressMessage.MAX_ROWS) {
                send();
            }
        }
        ResultFrame.rowPosition(results.frames().buffer(), results.frames().offset(index), number);
        return rows.count();
    }

    private void send() {
        caller.onAnswer(answer, 0, EgressMessage.putFramesHeader(
            answer, 0, kind, correlationId, filled, firstSequence));
        filled = 0;
    }
}
