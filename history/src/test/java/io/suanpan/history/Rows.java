package io.suanpan.history;

import io.suanpan.engine.log.RecordHistory;
import java.util.SplittableRandom;

/** Rows that look like plain transfers with UUIDv7 ids, a million a second. The same seed gives the same rows. */
final class Rows {
    private static final long START_NS = 1_790_000_000_000_000_000L;

    private final SplittableRandom random;
    private long timestamp = START_NS;
    private long sequence;

    Rows(final long seed) {
        random = new SplittableRandom(seed);
    }

    long[] next() {
        final long[] row = new long[RecordHistory.ROW];
        timestamp += 500 + random.nextInt(1000);
        sequence++;
        final long createdMs = timestamp / 1_000_000 - random.nextInt(3);
        row[0] = random.nextLong() >>> 2 | Long.MIN_VALUE;
        row[1] = createdMs << 16 | 0x7000 | random.nextInt(1 << 12);
        row[2] = pair(random.nextInt(1_000_000), random.nextInt(1_000_000));
        row[3] = 1L + random.nextInt(100_000);
        row[10] = pair(1, 978);
        row[11] = pair(1, 20_650);
        row[12] = timestamp;
        row[13] = sequence;
        row[15] = pair(Math.max(1, sequence - random.nextInt(4_000_000)), Math.max(1, sequence - random.nextInt(4_000_000)));
        for (int side = 0; side < 2; side++) { // wallets and merchants: nothing pending, up to 100,000.00 posted
            row[17 + 4 * side] = random.nextInt(10_000_000);
            row[19 + 4 * side] = random.nextInt(10_000_000);
        }
        return row;
    }

    private static long pair(final long high, final long low) {
        return high << 32 | low;
    }
}
