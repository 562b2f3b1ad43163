package io.suanpan.history;

import static io.suanpan.history.ReferenceBlock.BYTE_VALUES;
import static io.suanpan.history.ReferenceBlock.WIDTH_BITS;

import io.suanpan.engine.command.ReferenceFrames;
import io.suanpan.engine.command.ReferenceHasher;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Packs references of the ring into a {@link ReferenceBlock}, which describes the layout. One thread at a time. */
final class ReferencePacker {
    /** Most bytes of a block: each reference has its text, and six numbers of less than 10 bytes. */
    static final int MOST_BYTES = 512 + ReferenceBlock.MOST * (ReferenceFrames.MAX_BYTES + 6 * 10);

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int MOST_PUT = Long.SIZE - Byte.SIZE;

    private final ReferenceRing ring;
    private final DerivedOperations derived;
    private final byte[] block = new byte[MOST_BYTES];
    private final int[] lengths = new int[ReferenceBlock.MOST];
    private final boolean[] isUsed = new boolean[BYTE_VALUES];
    /** Place of each byte in the alphabet. */
    private final int[] ranks = new int[BYTE_VALUES];
    // For each position in the texts: the least and the largest byte, and the bits between their ranks.
    private final int[] least = new int[ReferenceFrames.MAX_BYTES];
    private final int[] largest = new int[ReferenceFrames.MAX_BYTES];
    private final int[] widths = new int[ReferenceFrames.MAX_BYTES];

    private int shortest;
    private int longest;
    /** Number of the first bytes that all texts have in common, such as a date. They are looked at only once. */
    private int prefix;
    /** Whole bytes of the block, and the bits after them. */
    private int end;
    private long open;
    private int openBits;

    ReferencePacker(final ReferenceRing ring) {
        this.ring = ring;
        this.derived = new DerivedOperations(ring);
    }

    /**
     * Packs from 1 to {@link ReferenceBlock#MOST} references, beginning at a number.
     *
     * @param beforeNs timestamp of the youngest record in earlier blocks
     * @param lastRow  ordinal up to which the rows have the records of these references
     */
    ReferenceCatalog.OpenBlock pack(final long first, final int count, final IdHash hash, final long beforeNs, final long lastRow) {
        final int[] hashes = new int[count];
        final boolean[] isFoundById = new boolean[count];
        final int[] operations = derived.find(first, count);
        long lastNs = 0;
        Arrays.fill(isUsed, false);
        Arrays.fill(least, BYTE_VALUES);
        Arrays.fill(largest, 0);
        measure(first, count);
        final long begun = survey(ring.textAt(first), 0, prefix, hash.salt());
        for (int i = 0; i < count; i++) {
            final long number = first + i;
            hashes[i] = IdHash.finish(survey(ring.textAt(number), prefix, lengths[i], begun));
            // A timestamp leads only to the first reference of a record.
            isFoundById[i] = operations[i] != ReferenceHasher.NOT_DERIVED && !ring.outlastsRow(number)
                && Referenced.firstNs(ring.timestamp(number), ring.stepNs(number), ring.legs(number)) > Math.max(beforeNs, lastNs);
            lastNs = Math.max(lastNs, Referenced.lastNs(ring.timestamp(number), ring.stepNs(number), ring.legs(number)));
        }
        putHeader(count, ring.timestamp(first));
        putReferences(first, count, operations);
        WORDS.set(block, end + 1, 0L);
        return new ReferenceCatalog.OpenBlock(Arrays.copyOf(block, end + 1 + Long.BYTES), hashes, isFoundById, lastNs, lastRow);
    }

    private void measure(final long first, final int count) {
        shortest = ReferenceFrames.MAX_BYTES;
        longest = 0;
        prefix = ring.length(first);
        for (int i = 0; i < count; i++) {
            lengths[i] = ring.length(first + i);
            shortest = Math.min(shortest, lengths[i]);
            longest = Math.max(longest, lengths[i]);
            prefix = ring.commonBytes(first, first + i, prefix);
        }
    }

    /** Notes the bytes at some positions of a text, and adds them to an unfinished hash. */
    private long survey(final int at, final int from, final int to, final long begun) {
        final byte[] texts = ring.texts();
        long hash = begun;
        for (int position = from; position < to; position++) {
            final int value = Byte.toUnsignedInt(texts[at + position]);
            hash = IdHash.add(hash, value);
            if (!isUsed[value] || value < least[position] || value > largest[position]) { // rare, after the first texts
                isUsed[value] = true;
                least[position] = Math.min(least[position], value);
                largest[position] = Math.max(largest[position], value);
            }
        }
        return hash;
    }

    private void putHeader(final int count, final long timestamp) {
        end = 0;
        open = 0;
        openBits = 0;
        put(count, Short.SIZE);
        putWide(timestamp, Long.SIZE);
        put(shortest, Byte.SIZE);
        put(longest, Byte.SIZE);
        for (int value = 0, rank = 0; value < BYTE_VALUES; value++) {
            put(isUsed[value] ? 1 : 0, 1);
            ranks[value] = rank;
            rank += isUsed[value] ? 1 : 0;
        }
        for (int position = 0; position < longest; position++) {
            least[position] = ranks[least[position]];
            widths[position] = ReferenceBlock.width(ranks[largest[position]] - least[position]);
            put(least[position], Byte.SIZE);
            put(widths[position], Byte.SIZE / 2);
        }
    }

    private void putReferences(final long first, final int count, final int[] operations) {
        long timestamp = ring.timestamp(first);
        long distanceNs = 0;
        long shape = 0;
        long operation = 0;
        long ownHi = 0;
        for (int i = 0; i < count; i++) {
            final long number = first + i;
            distanceNs = putChanged(ring.timestamp(number) - timestamp, distanceNs);
            timestamp = ring.timestamp(number);
            shape = putChanged(ReferenceBlock.shape(ring.stepNs(number), ring.legs(number)), shape);
            operation = putChanged(operations[i], operation);
            if (operation == ReferenceHasher.NOT_DERIVED) {
                putChanged(ring.idHi(number) ^ ownHi, 0);
                ownHi = ring.idHi(number);
                putWide(ring.idLo(number), Long.SIZE);
            }
            put(lengths[i] - shortest, ReferenceBlock.width(longest - shortest));
            putText(ring.textAt(number), lengths[i]);
        }
    }

    /** Collects the bits in a local word, because a byte takes only a few. */
    private void putText(final int at, final int length) {
        final byte[] texts = ring.texts();
        long word = 0;
        int bits = 0;
        for (int position = prefix; position < length; position++) {
            if (bits > MOST_PUT - Byte.SIZE) {
                put(word, bits);
                word = 0;
                bits = 0;
            }
            word |= (long) (ranks[Byte.toUnsignedInt(texts[at + position])] - least[position]) << bits;
            bits += widths[position];
        }
        put(word, bits);
    }

    private long putChanged(final long value, final long before) {
        put(value == before ? 0 : 1, 1);
        if (value != before) {
            final int width = Math.max(1, ReferenceBlock.width(value));
            put(width - 1, WIDTH_BITS);
            putWide(value, width);
        }
        return value;
    }

    private void putWide(final long value, final int bits) {
        put(Integer.toUnsignedLong((int) value), Math.min(bits, Integer.SIZE));
        put(value >>> Integer.SIZE, Math.max(0, bits - Integer.SIZE));
    }

    /** Adds a value that fits into 0 to {@link #MOST_PUT} bits. It always writes a word, because a branch could not be predicted. */
    private void put(final long value, final int bits) {
        final long word = open | value << openBits;
        final int filled = openBits + bits;
        WORDS.set(block, end, word);
        end += filled >>> 3;
        open = word >>> (filled & -Byte.SIZE);
        openBits = filled & (Byte.SIZE - 1);
    }
}
