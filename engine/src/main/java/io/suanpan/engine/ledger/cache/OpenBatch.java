package io.suanpan.engine.ledger.cache;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.BookSizes;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.ReferenceFrames;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Batch of the command that is being applied: finds the frames that belong to the command, and counts the legs of the batch. It looks
 * through an entry only as far as a rule or the {@link Lookahead} asks, so plain transfers cost nothing.
 */
public final class OpenBatch {
    public static final int NONE = -1;

    private static final int REFERENCE = Operation.REFERENCE.number();
    /** Mask for the places of two whole batches, and of a group of the lookahead between them. */
    private static final int PLACES = 4 * Integer.highestOneBit(2 * CommandBatch.MAX_COMMANDS) - 1;

    // For each frame: the distance to its reference, to its first detail, and to the end of its batch; 0 = none.
    private final short[] references = new short[PLACES + 1];
    private final short[] details = new short[PLACES + 1];
    private final short[] ends = new short[PLACES + 1];
    private FrameWindow commands;
    private long firstSequence;
    /** Index behind the last batch that was looked through. */
    private int seen;
    /** Index behind the batch whose legs are counted. */
    private int counted;
    private int legs;

    /** Sets the entry that is applied now. */
    public void startEntry(final FrameWindow entry) {
        commands = entry;
        firstSequence = CommandFrame.sequence(entry.buffer(), entry.offset(0));
        seen = 0;
        counted = 0;
    }

    /** The entry that is applied now. */
    public FrameWindow entry() {
        return commands;
    }

    /** Index in the entry behind the last frame of a command's batch. */
    public int end(final int command) {
        return follow(ends, index(command));
    }

    /** Index in the entry of a command's reference, or {@link #NONE}. Of an {@code entry}, only the first leg has one. */
    public int reference(final int command) {
        return follow(references, index(command));
    }

    /** Offset of the first detail of a command, or {@link #NONE}. */
    public int detail(final int command) {
        final int index = follow(details, index(command));
        return index == NONE ? NONE : commands.offset(index);
    }

    /** Index in the entry of the number of a call on an order. */
    public int orderNumber(final int command) {
        return follow(details, index(command));
    }

    /** Offset of the frame after another one in the same batch, or {@link #NONE}. */
    public int next(final int frame) {
        return isLast(frame) ? NONE : commands.offset(index(frame) + 1);
    }

    /** Offset of the command that is linked to another one, or {@link #NONE}. */
    public int linkedTo(final int command) {
        final int index = index(command);
        final int before = index == 0 ? NONE : commands.offset(index - 1);
        return before != NONE && !isLast(before) && (CommandFrame.flags(commands.buffer(), before) & TransferFlags.LINKED) != 0
            ? before : NONE;
    }

    /** Counts the further legs of a command, if its batch has room for them. */
    public boolean take(final int command, final int further) {
        final int end = end(command);
        if (end != counted) {
            counted = end;
            legs = 0;
        }
        if (legs + further > BookSizes.MOST_LEGS) {
            return false;
        }
        legs += further;
        return true;
    }

    /** Index of a frame in the entry. */
    public int index(final int frame) {
        return (int) (CommandFrame.sequence(commands.buffer(), frame) - firstSequence);
    }

    /** Index of the order number or the reference of the command at an index, or {@link #NONE}. */
    int number(final int index, final boolean isCall) {
        return follow(isCall ? details : references, index);
    }

    private int follow(final short[] distances, final int index) {
        while (seen <= index) {
            lookThroughNext();
        }
        final int distance = distances[index & PLACES];
        return distance == 0 ? NONE : index + distance;
    }

    private void lookThroughNext() {
        final UnsafeBuffer buffer = commands.buffer();
        final int first = seen;
        int frame;
        do {
            frame = commands.offset(seen);
            references[seen & PLACES] = 0;
            details[seen & PLACES] = 0;
            if (CommandFrame.operation(buffer, frame) == REFERENCE) {
                note(Extension.REFERENCE.isAt(buffer, frame) ? references : details, ReferenceFrames.distance(buffer, frame));
            }
            seen++;
        } while (seen < commands.count() && !isLast(frame));
        for (int i = first; i < seen; i++) {
            ends[i & PLACES] = (short) (seen - i);
        }
    }

    private void note(final short[] distances, final int distance) {
        if (distances[(seen - distance) & PLACES] == 0) {
            distances[(seen - distance) & PLACES] = (short) distance;
        }
    }

    private boolean isLast(final int frame) {
        return (CommandFrame.control(commands.buffer(), frame) & CommandFrame.END_OF_BATCH) != 0;
    }
}
