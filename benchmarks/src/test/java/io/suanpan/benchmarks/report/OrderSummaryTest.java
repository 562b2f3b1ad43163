package io.suanpan.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OrderSummaryTest {
    private final Report postgres = run("postgresql", 20_000);
    private final List<Report> runs = List.of(run("redis", 10_000), postgres,
        run("standalone", 100_000),
        run("cluster", 40_000).put("half_p99_us", 3_000).put("echo_p99_us", 2_000), run("cluster-unforced", 50_000));

    private static Report run(final String name, final double orders) {
        return Report.of(name, Map.of("valid", true, "scenario", "orders", "orders_per_s", orders));
    }

    @Test
    void shouldCompareWithTheFasterDatabase() {
        final Report summary = OrderSummary.of(runs);
        assertEquals("Orders a second: standalone 100,000, cluster 40,000, Redis 10,000, PostgreSQL 20,000", summary.headline());
        assertEquals(Map.of("batches", 5.0, "cluster", 0.4, "cluster_on_disk", 0.8, "p99_at_half_rate", 1.5),
            summary.numbers("ratios"));
    }

    @Test
    void shouldPrintNoRatioThatIsWithinNoise() {
        final List<String> lines = ReportText.of(OrderSummary.of(runs)).lines().filter(line -> line.contains("within noise"))
            .map(line -> line.substring(0, line.indexOf("within noise")).strip()).toList();
        assertEquals(List.of("cluster on disk", "p99 at half rate"), lines);
    }

    @Test
    void shouldClaimNothingFromARunThatFailed() {
        postgres.check("books", false, "1 = 2");
        final Report summary = OrderSummary.of(runs);
        assertEquals(List.of("standalone", "cluster", "Redis"), List.copyOf(summary.numbers("rates").keySet()));
        assertEquals(null, summary.numbers("ratios").get("batches"));
    }
}
