package io.suanpan.engine.wire;

import org.agrona.concurrent.UnsafeBuffer;

/**
 * Marks in the control byte of a journaled command, for an outcome that a node gave against the rules. Release 5dd34a37 did that when it
 * hashed order numbers wrongly. With the marks, every replay has the books that were answered. Only a migration writes them:
 * {@code FrameCheck} refuses them in new commands.
 */
public final class KeptOutcomes {
    /** The rules decide. */
    public static final int NONE = 0;
    /** The command was refused because of its number, and has changed nothing. */
    public static final int REFUSED = 0b0100;
    /** The command was evaluated without its number, because of which the rules refuse it. */
    public static final int ACCEPTED = 0b1000;
    /** The command was evaluated without its number. The rules accept it too, but mark one more decline as followed. */
    public static final int UNCHECKED = 0b1100;
    /** Bits of these values. */
    public static final int OUTCOME = 0b1100;
    /** In the first command of a batch: it was sent back for old records although it needs none, or the other way round. */
    public static final int OTHER_RECALL = 0b1_0000;

    private KeptOutcomes() {}

    /** Reads {@link #OUTCOME} or {@link #OTHER_RECALL}. */
    public static int of(final UnsafeBuffer buffer, final int command, final int bits) {
        return FrameMemory.getByte(buffer, command, FrameMemory.CONTROL) & bits;
    }

    /** Replaces these bits. */
    public static void put(final UnsafeBuffer buffer, final int command, final int bits, final int value) {
        buffer.putByte(command + FrameMemory.CONTROL, (byte) (of(buffer, command, ~bits) | value));
    }
}
