package io.suanpan.history.blocks;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Damage makes a node refuse payments until somebody acts, so a brief fault of the disk must not count as damage. */
class FailedReadsTest {
    @Test
    void shouldCountOnlyTheSameReadMuchLaterAsLasting() {
        final FailedReads reads = new FailedReads();
        assertFalse(reads.add("offset 0", 0));
        assertFalse(reads.add("offset 0", TimeUnit.SECONDS.toNanos(1)));
        assertFalse(reads.add("offset 4096", TimeUnit.MINUTES.toNanos(1)));
        assertTrue(reads.add("offset 0", TimeUnit.MINUTES.toNanos(1)));
    }
}
