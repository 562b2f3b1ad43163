package io.suanpan.benchmarks.suite;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.report.TargetResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Compares measurements with the targets for a machine with two cores and 1,000,000 accounts. */
public final class Targets {
    private static final double MEMORY_TPS = 4_000_000;
    private static final double PROCESS_TPS = 3_000_000;
    private static final double DISK_TPS = 1_500_000;
    private static final double DISK_32_TPS = 100_000;
    private static final double DISK_32_P99_US = 2_000;
    private static final double HASHMAP_FACTOR = 3;
    private static final double FORCE_SHARE = 0.85;
    private static final double OFFERED_SHARE = 0.999;
    private static final double OPEN_P99_US = 1_000;
    private static final double OPEN_P999_US = 5_000;
    private static final double DISK_P99_US = 10_000;
    private static final double NOISE_FACTOR = 2;
    /** Ratio by which two equal runs may differ on a quiet machine. */
    private static final double SAME = 0.95;
    private static final double LARGE_SHARE = 0.6;
    private static final double DOUBLE11_SHARE = 0.7;
    private static final double ACCOUNT_BYTES = 200;
    private static final double TRANSFER_BYTES = 176;
    private static final double STATEMENT_RATIO = 2;
    private static final double HISTORY_SHARE = 0.85;
    private static final double HISTORY_32_SHARE = 0.95;
    private static final double RANDOM_SHARE = 0.7;
    private static final double PAST_P99_US = 10_000;
    private static final double UNAFFECTED = 1.5;
    private static final double HISTORY_BYTES = 160;
    private static final double TCP_SHARE = 0.7;
    private static final double TLS_SHARE = 0.7;
    /** Single transfers a second that HTTP carried before the TCP port was measured, times 5 and times 2. */
    private static final double TCP_64_TPS = 70_000;
    private static final double HTTP_64_TPS = 28_000;
    private static final double TCP_1_RATIO = 1.3;
    private static final double CLUSTER_HALF_P99_US = 50_000;
    private static final double CLUSTER_32_TPS = 20_000;
    private static final double CLUSTER_32_P99_US = 20_000;
    private static final double TOGETHER_TPS = 1_000_000;
    private static final double ONE_TPS = 2_000_000;
    private static final double FAILOVER_MS = 3_000;
    private static final double FAILOVER_FAST_MS = 1_000;

    private final Map<String, Report> reports;
    private final List<TargetResult> verdicts = new ArrayList<>();

    private Targets(final List<Report> reports) {
        this.reports = reports.stream().collect(Collectors.toMap(Report::name, Function.identity()));
    }

    /**
     * Compares the results with the targets.
     *
     * @param reports reports of the runs
     * @return one row for each target whose runs are all available
     */
    public static List<TargetResult> judge(final List<Report> reports) {
        final Targets targets = new Targets(reports);
        targets.judgeRates();
        targets.judgeSingles();
        targets.judgeOpenLoop();
        targets.judgePopulations();
        targets.judgeDouble11();
        targets.judgeMemory();
        targets.judgeStatements();
        targets.judgeHistory();
        targets.judgeNetwork();
        targets.judgeRivals();
        targets.judgeCluster();
        targets.judgeFailover(SuiteRun.FAILOVER, "default", FAILOVER_MS);
        targets.judgeFailover(SuiteRun.FAILOVER_FAST, "fast", FAILOVER_FAST_MS);
        return targets.verdicts;
    }

    private void judgeRates() {
        rate("memory, closed loop, natural batches", SuiteRun.MEMORY, MEMORY_TPS);
        rate("process, closed loop, natural batches", SuiteRun.PROCESS, PROCESS_TPS);
        judge("process, against a plain HashMap ledger in memory", "≥ 3 ×", List.of(SuiteRun.PROCESS, SuiteRun.HASHMAP), () -> {
            final double plain = tps(SuiteRun.HASHMAP);
            final double factor = tps(SuiteRun.PROCESS) / plain;
            return new Measured(format("%.2f × %,.0f/s", factor, plain), factor >= HASHMAP_FACTOR);
        });
        rate("disk, closed loop, batched", SuiteRun.DISK, DISK_TPS);
    }

    private void rate(final String what, final String run, final double target) {
        judge(what, format("≥ %,.0f/s", target), List.of(run), () -> new Measured(format("%,.0f/s", tps(run)), tps(run) >= target));
    }

    private void judgeSingles() {
        judge("disk, 32 sessions with one transfer in flight each", "≥ 100,000/s, p99 < 2 ms", List.of(SuiteRun.DISK_32), () -> {
            final double p99 = reports.get(SuiteRun.DISK_32).number("p99_us");
            return new Measured(format("%,.0f/s, p99 %.2f ms", tps(SuiteRun.DISK_32), p99 / 1e3),
                tps(SuiteRun.DISK_32) >= DISK_32_TPS && p99 < DISK_32_P99_US);
        });
        judge("disk, one session, one transfer in flight", "≥ 85 % of the bare force rate", List.of(SuiteRun.DISK_1), () -> {
            final double forces = reports.get(SuiteRun.DISK_1).number("force_rate");
            final double share = tps(SuiteRun.DISK_1) / forces;
            return new Measured(format("%,.0f/s, %.0f %% of %,.0f/s", tps(SuiteRun.DISK_1), 100 * share, forces),
                share >= FORCE_SHARE);
        });
    }

    private void judgeOpenLoop() {
        latency("disk, open loop at 100,000/s", SuiteRun.DISK_OPEN, OFFERED_SHARE * SuiteRun.ACQUIRER, DISK_P99_US);
        latency("the same with an entry interval of 1 ms", SuiteRun.DISK_PACED, OFFERED_SHARE * SuiteRun.ACQUIRER, DISK_P99_US);
        tail("process, open loop at 583,000/s", SuiteRun.PROCESS_OPEN);
        tail("the same with an entry interval of 0.02 ms", SuiteRun.PROCESS_PACED);
    }

    private void tail(final String what, final String run) {
        judge(what,
            "achieved = offered; p99 < 1 ms, p99.9 < 5 ms, or twice the machine's own where that is larger", List.of(run), () -> {
                final Report report = reports.get(run);
                final double p99 = report.number("p99_us");
                final double p999 = report.number("p999_us");
                final double own99 = noise(report, "p99_us");
                final double own999 = noise(report, "p999_us");
                return new Measured(
                    format("%,.0f/s, p99 %.2f ms (machine %.2f), p99.9 %.2f ms (machine %.2f)",
                        tps(run), p99 / 1e3, own99 / 1e3, p999 / 1e3, own999 / 1e3),
                    tps(run) >= OFFERED_SHARE * SuiteRun.PEAK
                        && p99 < Math.max(OPEN_P99_US, NOISE_FACTOR * own99)
                        && p999 < Math.max(OPEN_P999_US, NOISE_FACTOR * own999));
            });
    }

    private static double noise(final Report report, final String percentile) {
        return Math.max(report.number("hiccup_" + percentile), report.number("empty_pipeline_" + percentile));
    }

    private void judgePopulations() {
        judge("memory, half of all transfers credit one account", "no slower than uniform (5 % of noise allowed)",
            List.of(SuiteRun.MEMORY, SuiteRun.HOT, SuiteRun.MEMORY_AGAIN), () -> against(SuiteRun.HOT, SAME));
        judge("memory, ten times as many accounts", "≥ 60 % of the figure with 1,000,000",
            List.of(SuiteRun.MEMORY, SuiteRun.LARGE, SuiteRun.MEMORY_AGAIN), () -> against(SuiteRun.LARGE, LARGE_SHARE));
    }

    private void judgeDouble11() {
        judge("memory, the mixture of the great sale", "≥ 70 % of the postings/s of transfers alone",
            List.of(SuiteRun.MEMORY, SuiteRun.MEMORY_DOUBLE11, SuiteRun.MEMORY_AGAIN),
            () -> double11(SuiteRun.MEMORY_DOUBLE11, (postings(SuiteRun.MEMORY) + postings(SuiteRun.MEMORY_AGAIN)) / 2));
        judge("disk, the mixture of the great sale", "≥ 70 % of the postings/s of transfers alone",
            List.of(SuiteRun.DISK, SuiteRun.DISK_DOUBLE11),
            () -> double11(SuiteRun.DISK_DOUBLE11, postings(SuiteRun.DISK)));
    }

    private Measured double11(final String run, final double transfers) {
        final double share = postings(run) / transfers;
        return new Measured(format("%,.0f postings/s, %.0f %% of %,.0f/s", postings(run), 100 * share, transfers),
            share >= DOUBLE11_SHARE);
    }

    private Measured against(final String run, final double least) {
        final double uniform = (tps(SuiteRun.MEMORY) + tps(SuiteRun.MEMORY_AGAIN)) / 2;
        final double share = tps(run) / uniform;
        return new Measured(format("%,.0f/s, %.0f %% of %,.0f/s", tps(run), 100 * share, uniform), share >= least);
    }

    private void judgeMemory() {
        judge("memory of an account", "≤ 200 B", List.of(SuiteRun.MEMORY),
            () -> bytes(SuiteRun.MEMORY, "bytes_per_account", ACCOUNT_BYTES));
        judge("memory of a retained transfer", "≤ 176 B", List.of(SuiteRun.MEMORY),
            () -> bytes(SuiteRun.MEMORY, "bytes_per_transfer", TRANSFER_BYTES));
    }

    private void judgeStatements() {
        judge("a page of 100 from an account of 10,000,000 postings", "≤ 2 × that from one of 1,000", List.of(SuiteRun.STATEMENTS), () -> {
            final Report report = reports.get(SuiteRun.STATEMENTS);
            final double ratio = report.number("ratio");
            return new Measured(format("%.2f × at worst; from a random time p50 %.1f µs", ratio, report.number("p50_us")),
                ratio > 0 && ratio <= STATEMENT_RATIO);
        });
    }

    private void judgeHistory() {
        share("disk, batched, with a history", SuiteRun.HISTORY, SuiteRun.DISK, HISTORY_SHARE);
        share("disk, 32 sessions with one transfer in flight each, with a history", SuiteRun.HISTORY_32, SuiteRun.DISK_32,
            HISTORY_32_SHARE);
        share("disk, batched, with a history, random ids", SuiteRun.HISTORY_RANDOM, SuiteRun.HISTORY, RANDOM_SHARE);
        judge("refund of a payment that is only on disk", "p99 < 10 ms; p99 of the payments beside it ≤ 1.5 × that without refunds",
            List.of(SuiteRun.PAST), () -> {
                final Report report = reports.get(SuiteRun.PAST);
                final double p99 = report.number("refund_p99_us");
                final double beside = report.number("p99_us");
                final double alone = report.number("alone_p99_us");
                return new Measured(format("p99 %.2f ms; beside it %.2f ms, without %.2f ms", p99 / 1e3, beside / 1e3, alone / 1e3),
                    p99 > 0 && p99 < PAST_P99_US && beside <= UNAFFECTED * alone);
            });
        judge("page of 100 of any age, from an account with 10,000,000 postings", "p99 < 10 ms", List.of(SuiteRun.PAST), () -> {
            final double p99 = reports.get(SuiteRun.PAST).number("page_p99_us");
            return new Measured(format("p99 %.2f ms", p99 / 1e3), p99 > 0 && p99 < PAST_P99_US);
        });
        judge("history of a payment on disk", "≤ 160 B", List.of(SuiteRun.PAST),
            () -> bytes(SuiteRun.PAST, "history_bytes_per_payment", HISTORY_BYTES));
    }

    private void share(final String what, final String run, final String other, final double least) {
        judge(what, format("≥ %.0f %% of the rate of %s", 100 * least, other), List.of(run, other), () -> {
            final double share = tps(run) / tps(other);
            return new Measured(format("%,.0f/s, %.0f %% of %,.0f/s", tps(run), 100 * share, tps(other)), share >= least);
        });
    }

    private void judgeNetwork() {
        share("TCP, one asynchronous client, batches", SuiteRun.TCP, SuiteRun.IN_PROCESS, TCP_SHARE);
        share("TCP, one asynchronous client, single transfers", SuiteRun.TCP_SINGLES, SuiteRun.IN_PROCESS, TCP_SHARE);
        judge("TCP, 64 threads, one blocking transfer each", format("≥ %,.0f/s", TCP_64_TPS),
            List.of(SuiteRun.TCP_64, SuiteRun.IN_PROCESS_64),
            () -> new Measured(format("%,.0f/s; in process %,.0f/s", tps(SuiteRun.TCP_64), tps(SuiteRun.IN_PROCESS_64)),
                tps(SuiteRun.TCP_64) >= TCP_64_TPS));
        judge("TCP, one blocking transfer at a time", "p50 ≤ 1.3 × that in process", List.of(SuiteRun.TCP_1, SuiteRun.IN_PROCESS_1), () -> {
            final double p50 = reports.get(SuiteRun.TCP_1).number("p50_us");
            final double here = reports.get(SuiteRun.IN_PROCESS_1).number("p50_us");
            return new Measured(format("p50 %.0f µs; in process %.0f µs", p50, here), p50 > 0 && p50 <= TCP_1_RATIO * here);
        });
        share("TLS, one asynchronous client, batches", SuiteRun.TLS, SuiteRun.TCP, TLS_SHARE);
        share("TLS, 64 threads, one blocking transfer each", SuiteRun.TLS_64, SuiteRun.TCP_64, TLS_SHARE);
        rate("HTTP, 64 connections, one transfer each", SuiteRun.HTTP_64, HTTP_64_TPS);
    }

    private void judgeRivals() {
        more("batches, TCP", SuiteRun.TCP, "Redis", SuiteRun.REDIS);
        more("batches, TCP", SuiteRun.TCP, "PostgreSQL", SuiteRun.POSTGRESQL);
        more("64 clients with one transfer each, TCP", SuiteRun.TCP_64, "Redis", SuiteRun.REDIS_64);
        more("64 clients with one transfer each, TCP", SuiteRun.TCP_64, "PostgreSQL", SuiteRun.POSTGRESQL_64);
        more("64 clients with one transfer each, HTTP", SuiteRun.HTTP_64, "Redis", SuiteRun.REDIS_64);
    }

    private void more(final String what, final String run, final String rival, final String other) {
        judge(what, "more than " + rival, List.of(run, other), () -> new Measured(
            format("%,.0f/s, %.1f × %,.0f/s", tps(run), tps(run) / tps(other), tps(other)), tps(run) > tps(other)));
    }

    private void judgeCluster() {
        rate("cluster of three processes and the load on this machine, batched", SuiteRun.CLUSTER, SuiteRun.PEAK);
        latency("the same at half of that, open loop", SuiteRun.CLUSTER_HALF, OFFERED_SHARE * (SuiteRun.PEAK / 2), CLUSTER_HALF_P99_US);
        latency("cluster of three processes, 32 sessions with one transfer in flight each", SuiteRun.CLUSTER_32,
            CLUSTER_32_TPS, CLUSTER_32_P99_US);
        rate("cluster of three members in one process, with journals", SuiteRun.CLUSTER_TOGETHER, TOGETHER_TPS);
        rate("the same without journals", SuiteRun.CLUSTER_BARE, TOGETHER_TPS);
        rate("cluster of one member, UDP", SuiteRun.CLUSTER_ONE, ONE_TPS);
        rate("cluster of one member, IPC", SuiteRun.CLUSTER_ONE_IPC, ONE_TPS);
    }

    private void latency(final String what, final String run, final double least, final double mostUs) {
        judge(what, format("≥ %,.0f/s, p99 < %.0f ms", least, mostUs / 1e3), List.of(run), () -> {
            final double p99 = reports.get(run).number("p99_us");
            return new Measured(format("%,.0f/s, p99 %.2f ms", tps(run), p99 / 1e3), tps(run) >= least && p99 < mostUs);
        });
    }

    private void judgeFailover(final String run, final String timeouts, final double mostMs) {
        judge("kill -9 of the leader at 20,000 commands/s, " + timeouts + " timeouts", format("≤ %,.0f ms, nothing lost", mostMs),
            List.of(run), () -> {
                final double ms = reports.get(run).number("recovery_ms");
                return new Measured(format("%,.0f ms, %.0f sent again, %.0f batches unknown", ms, reports.get(run).number("resent"),
                    reports.get(run).number("unknown_batches")), ms > 0 && ms <= mostMs);
            });
    }

    private Measured bytes(final String run, final String member, final double most) {
        final double bytes = reports.get(run).number(member);
        return new Measured(format("%.1f B", bytes), bytes > 0 && bytes <= most);
    }

    private void judge(final String what, final String target, final List<String> runs, final Judgement judgement) {
        if (!reports.keySet().containsAll(runs)) {
            return;
        }
        final List<String> invalid = runs.stream().filter(run -> !reports.get(run).isValid()).toList();
        final Measured measured = invalid.isEmpty()
            ? judgement.judge() : new Measured("INVALID: " + String.join(", ", invalid), false);
        verdicts.add(new TargetResult(what, target, measured.text, measured.met));
    }

    private double tps(final String run) {
        return reports.get(run).number("tps");
    }

    private double postings(final String run) {
        return reports.get(run).number("postings_per_s");
    }

    private static String format(final String pattern, final Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }

    /** Judges the runs that exist and are valid. */
    @FunctionalInterface
    private interface Judgement {
        Measured judge();
    }

    private record Measured(String text, boolean met) {}
}
