package io.suanpan.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.PageResultEncoder;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answer to one request, from its submission until it is written. The connection's event loop owns it, except while the
 * engine has the request: then the engine's thread copies the results. Connections use their replies again.
 */
final class Reply implements ResultHandler, ChannelFutureListener {
    private static final Logger LOG = LoggerFactory.getLogger(Reply.class);
    private static final int GATHERED_BYTES = 16_384;

    private final ClientHandler connection;
    private final TcpLimits admission;
    private final UnsafeBuffer target = new UnsafeBuffer(0, 0);
    private ByteBuf answer;
    private long number;
    /** Next reply that is ready, or that leaves in the same buffer. */
    Reply next;
    int commands;
    long bytes;
    long receivedNs;

    Reply(final ClientHandler connection, final TcpLimits admission) {
        this.connection = connection;
        this.admission = admission;
    }

    /**
     * Begins the answer to another request.
     *
     * @param memory      buffer for the results without rows
     * @param requestNumber number that the client gave the request
     * @param count       command frames of the request
     * @param taken       bytes that the request has reserved
     */
    Reply begin(final ByteBuf memory, final long requestNumber, final int count, final long taken) {
        answer = memory;
        next = null;
        number = requestNumber;
        commands = count;
        bytes = taken;
        return this;
    }

    /**
     * Appends the answers of the next replies to this one, as far as they fit. Copying a short answer costs less than writing it.
     *
     * @return the first reply that did not fit; null = none
     */
    Reply gather() {
        Reply last = this;
        int more = 0;
        while (last.next != null && answer.readableBytes() + more + last.next.answer.readableBytes() <= GATHERED_BYTES) {
            last = last.next;
            more += last.answer.readableBytes();
        }
        final Reply rest = last.next;
        last.next = null;
        answer.ensureWritable(more);
        for (Reply each = next; each != null; each = each.next) {
            answer.writeBytes(each.answer);
            each.take().release();
        }
        return rest;
    }

    /** The whole answer. The caller must write or release it. */
    ByteBuf take() {
        final ByteBuf taken = answer;
        answer = null;
        return taken;
    }

    @Override
    public void onResults(final ResultBatch results) {
        try {
            write(results);
        } catch (final RuntimeException | OutOfMemoryError e) { // an exception would stop the engine
            LOG.warn("An answer cannot be written; the client must ask again", e);
            refuse(Wire.UNKNOWN, "the node could not write the answer");
            return;
        }
        passOn();
    }

    @Override
    public void onUnknown(final Throwable cause) {
        refuse(Wire.UNKNOWN, "the node stopped before it answered");
    }

    private void write(final ResultBatch results) {
        final int count = results.count();
        final int rows = results.rowCount();
        final int length = Wire.answerBytes(count, rows);
        answer.ensureWritable(length); // only rows need more than there is
        final ByteBuffer memory = answer.internalNioBuffer(0, length);
        target.wrap(memory, memory.position(), length);
        Wire.putHeader(target, length, count, number);
        results.frames().copyTo(target, Wire.HEADER_BYTES);
        if (rows > 0) {
            writeRows(results, count);
        }
        answer.writerIndex(length);
    }

    private void writeRows(final ResultBatch results, final int count) {
        final PageResultEncoder page = new PageResultEncoder();
        int row = 0;
        for (int i = 0; i < count; i++) {
            if (results.isPage(i)) {
                page.wrap(target, Wire.HEADER_BYTES + i * ResultFrame.BYTES + MessageHeaderEncoder.ENCODED_LENGTH).rowPosition(row);
                results.copyRows(i, target, Wire.HEADER_BYTES + count * ResultFrame.BYTES + row * RowMemory.ROW_BYTES);
                row += results.page(i).rowCount();
            }
        }
    }

    /** Answers without results. */
    void refuse(final int status, final String text) {
        Wire.writeRefusal(answer.clear(), status, number, text);
        passOn();
    }

    private void passOn() {
        admission.leave(commands);
        connection.answer(this);
    }

    /** Called when the answer has left, or when its connection has ended. */
    @Override
    public void operationComplete(final ChannelFuture written) {
        connection.onWritten(this);
    }
}
