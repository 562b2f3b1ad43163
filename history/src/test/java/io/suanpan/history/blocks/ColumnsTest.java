package io.suanpan.history.blocks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.ledger.books.RecordKeys;
import io.suanpan.engine.stream.Seeds;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Packed rows have the bytes that a plain packer writes. They come back as they were, and regular columns take few bytes. */
class ColumnsTest {
    private static final int ROWS = 256;
    /** Bytes of a block with one word that is always 0. */
    private static final int EMPTY = Integer.BYTES + 2 + Long.BYTES;

    @Test
    void shouldReturnEveryRowAsItWas() {
        final SplittableRandom random = new SplittableRandom(Seeds.next(ColumnsTest.class));
        for (int round = 0; round < 2_000; round++) {
            final int rows = 1 + random.nextInt(round % 2 == 0 ? 5 : ROWS);
            final int width = 1 + random.nextInt(4);
            final int keyWord = random.nextInt(-1, width);
            final long[] words = new long[rows * width];
            for (int word = 0; word < width; word++) {
                final long base = anySize(random);
                final long step = random.nextBoolean() ? 0 : anySize(random);
                final long noise = random.nextBoolean() ? 0 : anySize(random) << (round % 3 == 0 ? RecordKeys.SHIFT : 0);
                final int rarity = random.nextBoolean() ? 1 + random.nextInt(4) : rows;
                for (int row = 0; row < rows; row++) {
                    words[row * width + word] = base + row * step + (random.nextInt(rarity) == 0 ? random.nextLong() & noise : 0);
                }
            }
            final ByteBuffer block = pack(words, width, keyWord);
            assertEquals(ByteBuffer.wrap(PlainColumns.pack(words, width, keyWord)), block);
            assertEquals(rows, Columns.rows(block));
            assertArrayEquals(words, unpack(block, width));
            assertArrayEquals(words, unpack(pack(words, width, keyWord, true), width));
            final int first = random.nextInt(rows);
            final int[] lows = new int[rows - first];
            new ColumnReader(block, 0).next().read(first, lows.length, lows);
            assertArrayEquals(IntStream.range(first, rows).map(row -> (int) words[row * width]).toArray(), lows);
        }
    }

    @Test
    void shouldTakeOnlyTheBitsThatDiffer() {
        assertEquals(EMPTY, bytes(row -> 0));
        assertEquals(EMPTY + 8, bytes(row -> -5), "a constant has two bases");
        assertEquals(EMPTY + 8, bytes(row -> 1_000 + 7L * row), "a counter has a base and a step");
        assertEquals(EMPTY + 4 + ROWS * 2 / 8, bytes(row -> 1_022 + row % 3), "1,022 to 1,024 need two bits");
        assertEquals(EMPTY + ROWS * (1 + 2) / 8, bytes(row -> (long) (row % 2) << 32 | row % 3), "each half counts alone");
    }

    /** Histories on disk have such bytes. */
    @Test
    void shouldStoreTheUsualValueOfASparseColumnOnce() {
        final long[] words = new long[72];
        Arrays.fill(words, 0x0403_0201);
        words[1] = 0x7000_0006;
        words[8] = 0x7000_0009;
        words[71] = 0x7000_0007;

        assertEquals(ByteBuffer.wrap(HexFormat.of().parseHex("48000000" + "7f01020304" + "03" + "020100000000000080" + "4206000070" + "1c"
            + "00" + "0000000000000000")), pack(words, 1, -1, true));
    }

    @Test
    void shouldTakeOnlyTheBitsOfKeysAboveASequence() {
        for (final long keys : new long[] {4, 1 << 11}) {
            final long[] words = IntStream.range(0, ROWS)
                .mapToLong(row -> (row * 7_919L % keys) << RecordKeys.SHIFT | 5L << Integer.SIZE | row).toArray();
            final ByteBuffer block = pack(words, 1, 0);
            assertArrayEquals(words, unpack(block, 1));
            assertEquals(EMPTY + 8 + ROWS * Long.numberOfTrailingZeros(keys) / 8, block.limit());
        }
    }

    private static long anySize(final SplittableRandom random) {
        return random.nextLong() >> random.nextInt(Long.SIZE);
    }

    private static int bytes(final IntToLongFunction column) {
        return pack(IntStream.range(0, ROWS).mapToLong(column).toArray(), 1, -1).limit();
    }

    private static ByteBuffer pack(final long[] words, final int width, final int keyWord) {
        return pack(words, width, keyWord, false);
    }

    /** Packs into a block of exactly the promised size. */
    private static ByteBuffer pack(final long[] words, final int width, final int keyWord, final boolean mayBeSparse) {
        final int rows = words.length / width;
        final ByteBuffer block = ByteBuffer.allocate(Columns.mostBytes(rows, width)).order(ByteOrder.LITTLE_ENDIAN);
        return new RowColumns(rows, width, width)
            .addTo(new Columns(block, rows, width).begin(rows), words.clone(), rows, keyWord, mayBeSparse).finish();
    }

    private static long[] unpack(final ByteBuffer block, final int width) {
        final long[] words = new long[Columns.rows(block) * width];
        final long[] one = new long[width];
        for (int row = 0; row < Columns.rows(block); row++) {
            new ColumnReader(block, 0).readRow(row, width, one);
            System.arraycopy(one, 0, words, row * width, width);
        }
        final long[] all = new long[words.length];
        new ColumnReader(block, 0).readRows(IntStream.range(0, Columns.rows(block)).map(row -> row * width).toArray(), (1 << width) - 1,
            all);
        assertArrayEquals(words, all);
        return words;
    }
}
