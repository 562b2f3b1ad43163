package io.suanpan.tcp;

import io.netty.buffer.ByteBuf;
import io.suanpan.access.Refusal;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Layout of the greetings, as in {@code docs/reference/protocol.md}. All integers are little-endian.
 *
 * <pre>
 * greeting of a client   magic u32 · version u16 · 0 u16 · 32 bytes: the key, or 0
 * greeting of a server   magic u32 · version u16 · refusal u16 · bytes of a command, a result and a row, and most
 *                        commands of a request, each u32 · durability, 16 bytes of text
 * </pre>
 */
final class Greetings {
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

    private Greetings() {}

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
}
