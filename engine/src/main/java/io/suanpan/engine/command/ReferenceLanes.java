package io.suanpan.engine.command;

import java.nio.ByteOrder;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Calculator of the {@linkplain ReferenceIds ids that follow from many references}. It hashes them {@linkplain Sha256Lanes together}.
 * They go to a {@link ReferenceHasher} one by one if they are long or few, or if that is faster on this processor.
 *
 * <p>One thread; allocates nothing after construction.
 */
public final class ReferenceLanes {
    /** Most references at a time. */
    public static final int MOST = Sha256Lanes.LANES;

    /** With fewer, the loops over the lanes are too short for vector instructions. */
    private static final int LEAST = 64;
    /** Lanes that take as long as one hash alone. */
    private static final int LANES_A_HASH = 2;
    /** Bytes of the longest text that fits into one block, behind {@code increment} and an attempt. */
    private static final int LONGEST = 43;
    private static final int TEXT_LONGS = LONGEST / Long.BYTES + 1;
    private static final int LENGTH_WORD = Sha256Lanes.WORDS - 1;
    private static final boolean ARE_FASTER = Sha256Lanes.areFaster();

    private final boolean usesLanes;
    private final Sha256Lanes sha256 = new Sha256Lanes();
    private final ReferenceHasher single = new ReferenceHasher();
    /** By word and lane: the end of the lines before the text, the text with the bit that ends it, and zeros. */
    private final int[][] texts = new int[LENGTH_WORD][MOST];
    private final int[] offsets = new int[MOST];
    private final int[] lengths = new int[MOST];

    private UnsafeBuffer buffer;
    private int size;
    private boolean isLoaded;
    private boolean isHashed;
    private int operation;
    private int attempt;
    private long lo;
    private long hi;

    /** Creates a calculator for this processor. */
    public ReferenceLanes() {
        this(ARE_FASTER);
    }

    ReferenceLanes(final boolean usesLanes) {
        this.usesLanes = usesLanes;
    }

    /** Forgets all references. The next ones are in a buffer, which must not change while they are used; null = none follow. */
    public void begin(final UnsafeBuffer source) {
        buffer = source;
        size = 0;
        isLoaded = false;
    }

    /** Adds a text that has the form of {@link ReferenceFrames#TEXT}. Returns its lane. */
    public int add(final int offset) {
        offsets[size] = offset;
        return size++;
    }

    /** Number of references. */
    public int size() {
        return size;
    }

    /**
     * Chooses the ids that {@link #calculate} gives. After the last {@link #add}.
     *
     * @param number number of an operation with a transfer id; that of {@code pay} stands for {@code entry}
     * @param digit  the attempt, from 1 to 9
     * @param wanted about how many lanes will be asked; it only decides the speed
     */
    public void choose(final int number, final int digit, final int wanted) {
        operation = number;
        attempt = digit;
        isHashed = usesLanes && wanted >= LEAST && wanted * LANES_A_HASH > size;
        if (isHashed) {
            if (!isLoaded) {
                load();
            }
            fillBlocks();
            sha256.hash(size);
        }
    }

    /** Calculates the chosen id of a lane, as {@link #lo} and {@link #hi}. */
    public void calculate(final int lane) {
        if (isHashed && lengths[lane] <= LONGEST) {
            hi = ReferenceIds.hi(sha256.result(lane, 0));
            lo = ReferenceIds.lo(sha256.result(lane, 1));
        } else {
            single.text(buffer, offsets[lane]);
            single.calculate(operation, attempt);
            lo = single.lo;
            hi = single.hi;
        }
    }

    /** Low half of the id that was calculated last. */
    public long lo() {
        return lo;
    }

    /** High half of the id that was calculated last. */
    public long hi() {
        return hi;
    }

    private void load() {
        Arrays.fill(lengths, 0, size, 0);
        for (int i = 0; i < TEXT_LONGS; i++) {
            load(i * Long.BYTES, texts[1 + 2 * i], texts[2 + 2 * i]);
        }
        for (int lane = 0; lane < size; lane++) {
            final int length = Math.min(lengths[lane], LONGEST);
            texts[1 + length / Integer.BYTES][lane] |= Integer.MIN_VALUE >>> (length % Integer.BYTES * Byte.SIZE);
        }
        isLoaded = true;
    }

    /** Takes eight bytes of each text, and counts those that belong to it. No branch: a processor cannot predict where a text ends. */
    private void load(final int from, final int[] high, final int[] low) {
        for (int lane = 0; lane < size; lane++) {
            final long bytes = buffer.getLong(offsets[lane] + from, ByteOrder.BIG_ENDIAN);
            high[lane] = (int) (bytes >>> Integer.SIZE);
            low[lane] = (int) bytes;
            lengths[lane] += Long.BYTES - Long.numberOfTrailingZeros(bytes) / Byte.SIZE;
        }
    }

    private void fillBlocks() {
        final byte[] name = ReferenceHasher.name(operation);
        final int before = name.length + 3;
        int word = 0;
        int open = 0;
        for (int i = 0; i < before; i++) {
            open = open << Byte.SIZE | (i < name.length ? name[i] : i == name.length + 1 ? '0' + attempt : '\n');
            if (i % Integer.BYTES == Integer.BYTES - 1) {
                Arrays.fill(sha256.words[word++], 0, size, open);
            }
        }
        Arrays.fill(texts[0], 0, size, open);
        for (int row = 0; word < LENGTH_WORD; row++) {
            shift(texts[row], texts[row + 1], before % Integer.BYTES * Byte.SIZE, sha256.words[word++], size);
        }
        final int[] bits = sha256.words[LENGTH_WORD];
        for (int lane = 0; lane < size; lane++) {
            bits[lane] = (before + lengths[lane]) * Byte.SIZE;
        }
    }

    /** Joins the last bits of one word and the first ones of the next. */
    private static void shift(final int[] first, final int[] second, final int bits, final int[] target, final int lanes) {
        final int rest = Integer.SIZE - 1 - bits; // Java takes a shift by 32 as one by 0
        for (int i = 0; i < lanes; i++) {
            target[i] = first[i] << 1 << rest | second[i] >>> bits;
        }
    }
}
