package io.suanpan.access;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.wire.ReferenceFrames;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Layout of requests and answers, as in {@code docs/reference/protocol.md}. All integers are little-endian.
 *
 * <pre>
 * request  length u32 · count u16 · options u16 · number u64 · if local: least sequence i64 · command frames
 * answer   length u32 · status u16 · count u16 · number u64 · result frames, rows, and references if asked for; or a text
 * </pre>
 */
public final class Wire {
    /** Bytes before the frames of a request, and before the results of an answer. */
    public static final int HEADER_BYTES = 16;
    public static final int STATUS_OFFSET = 4;
    public static final int COUNT_OFFSET = 6;
    public static final int OPTIONS_OFFSET = 6;
    public static final int NUMBER_OFFSET = 8;

    /** Options of requests, as bits. */
    public static final int LOCAL = 1;
    public static final int SEARCH = 2;
    public static final int REFERENCES = 4;
    public static final int BOOKS = 8;
    public static final int ROOM = 16;
    public static final int HEALTH = 32;
    /** Beside {@link #LOCAL} and {@link #SEARCH}: the search is for the orders of an account. */
    public static final int ORDERS = 64;
    /** Beside the same: it is for the postings of book dates. */
    public static final int POSTINGS = 128;
    /** Most bytes of a reference in an answer, with its length. */
    public static final int REFERENCE_BYTES = 1 + ReferenceFrames.MAX_BYTES;
    /** Statuses of answers. */
    public static final int RESULTS = 0;
    public static final int BAD_INPUT = 1;
    public static final int OVERLOADED = 2;
    public static final int NOT_LEADER = 3;
    public static final int STOPPED = 4;
    public static final int UNKNOWN = 5;
    public static final int NOT_ALLOWED = 6;
    public static final int READ_ONLY = 7;
    public static final int SAME_BOOKS = 8;
    public static final int OTHER_BOOKS = 9;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private Wire() {}

    /** Size of a request. */
    public static int requestBytes(final int commands, final int options) {
        return HEADER_BYTES + ((options & LOCAL) == 0 ? 0 : Long.BYTES) + (commands << CommandFrame.SHIFT);
    }

    /** Whether options exist and fit together. */
    public static boolean areKnown(final int options) {
        return options == BOOKS || options == ROOM || options == HEALTH || options == (LOCAL | SEARCH | ORDERS)
            || options == (LOCAL | SEARCH | POSTINGS)
            || (options <= (LOCAL | SEARCH | REFERENCES) && (options & (LOCAL | SEARCH)) != SEARCH);
    }

    /** Size of an answer with results. */
    public static int answerBytes(final int results, final int rows) {
        return HEADER_BYTES + results * ResultFrame.BYTES + rows * RowMemory.ROW_BYTES;
    }

    /** Writes the header of an answer that fills a buffer. */
    static void putHeader(final UnsafeBuffer to, final int status, final int count, final long number) {
        to.putInt(0, to.capacity(), ORDER);
        to.putShort(STATUS_OFFSET, (short) status, ORDER);
        to.putShort(COUNT_OFFSET, (short) count, ORDER);
        to.putLong(NUMBER_OFFSET, number, ORDER);
    }
}
