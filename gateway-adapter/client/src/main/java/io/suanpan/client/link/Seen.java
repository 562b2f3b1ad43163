package io.suanpan.client.link;

import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Locale;

/** Identity of a ledger, and the newest command that a client has seen there. Immutable. */
public final class Seen {
    static final Seen NOTHING = new Seen(0, 0, 0);
    /** Number of every question. No call has it. */
    static final long QUESTION = -1;

    private static final int BOOKS = 8;
    private static final int RADIX = 16;

    /** 0 = unknown. */
    final long identity;
    final long sequence;
    final long timestamp;

    Seen(final long identity, final long sequence, final long timestamp) {
        this.identity = identity;
        this.sequence = sequence;
        this.timestamp = timestamp;
    }

    public static Seen parse(final String text) {
        if (!text.matches("[0-9a-f]{1,16}-[0-9]{1,18}-[0-8]?[0-9]{1,18}")) {
            throw new IllegalArgumentException("seen: must be a value of SuanpanClient.seen(), is " + text);
        }
        final String[] parts = text.split("-", -1);
        return new Seen(identity(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]));
    }

    /** Identity of the ledger, in the text with which a node confirms a state. */
    static long identityIn(final String confirmation) {
        return identity(confirmation.split(" ", -1)[0]);
    }

    /** Time of the last restore, in the same text; 0 = there was none. */
    static long epochIn(final String confirmation) {
        final String[] words = confirmation.split(" ", -1);
        return words.length > 1 ? Long.parseLong(words[1]) : 0;
    }

    private static long identity(final String text) {
        return Long.parseUnsignedLong(text, RADIX);
    }

    /** This and another state of the same books. */
    Seen with(final Seen other) {
        final Seen newer = other.sequence > sequence ? other : this;
        return new Seen(identity == 0 ? other.identity : identity, newer.sequence, newer.timestamp);
    }

    /** Request that asks a node whether its books have this state. */
    byte[] question() {
        final ByteBuffer bytes = ByteBuffer.allocate(Message.HEADER_BYTES + Layout.COMMAND_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        return bytes.putInt(bytes.capacity()).putShort((short) 1).putShort((short) BOOKS).putLong(QUESTION).putLong(identity)
            .putLong(sequence)
            .putLong(timestamp).array();
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%016x-%d-%d", identity, sequence, timestamp);
    }
}
