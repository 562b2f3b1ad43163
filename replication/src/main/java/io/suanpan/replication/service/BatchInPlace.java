package io.suanpan.replication.service;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.ResultFrame;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Applies a batch of a message behind one more command, without copying the batch or its results. That command borrows the frame and the
 * result before the batch. One thread; allocates nothing after construction.
 */
final class BatchInPlace {
    /** Results of the message, with one spare frame before the first. */
    private final UnsafeBuffer results;

    private final FrameWindow commandWindow = new FrameWindow(CommandFrame.BYTES);
    private final FrameWindow resultWindow = new FrameWindow(ResultFrame.BYTES);
    private final byte[] borrowedCommand = new byte[CommandFrame.BYTES];
    private final byte[] borrowedResult = new byte[ResultFrame.BYTES];

    BatchInPlace(final UnsafeBuffer results) {
        this.results = results;
    }

    /**
     * Applies the frames between two indexes of the message as one entry.
     *
     * @param commands    frames of the message, with one spare frame before the first
     * @param before      begins with the command that comes first
     * @param answeredEnd index of the first reference that needs no result
     */
    void apply(final UnsafeBuffer commands, final UnsafeBuffer before, final int first, final int answeredEnd, final int end,
        final OldRecords.EntryHandler handler) {
        commandWindow.wrap(commands, end + 1).skip(first);
        resultWindow.wrap(results, answeredEnd + 1).skip(first);
        commands.getBytes(commandWindow.offset(0), borrowedCommand);
        results.getBytes(resultWindow.offset(0), borrowedResult);
        commands.putBytes(commandWindow.offset(0), before, 0, CommandFrame.BYTES);
        handler.apply(commandWindow, resultWindow);
        commands.putBytes(commandWindow.offset(0), borrowedCommand);
        results.putBytes(resultWindow.offset(0), borrowedResult);
    }
}
