package io.suanpan.tcp;

import io.netty.buffer.ByteBuf;
import io.suanpan.access.AccessKey;
import io.suanpan.access.Admission;
import io.suanpan.access.Entrance;
import io.suanpan.access.Protocol;
import io.suanpan.access.Wire;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.RowMemory;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Complete requests of one connection: checks key and limits, and passes each on or refuses it. Its event loop only. */
final class Requests {
    private final ClientHandler connection;
    private final Service service;
    private final Admission admission;
    private final OpenRequests open;
    private final Entrance entrance;
    private final UnsafeBuffer frames = new UnsafeBuffer(0, 0);
    private long number;
    private int options;

    Requests(final ClientHandler connection, final Service service, final OpenRequests open) {
        this.connection = connection;
        this.service = service;
        this.admission = service.admission;
        this.open = open;
        this.entrance = Entrance.inOrder(service.node);
    }

    /**
     * Runs the request at the start of the input, and removes it.
     *
     * @param taken bytes that were reserved for it
     */
    void run(final AccessKey key, final ByteBuf received, final long taken) {
        final int start = received.readerIndex();
        final int length = received.getIntLE(start);
        final int count = received.getUnsignedShortLE(start + Wire.STATUS_OFFSET);
        number = received.getLongLE(start + Wire.NUMBER_OFFSET);
        options = received.getUnsignedShortLE(start + Wire.OPTIONS_OFFSET);
        final long minSequence = has(Wire.LOCAL) ? received.getLongLE(start + Wire.HEADER_BYTES) : 0;
        final CommandBatch batch = service.batch();
        final ByteBuffer memory = received.internalNioBuffer(start, length);
        frames.wrap(memory, memory.position() + length - (count << CommandFrame.SHIFT), count << CommandFrame.SHIFT);
        batch.addAll(frames, 0, count);
        received.skipBytes(length);
        if (has(Protocol.QUESTIONS)) {
            service.protocol.answerQuestion(batch, options, key, open.begin(number, 0, taken));
            return;
        }
        final Protocol.Denial denial = service.protocol.check(batch, options, key);
        if (denial != null) {
            refuse(denial.status(), denial.text());
        }
        final Reply reply = denial == null ? admit(batch, taken) : null;
        if (reply == null) {
            admission.giveBack(taken);
        } else if (has(Wire.LOCAL)) {
            service.protocol.answerLocally(batch, options, key, minSequence, reply);
        } else {
            entrance.send(batch, open.reserve(reply, batch.count() - batch.references(), received.readableBytes()));
        }
    }

    private boolean has(final int option) {
        return (options & option) != 0;
    }

    /** Counts a request against the limits, and begins its answer; null = it was refused. */
    private Reply admit(final CommandBatch batch, final long taken) {
        final long rows = has(Wire.SEARCH) ? 0 : batch.mostRows();
        final long more = rows * RowMemory.ROW_BYTES + (has(Wire.REFERENCES) ? (rows + batch.count()) * Wire.REFERENCE_BYTES : 0);
        if (more > 0 && !admission.take(more)) {
            refuse(Wire.OVERLOADED, "the node has no memory for so many rows");
            return null;
        }
        if (!admission.enter(batch.count())) {
            admission.giveBack(more);
            refuse(Wire.OVERLOADED, "too many commands wait for the engine");
            return null;
        }
        final Reply reply = open.begin(number, batch.count(), taken + more);
        reply.expect(number, options);
        return reply;
    }

    /** Answers that nothing of the request was applied. */
    private void refuse(final int status, final String text) {
        connection.refuse(status, number, text);
    }
}
