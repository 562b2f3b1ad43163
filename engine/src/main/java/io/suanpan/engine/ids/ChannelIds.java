package io.suanpan.engine.ids;

import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Ids of the notes that lead from a channel's number to its order. The lines of the hash are {@code channel}, {@code 1}, the number, and
 * the channel's account in eight little-endian bytes. The UUID has version 4, so a history takes it for no part of an order.
 *
 * <p>One thread; allocates nothing after construction.
 */
public final class ChannelIds {
    /** Most notes of one number that have the name of its order. */
    public static final int MOST_NOTES = 3;
    /** Note that leads to the step with the number. An attempt to pay has none. */
    public static final int STEP_NOTE = MOST_NOTES;

    private static final long VERSION_8_TO_4 = 0x8000L ^ 0x4000L;

    private final ReferenceHasher hasher = new ReferenceHasher();
    private long lo;
    private long hi;

    /** Turns to the number in the extension at an index. The batch need not be checked yet, but must have its command. */
    public ChannelIds of(final FrameWindow frames, final int index) {
        final UnsafeBuffer buffer = frames.buffer();
        hasher.text(buffer, frames.offset(index) + ReferenceFrames.TEXT);
        hasher.word(OrderFrames.channel(buffer, frames.offset(index - ReferenceFrames.distance(buffer, frames.offset(index)))));
        hasher.calculate(ReferenceHasher.CHANNEL, 1);
        return know(hasher.lo, hasher.hi ^ VERSION_8_TO_4);
    }

    /** Turns to a number whose first id another calculator has found. */
    public ChannelIds know(final long firstLo, final long firstHi) {
        lo = firstLo;
        hi = firstHi;
        return this;
    }

    /** Low half of the id of a note, from 0. */
    public long lo(final int note) {
        return lo ^ note;
    }

    /** High half of the ids of all notes. */
    public long hi() {
        return hi;
    }
}
