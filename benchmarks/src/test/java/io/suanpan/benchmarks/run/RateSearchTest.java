package io.suanpan.benchmarks.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.report.RateStep;
import io.suanpan.benchmarks.report.Report;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Searches on fake systems that answer 100,000 commands a second at most. */
class RateSearchTest {
    @Test
    void shouldFindTheKneeAndHoldItThreeTimes() throws InterruptedException {
        final Report report = search((rate, seconds) -> period(rate, seconds, rate <= 62_000));
        assertEquals("61,300 commands/s held p99 within 10 ms", report.headline());
        assertEquals(List.of(7_000.0, 61_300.0, 61_300.0, 61_300.0),
            RateStep.all(report).stream().filter(step -> step.seconds() == 60).map(RateStep::rate).toList());
    }

    @Test
    void shouldNotFollowOnePauseOfTheMachine() throws InterruptedException {
        assertEquals(61_300, search((rate, seconds) -> period(rate, seconds, rate <= 62_000 && rate != 20_000)).number("found_per_s"));
    }

    @Test
    void shouldLowerARateThatHoldsOnlyBriefly() throws InterruptedException {
        assertEquals(46_000,
            search((rate, seconds) -> period(rate, seconds, rate <= (seconds < 60 ? 62_000 : 50_000))).number("found_per_s"));
    }

    @Test
    void shouldFailIfNoRateHolds() throws InterruptedException {
        final Report report = search((rate, seconds) -> period(rate, seconds, false));
        assertEquals("No rate held p99 within 10 ms", report.headline());
        assertFalse(report.isGood());
    }

    @ParameterizedTest
    @CsvSource({
        // p50, pause of the collector, longest fsync, shares of disk and ledger, times that the ring was full
        "100,   30, 30000, 0.5, 0.1, 0, collector of the load generator: pauses of up to 30 ms",
        "100,   0,  30000, 0.1, 0.5, 0, disk: it took up to 30 ms",
        "50000, 30, 30000, 0.2, 0.7, 9, ledger: it took 70 %",
        "50000, 0,  100,   0.2, 0.2, 9, ring: it was full 9 times",
        "100,   0,  100,   0.2, 0.2, 0, load generator or machine",
    })
    void shouldNameWhatGaveWay(final int p50Us, final int gcMs, final int fsyncUs, final double disk, final double ledger,
        final int overloads, final String expected) {
        final String named = Bottleneck.of(period(1_000, 1, false).put("p50_us", p50Us).put("gc_max_pause_ms", gcMs)
            .put("gc_pause_ms", gcMs).put("stage_longest_us", Map.of("disk", fsyncUs, "ledger", 50))
            .put("stage_share", Map.of("disk", disk, "ledger", ledger)).put("overloads", overloads), 10_000);
        assertTrue(named.startsWith(expected), named);
    }

    private static Report search(final RateSearch.Meter system) throws InterruptedException {
        final Report report = new Report("transfer");
        new RateSearch(new SearchGoal(10_000, 3), 60, system).run(7_000, report);
        return report;
    }

    private static Report period(final double rate, final double seconds, final boolean isFast) {
        return new Report("transfer").put("offered", rate).put("seconds", seconds).put("tps", rate)
            .put("commands_per_s", rate == 0 ? 100_000 : rate).put("p99_us", isFast ? 1_000 : 50_000);
    }
}
