package io.suanpan.history.references;

import static io.suanpan.history.references.ReferenceBlock.BYTE_VALUES;
import static io.suanpan.history.references.ReferenceBlock.WIDTH_BITS;

import io.suanpan.engine.ids.ReferenceHasher;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.history.filters.IdHash;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Packs references of the ring into a {@link ReferenceBlock}, which describes the layout. One thread at a time. */
public final class ReferencePacker {
    /** Most bytes of a block: each reference has its text, and six numbers of less than 10 bytes. */
    public static final int MOST_BYTES = 512 + ReferenceBlock.MOST * (ReferenceFrames.MAX_BYTES + 6 * 10);

    private final ReferenceRing ring;
    private final DerivedOperations derived;
    private final TextColumns texts = new TextColumns();
    private final long[] block = new long[MOST_BYTES / Long.BYTES];

    /** Number of bits in the block. Only zeros follow them. */
    private int end;

    public ReferencePacker(final ReferenceRing ring) {
        this.ring = ring;
        this.derived = new DerivedOperations(ring);
    }

    /**
     * Packs from 1 to {@link ReferenceBlock#MOST} references, beginning at a number.
     *
     * @param beforeNs timestamp of the youngest record in earlier blocks
     * @param lastRow  ordinal up to which the rows have the records of these references
     */
    public ReferenceCatalog.OpenBlock pack(final long first, final int count, final IdHash hash, final long beforeNs, final long lastRow) {
        final int[] hashes = new int[count];
        final boolean[] isFoundById = new boolean[count];
        final int[] operations = derived.find(first, count);
        long lastNs = 0;
        texts.take(ring, first, count, hash);
        for (int i = 0; i < count; i++) {
            final long number = first + i;
            // A timestamp leads only to the first reference of a record.
            isFoundById[i] = operations[i] != ReferenceHasher.NOT_DERIVED && !ring.outlastsRow(number)
                && Referenced.firstNs(ring.timestamp(number), ring.stepNs(number), ring.legs(number)) > Math.max(beforeNs, lastNs);
            hashes[i] = isFoundById[i] ? texts.quickHash(i) : texts.hash(i);
            lastNs = Math.max(lastNs, Referenced.lastNs(ring.timestamp(number), ring.stepNs(number), ring.legs(number)));
        }
        putHeader(count, ring.timestamp(first));
        putReferences(first, count, operations);
        final ByteBuffer bytes = ByteBuffer.allocate(end / Byte.SIZE + 1 + Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asLongBuffer().put(block, 0, end / Long.SIZE + 1);
        return new ReferenceCatalog.OpenBlock(bytes.array(), hashes, isFoundById, lastNs, lastRow);
    }

    private void putHeader(final int count, final long timestamp) {
        Arrays.fill(block, 0, end / Long.SIZE + 1, 0);
        end = 0;
        put(count, Short.SIZE);
        put(timestamp, Long.SIZE);
        put(texts.shortest(), Byte.SIZE);
        put(texts.longest(), Byte.SIZE);
        for (int value = 0; value < BYTE_VALUES; value++) {
            put(texts.isUsed(value) ? 1 : 0, 1);
        }
        for (int position = 0; position < texts.longest(); position++) {
            put(texts.leastRank(position), Byte.SIZE);
            put(texts.bitsBefore(position + 1) - texts.bitsBefore(position), Byte.SIZE / 2);
        }
    }

    private void putReferences(final long first, final int count, final int[] operations) {
        final int lengthBits = ReferenceBlock.width(texts.longest() - texts.shortest());
        long timestamp = ring.timestamp(first);
        long distanceNs = 0;
        long shape = 0;
        long operation = 0;
        long ownHi = 0;
        int bit = end;
        for (int i = 0; i < count; i++) {
            final long number = first + i;
            final long nextDistanceNs = ring.timestamp(number) - timestamp;
            final long nextShape = ReferenceBlock.shape(ring.stepNs(number), ring.legs(number));
            bit = putChanged(bit, nextDistanceNs, distanceNs);
            bit = putChanged(bit, nextShape, shape);
            bit = putChanged(bit, operations[i], operation);
            timestamp += nextDistanceNs;
            distanceNs = nextDistanceNs;
            shape = nextShape;
            operation = operations[i];
            if (operation == ReferenceHasher.NOT_DERIVED) {
                bit = putChanged(bit, ring.idHi(number) ^ ownHi, 0);
                ownHi = ring.idHi(number);
                set(bit, ring.idLo(number));
                bit += Long.SIZE;
            }
            if (lengthBits > 0) {
                set(bit, texts.length(i) - texts.shortest());
                bit += lengthBits;
            }
            for (int column = texts.first(); column < texts.end(); column++) {
                set(bit + texts.bitsBefore(column * Long.BYTES), texts.bits(column, i));
            }
            bit += texts.bitsBefore(texts.length(i));
        }
        end = bit;
    }

    /** Writes a number from a bit on, or only a zero if it is as before. Returns the next bit. */
    private int putChanged(final int bit, final long value, final long before) {
        if (value == before) {
            return bit + 1;
        }
        final int width = ReferenceBlock.width(value | 1);
        set(bit, 1 | (width - 1) << 1);
        set(bit + 1 + WIDTH_BITS, value);
        return bit + 1 + WIDTH_BITS + width;
    }

    /** Adds a value that fits into 0 to 64 bits. */
    private void put(final long value, final int bits) {
        set(end, value);
        end += bits;
    }

    /** Writes a value from a bit on, where only zeros are so far. It always writes two words, because a branch could not be predicted. */
    private void set(final int bit, final long value) {
        block[bit >>> 6] |= value << bit;
        block[(bit >>> 6) + 1] = value >>> 1 >>> ~bit;
    }
}
