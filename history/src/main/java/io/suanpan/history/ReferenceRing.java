package io.suanpan.history;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.ReferenceFrames;
import java.lang.invoke.VarHandle;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * References on their way to the disk, numbered from 0. The ledger's thread adds them, the writer removes them, and any thread looks
 * through them. Nobody takes a lock. The first reference allocates the memory.
 *
 * <p>The newest reference is <em>open</em>: further legs can join it, and no other thread sees it yet.
 */
final class ReferenceRing {
    /** References that find room. */
    static final int CAPACITY = 1 << 15;

    private static final int SLOT = 128;
    private static final int ID_HI = Long.BYTES;
    private static final int ID_LO = 2 * Long.BYTES;
    private static final int LEGS = 3 * Long.BYTES;
    private static final int STEP = LEGS + Short.BYTES;
    private static final int TEXT = STEP + Short.BYTES;

    private final AtomicLong added = new AtomicLong();
    private final AtomicLong removed = new AtomicLong();
    private UnsafeBuffer slots;
    /** Buffer from which the open reference was copied; null = none is open. */
    private UnsafeBuffer source;
    private int sourceOffset;

    /** Whether there is no room to open a reference. */
    boolean isFull() {
        return added.get() - removed.get() == CAPACITY;
    }

    /** Number of references ever added, without the open one. */
    long added() {
        return added.get();
    }

    /** Number of references ever removed. */
    long removed() {
        return removed.get();
    }

    /**
     * Lets a record join the open reference, if it is the next leg and has the same text. Their timestamps must have no gap, so that no
     * later reference can lie between them. The ledger's thread only.
     */
    @SuppressWarnings("ReferenceEquality") // the same memory has the same text
    boolean join(final long timestamp, final long idLo, final long idHi, final UnsafeBuffer buffer, final int offset) {
        if (buffer != source || offset != sourceOffset) {
            return false;
        }
        final long open = added.get();
        final int legs = legs(open);
        final long distanceNs = timestamp - timestamp(open);
        final int stepNs = legs == 1 ? Long.signum(distanceNs) : stepNs(open);
        if (stepNs == 0 || distanceNs != (long) stepNs * legs || legs == Short.MAX_VALUE
            || idLo != LegIds.legLo(idHi(open), idLo(open), legs + 1) || idHi != LegIds.legHi(idHi(open), idLo(open), legs + 1)) {
            return false;
        }
        slots.putShort(slot(open) + LEGS, (short) (legs + 1));
        slots.putShort(slot(open) + STEP, (short) stepNs);
        return true;
    }

    /** Opens a reference. None may be open, and there must be room. The ledger's thread only. */
    void open(final long timestamp, final int legs, final long idLo, final long idHi, final UnsafeBuffer buffer, final int offset) {
        if (slots == null) {
            slots = new UnsafeBuffer(new byte[CAPACITY * SLOT]);
        }
        final int slot = slot(added.get());
        slots.putLong(slot, timestamp);
        slots.putLong(slot + ID_HI, idHi);
        slots.putLong(slot + ID_LO, idLo);
        slots.putShort(slot + LEGS, (short) legs);
        slots.putShort(slot + STEP, (short) 1);
        slots.putBytes(slot + TEXT, buffer, offset, ReferenceFrames.MAX_BYTES);
        source = buffer;
        sourceOffset = offset;
    }

    /** Shows the open reference to other threads, if there is one. The ledger's thread only. */
    void publish() {
        if (source != null) {
            source = null;
            added.lazySet(added.get() + 1);
        }
    }

    /** Removes all references before a number, because they are found elsewhere now. The writer only. */
    void remove(final long end) {
        removed.set(end);
    }

    /** Adds the records of a text, except those that are removed meanwhile. */
    void find(final byte[] text, final Map<Long, Id128> found) {
        final long end = added.get();
        for (long number = removed.get(); number < end; number++) {
            final int at = textAt(number);
            if (Arrays.equals(texts(), at, at + length(number), text, 0, text.length)) {
                final Referenced reference = readUnlessRemoved(number);
                if (reference != null) {
                    reference.addTo(found);
                }
            }
        }
    }

    /** Text of a record's reference; null = it is not here, or no longer. */
    String text(final long timestamp) {
        final long end = added.get();
        final long first = removed.get();
        if (first >= end || isBefore(timestamp, first)) {
            return null;
        }
        for (long number = end - 1; number >= first; number--) { // an answer usually shows the newest
            if (Referenced.has(timestamp(number), stepNs(number), legs(number), timestamp)) {
                final Referenced reference = readUnlessRemoved(number);
                return reference == null ? null : reference.text();
            }
        }
        return null;
    }

    /** Whether a time is certainly before a reference. */
    private boolean isBefore(final long timestamp, final long number) {
        final long firstNs = Referenced.firstNs(timestamp(number), stepNs(number), legs(number));
        VarHandle.loadLoadFence();
        return timestamp < firstNs && number >= removed.get();
    }

    /** The slot of a removed reference may have been used again. */
    private Referenced readUnlessRemoved(final long number) {
        final Referenced reference = read(number);
        VarHandle.loadLoadFence();
        return number >= removed.get() ? reference : null;
    }

    Referenced read(final long number) {
        return new Referenced(timestamp(number), stepNs(number), legs(number), new Id128(idHi(number), idLo(number)),
            new String(texts(), textAt(number), length(number), StandardCharsets.UTF_8));
    }

    long timestamp(final long number) {
        return slots.getLong(slot(number));
    }

    int stepNs(final long number) {
        return slots.getShort(slot(number) + STEP);
    }

    int legs(final long number) {
        return slots.getShort(slot(number) + LEGS);
    }

    long idHi(final long number) {
        return slots.getLong(slot(number) + ID_HI);
    }

    long idLo(final long number) {
        return slots.getLong(slot(number) + ID_LO);
    }

    /** Memory with all texts. */
    byte[] texts() {
        return slots.byteArray();
    }

    /** The same memory as a buffer. */
    UnsafeBuffer buffer() {
        return slots;
    }

    /** Index of a text in {@link #texts}. */
    int textAt(final long number) {
        return slot(number) + TEXT;
    }

    /** Bytes of a text. */
    int length(final long number) {
        return ReferenceFrames.length(slots, textAt(number), ReferenceFrames.MAX_BYTES);
    }

    private static int slot(final long number) {
        return (int) (number & (CAPACITY - 1)) * SLOT;
    }
}
