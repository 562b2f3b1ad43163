package io.suanpan.node.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SnapshotRetryTest {
    private final List<Long> requests = new ArrayList<>();
    private long nowNs;

    @Test
    void shouldAskWithGrowingPausesUntilASnapshotIsFinished() {
        final SnapshotRetry retry = new SnapshotRetry(10, () -> requests.add(nowNs));
        for (; nowNs < 300; nowNs++) {
            retry.look(nowNs < 5 ? 0 : nowNs < 20 ? 1 : nowNs < 280 ? 2 : 3, nowNs < 100 ? 0 : 1, nowNs);
        }

        assertEquals(List.of(15L, 35L, 75L, 290L), requests);
    }
}
