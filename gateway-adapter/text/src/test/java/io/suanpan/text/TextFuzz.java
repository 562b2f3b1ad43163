package io.suanpan.text;

import io.suanpan.engine.check.BatchCheck;
import io.suanpan.engine.check.FrameCheck;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCodec;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.ReferenceFrames;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Fuzz target for the parser. Any bytes are refused with one line and leave nothing behind, or they are well-formed
 * commands that can be read back from their own text. The fuzzer chooses the bytes; every exception is a finding.
 */
public final class TextFuzz {
    private static final CommandParser PARSER = new CommandParser(true);
    private static final CommandBatch BATCH = new CommandBatch(512);
    private static final JsonBytes TEXT = new JsonBytes(64);

    private TextFuzz() {}

    /**
     * Checks one input.
     *
     * @param input any bytes
     */
    public static void fuzzerTestOneInput(final byte[] input) {
        try {
            final TextLine line = PARSER.parse(input, 0, input.length, BATCH);
            final List<Command> commands = commands(BATCH);
            if (line.kind() == TextLine.Kind.OBJECT && commands.size() != line.payments().getOrDefault(0, 1)) {
                throw new AssertionError("an object became " + commands.size() + " commands");
            }
            if (!commands.equals(readBack(commands.size()))) {
                throw new AssertionError("reads back as " + commands(BATCH) + " from " + commands);
            }
        } catch (final TextFault fault) {
            if (BATCH.count() != 0 || fault.getMessage().lines().count() != 1) {
                throw new AssertionError("refused, and leaves " + BATCH.count() + " commands", fault);
            }
        }
    }

    /** Commands of a batch that the engine must accept. Calls on orders have their terms. */
    static List<Command> commands(final CommandBatch batch) {
        final UnsafeBuffer buffer = batch.buffer();
        if (batch.count() > 0 && !BatchCheck.fit(buffer, 0, batch.count() << CommandFrame.SHIFT, batch.references())) {
            throw new AssertionError("extensions that the engine refuses");
        }
        final List<Command> commands = new ArrayList<>();
        for (int i = 0; i < batch.count(); i++) {
            final int offset = i << CommandFrame.SHIFT;
            if (FrameCheck.fault(buffer, offset, CommandFrame.BYTES) != null) {
                throw new AssertionError("a frame that the engine refuses: " + FrameCheck.fault(buffer, offset, CommandFrame.BYTES));
            }
            if (Extension.of(buffer, offset) == null) {
                commands.add(Command.decode(buffer, offset));
            } else if (Extension.ORDER_NUMBER.isAt(buffer, offset)
                || commands.get(i - ReferenceFrames.distance(buffer, offset)).operation() == Operation.FIND_ORDER) {
                commands.set(i - ReferenceFrames.distance(buffer, offset),
                    OrderCodec.decode(new FrameWindow(CommandFrame.BYTES).wrap(buffer, batch.count()), i));
            }
        }
        return commands;
    }

    private static List<Command> readBack(final int count) {
        TEXT.clear().startArray();
        for (int i = 0; i < count; i++) {
            CommandWriter.write(BATCH, i, TEXT);
        }
        TEXT.endArray();
        try {
            PARSER.parse(TEXT.bytes(), 0, TEXT.length(), BATCH);
            return commands(BATCH);
        } catch (final TextFault fault) {
            throw new AssertionError("its own text is refused", fault);
        }
    }
}
