package io.suanpan.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;

class RateLogTest {
    private static final long MS = 1_000_000;

    private final RateLog log = new RateLog();
    private final Report report = new Report("orders").put(Report.MIX, "pay=1").put("commands_per_s", 50);

    @Test
    void shouldCompareTheSecondHalfWithTheCallsAfterTheWarmUp() {
        read(0, 0, 0, 0);
        read(40, 4_000, 900, 400); // the warm-up
        read(240, 6_000, 20, 600); // 100 calls a second
        read(240, 7_000, 0, 600); // a pause between the windows
        read(400, 8_000, 300, 700);
        read(1_000, 20_000, 30, 2_500); // 50 calls a second
        log.addWindows(report, 1_000);

        assertEquals("1,000 calls at 50/s; the second half has 50.0 % of the rate of calls 50 to 200; longest wait 300 ms",
            report.headline());
        assertEquals(Map.of("history", 1e6, "all", 2e6), report.numbers("early_stage_ns_per_call"));
        assertEquals(Map.of("history", 3e6, "all", 6e6), report.numbers("late_stage_ns_per_call"));
        assertEquals(4.1, report.number("warmup_seconds"), 1e-9);
        final String text = ReportText.of(report).replaceAll(" +", " ");
        assertTrue(text.contains("\n 1 k 20.00 s 50/s #") && text.contains("\n rate 100/s 50/s\n"), text);
    }

    @Test
    void shouldGiveNoFiguresForARunThatEndedEarly() {
        read(0, 0, 0, 0);
        read(999, 1_000, 1, 1);
        log.addWindows(report, 1_000);

        assertEquals("INVALID: all calls answered: 999 of 1000", report.headline());
        assertEquals("", RateLog.text(report));
    }

    private void read(final long paid, final long clockMs, final long waitMs, final long historyMs) {
        log.add(paid, waitMs * MS, Map.of(Gains.RATE, clockMs * MS, "history", historyMs * MS, Gains.ALL, 2 * historyMs * MS));
    }
}
