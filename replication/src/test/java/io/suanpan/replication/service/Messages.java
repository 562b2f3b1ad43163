package io.suanpan.replication.service;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.journal.entry.PackedFrames;
import io.suanpan.replication.wire.IngressMessage;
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
        final UnsafeBuffer frames = new UnsafeBuffer(plain, IngressMessage.HEADER_BYTES, message.count() * CommandFrame.BYTES);
        final UnsafeBuffer target = new UnsafeBuffer(new byte[plain.capacity()]);
        return new UnsafeBuffer(target, 0, IngressMessage.putPacked(target, message.correlationId(),
            new FrameWindow(CommandFrame.BYTES).wrap(frames, message.count()), new PackedFrames(message.count())));
    }

    private static CommandBatch batch(final List<Command> commands) {
        final CommandBatch batch = new CommandBatch(Math.min(CommandBatch.MAX_COMMANDS, 2 * commands.size()));
        commands.forEach(command -> command.encode(batch));
        for (int i = 0; i < commands.size(); i++) {
            if (!commands.get(i).merchantReference().isEmpty()) {
                batch.reference(i, commands.get(i).merchantReference());
            }
        }
        return batch;
    }

    static UnsafeBuffer checkpoint(final long correlationId, final long sequence, final long digest) {
        return of(correlationId, Command.of(Operation.CHECKPOINT).id(new Id128(digest, sequence)).build());
    }
}
