package io.suanpan.history.references;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.wire.ReferenceFrames;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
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
public final class ReferenceRing {
    /** References that find room. */
    public static final int CAPACITY = 1 << 15;
    /** Bytes for a text: whole words, with at least one zero at the end. */
    static final int TEXT_BYTES = (ReferenceFrames.MAX_BYTES / Long.BYTES + 1) * Long.BYTES;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    /** Words for the other fields. */
    private static final int FIELDS = 4;
    private static final int ID_HI = 1;
    private static final int ID_LO = 2;
    /** The number of legs, negative if their timestamps fall. */
    private static final int LEGS = 3;
    private static final int NONE = -1;

    private final AtomicLong added = new AtomicLong();
    private final AtomicLong removed = new AtomicLong();
    private long[] fields;
    private byte[] texts;
    private boolean[] outlastsRow;
    private boolean[] isOfStep;
    /** Buffer from which the newest reference was copied. */
    private UnsafeBuffer source;
    /** Its offset there, or {@link #NONE} if it is not open. */
    private int sourceOffset = NONE;

    /** Whether there is no room to open a reference. */
    public boolean isFull() {
        return added.get() - removed.get() == CAPACITY;
    }

    /** Number of references ever added, without the open one. */
    public long added() {
        return added.get();
    }

    /** Number of references ever removed. */
    public long removed() {
        return removed.get();
    }

    /**
     * Lets a record join the open reference, if it is the next leg and has the same text. Their timestamps must have no gap, so that no
     * later reference can lie between them. The ledger's thread only.
     */
    @SuppressWarnings("ReferenceEquality") // the same memory has the same text
    public boolean join(final long timestamp, final long idLo, final long idHi, final UnsafeBuffer buffer, final int offset) {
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
        fields[at(open) + LEGS] = stepNs * (legs + 1L);
        return true;
    }

    /** Opens a reference. None may be open, and there must be room. The ledger's thread only. */
    @SuppressWarnings("ReferenceEquality") // it only avoids a store
    public void open(final long timestamp, final int legs, final long idLo, final long idHi, final UnsafeBuffer buffer, final int offset) {
        if (texts == null) {
            fields = new long[CAPACITY * FIELDS];
            outlastsRow = new boolean[CAPACITY];
            isOfStep = new boolean[CAPACITY];
            texts = new byte[CAPACITY * TEXT_BYTES];
        }
        final long number = added.getPlain();
        fields[at(number)] = timestamp;
        fields[at(number) + ID_HI] = idHi;
        fields[at(number) + ID_LO] = idLo;
        fields[at(number) + LEGS] = legs;
        outlastsRow[slot(number)] = false;
        isOfStep[slot(number)] = false;
        buffer.getBytes(offset, texts, textAt(number), ReferenceFrames.MAX_BYTES);
        if (source != buffer) { // for most references, this saves the collector's memory fence
            source = buffer;
        }
        sourceOffset = offset;
    }

    /** Notes that the open reference must be found without its row. The ledger's thread only. */
    public void outlastRow() {
        outlastsRow[slot(added.getPlain())] = true;
    }

    /** Notes that the id of the open reference is no hash of its text. The ledger's thread only. */
    public void markStep() {
        isOfStep[slot(added.getPlain())] = true;
    }

    /** Shows the open reference to other threads, if there is one. The ledger's thread only. */
    public void publish() {
        if (sourceOffset != NONE) {
            sourceOffset = NONE;
            added.lazySet(added.get() + 1);
        }
    }

    /** Removes all references before a number, because they are found elsewhere now. The writer only. */
    public void remove(final long end) {
        removed.set(end);
    }

    /** Adds the records of a text, except those that are removed meanwhile. */
    public void find(final byte[] text, final Map<Long, Id128> found) {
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
    public String text(final long timestamp) {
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
        return fields[at(number)];
    }

    int stepNs(final long number) {
        return Long.signum(fields[at(number) + LEGS]);
    }

    int legs(final long number) {
        return (int) Math.abs(fields[at(number) + LEGS]);
    }

    long idHi(final long number) {
        return fields[at(number) + ID_HI];
    }

    long idLo(final long number) {
        return fields[at(number) + ID_LO];
    }

    boolean isOfStep(final long number) {
        return isOfStep[slot(number)];
    }

    boolean outlastsRow(final long number) {
        return outlastsRow[slot(number)];
    }

    /** Memory with all texts. */
    byte[] texts() {
        return texts;
    }

    /** The same memory as a new buffer. */
    UnsafeBuffer buffer() {
        return new UnsafeBuffer(texts);
    }

    /** Index of a text in {@link #texts}. */
    int textAt(final long number) {
        return slot(number) * TEXT_BYTES;
    }

    /** Bytes of a text. */
    int length(final long number) {
        final int at = textAt(number);
        int length = 0;
        while (texts[at + length + Long.BYTES - 1] != 0) {
            length += Long.BYTES;
        }
        return length + Long.BYTES - Long.numberOfLeadingZeros((long) WORDS.get(texts, at + length)) / Byte.SIZE;
    }

    /** Eight bytes of a text, by their index; zeros behind its end. */
    long word(final long number, final int index) {
        return (long) WORDS.get(texts, textAt(number) + index * Long.BYTES);
    }

    /** Copies one {@link #word} of some texts. Returns the bits in which they differ. */
    long copyWords(final long first, final int count, final int index, final long[] words) {
        final long common = word(first, index);
        long differing = 0;
        for (int i = 0; i < count; i++) {
            words[i] = word(first + i, index);
            differing |= words[i] ^ common;
        }
        return differing;
    }

    private static int at(final long number) {
        return slot(number) * FIELDS;
    }

    private static int slot(final long number) {
        return (int) (number & (CAPACITY - 1));
    }
}
