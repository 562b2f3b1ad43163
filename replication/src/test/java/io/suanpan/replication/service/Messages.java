package io.suanpan.replication.service;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.state.Lineage;
import io.suanpan.journal.entry.PackedFrames;
import io.suanpan.replication.wire.IngressMessage;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Creates messages as clients do. */
final class Messages {
    private Messages() {}

    /** One message of one batch. */
    static UnsafeBuffer of(final long correlationId, final Command... commands) {
        return of(correlationId, List.of(List.of(commands)));
    }

    /** One message of several batches. */
    static UnsafeBuffer of(final long correlationId, final List<List<Command>> batches) {
        final List<CommandBatch> encoded = batches.stream().map(Messages::batch).toList();
        final int count = encoded.stream().mapToInt(CommandBatch::count).sum();
        final UnsafeBuffer message = new UnsafeBuffer(new byte[IngressMessage.bytes(count)]);
        IngressMessage.putCommandsHeader(message, 0, correlationId, count);
        int offset = IngressMessage.HEADER_BYTES;
        for (final CommandBatch batch : encoded) {
            CommandFrame.control(batch.buffer(), (batch.count() - 1) * CommandFrame.BYTES, CommandFrame.END_OF_BATCH);
            message.putBytes(offset, batch.buffer(), 0, batch.count() * CommandFrame.BYTES);
            offset += batch.count() * CommandFrame.BYTES;
        }
        return message;
    }

    /** The same message, packed. */
    static UnsafeBuffer packed(final UnsafeBuffer plain) {
        final IngressMessage message = new IngressMessage().wrap(plain, 0, plain.capacity());
        final UnsafeBuffer target = new UnsafeBuffer(new byte[plain.capacity()]);
        return new UnsafeBuffer(target, 0, IngressMessage.putPacked(target, message.correlationId(), frames(plain),
            new PackedFrames(message.count())));
    }

    /** The same message, as one of reads that take no sequence. */
    static UnsafeBuffer reads(final UnsafeBuffer plain) {
        final IngressMessage message = new IngressMessage().wrap(plain, 0, plain.capacity());
        final UnsafeBuffer target = new UnsafeBuffer(new byte[plain.capacity()]);
        return new UnsafeBuffer(target, 0, IngressMessage.putReads(target, message.correlationId(), frames(plain),
            new PackedFrames(message.count())));
    }

    /** The same message as a member of format 3 sends it, with the findings that no history knows any of its order numbers. */
    static UnsafeBuffer found(final UnsafeBuffer plain, final Lineage books) {
        final UnsafeBuffer packed = packed(plain);
        final ByteBuffer target = ByteBuffer.wrap(packed.byteArray()).order(ByteOrder.LITTLE_ENDIAN).position(packed.capacity());
        final FrameWindow frames = frames(plain);
        int count = 0;
        for (int i = 0; i < frames.count(); i++) {
            if (CommandFrame.operation(frames.buffer(), frames.offset(i)) == Operation.REFERENCE.number()) {
                target.putInt(3).putInt(20, ++count);
            }
        }
        if (count > 0) {
            target.putLong(Long.MAX_VALUE).putLong(books.identity() ^ books.epoch());
        }
        return new UnsafeBuffer(packed.byteArray(), 0, target.position());
    }

    private static FrameWindow frames(final UnsafeBuffer plain) {
        final int bytes = plain.capacity() - IngressMessage.HEADER_BYTES;
        return new FrameWindow(CommandFrame.BYTES).wrap(new UnsafeBuffer(plain, IngressMessage.HEADER_BYTES, bytes),
            bytes / CommandFrame.BYTES);
    }

    private static CommandBatch batch(final List<Command> commands) {
        final CommandBatch batch = CommandBatch.onHeap(commands.stream().mapToInt(command -> 3 + Fee.lines(command.fees())).sum());
        commands.forEach(command -> command.encode(batch));
        return batch.references(commands);
    }

    static UnsafeBuffer checkpoint(final long correlationId, final long sequence, final long digest) {
        return of(correlationId, Command.of(Operation.CHECKPOINT).id(new Id128(digest, sequence)).build());
    }
}
