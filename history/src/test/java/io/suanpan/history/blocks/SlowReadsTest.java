package io.suanpan.history.blocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlowReadsTest {
    /** A search ahead makes every second read quick. A busy machine delays single reads for long. */
    @ParameterizedTest
    @CsvSource({"1, 100000, true", "2, 100000, true", "3, 100000, true", "20, 5000000, false", "1, 30000, false"})
    void shouldFollowTheShareOfSlowReads(final int every, final long durationNs, final boolean areUsual) {
        final SlowReads reads = new SlowReads();
        for (int read = 1; read <= 600; read++) {
            reads.add(read % every == 0 ? durationNs : 10_000);
        }
        assertEquals(areUsual, reads.areUsual());

        for (int read = 0; read < 100; read++) {
            reads.add(10_000);
        }
        assertFalse(reads.areUsual());
    }
}
