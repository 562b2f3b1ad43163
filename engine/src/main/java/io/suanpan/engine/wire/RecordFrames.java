package io.suanpan.engine.wire;

import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Layout of a record from the history. It is larger than a command, and so takes two frames: the first has words 0 to
 * 11, the second has the id again and words 12 to 14. The last word has a meaning only in the ledger's memory. Behind the
 * record of a declined id, a history has the figures by which it was declined; the second frame then goes on up to these.
 */
public final class RecordFrames {
    /** Flag of the second frame. Bit 0 would link it to the command that follows. */
    public static final int SECOND = 2;
    /** Frames of a record. */
    public static final int FRAMES = 2;

    private static final int ID = 2;
    /** Word with the accounts; 0 for a declined id. */
    private static final int ACCOUNTS = 2;
    private static final int HALF = 12;
    private static final int SENT = 15;
    private static final int SENT_WITH_FIGURES = 19;

    private RecordFrames() {}

    /** Writes the words of one half behind the header and the id of its frame. */
    public static void write(final UnsafeBuffer buffer, final int offset, final long[] record, final boolean isSecond) {
        final int first = isSecond ? HALF : ID;
        final int end = !isSecond ? HALF : record[ACCOUNTS] == 0 ? SENT_WITH_FIGURES : SENT;
        for (int i = first; i < end; i++) {
            buffer.putLong(offset + FrameMemory.BEHIND_ID + (i - first) * Long.BYTES, record[i], ByteOrder.LITTLE_ENDIAN);
        }
    }

    /**
     * Reads one half of a record.
     *
     * @param buffer buffer with the frame
     * @param offset start of the frame
     * @param record receives the words of this half
     * @return true = this was the second half
     */
    public static boolean read(final UnsafeBuffer buffer, final int offset, final long[] record) {
        final boolean isSecond = FrameMemory.getShort(buffer, offset, FrameMemory.FLAGS) != 0;
        final int first = isSecond ? HALF : ID;
        record[0] = FrameMemory.getLong(buffer, offset, FrameMemory.ID_LO);
        record[1] = FrameMemory.getLong(buffer, offset, FrameMemory.ID_HI);
        for (int i = first; i < (isSecond ? SENT_WITH_FIGURES : HALF); i++) {
            record[i] = buffer.getLong(offset + FrameMemory.BEHIND_ID + (i - first) * Long.BYTES, ByteOrder.LITTLE_ENDIAN);
        }
        return isSecond;
    }
}
