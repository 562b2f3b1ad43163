package io.suanpan.history.blocks;

import static io.suanpan.engine.ledger.books.RecordTable.BALANCES;
import static io.suanpan.engine.ledger.books.RecordTable.ID_HI;
import static io.suanpan.engine.ledger.books.RecordTable.ID_LO;
import static io.suanpan.engine.ledger.books.RecordTable.KIND;
import static io.suanpan.engine.ledger.books.RecordTable.REFUNDED;
import static io.suanpan.engine.ledger.books.RecordTable.ROW;
import static io.suanpan.engine.ledger.books.RecordTable.UNCONFIRMED;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.history.blocks.RowBlock.Layout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/** Rows come back as they were, whichever of them are legs. */
final class RowBlockTest {
    private static final int ROWS = RowBlock.MOST_ROWS;

    private final SplittableRandom random = new SplittableRandom(Seeds.next(RowBlockTest.class));
    private final RowBlock packer = new RowBlock(ByteBuffer.allocate(RowBlock.mostBytes()).order(ByteOrder.LITTLE_ENDIAN));

    @Test
    void shouldReturnEveryRowAsItWas() {
        for (int round = 0; round < 300; round++) {
            final int rows = round % 2 == 0 ? ROWS : 1 + random.nextInt(ROWS);
            final long mask = round % 3 == 0 ? -1 : random.nextLong() << random.nextInt(Long.SIZE) >>> random.nextInt(Long.SIZE);
            final int rarity = 1 << (round % 4);
            final long[] words = random.longs(ROWS * ROW).map(word -> random.nextInt(rarity) == 0 ? word & mask : mask).toArray();
            final long[] balances = random.longs(ROWS * BALANCES).map(word -> word & mask).toArray();
            // Without unconfirmed balances, a table is that of the releases, and ends where its reader expects four more words.
            final long[] unconfirmed = round % 5 < 2 ? new long[ROWS * UNCONFIRMED]
                : random.longs(ROWS * UNCONFIRMED).map(word -> word & mask).toArray();
            final int mostLegs = 1 + round % 7;
            giveIds(words, random, () -> 1 + random.nextInt(mostLegs));
            words[random.nextInt(rows) * ROW + random.nextInt(2)] ^= 1; // nearly the id of a leg

            final ByteBuffer packed = pack(words, balances, unconfirmed, rows, Layout.values()[random.nextInt(Layout.values().length)]);
            final ByteBuffer stored = ByteBuffer.allocate(packed.remaining()).put(packed).order(ByteOrder.LITTLE_ENDIAN);

            assertEquals(rows, RowBlock.rows(stored));
            final long[] row = new long[ROW + BALANCES + UNCONFIRMED];
            for (int place = 0; place < rows; place++) {
                RowBlock.read(stored, place, row);
                assertArrayEquals(Arrays.copyOfRange(words, place * ROW, (place + 1) * ROW), Arrays.copyOf(row, ROW));
                assertArrayEquals(Arrays.copyOfRange(balances, place * BALANCES, (place + 1) * BALANCES),
                    Arrays.copyOfRange(row, ROW, ROW + BALANCES));
                assertArrayEquals(Arrays.copyOfRange(unconfirmed, place * UNCONFIRMED, (place + 1) * UNCONFIRMED),
                    Arrays.copyOfRange(row, ROW + BALANCES, row.length));
            }
        }
    }

    @Test
    void shouldLeaveOutIdsOfLegsOnlyInTheNewFormat() {
        final long[] words = new long[ROWS * ROW];
        giveIds(words, random, () -> 3);

        assertTrue(pack(words, new long[ROWS * BALANCES], ROWS, true).limit() < ROWS * 7);
        assertEquals(ROWS, Columns.rows(pack(words, new long[ROWS * BALANCES], ROWS, false)));
    }

    /** The checksum is that of release 781be79a. Histories on disk have such bytes. */
    @Test
    void shouldKeepItsFormat() {
        final Random fixed = new Random(1);
        final CRC32 checksum = new CRC32();
        for (int round = 0; round < 64; round++) {
            final long mask = -1L >>> round;
            final long[] words = LongStream.generate(() -> fixed.nextLong() & mask).limit(ROWS * ROW).toArray();
            final long[] balances = LongStream.generate(() -> fixed.nextLong() & mask).limit(ROWS * BALANCES).toArray();
            giveIds(words, fixed, () -> 1 + fixed.nextInt(7));
            checksum.update(pack(words, balances, ROWS - round, round % 4 > 0));
        }
        assertEquals(0x4EB2_7652L, checksum.getValue());
    }

    private ByteBuffer pack(final long[] words, final long[] balances, final int rows, final boolean withLegs) {
        return pack(words, balances, new long[ROWS * UNCONFIRMED], rows, withLegs ? Layout.LEGS : Layout.PLAIN);
    }

    /** The ledger changes two words of each row after they are saved. */
    private ByteBuffer pack(final long[] words, final long[] balances, final long[] unconfirmed, final int rows, final Layout layout) {
        final long[] saved = new long[rows * RowView.SAVED];
        final long[] changed = words.clone();
        for (int row = 0; row < rows; row++) {
            RowView.save(words, row * ROW, saved, row * RowView.SAVED);
            changed[row * ROW + KIND] = random.nextLong();
            changed[row * ROW + REFUNDED] = random.nextLong();
        }
        return packer.pack(new RowView().wrap(rows, changed, 0, balances, 0).unconfirmed(unconfirmed, 0).saved(saved, 0), layout);
    }

    private static void giveIds(final long[] words, final RandomGenerator random, final IntSupplier legs) {
        int row = 0;
        while (row < ROWS) {
            final long hi = random.nextLong();
            final long lo = random.nextLong();
            final int count = legs.getAsInt();
            for (int leg = 1; leg <= count && row < ROWS; leg++, row++) {
                words[row * ROW + ID_LO] = LegIds.legLo(hi, lo, leg);
                words[row * ROW + ID_HI] = LegIds.legHi(hi, lo, leg);
            }
        }
    }
}
