package io.suanpan.replication.service;

import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.sbe.MessageHeaderDecoder;
import io.suanpan.engine.sbe.PageResultDecoder;
import io.suanpan.engine.sbe.PageResultEncoder;
import io.suanpan.replication.wire.EgressMessage;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends the rows of a message's page reads before its results. Each page names its first row by its number among these
 * rows. The real place of a row in memory depends on earlier requests to this node, and must not be in the answer.
 *
 * <p>Owned by the thread that applies commands. Allocates nothing after construction.
 */
final class RowAnswers {
    private final RowMemory rows;
    private final UnsafeBuffer answer = new UnsafeBuffer(BufferUtil.allocateDirectAligned(EgressMessage.MAX_BYTES, Long.BYTES));
    private final PageResultDecoder page = new PageResultDecoder();
    private final PageResultEncoder pageEncoder = new PageResultEncoder();
    private long correlationId;
    private long firstSequence;
    private MessageSender caller;
    private int filled;

    RowAnswers(final RowMemory rows) {
        this.rows = rows;
    }

    void answer(
        final UnsafeBuffer results, final int count, final long messageCorrelationId, final long sequence, final MessageSender to) {
        correlationId = messageCorrelationId;
        firstSequence = sequence;
        caller = to;
        long number = 0;
        for (int i = 0; i < count; i++) {
            final int frame = i * ResultFrame.BYTES;
            if (ResultFrame.templateId(results, frame) == PageResultDecoder.TEMPLATE_ID) {
                number += add(results, frame + MessageHeaderDecoder.ENCODED_LENGTH, number);
            }
        }
        if (filled > 0) {
            send();
        }
        caller = null;
    }

    private int add(final UnsafeBuffer results, final int body, final long number) {
        page.wrap(results, body, PageResultDecoder.BLOCK_LENGTH, PageResultDecoder.SCHEMA_VERSION);
        final long first = page.rowPosition();
        final int count = page.rowCount();
        for (int row = 0; row < count; row++) {
            answer.putBytes(EgressMessage.bytesOfRows(filled), rows.buffer(), rows.offset(first + row), RowMemory.ROW_BYTES);
            filled++;
            if (filled == EgressMessage.MAX_ROWS) {
                send();
            }
        }
        pageEncoder.wrap(results, body).rowPosition(number);
        return count;
    }

    private void send() {
        caller.onAnswer(answer, 0, EgressMessage.putFramesHeader(
            answer, 0, EgressMessage.ROWS, correlationId, filled, firstSequence));
        filled = 0;
    }
}
