package io.suanpan.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.suanpan.access.Admission;
import io.suanpan.access.Response;
import io.suanpan.engine.Node;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Answer to one request, from its submission until it is written. The connection's event loop owns it, except while the
 * engine has the request: then the engine's thread copies the results. Connections use their replies again.
 */
final class Reply extends Response implements ChannelFutureListener {
    private final ClientHandler connection;
    private final Admission admission;
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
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
    /** Bytes that were reserved after the request had left its event loop. */
    long moreBytes;
    long receivedNs;

    Reply(final ClientHandler connection, final Node node, final Admission admission) {
        super(node);
        this.connection = connection;
        this.admission = admission;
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
        expect(requestNumber, 0);
        commands = count;
        bytes = taken;
        moreBytes = 0;
        length = 0;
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
    protected boolean takeMore(final long more) {
        moreBytes = admission.take(more) ? more : 0;
        return moreBytes > 0;
    }

    @Override
    protected UnsafeBuffer memory(final int size, final boolean isPlain) {
        if (isPlain && size == length) {
            view.wrap(slab.memory, offset, size);
            return view;
        }
        own = own == null ? connection.allocator().directBuffer(size) : own.clear().ensureWritable(size);
        final ByteBuffer memory = own.writerIndex(size).internalNioBuffer(0, size);
        return new UnsafeBuffer(memory, memory.position(), size);
    }

    @Override
    protected void send() {
        connection.answer(this);
    }

    /** Takes a finished refusal as its answer. */
    Reply with(final ByteBuf refusal) {
        own = refusal;
        return this;
    }

    /** Called when the answer has left, or when its connection has ended. */
    @Override
    public void operationComplete(final ChannelFuture written) {
        connection.onWritten(this);
    }
}
