package io.suanpan.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GainsTest {
    private static final double EXACT = 1e-9;

    /** Eight parts, in which the base needs 1,000 ns for each of 100 payments. The other side's times for 200 payments take turns. */
    private static List<List<Map<String, Double>>> readings(final double... ownNs) {
        final List<List<Map<String, Double>>> readings = new ArrayList<>();
        double own = 7_000;
        for (int part = 0; part <= 8; part++) {
            readings.add(List.of(totals(5 + 100 * part, 9_000 + 100_000 * part), totals(200 * part, own)));
            own += 200 * ownNs[part % ownNs.length];
        }
        return readings;
    }

    private static Map<String, Double> totals(final double count, final double ns) {
        return Map.of(Gains.COUNT, count, "ledger", ns, Gains.RATE, ns, "journal", ns / 100);
    }

    private static Report report(final double... ownNs) {
        final Report report = new Report(Gains.SCENARIO);
        Gains.put(report, "ledger", readings(ownNs));
        return report;
    }

    @Test
    void shouldCompareTheTimesOfOnePayment() {
        assertEquals(new Gain(1_000, 500, 2, 2, 2), Gains.of("ledger", readings(500)));
        assertEquals(new Gain(1e6, 2e6, 2, 2, 2), Gains.of(Gains.RATE, readings(500)));
    }

    @Test
    void shouldWidenTheSpreadWithThePartsDifferences() {
        final Gain gain = Gains.of("ledger", readings(900, 1_100));
        assertEquals(1, gain.times(), EXACT);
        assertEquals(Math.exp(2.365 * 0.1 / Math.sqrt(7)), gain.high(), EXACT);
        assertEquals(1 / gain.high(), gain.low(), EXACT);
    }

    @Test
    void shouldLeaveOutStagesThatDoNearlyNothing() {
        assertEquals(Set.of(Gains.RATE, "ledger"), report(500).part(Gains.GAINS).members().keySet());
    }

    @ParameterizedTest
    @CsvSource({"1030, 1030, false, false", "1050, 1050, true, false", "1090, 1090, true, false", "1110, 1110, true, true",
        "1150, 1150, true, true", "700, 1600, true, false", "800, 800, false, false"})
    void shouldCallTenPercentALoss(final double oneNs, final double otherNs, final boolean isDoubtful, final boolean isLoss) {
        final Report report = report(oneNs, otherNs);
        assertEquals(List.of(isDoubtful, isLoss), List.of(Gains.isDoubtful(report), Gains.isLoss(report)));
        assertEquals(isLoss, report.headline().startsWith("WORSE"));
    }

    @Test
    void shouldLetTheMedianJvmDecide() {
        final Report unlucky = Repetitions.combine(List.of(report(1_250), report(1_000), report(800)));
        assertEquals("1.00 times as fast (0.80 to 1.25)", unlucky.headline());
        assertTrue(Gains.isLoss(Repetitions.combine(List.of(report(1_050), report(1_150), report(1_200)))));
    }
}
