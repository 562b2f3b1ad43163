package io.suanpan.benchmarks.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.load.CallKind;
import io.suanpan.benchmarks.load.Mix;
import io.suanpan.benchmarks.report.CallCosts;
import io.suanpan.benchmarks.report.PlanSummary;
import io.suanpan.benchmarks.report.RateStep;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.report.ReportText;
import io.suanpan.benchmarks.report.Results;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans from invented measurements; the expected figures were calculated by hand. */
class CapacityPlanTest {
    private final Report engine = run("engine").put("batch", 256).put("tps", 2_000_000).put("entry_commands", 4_000)
        .put("force_p50_us", 200).put("cpu_cores", 1.6);
    private final Report port = run("port").put("batch", 3).put("via", "tcp").put("tps", 180_000).put("found_per_s", 180_000)
        .put("ceiling_per_s", 400_000).put(RateStep.STEPS, List.of(step(60_000, 2_000), step(180_000, 8_000), step(240_000, 30_000)));
    private final Report crossing = Report.of("crossing", Map.of("valid", true, "scenario", "crossing", "tps", 2_000, "node_cost", 3));

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        // payments, p99, accounts, members, fsync
        "20000  | 10000 | 50000000  | 3 | 0    | true  | Yes: 3 machines of 8 cores, 32 GB, 75.8 TB of disk with an fsync in 200 µs; head-room 3 ×",
        "20000  | 10000 | 1000000   | 1 | 0    | true  | Yes: 1 machine of 4 cores,",
        "20000  | 10000 | 1000000   | 3 | 1000 | true  | Probably: 3 machines",
        "20000  | 10000 | 130000000 | 3 | 0    | true  | Probably: 9 machines",
        "20000  | 1500  | 1000000   | 3 | 0    | false | Not shown on the measured machine. Test 3 machines",
        "20000  | 10000 | 1000000   | 3 | 3000 | false | Not shown",
        "583000 | 10000 | 1000000   | 3 | 0    | false | Not shown on the measured machine. Test 15 machines",
        "20000  | 10000 | 1000000   | 3 | 5000 | false | No: this disk is too slow",
    })
    void shouldAnswer(final int payments, final int p99Us, final long accounts, final int members, final int fsyncUs, final boolean isMet,
        final String answer) {
        final Report plan = new CapacityPlan(wish(payments, 3, p99Us, accounts, 0, 1_826, 1_826, members, fsyncUs, 0.1, false, true),
            of(engine, port, crossing)).report();
        assertTrue(plan.headline().startsWith(answer), plan::headline);
        assertEquals(isMet, plan.isGood());
    }

    @Test
    void shouldPriceCrossingsByTheirRunAndTheirShare() {
        final Wish half = wish(583_000, 3, 10_000, 1_000_000, 0, 100, 10, 3, 0, 0.5, false, true);
        final Report plan = new CapacityPlan(half, of(engine, crossing.put("node_cost", 9))).report();
        assertEquals(20, plan.number("leaders")); // 5 × 1,749,000 / (500,000 × 0.9 for old books)
        assertEquals(292, plan.number("crossing_machines")); // 291,500 / 1,000
        assertTrue(plan.headline().contains("and 292 more for cross-shard payments"), plan::headline);
        assertTrue(ReportText.of(new CapacityPlan(half, of(engine)).report()).contains("Suanpan's own run"));
        assertEquals(0, plan(3, of(engine, crossing)).number("crossing_machines"));
    }

    @ParameterizedTest
    @CsvSource({"1, false, 8", "400, false, 8", "1, true, 8", "400, true, 128"}) // 20 billion × 3 bytes × 1.25 = 75 GB
    void shouldCountTheMemoryOfOldBooksByTheirNumbers(final int days, final boolean areRandom, final long memoryGib) {
        final Report plan = new CapacityPlan(wish(20_000, 3, 10_000, 1_000_000, 5e7, 400, days, 3, 0, 0, areRandom, true), of(engine))
            .report();
        assertEquals(memoryGib << 30, (long) plan.number("memory_bytes"));
        assertEquals((areRandom ? 0.8 : 0.9) * 500_000 / 60_000, plan.number("head_room"), 1e-9);
    }

    @Test
    void shouldTimeTheNightByThePublishedRun() {
        final Report plan = new CapacityPlan(wish(20_000, 3, 10_000, 1_000_000, 8e7, 400, 30, 3, 0, 0, false, true), of(engine, port))
            .report();
        assertTrue(Published.NIGHT_NS > 0);
        assertEquals(Published.NIGHT_NS / 100, plan.number("night_seconds"), 0.5); // 80,000,000 orders on 8 cores
    }

    @ParameterizedTest
    @CsvSource({"1, 3", "2, 3", "3, 3", "6, 6"})
    void shouldCountNoFewerLegsThanWereMeasured(final int legs, final int counted) {
        final Calibration measured = of(staged("node", 100_000, 9_800).put("history_bytes_per_order", 150));

        final Report plan = new CapacityPlan(wish(15_000, legs, 10_000, 1_000_000, 1e8, 100, 10, 1, 0, 0, false, true), measured).report();

        assertEquals(9.0 / counted, plan.number("head_room"), 1e-9); // 45,000 orders of three legs
        assertTrue(ReportText.of(plan).contains(counted + "00,000,000 transfers × 50 bytes"), () -> ReportText.of(plan));
        assertEquals(legs < 3, plan.list("remarks").toString().contains("The plan counts 3 legs"));
    }

    @ParameterizedTest
    @CsvSource({"3, 3, 6", "3, 5, 3", "5, 3, 6"}) // 0.5 × 0.9 / (4.8 or 9.6 µs + 0.2 µs), for 15,000 orders
    void shouldCountTheReplicationToMoreFollowersAndNoGainFromFewer(final int measured, final int members, final double headRoom) {
        final Report cluster = staged("cluster", 30_000, 1).put("members", measured).put(Report.STAGES, Map.of("replication", 4_800));

        final Report plan = new CapacityPlan(wish(15_000, 3, 10_000, 1_000_000, 1e6, 100, 10, members, 0, 0, false, true),
            of(staged("node", 100_000, 4_800), cluster)).report();

        assertEquals(headRoom, plan.number("head_room"), 0.1);
    }

    @Test
    void shouldShowHowTheAnswerChangesWithLoadTimeAndAssumptions() {
        final Report plan = new CapacityPlan(wish(400_000, 3, 10_000, 1_000_000, 3e8, 400, 100, 3, 0, 0, true, true), of(engine, crossing))
            .report();

        // A leader carries 400,000 transfers/s.
        assertEquals(List.of("132000: 3", "266000: 6", "400000: 9", "532000: 12", "666000: 15", "800000: 18"),
            plan.parts(PlanSummary.BY_LOAD).stream()
                .map(step -> (long) step.number("orders_per_s") + ": " + (long) step.number("machines")).toList());
        assertEquals(List.of("Cross-shard payments are 0 % of the orders (--crossing). With 10 %: 52 machines.",
            "An order has 3 legs (--legs). With 4: 12 machines.",
            "With history.keep-for, nodes forget an order after 100 days (--remember), at 300,000,000 orders a day (--daily). A day fills"
                + " 23.9 GB of disk."),
            plan.list(PlanSummary.ASSUMPTIONS));
        final List<Report> days = plan.parts(PlanSummary.BY_DAY);
        final Report half = days.get(days.size() / 4);
        final Report last = days.get(days.size() - 1);
        assertEquals(List.of(50.0, 200.0), List.of(half.number("days"), last.number("days")));
        assertEquals(plan.number("disk_bytes"), last.number("disk_bytes"));
        assertEquals(50 * 1e8 * (3 * 60 + 11) * 1.25, last.number("disk_bytes") - half.number("disk_bytes"), 2);
        assertEquals(50 * 1e8 * 3 * 1.25, last.number("memory_bytes") - half.number("memory_bytes"), 2);
    }

    @Test
    void shouldLetDiskAndMemoryGrowForNodesThatNeverForget() {
        final Report plan = new CapacityPlan(wish(20_000, 3, 10_000, 1_000_000, 1e8, 400, 100, 3, 0, 0, true, false), of(engine)).report();

        final List<Report> days = plan.parts(PlanSummary.BY_DAY);
        final Report planned = days.get(days.size() / 2);
        assertEquals(plan.number("disk_bytes"), planned.number("disk_bytes"));
        assertEquals(100 * 1e8 * (3 * 60 + 11) * 1.25, days.getLast().number("disk_bytes") - planned.number("disk_bytes"), 2);
        assertEquals(100 * 1e8 * 3 * 1.25, days.getLast().number("memory_bytes") - planned.number("memory_bytes"), 2);
        assertTrue(ReportText.of(plan).contains("The disk lasts 100 days (--lifetime)"), () -> ReportText.of(plan));
    }

    @Test
    void shouldRecommendNothingFromABusyMachine() {
        engine.put("other_cores", 1.4);
        final Report plan = plan(3, of(engine, port));
        assertTrue(plan.headline().startsWith("No reliable answer") && !plan.isGood(), plan::headline);
        assertEquals(List.of(), plan.list(PlanSummary.TILES));
    }

    @Test
    void shouldNotSayYesWithoutAMeasuredLatency() {
        final String text = ReportText.of(plan(3, of(engine)));
        assertTrue(text.startsWith("Probably: ") && text.contains("Not measured: a cluster"), text);
    }

    @ParameterizedTest
    @CsvSource({"50000, Probably", "1000, Not shown"})
    void shouldNotExpectLessLatencyOfAClusterThanItsNodeHad(final int p99Us, final String answer) {
        final Report plan = new CapacityPlan(wish(256_000, 3, p99Us, 1_000_000, 1.5e9, 30, 30, 3, 0, 0, false, true),
            Calibration.of(Published.ORDERS)).report();

        assertTrue(plan.headline().startsWith(answer), plan::headline);
        assertEquals(answer.startsWith("Probably"), plan.isGood());
    }

    @Test
    void shouldNotCountLuckAboveAMissedRate() {
        port.put(RateStep.STEPS, List.of(step(60_000, 20_000), step(180_000, 8_000)));
        assertFalse(plan(3, of(engine, port)).isGood());
    }

    @Test
    void shouldNotTurnLegsIntoRequests() {
        assertEquals(3, plan(1, of(engine, port)).number("head_room"), 1e-9);
    }

    @Test
    void shouldSizeTheArchiveFromThePaymentsOfADay() {
        assertEquals(1e6 * (3 * 25 + 120) * 100, plan(3, of(engine)).number("archive_bytes"));
    }

    @Test
    void shouldPredictLessForAWorseMachineAndNoMoreForABetterOne() {
        assertEquals(1_000_000, of(engine).predict(2_200, 2), 1);
        assertEquals(1_250_000, of(engine).predict(200, 1), 1);
        assertEquals(2_000_000, of(engine).predict(20, 64), 1);
    }

    @Test
    void shouldTakeLegsAndHistoryFromRunsOfOrders() {
        final Report node = orders("node").put("tps", 100_000).put("history_bytes_per_order", 150).put("force_p50_us", 200);
        final Report cluster = orders("cluster").put("tps", 30_000).put("members", 3).put("durability", "cluster+disk");
        final Report faster = orders("faster").put("tps", 45_000).put("members", 3).put("durability", "cluster");
        final Report ids = orders("ids").put("tps", 200_000).put("ids", "uuidv7");
        final Report plan = new CapacityPlan(wish(10_000, 3, 10_000, 1_000_000, 1e6, 100, 10, 3, 0, 0.1, false, true),
            of(engine, ids, node, faster, cluster))
            .report();
        assertEquals(2.25, plan.number("head_room"), 1e-9); // 100,000 orders × 0.5 for replication × 0.5 × 0.9 for the index, for 10,000
        assertTrue(ReportText.of(plan).contains("3,000,000 transfers × 50 bytes"), () -> ReportText.of(plan));

        final Report single = orders("single").put("batch", 1).put("tps", 1).put("found_per_s", 12_000).put("ceiling_per_s", 20_000)
            .put(RateStep.STEPS, List.of(step(12_000, 2_000)));
        assertEquals(1.2,
            new CapacityPlan(wish(10_000, 3, 10_000, 1_000_000, 1e6, 100, 10, 1, 0, 0.1, false, true), of(node, single)).report()
                .number("head_room"),
            1e-9);
    }

    @ParameterizedTest
    @CsvSource({"20000, 1000000, 3, Availability decides", "20000, 130000000, 9, The accounts decide",
        "100000, 1000000, 9, The rate decides"})
    void shouldPlanFromTheLeadersStagesWhoeverSharedItsCores(final int payments, final long accounts, final int machines,
        final String reason) {
        for (final int sharedRate : List.of(3_000, 30_000)) {
            final Report cluster = staged("cluster", sharedRate, 9_800).put("members", 3).put("durability", "cluster+disk");

            final Report plan = new CapacityPlan(wish(payments, 3, 10_000, accounts, 1e6, 100, 10, 3, 0, 0.1, false, true),
                of(staged("node", 100_000, 4_800), cluster, crossing)).report();

            final String first = plan.list("remarks").get(0).toString();
            assertEquals(machines, plan.number("machines"));
            assertTrue(first.startsWith(reason) && first.contains("slowest stage is the ledger"), first);
            assertEquals(accounts == 1_000_000, first.contains("45,000 orders/s (calculated)"), first); // 0.5 × 0.9 / 10 µs
        }
    }

    @Test
    void shouldBeLimitedByAllStagesOnFewCoresAndByTheSlowestOnMany() {
        final Calibration node = of(staged("node", 100_000, 4_800), staged("embedded", 900_000, 1).put("via", null));

        assertEquals(3 * 100_000, node.predict(200, 1), 1); // 4.8 + 2 + 1.2 µs, and 2 for the load
        assertEquals(3 * 200_000, node.predict(200, 64), 1); // 4.8 µs, and 0.2 for the disk
        assertEquals(3 * 100_000, node.predict(5_200, 64), 1);
    }

    /**
     * The run's ledger takes 6 µs for a call, twice what its kinds take alone. So a payment counts 2 µs, an old refund 42 µs, and the disk
     * 0.2 µs for each call. A plan uses 0.5 × 0.9 of the rate.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "pay=1              | 2.2  | false",
        "pay=9,refund-old=1 | 6.89 | false", // (9 × 2 + 42 + 10 × 0.2) / 9
        "pay=1,refund-old=1 | 44.4 | false",
        "pay=1,refund=1     | 4.4  | true",
    })
    void shouldPriceEachKindOfCall(final String mix, final double orderUs, final boolean lacksPrice) {
        final Report node = staged("node", 90_000, 0).put(Report.MIX, "pay=9,refund-old=1").put("commands_per_s", 100_000)
            .put(Report.STAGES, Map.of("ledger", 6_000 / 0.9));
        final CallCosts costs = new CallCosts();
        costs.add(CallKind.PAY, 1, 1, Map.of("ledger", 1_000L));
        costs.add(CallKind.REFUND_OLD, 1, 1, Map.of("ledger", 21_000L));
        costs.addTo(node);

        final Report plan = plan(mix, 600, node);

        assertEquals(orderUs, 45 / plan.number("head_room"), 0.01);
        assertEquals(lacksPrice, plan.list("remarks").toString().contains("The source has no cost of refund."));
    }

    @ParameterizedTest
    @CsvSource({"1, 1000000, 1", "600, 3750000, 1", "86400, 31250000, 2"}) // half of 10,000 a second, or of 100,000,000 a day; × 1.25
    void shouldMakeRoomForOpenAuthorizations(final int seconds, final int holds, final int leaders) {
        final Report plan = plan("pay=1,authorize=1,capture=1", seconds, engine);

        assertEquals(List.of(holds, leaders), List.of((int) plan.number("open_holds"), (int) plan.number("leaders")));
        assertEquals(seconds > 600, plan.list("remarks").get(0).toString().startsWith("The open authorizations decide"));
        assertEquals(seconds > 1, plan.parts(PlanSummary.BY_DAY).getFirst().number("memory_bytes")
            > plan("pay=1,authorize=1,capture=1", 1, engine).parts(PlanSummary.BY_DAY).getFirst().number("memory_bytes"));
    }

    @Test
    void shouldSizeDiskAndFeedByThePostingsOfAllCalls() {
        final Report node = staged("node", 100_000, 4_800).put("history_bytes_per_posting", 70).put("feed_orders_per_s", 15_000)
            .put("feed_cpu_ns_per_order", 30_000).put("feed_end_bytes", 2e9);

        final Report plan = plan("pay=1,refund=1", 600, node);

        final String text = ReportText.of(plan).replaceAll("\\s+", " ");
        assertEquals(0.6, plan.number("feed_cores"), 1e-9);
        assertEquals(2.5e9, plan.number("feed_memory_bytes"));
        assertTrue(text.contains("600,000,000 transfers × 70 bytes") && text.contains("falls behind by 15 s in each minute"), text);
    }

    @Test
    void shouldNameEachStallOfItsSource() {
        final Report node = staged("node", 100_000, 4_800).put("max_us", 9_000);
        final Report cluster = staged("cluster", 30_000, 9_800).put("members", 3).put("half_max_us", 1_700_000).put("half_p99_us",
            1_500_000);

        final Report plan = plan("pay=1", 600, node, cluster);

        assertTrue(plan.headline().endsWith("; a measured call waited 1.7 s"), plan::headline);
        assertTrue(plan.list("remarks").get(1).toString()
            .endsWith("not remove. In run cluster at half of its rate, the longest wait was 1.7 s, and p99 1.5 s."),
            plan.list("remarks")::toString);
        assertFalse(plan("pay=1", 600, node).headline().contains("waited"));
    }

    @Test
    void shouldRefuseRunsThatProveNothing() {
        port.check("digest", false, "1 = 2");
        assertThrows(IllegalArgumentException.class, () -> of(engine, port));
        engine.put("durability", "memory");
        assertThrows(IllegalArgumentException.class, () -> of(engine));
    }

    /** A wish for new payments alone. */
    private static Wish wish(final double payments, final int legs, final double p99Us, final long accounts, final double daily,
        final double keepDays, final double historyDays, final int members, final double fsyncUs, final double crossing,
        final boolean areRandom, final boolean forgets) {
        return new Wish(payments, legs, p99Us, accounts, daily, keepDays, historyDays, members, fsyncUs, crossing, areRandom, forgets,
            Mix.of(CallKind.PAY), 600);
    }

    private static Report plan(final String mix, final double holdSeconds, final Report... runs) {
        return new CapacityPlan(
            new Wish(10_000, 3, 10_000, 1_000_000, 1e8, 100, 10, runs.length == 1 ? 1 : 3, 0, 0, false, true, Mix.parse(mix),
                holdSeconds),
            of(runs)).report();
    }

    private static Report plan(final int legs, final Calibration calibration) {
        return new CapacityPlan(wish(20_000, legs, 10_000, 1_000_000, 1e6, 100, 10, 3, 0, 0.1, false, true), calibration).report();
    }

    private static Calibration of(final Report... runs) {
        return Calibration.of(new Results("test", "", Map.of("cores", "2", "cpu", "abacus"), List.of(runs)));
    }

    private static Report run(final String name) {
        return Report.of(name, Map.of("valid", true, "scenario", "transfer", "engine", "suanpan", "durability", "disk", "legs", 3,
            "accounts", 1_000_000, "history", true));
    }

    private static Report orders(final String name) {
        return run(name).put("scenario", "orders").put("ids", "numbers").put("via", "tcp").put("batch", 256).put("server_cores", 1.5);
    }

    private static Report staged(final String name, final int rate, final int ledgerNs) {
        return orders(name).put("tps", rate).put("orders_per_s", rate).put("force_p50_us", 200).put("entry_commands", 1_000)
            .put("cpu_cores", 0.2).put(Report.STAGES, Map.of("ledger", ledgerNs, "port", 2_000, "history", 1_200, "compiler", 50_000));
    }

    private static Map<String, Object> step(final double rate, final double p99Us) {
        return new RateStep(rate, false, 500, p99Us, 5, true).members();
    }
}
