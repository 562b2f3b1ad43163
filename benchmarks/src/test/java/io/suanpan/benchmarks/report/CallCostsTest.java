package io.suanpan.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.load.CallKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CallCostsTest {
    @Test
    void shouldShowTheMedianTurnOfEachKind() {
        final CallCosts costs = new CallCosts();
        final Report report = new Report(Report.ORDERS).put(Report.MIX, "pay=3,refund-old=1");
        costs.add(CallKind.REFUND_OLD, 10, 2_000_000, Map.of("ledger", 140_000L, "history", 2_000_000L));
        for (final long historyNs : List.of(90_000_000L, 1_000_000L, 2_000_000L)) { // the first turn meets a merge
            costs.add(CallKind.PAY, 1_000, 2 * historyNs, Map.of("ledger", 1_000_000L, "history", historyNs, "port", 500_000L));
        }

        costs.addTo(report);

        assertEquals(List.of("call share rate alone CPU time ledger history", "pay 75 % 250,000/s 3.5 µs 1.0 µs 2.0 µs",
            "refund-old 25 % 5,000/s 214 µs 14 µs 200 µs", ""),
            CallCosts.text(report).lines().map(line -> line.strip().replaceAll(" +", " ")).toList());
        assertTrue(Plots.of(report).get("costs").contains("refund-old"));
    }
}
