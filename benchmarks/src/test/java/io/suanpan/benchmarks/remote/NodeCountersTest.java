package io.suanpan.benchmarks.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.benchmarks.measure.StageUse;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeCountersTest {
    @Test
    void shouldCountOnlyWhatHappenedBetweenTwoReadings() {
        final NodeCounters before = new NodeCounters(0, Map.of("network", 100_000_000L), fsyncs(7, 7, 8, 3));
        final NodeCounters after = new NodeCounters(2_000_000_000, Map.of("network", 1_600_000_000L), fsyncs(16, 17, 18, 3.5));
        assertEquals(new StageUse(Map.of("network", 0.75, "disk", 0.25), Map.of("disk", 500.0), 10), after.since(before));
    }

    private static Map<String, Double> fsyncs(final int fast, final int slow, final int all, final double seconds) {
        return NodeCounters.fsyncs("""
            suanpan_journal_force_duration_seconds_bucket{le="5.0E-4"} %s
            suanpan_journal_force_duration_seconds_bucket{le="1.0"} %s
            suanpan_journal_force_duration_seconds_bucket{le="+Inf"} %s
            suanpan_journal_force_duration_seconds_count %s
            suanpan_journal_force_duration_seconds_sum %s
            """.formatted(fast, slow, all, all, seconds));
    }
}
