package io.suanpan.engine.wire;

import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.sbe.PostingResultDecoder;
import io.suanpan.engine.sbe.TransferResultDecoder;
import io.suanpan.engine.sbe.UnconfirmedRowDecoder;
import java.nio.ByteOrder;

/**
 * Unconfirmed balances in the rows of statements, and in the answers to postings. Such an answer has no room for them. It says whether
 * they follow from its other balances, as they do unless {@code available} has reached its lowest value.
 */
public final class UnconfirmedFrames {
    /** The account needs no confirmation. */
    public static final int NO_FLAG = 0;
    /** Its unconfirmed balance is all that it has and that is not available. */
    public static final int FOLLOWS = 1;
    /** Only a lookup tells it. */
    public static final int NOT_SHOWN = 2;
    /** Mark of a row: the statement's account needs confirmation. */
    public static final int ROW_MARK = 64;
    /** Offset in a row of the balance after it. Its change follows. */
    public static final int ROW_BALANCE = FrameMemory.HEADER + UnconfirmedRowDecoder.unconfirmedEncodingOffset();
    public static final int ROW_CHANGE = FrameMemory.HEADER + UnconfirmedRowDecoder.changeEncodingOffset();

    private UnconfirmedFrames() {}

    /** Unconfirmed balance of the debited account; {@link ResultFrame#NONE} = the answer does not show it. */
    public static long ofDebit(final PostingResultDecoder result) {
        return of(result.debitUnconfirmed(),
            result.debitCreditsPosted() - result.debitDebitsPosted() - result.debitDebitsPending() - result.debitAvailable());
    }

    /** The same of the credited account. */
    public static long ofCredit(final PostingResultDecoder result) {
        return of(result.creditUnconfirmed(),
            result.creditCreditsPosted() - result.creditDebitsPosted() - result.creditDebitsPending() - result.creditAvailable());
    }

    /** Unconfirmed balance after a row of a statement. */
    public static long after(final TransferResultDecoder row) {
        return row.buffer().getLong(row.offset() - FrameMemory.HEADER + ROW_BALANCE, ByteOrder.LITTLE_ENDIAN);
    }

    /** Its change by that row. */
    public static long change(final TransferResultDecoder row) {
        return row.buffer().getLong(row.offset() - FrameMemory.HEADER + ROW_CHANGE, ByteOrder.LITTLE_ENDIAN);
    }

    private static long of(final int shown, final long notAvailable) {
        return switch (shown) {
            case NO_FLAG -> 0;
            case FOLLOWS -> notAvailable;
            default -> ResultFrame.NONE;
        };
    }
}
