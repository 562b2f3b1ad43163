package io.suanpan.engine.check;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.FeeLines;
import io.suanpan.engine.wire.ReferenceFrames;
import org.agrona.concurrent.UnsafeBuffer;

/** Checks that the {@link Extension}s of a batch fit its commands. Allocates nothing. */
public final class BatchCheck {
    private BatchCheck() {}

    /**
     * Whether the references and details of a batch are its last frames, each for a command that expects one. Only bounds may follow.
     *
     * @param buffer     buffer with well-formed frames
     * @param start      start of the batch
     * @param end        its end
     * @param references number of references in it
     * @return true = the ledger can apply the batch
     */
    public static boolean fit(final UnsafeBuffer buffer, final int start, final int end, final int references) {
        final int behind = end - references * CommandFrame.BYTES;
        int bounds = end;
        while (bounds > behind && Extension.BOUNDS.isAt(buffer, bounds - CommandFrame.BYTES)) {
            bounds -= CommandFrame.BYTES;
        }
        return behind > start && end - bounds <= Bounds.MOST_FRAMES * CommandFrame.BYTES && belong(buffer, start, behind, bounds);
    }

    /** Whether each frame behind the commands belongs to one of them. */
    private static boolean belong(final UnsafeBuffer buffer, final int start, final int behind, final int end) {
        int lastWithText = start - 1;
        int lastWithDetails = start - 1;
        int orders = 0;
        int offset = behind;
        while (offset < end) {
            final int command = offset - ReferenceFrames.distance(buffer, offset) * CommandFrame.BYTES;
            final Extension type = Extension.of(buffer, offset);
            if (type == null || command >= behind) {
                return false;
            }
            if (type == Extension.REFERENCE) {
                offset = command > lastWithText && expectsReference(buffer, command) ? offset + CommandFrame.BYTES : -1;
                lastWithText = command;
            } else if (type == Extension.ORDER_NUMBER || type == Extension.CHANNEL_NUMBER) {
                offset = command > lastWithText ? OrderCheck.end(buffer, command, offset, end) : -1;
                lastWithText = command;
                orders++;
            } else {
                offset = command > lastWithDetails ? endOfDetails(buffer, command, offset, end) : -1;
                lastWithDetails = command;
            }
            if (offset < 0) {
                return false;
            }
        }
        for (int command = start; command < behind; command += CommandFrame.BYTES) {
            orders -= Operations.isOnOrder(CommandFrame.operation(buffer, command)) ? 1 : 0;
        }
        return orders == 0;
    }

    /**
     * Finds the end of the details of one command, and checks that they belong to it.
     *
     * @param first offset of the first detail
     * @param end   end of the batch
     * @return offset behind the last one; -1 = they do not fit
     */
    private static int endOfDetails(final UnsafeBuffer buffer, final int command, final int first, final int end) {
        final int operation = CommandFrame.operation(buffer, command);
        if (Extension.PREVIOUS_ID.isAt(buffer, first)) {
            return Operations.isOnRecord(operation) ? first + CommandFrame.BYTES : -1;
        }
        int fees = 0;
        long from = Long.MAX_VALUE;
        int offset = first;
        while (offset < end && Extension.FEE_LINE.isAt(buffer, offset)
            && offset - ReferenceFrames.distance(buffer, offset) * CommandFrame.BYTES == command) {
            final long next = FeeLines.word(buffer, offset, FeeLines.FROM);
            if (next == 0 ? FeeLines.of(FeeLines.word(buffer, offset, FeeLines.RATE_OF)) > fees : next <= from) {
                return -1;
            }
            fees += next == 0 ? 1 : 0;
            from = next;
            offset += CommandFrame.BYTES;
        }
        return operation == Operation.SET_RULE.number() && fees > 0 && fees <= Fee.MAX_FEES
            && offset - first <= Fee.MAX_LINES * CommandFrame.BYTES ? offset : -1;
    }

    private static boolean expectsReference(final UnsafeBuffer buffer, final int offset) {
        return Operations.isTransferLike(CommandFrame.operation(buffer, offset))
            && (CommandFrame.flags(buffer, offset) & TransferFlags.HAS_REFERENCE) != 0;
    }
}
