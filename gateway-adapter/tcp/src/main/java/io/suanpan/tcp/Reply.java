package io.suanpan.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.suanpan.access.Admission;
import io.suanpan.access.Entrance;
import io.suanpan.engine.Node;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.host.Resend;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.sbe.TransferResultDecoder;
import io.suanpan.engine.wire.OrderFrames;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answer to one request, from its submission until it is written. The connection's event loop owns it, except while the
 * engine has the request: then the engine's thread copies the results. Connections use their replies again.
 */
final class Reply implements Entrance.Caller, ChannelFutureListener {
    private static final Logger LOG = LoggerFactory.getLogger(Reply.class);
    private static final byte[] NO_TEXTS = {};

    private final ClientHandler connection;
    private final Node node;
    private long number;
    /** Place for results without rows; null = there is none. */
    private AnswerSlab slab;
    private int offset;
    private int length;
    /** Refusal, or results with rows; null = the answer is in the slab. */
    private ByteBuf own;
    /** Node whose references the answer shows; null = it shows none. */
    private Node references;
    /** Next reply that is ready, or that leaves in the same buffer. */
    Reply next;
    int commands;
    long bytes;
    /** Bytes that were reserved after the request had left its event loop. */
    long moreBytes;
    long receivedNs;

    Reply(final ClientHandler connection, final Node node) {
        this.connection = connection;
        this.node = node;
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
        moreBytes = 0;
        length = 0;
        return this;
    }

    /** Lets the answer show the references that a node has; null = none. */
    Reply references(final Node value) {
        references = value;
        return this;
    }

    /** Reserves more memory for the answer. False = there is none. */
    boolean takeMore(final Admission admission, final long more) {
        moreBytes = admission.take(more) ? more : 0;
        return moreBytes > 0;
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
        if (references == null) {
            answer(results);
            return;
        }
        final ResultBatch copy = results.copy();
        if (!references.host().reader().runLong(() -> answer(copy))) {
            onUnknown(null);
        }
    }

    private void answer(final ResultBatch results) {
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

    @Override
    public void onRefused(final Submission reason, final CommandBatch batch) {
        switch (reason) {
            case OVERLOADED -> refuse(Wire.OVERLOADED, "the node has too many open commands or reads");
            case STOPPED -> refuse(Wire.STOPPED, "the node shuts down or has failed");
            case READ_ONLY -> refuse(Wire.READ_ONLY,
                node.host().lineage().isClosed() ? Resend.CLOSED : "the node is read-only, because a disk is almost full");
            case ACCEPTED, MALFORMED -> {
                if (node.mayHaveOldRules() && node.host().refusal(batch) != null) {
                    refuse(Wire.NOT_LEADER, Node.REPLAYING);
                } else {
                    refuse(Wire.BAD_INPUT, Faults.text(batch, node));
                }
            }
        }
    }

    private void write(final ResultBatch results) {
        final byte[] texts = references == null ? NO_TEXTS : texts(results);
        final int needed = Wire.answerBytes(results.count(), results.rowCount()) + texts.length;
        if (needed == length && references == null) {
            write(results, slab.memory, offset, needed);
            return;
        }
        final ByteBuffer memory = allocate(needed).writerIndex(needed).internalNioBuffer(0, needed);
        write(results, new UnsafeBuffer(memory, memory.position(), needed), 0, needed);
        own.setBytes(needed - texts.length, texts);
    }

    /** References of all results, and then of all rows, each behind its length. Reads the disk. */
    private byte[] texts(final ResultBatch results) {
        final ByteArrayOutputStream texts = new ByteArrayOutputStream();
        for (int i = 0; i < results.count(); i++) {
            add(results.templateId(i) == TransferResultDecoder.TEMPLATE_ID ? results.transfer(i) : null, texts);
        }
        for (int i = 0; i < results.count(); i++) {
            for (int row = 0; results.isPage(i) && row < results.page(i).rowCount(); row++) {
                add(results.page(i).operation() == Operation.TRIAL_BALANCE.number() ? null : results.rows(i).transfer(row), texts);
            }
        }
        addScopes(results, texts);
        return texts.toByteArray();
    }

    /**
     * If a result has a scope: an empty reference for each row that is in no page, the scopes of all results, and those of the pages' rows.
     */
    private static void addScopes(final ResultBatch results, final ByteArrayOutputStream texts) {
        final ByteArrayOutputStream scopes = new ByteArrayOutputStream();
        int otherRows = results.rowCount();
        boolean hasScopes = false;
        for (int i = 0; i < results.count(); i++) {
            hasScopes |= addScope(results.templateId(i) == TransferResultDecoder.TEMPLATE_ID ? results.transfer(i) : null, scopes);
            otherRows -= results.isPage(i) ? results.page(i).rowCount() : 0;
        }
        for (int i = 0; i < results.count(); i++) {
            final boolean isStatement = results.isPage(i) && results.page(i).operation() == Operation.ACCOUNT_TRANSFERS.number();
            for (int row = 0; results.isPage(i) && row < results.page(i).rowCount(); row++) {
                hasScopes |= addScope(isStatement ? results.rows(i).transfer(row) : null, scopes);
            }
        }
        if (hasScopes) {
            texts.writeBytes(new byte[otherRows]);
            texts.writeBytes(scopes.toByteArray());
        }
    }

    /** Returns true if the record has a scope. */
    private static boolean addScope(final TransferResultDecoder record, final ByteArrayOutputStream scopes) {
        final boolean mayHaveOne = record != null && OrderFrames.hasScope(OrderFrames.step(record));
        final byte[] scope = mayHaveOne ? OrderFrames.scope(record).getBytes(StandardCharsets.UTF_8) : NO_TEXTS;
        scopes.write(scope.length);
        scopes.writeBytes(scope);
        return scope.length > 0;
    }

    private void add(final TransferResultDecoder transfer, final ByteArrayOutputStream texts) {
        final String reference = transfer == null || (transfer.flags() & TransferFlags.HAS_REFERENCE) == 0 ? null
            : references.reference(transfer.recordTimestamp());
        final byte[] text = reference == null ? NO_TEXTS : reference.getBytes(StandardCharsets.UTF_8);
        texts.write(text.length);
        texts.writeBytes(text);
    }

    private void write(final ResultBatch results, final UnsafeBuffer target, final int start, final int needed) {
        Wire.putHeader(target, start, needed, results.count(), number);
        results.frames().copyTo(target, start + Wire.HEADER_BYTES);
        if (results.rowCount() > 0) {
            writeRows(results, target, start + Wire.HEADER_BYTES);
        }
        for (int i = 0; i < results.count(); i++) {
            OrderFrames.clearScope(target, start + Wire.answerBytes(i, 0));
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
        for (int i = 0; i < row; i++) {
            OrderFrames.clearScope(target, first + count * ResultFrame.BYTES + i * RowMemory.ROW_BYTES);
        }
    }

    /** Answers without results. */
    void refuse(final int status, final String text) {
        Wire.writeRefusal(allocate(Wire.HEADER_BYTES + text.length()), status, number, text);
        connection.answer(this);
    }

    /** Answers with a number of results, given as all bytes behind the header. */
    void answer(final int count, final byte[] body) {
        allocate(Wire.HEADER_BYTES + body.length).writeIntLE(Wire.HEADER_BYTES + body.length).writeShortLE(Wire.RESULTS).writeShortLE(count)
            .writeLongLE(number).writeBytes(body);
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
