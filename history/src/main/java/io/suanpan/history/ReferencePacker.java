package io.suanpan.history;

import static io.suanpan.history.ReferenceBlock.BYTE_VALUES;
import static io.suanpan.history.ReferenceBlock.WIDTH_BITS;

import io.suanpan.engine.command.ReferenceFrames;
import io.suanpan.engine.command.ReferenceHasher;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Packs references of the ring into a {@link ReferenceBlock}, which describes the layout. One thread at a time. */
final class ReferencePacker {
    /** Most bytes of a block: each reference has its text, and six numbers of less than 10 bytes. */
    static final int MOST_BYTES = 512 + ReferenceBlock.MOST * (ReferenceFrames.MAX_BYTES + 6 * 10);

    private final ReferenceRing ring;
    private final DerivedOperations derived;
    private final ByteBuffer block = ByteBuffer.allocate(MOST_BYTES).order(ByteOrder.LITTLE_ENDIAN);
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
    /** Bits that are not in the block yet. */
    private long open;
    private int openBits;

    ReferencePacker(final ReferenceRing ring) {
        this.ring = ring;
        this.derived = new DerivedOperations(ring);
    }

    /** Packs from 1 to {@link ReferenceBlock#MOST} references, beginning at a number. */
    ReferenceCatalog.OpenBlock pack(final long first, final int count, final IdHash hash) {
        final int[] hashes = new int[count];
        long lastNs = 0;
        Arrays.fill(isUsed, false);
        Arrays.fill(least, BYTE_VALUES);
        Arrays.fill(largest, 0);
        shortest = ReferenceFrames.MAX_BYTES;
        longest = 0;
        for (int i = 0; i < count; i++) {
            final long number = first + i;
            lengths[i] = ring.length(number);
            survey(ring.textAt(number), lengths[i]);
            hashes[i] = hash.of(ring.texts(), ring.textAt(number), lengths[i]);
            lastNs = Math.max(lastNs, Referenced.lastNs(ring.timestamp(number), ring.stepNs(number), ring.legs(number)));
        }
        putHeader(count, ring.timestamp(first));
        putReferences(first, count);
        block.putLong(open).putLong(0);
        return new ReferenceCatalog.OpenBlock(Arrays.copyOf(block.array(), block.position()), hashes, lastNs);
    }

    private void survey(final int at, final int length) {
        final byte[] texts = ring.texts();
        shortest = Math.min(shortest, length);
        longest = Math.max(longest, length);
        for (int position = 0; position < length; position++) {
            final int value = Byte.toUnsignedInt(texts[at + position]);
            isUsed[value] = true;
            least[position] = Math.min(least[position], value);
            largest[position] = Math.max(largest[position], value);
        }
    }

    private void putHeader(final int count, final long timestamp) {
        block.clear();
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

    private void putReferences(final long first, final int count) {
        final int[] operations = derived.find(first, count);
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
        for (int from = 0; from < length; from += Long.BYTES) {
            long word = 0;
            int bits = 0;
            for (int position = from; position < Math.min(length, from + Long.BYTES); position++) {
                word |= (long) (ranks[Byte.toUnsignedInt(texts[at + position])] - least[position]) << bits;
                bits += widths[position];
            }
            putWide(word, bits);
        }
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
        put((int) value, Math.min(bits, Integer.SIZE));
        put((int) (value >>> Integer.SIZE), Math.max(0, bits - Integer.SIZE));
    }

    /** Adds a value that fits into 0 to 32 bits. */
    private void put(final int value, final int bits) {
        open |= Integer.toUnsignedLong(value) << openBits;
        openBits += bits;
        if (openBits >= Integer.SIZE) {
            block.putInt((int) open);
            open >>>= Integer.SIZE;
            openBits -= Integer.SIZE;
        }
    }
}
