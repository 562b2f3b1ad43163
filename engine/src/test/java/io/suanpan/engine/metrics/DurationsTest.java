package io.suanpan.engine.metrics;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Buckets of durations. */
class DurationsTest {
    @Test
    void shouldCountADurationInTheFirstBucketThatIncludesIt() {
        final Durations durations = new Durations();
        LongStream.of(0, 50_000, 50_001, 10_000_000_000L, 10_000_000_001L).forEach(durations::record);
        assertArrayEquals(new long[] {2, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 1}, durations.counts());
        assertArrayEquals(new double[] {10, Double.POSITIVE_INFINITY}, Arrays.copyOfRange(Durations.boundsS(), 16, 18));
        assertEquals(20.0001, durations.sumS());
    }
}
