package io.suanpan.node.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Moments at which a server collects its old garbage. */
class HeapKeeperTest {
    private long mib;

    @Test
    void shouldCollectOnceForEachStepAboveTheLeastUse() {
        final List<Long> collectedAt = new ArrayList<>();
        final HeapKeeper keeper = new HeapKeeper(() -> mib << 20, HeapKeeper.STEP_BYTES, () -> collectedAt.add(mib));
        // The first collection frees memory in two steps; the second frees none.
        for (final long next : new long[] {1_000, 1_127, 1_128, 1_100, 1_010, 1_137, 1_138, 1_138, 1_265, 1_266}) {
            mib = next;
            keeper.look();
        }
        assertEquals(List.of(1_128L, 1_138L, 1_266L), collectedAt);
    }

    @ParameterizedTest
    @CsvSource({"-Xmx1g, false", "-XX:+ExplicitGCInvokesConcurrent -Xmx1g, true",
        "-XX:+ExplicitGCInvokesConcurrent -XX:-ExplicitGCInvokesConcurrent, false"})
    void shouldNeverStopAllThreads(final String flags, final boolean collects) {
        assertEquals(collects, HeapKeeper.isConcurrent(List.of(flags.split(" ", -1))));
    }
}
