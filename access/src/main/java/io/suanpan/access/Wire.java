package io.suanpan.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.suanpan.access.Refusal;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.wire.ReferenceFrames;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Layout of greetings, requests and answers, as in {@code docs/reference/protocol.md}. All integers are little-endian.
 *
 * <pre>
 * greeting of a client   magic u32 · version u16 · 0 u16 · 32 bytes: the key, or 0
 * greeting of a server   magic u32 · version u16 · refusal u16 · bytes of a command, a result and a row, and most
 *                        commands of a request, each u32 · durability, 16 bytes of text
 * request                length u32 · count u16 · options u16 · number u64 · if local: least sequence i64 · command frames
 * answer                 length u32 · status u16 · count u16 · number u64 · result frames, rows, and references if asked for; or a text
 * </pre>
 */
final class Wire {
    /** "SPTP". */
    static final int MAGIC = 0x50545053;
    static final int VERSION = 1;
    static final int GREETING_BYTES = 40;
    static final int DURABILITY_BYTES = 16;
    /** Refusals in the server's greeting. */
    static final int WELCOME = 0;
    static final int OTHER_PROTOCOL = 1;
    private static final int KEY_UNKNOWN = 2;
    private static final int KEY_MISSING = 3;
    private static final int KEY_REVOKED = 4;
    private static final int CERTIFICATE_EXPIRED = 5;
    private static final int KEY_BYTES = 32;

    /** Bytes before the frames of a request, and before the results of an answer. */
    static final int HEADER_BYTES = 16;
    static final int STATUS_OFFSET = 4;
    static final int COUNT_OFFSET = 6;
    static final int OPTIONS_OFFSET = 6;
    static final int NUMBER_OFFSET = 8;

    /** Options of requests, as bits. */
    static final int LOCAL = 1;
    static final int SEARCH = 2;
    static final int REFERENCES = 4;
    static final int BOOKS = 8;
    static final int ROOM = 16;
    static final int HEALTH = 32;
    /** Beside {@link #LOCAL} and {@link #SEARCH}: the search is for the orders of an account. */
    static final int ORDERS = 64;
    /** Beside the same: it is for the postings of book dates. */
    static final int POSTINGS = 128;
    /** Most bytes of a reference in an answer, with its length. */
    static final int REFERENCE_BYTES = 1 + ReferenceFrames.MAX_BYTES;
    /** Statuses of answers. */
    static final int RESULTS = 0;
    static final int BAD_INPUT = 1;
    static final int OVERLOADED = 2;
    static final int NOT_LEADER = 3;
    static final int STOPPED = 4;
    static final int UNKNOWN = 5;
    static final int NOT_ALLOWED = 6;
    static final int READ_ONLY = 7;
    static final int SAME_BOOKS = 8;
    static final int OTHER_BOOKS = 9;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private Wire() {}

    /** Reads the first half of a client's greeting. Returns whether this server knows the protocol. */
    static boolean readProtocol(final ByteBuf from) {
        final int magic = from.readIntLE();
        return from.readIntLE() == VERSION && magic == MAGIC;
    }

    /** Reads the other half: the key; null = there is none. */
    static byte[] readKey(final ByteBuf from) {
        final byte[] key = new byte[KEY_BYTES];
        from.readBytes(key);
        return Arrays.equals(key, new byte[KEY_BYTES]) ? null : key;
    }

    /** Number of a refusal in the server's greeting. */
    static int refusal(final Refusal refusal) {
        return refusal == null ? WELCOME : switch (refusal) {
            case KEY_MISSING -> KEY_MISSING;
            case KEY_REVOKED, KEY_EXPIRED -> KEY_REVOKED;
            case CERTIFICATE_EXPIRED -> CERTIFICATE_EXPIRED;
            default -> KEY_UNKNOWN;
        };
    }

    /** Writes the greeting of the server. */
    static void writeGreeting(final ByteBuf to, final int refusal, final String durability) {
        to.writeIntLE(MAGIC).writeShortLE(VERSION).writeShortLE(refusal);
        to.writeIntLE(CommandFrame.BYTES).writeIntLE(ResultFrame.BYTES).writeIntLE(RowMemory.ROW_BYTES)
            .writeIntLE(CommandBatch.MAX_COMMANDS);
        to.writeCharSequence(durability, StandardCharsets.US_ASCII);
        to.writeZero(DURABILITY_BYTES - durability.length());
    }

    /** Size of a request. */
    static int requestBytes(final int commands, final int options) {
        return HEADER_BYTES + ((options & LOCAL) == 0 ? 0 : Long.BYTES) + (commands << CommandFrame.SHIFT);
    }

    /** Whether options exist and fit together. */
    static boolean areKnown(final int options) {
        return options == BOOKS || options == ROOM || options == HEALTH || options == (LOCAL | SEARCH | ORDERS)
            || options == (LOCAL | SEARCH | POSTINGS)
            || (options <= (LOCAL | SEARCH | REFERENCES) && (options & (LOCAL | SEARCH)) != SEARCH);
    }

    /** Size of an answer with results. */
    static int answerBytes(final int results, final int rows) {
        return HEADER_BYTES + results * ResultFrame.BYTES + rows * RowMemory.ROW_BYTES;
    }

    /** Writes the header of an answer with results. */
    static void putHeader(final UnsafeBuffer to, final int start, final int length, final int count, final long number) {
        to.putInt(start, length, ORDER);
        to.putShort(start + STATUS_OFFSET, (short) RESULTS, ORDER);
        to.putShort(start + COUNT_OFFSET, (short) count, ORDER);
        to.putLong(start + NUMBER_OFFSET, number, ORDER);
    }

    /** Writes a whole answer without results. */
    static void writeRefusal(final ByteBuf to, final int status, final long number, final String text) {
        to.writeIntLE(HEADER_BYTES + ByteBufUtil.utf8Bytes(text)).writeShortLE(status).writeShortLE(0).writeLongLE(number);
        to.writeCharSequence(text, StandardCharsets.UTF_8);
    }
}
