package io.suanpan.history.references;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.ids.ReferenceHasher;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Iterator over a block of packed references. One thread.
 *
 * <p>A block is a stream of bits, the lowest first, and at least 8 bytes of padding. Its header has the number of references (16 bits),
 * the first timestamp (64), the shortest and the longest text (8 each), and the alphabet: one bit for each byte value that occurs. Then
 * follow, for each position in the texts, the least rank in the alphabet (8 bits) and a width (4). So a common prefix takes no bits, and
 * a digit takes four. Each reference has:
 *
 * <ol>
 * <li>the distance of its timestamp from the one before, its {@link #shape}, and the operation from whose first attempt its id is derived.
 * Each is a bit 0 if it is as before; otherwise a bit 1, its width - 1 (6 bits), and its value;
 * <li>only for an id that is not derived: the high half, XOR the one before, as a number that was 0 before; and the low half (64 bits);
 * <li>its length above the shortest, in the bits that the longest needs;
 * <li>the rank of each byte above the least one of its position.
 * </ol>
 */
public final class ReferenceBlock {
    /** References of a full block. */
    public static final int MOST = 512;
    static final int BYTE_VALUES = 1 << Byte.SIZE;
    static final int WIDTH_BITS = 6;
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final byte[] block;
    private final int count;
    private final int shortest;
    private final int lengthBits;
    private final byte[] alphabet;
    private final int[] least;
    /** Bits of a text before each position, and of the longest text. */
    private final int[] bitsBefore;
    /** First bytes that are equal in all texts. */
    private final byte[] prefix;

    private int bit;
    private int passed;
    /** Place of the last reference that counts, as the last search has named it. */
    private int counted;
    private long timestamp;
    private long distanceNs;
    private long shape;
    private long operation;
    private long ownHi;
    private long ownLo;
    private int length;

    /** Begins before the first reference of a block, which must have an array. */
    public ReferenceBlock(final ByteBuffer bytes) {
        block = bytes.array();
        bit = bytes.arrayOffset() * Byte.SIZE;
        count = take(Short.SIZE);
        timestamp = takeWide(Long.SIZE);
        shortest = take(Byte.SIZE);
        least = new int[take(Byte.SIZE)];
        lengthBits = width(least.length - shortest);
        alphabet = new byte[BYTE_VALUES];
        for (int value = 0, rank = 0; value < BYTE_VALUES; value++) {
            if (take(1) == 1) {
                alphabet[rank++] = (byte) value;
            }
        }
        bitsBefore = new int[least.length + 1];
        for (int position = 0; position < least.length; position++) {
            least[position] = take(Byte.SIZE);
            bitsBefore[position + 1] = bitsBefore[position] + take(Byte.SIZE / 2);
        }
        int equal = 0;
        while (equal < shortest && bitsBefore[equal + 1] == 0) {
            equal++;
        }
        prefix = new byte[equal];
        for (int position = 0; position < equal; position++) {
            prefix[position] = alphabet[least[position]];
        }
    }

    /** Begins where another one stands. */
    ReferenceBlock(final ReferenceBlock other) {
        block = other.block;
        count = other.count;
        shortest = other.shortest;
        lengthBits = other.lengthBits;
        alphabet = other.alphabet;
        least = other.least;
        bitsBefore = other.bitsBefore;
        prefix = other.prefix;
        bit = other.bit;
        passed = other.passed;
        counted = other.counted;
        timestamp = other.timestamp;
        distanceNs = other.distanceNs;
        shape = other.shape;
        operation = other.operation;
        ownHi = other.ownHi;
        ownLo = other.ownLo;
        length = other.length;
    }

    /** Bits that an unsigned value needs. */
    static int width(final long value) {
        return Long.SIZE - Long.numberOfLeadingZeros(value);
    }

    /** The number of legs and their direction in one word. */
    static long shape(final int stepNs, final int legs) {
        return (long) legs << 1 | (stepNs < 0 ? 1 : 0);
    }

    /** Number of references in the block. */
    public int count() {
        return count;
    }

    /** Place of the current reference, from 1; 0 = before the first. */
    public int place() {
        return passed;
    }

    /** Moves to the next reference; false = there is none. */
    public boolean next() {
        if (passed == count) {
            return false;
        }
        passed++;
        distanceNs = takeChanged(distanceNs);
        timestamp += distanceNs;
        shape = takeChanged(shape);
        operation = takeChanged(operation);
        if (operation == ReferenceHasher.NOT_DERIVED) {
            ownHi ^= takeChanged(0);
            ownLo = takeWide(Long.SIZE);
        }
        length = shortest + take(lengthBits);
        bit += bitsBefore[length];
        return true;
    }

    /** Moves on to a place. */
    ReferenceBlock moveTo(final int place) {
        boolean goesOn = true;
        while (goesOn && passed < place) {
            goesOn = next();
        }
        return this;
    }

    /** Moves on to a place, and reads its reference. */
    public Referenced read(final int place) {
        final String text = moveTo(place).text();
        final Id128 id = operation == ReferenceHasher.NOT_DERIVED ? new Id128(ownHi, ownLo)
            : ReferenceIds.id(Operation.ofNumber((int) operation).text(), text, 1);
        return new Referenced(timestamp, stepNs(), legs(), id, text);
    }

    /** Moves on to the reference of a record, up to a place. Returns this; null = the record has none there. */
    public ReferenceBlock moveTo(final long wanted, final int lastPlace) {
        counted = lastPlace;
        while (passed < lastPlace && next() && firstNs() <= wanted) {
            if (Referenced.has(timestamp, stepNs(), legs(), wanted)) {
                return this;
            }
        }
        return null;
    }

    /** Continues that search for another record. Returns false if neither the current reference nor a later one is its. */
    public boolean moveOnTo(final long wanted) {
        return Referenced.has(timestamp, stepNs(), legs(), wanted) || moveTo(wanted, counted) != null;
    }

    /** Operation from whose first attempt the current id is derived, or {@link ReferenceHasher#NOT_DERIVED}. */
    public int operation() {
        return (int) operation;
    }

    /** High half of the current id, if that is not derived. */
    public long storedHi() {
        return ownHi;
    }

    /** Leg of the current reference that has a timestamp, from 1. */
    public int legAt(final long legNs) {
        return 1 + (int) Math.abs(legNs - timestamp);
    }

    /** Timestamp of the oldest record of the current reference. */
    public long firstNs() {
        return Referenced.firstNs(timestamp, stepNs(), legs());
    }

    /** Timestamp of its newest record. */
    long lastNs() {
        return Referenced.lastNs(timestamp, stepNs(), legs());
    }

    private int legs() {
        return (int) shape >>> 1;
    }

    private int stepNs() {
        return (shape & 1) == 0 ? 1 : -1;
    }

    /** Text of the current reference. */
    public String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    /** The same text in UTF-8. */
    byte[] bytes() {
        final byte[] text = new byte[length];
        copyText(text);
        return text;
    }

    /** Writes these bytes to the start of an array, and a zero behind them if there is room. */
    public void copyText(final byte[] text) {
        final int start = bit - bitsBefore[length];
        long word = 0;
        int unread = 0;
        System.arraycopy(prefix, 0, text, 0, prefix.length);
        for (int position = prefix.length; position < length; position++) {
            final int bits = bitsBefore[position + 1] - bitsBefore[position];
            if (bits > unread) {
                final int at = start + bitsBefore[position];
                word = (long) WORDS.get(block, at >>> 3) >>> (at & 7);
                unread = Long.SIZE - (at & 7);
            }
            text[position] = alphabet[least[position] + ((int) word & ((1 << bits) - 1))];
            word >>>= bits;
            unread -= bits;
        }
        if (length < text.length) {
            text[length] = 0;
        }
    }

    private long takeChanged(final long before) {
        return take(1) == 0 ? before : takeWide(take(WIDTH_BITS) + 1);
    }

    private long takeWide(final int bits) {
        final long low = Integer.toUnsignedLong(take(Math.min(bits, Integer.SIZE)));
        return low | (long) take(Math.max(0, bits - Integer.SIZE)) << Integer.SIZE;
    }

    /** Reads 0 to 32 bits. */
    private int take(final int bits) {
        final long word = (long) WORDS.get(block, bit >>> 3) >>> (bit & 7);
        bit += bits;
        return (int) (word & ((1L << bits) - 1));
    }
}
