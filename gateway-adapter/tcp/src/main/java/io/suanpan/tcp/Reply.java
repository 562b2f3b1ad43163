package io.suanpan.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.ring.ResultHandler;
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

    private final ClientHandler connection;
    private long number;
    /** Place for results without rows; null = there is none. */
    private AnswerSlab slab;
    private int offset;
    private int length;
    /** Refusal, or results with rows; null = the answer is in the slab. */
    private ByteBuf own;
    /** Next reply that is ready, or that leaves in the same buffer. */
    Reply next;
    int commands;
    long bytes;
    long receivedNs;

    Reply(final ClientHandler connection) {
        this.connection = connection;
    }

    /**
     * Begins the answer to another request.
     *
     * @param requestNumber number that the client gave the request
     * @param count         command frames of the request
     * @param taken         bytes that the request has reserved
     */
    Reply begin(final long requestNumber, final int count, final long taken) {
        next = null;
        number = requestNumber;
        commands = count;
        bytes = taken;
        return this;
    }

    /** Reserves the place for the results. */
    Reply reserve(final AnswerSlab in, final int answerBytes) {
        slab = in;
        offset = in.reserve(answerBytes);
        length = answerBytes;
        return this;
    }

    /**
     * Keeps those of the next replies whose answers follow this one in its slab. They leave together.
     *
     * @return the first of the other replies; null = none
     */
    Reply gather() {
        Reply last = this;
        while (own == null && last.next != null && last.next.follows(last)) {
            last = last.next;
        }
        final Reply rest = last.next;
        last.next = null;
        length = last.offset + last.length - offset;
        return rest;
    }

    private boolean follows(final Reply before) {
        return own == null && slab == before.slab && offset == before.offset + before.length;
    }

    /** The answer, with those that it has gathered. The caller must write or release it. */
    ByteBuf take() {
        final ByteBuf taken = own != null ? own : slab.slice(offset, length);
        own = null;
        for (Reply each = this; each != null && each.slab != null; each = each.next) {
            each.slab.release();
            each.slab = null;
        }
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
        connection.answer(this);
    }

    @Override
    public void onUnknown(final Throwable cause) {
        refuse(Wire.UNKNOWN, "the node stopped before it answered");
    }

    private void write(final ResultBatch results) {
        final int needed = Wire.answerBytes(results.count(), results.rowCount());
        if (needed == length) {
            write(results, slab.memory, offset, needed);
            return;
        }
        final ByteBuffer memory = allocate(needed).writerIndex(needed).internalNioBuffer(0, needed);
        write(results, new UnsafeBuffer(memory, memory.position(), needed), 0, needed);
    }

    private void write(final ResultBatch results, final UnsafeBuffer target, final int start, final int needed) {
        Wire.putHeader(target, start, needed, results.count(), number);
        results.frames().copyTo(target, start + Wire.HEADER_BYTES);
        if (results.rowCount() > 0) {
            writeRows(results, target, start + Wire.HEADER_BYTES);
        }
    }

    private static void writeRows(final ResultBatch results, final UnsafeBuffer target, final int first) {
        final int count = results.count();
        int row = 0;
        for (int i = 0; i < count; i++) {
            if (results.hasRows(i)) {
                ResultFrame.rowPosition(target, first + i * ResultFrame.BYTES, row);
                results.copyRows(i, target, first + count * ResultFrame.BYTES + row * RowMemory.ROW_BYTES);
                row += results.rows(i).count();
            }
        }
    }

    /** Answers without results. */
    void refuse(final int status, final String text) {
        Wire.writeRefusal(allocate(Wire.HEADER_BYTES + text.length()), status, number, text);
        connection.answer(this);
    }

    /** Takes a finished refusal as its answer. */
    Reply with(final ByteBuf refusal) {
        own = refusal;
        return this;
    }

    private ByteBuf allocate(final int size) {
        own = own == null ? connection.allocator().directBuffer(size) : own.clear();
        return own;
    }

    /** Called when the answer has left, or when its connection has ended. */
    @Override
    public void operationComplete(final ChannelFuture written) {
        connection.onWritten(this);
    }
}
