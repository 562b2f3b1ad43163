package io.suanpan.benchmarks.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.report.TargetResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "memory            | \"tps\":4000000                                                  | true",
        "memory            | \"tps\":3999999                                                  | false",
        "statement-pages   | \"ratio\":2.0                                                    | true",
        "statement-pages   | \"ratio\":2.01                                                   | false",
        "statement-pages   | \"p50_us\":3                                                     | false",
        "past              | \"refund_p99_us\":9999,\"p99_us\":150,\"alone_p99_us\":100   | true",
        "past              | \"refund_p99_us\":10000,\"p99_us\":150,\"alone_p99_us\":100  | false",
        "past              | \"refund_p99_us\":9999,\"p99_us\":151,\"alone_p99_us\":100   | false",
        "cluster           | \"tps\":583000                                                   | true",
        "cluster           | \"tps\":582999                                                   | false",
        "cluster-half      | \"tps\":291500,\"p99_us\":49999                                  | true",
        "cluster-half      | \"tps\":291000,\"p99_us\":49999                                  | false",
        "cluster-half      | \"tps\":291500,\"p99_us\":50000                                  | false",
        "cluster-of-one    | \"tps\":1999999                                                  | false",
        "http-64-connections | \"tps\":28000                                              | true",
        "http-64-connections | \"tps\":27999                                              | false",
        "failover          | \"recovery_ms\":3000                                             | true",
        "failover          | \"recovery_ms\":3001                                             | false",
        "failover          | \"recovery_ms\":0                                                | false",
        "failover-fast     | \"recovery_ms\":1001                                             | false",
        "process           | \"tps\":3000000                                                  | true",
        "process           | \"tps\":2999999                                                  | false",
        "disk              | \"tps\":1500000                                                  | true",
        "disk              | \"tps\":1499999                                                  | false",
        "disk-32-sessions  | \"tps\":100000,\"p99_us\":1999                                   | true",
        "disk-32-sessions  | \"tps\":99999,\"p99_us\":1999                                    | false",
        "disk-32-sessions  | \"tps\":100000,\"p99_us\":2000                                   | false",
        "disk-1-session    | \"tps\":8500,\"force_rate\":10000                                | true",
        "disk-1-session    | \"tps\":8400,\"force_rate\":10000                                | false",
        "process-open-loop | \"tps\":583000,\"p99_us\":999,\"p999_us\":4999                   | true",
        "process-open-loop | \"tps\":580000,\"p99_us\":999,\"p999_us\":4999                   | false",
        "process-open-loop | \"tps\":583000,\"p99_us\":1000,\"p999_us\":4999                  | false",
        "process-open-loop | \"tps\":583000,\"p99_us\":999,\"p999_us\":5000                   | false",
        "process-open-loop | \"tps\":583000,\"p99_us\":3999,\"p999_us\":1,\"hiccup_p99_us\":2000 | true",
        "process-open-loop | \"tps\":583000,\"p99_us\":4000,\"p999_us\":1,\"hiccup_p99_us\":2000 | false",
        "process-open-loop | \"tps\":583000,\"p99_us\":1,\"p999_us\":7999,\"empty_pipeline_p999_us\":4000 | true",
        "process-open-loop | \"tps\":583000,\"p99_us\":1,\"p999_us\":8000,\"empty_pipeline_p999_us\":4000 | false",
    })
    void shouldHoldARunAgainstItsTarget(final String run, final String figures, final boolean met) throws IOException {
        assertEquals(met, Targets.judge(List.of(report(run, figures))).get(0).met());
    }

    @ParameterizedTest
    @CsvSource({"process, hashmap, 3000000, 1000000, true", "process, hashmap, 2999999, 1000000, false"})
    void shouldHoldTheEngineAgainstThePlainLedger(
        final String engine, final String plain, final double tps, final double plainTps, final boolean met)
        throws IOException {
        final List<TargetResult> verdicts = Targets.judge(List.of(report(engine, tps(tps)), report(plain, tps(plainTps))));
        assertEquals(met, verdicts.get(1).met());
    }

    @ParameterizedTest
    @CsvSource({"memory-hot, 950000, true", "memory-hot, 949999, false", "memory-10x-accounts, 600000, true",
        "memory-10x-accounts, 599999, false"})
    void shouldHoldOtherPopulationsAgainstTheMeanOfTwoUniformRuns(final String run, final double tps, final boolean met)
        throws IOException {
        final List<TargetResult> verdicts = Targets.judge(List.of(
            report("memory", tps(900_000)), report(run, tps(tps)), report("memory-again", tps(1_100_000))));
        assertEquals(met, verdicts.get(1).met());
    }

    @ParameterizedTest
    @CsvSource({"memory-double11, 700000, true", "memory-double11, 699999, false",
        "disk-double11, 700000, true", "disk-double11, 699999, false"})
    void shouldHoldTheGreatSaleAgainstTransfersAlone(final String run, final double postings, final boolean met) throws IOException {
        final List<TargetResult> verdicts = Targets.judge(List.of(
            report("memory", postings(900_000)), report("memory-again", postings(1_100_000)),
            report("disk", postings(1_000_000)), report(run, postings(postings))));
        final List<TargetResult> sale = verdicts.stream().filter(verdict -> verdict.what().contains("great sale")).toList();
        assertEquals(List.of(met), sale.stream().map(TargetResult::met).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "tcp                  | in-process            | \"tps\":700000                 | \"tps\":1000000 | true",
        "tcp                  | in-process            | \"tps\":699999                 | \"tps\":1000000 | false",
        "tcp-single-transfers | in-process            | \"tps\":699999                 | \"tps\":1000000 | false",
        "tcp-64-threads       | in-process-64-threads | \"tps\":70000                  | \"tps\":1       | true",
        "tcp-64-threads       | in-process-64-threads | \"tps\":69999                  | \"tps\":1       | false",
        "tcp-1-thread         | in-process-1-thread   | \"p50_us\":130                 | \"p50_us\":100  | true",
        "tcp-1-thread         | in-process-1-thread   | \"p50_us\":131                 | \"p50_us\":100  | false",
        "tcp                  | redis                 | \"tps\":2                      | \"tps\":1       | true",
        "tcp                  | postgresql            | \"tps\":1                      | \"tps\":1       | false",
    })
    void shouldCompareARunWithAnother(final String run, final String other, final String figures, final String others, final boolean met)
        throws IOException {
        final List<TargetResult> verdicts = Targets.judge(List.of(report(run, figures), report(other, others)));
        assertEquals(List.of(met), verdicts.stream().map(TargetResult::met).toList());
    }

    @ParameterizedTest
    @CsvSource({"200, 176, true, true", "200.1, 176, false, true", "200, 176.1, true, false", "0, 0, false, false"})
    void shouldHoldTheTablesAgainstTheirTargets(
        final double account, final double transfer, final boolean accountMet, final boolean transferMet) throws IOException {
        final List<TargetResult> verdicts = Targets.judge(List.of(
            report("memory", "\"bytes_per_account\":" + account + ",\"bytes_per_transfer\":" + transfer)));
        assertEquals(accountMet, verdicts.get(1).met());
        assertEquals(transferMet, verdicts.get(2).met());
    }

    @Test
    void shouldNotCountARunThatIsInvalid() throws IOException {
        final Report invalid = Report.read("memory", "{\"tps\":9000000,\"valid\":false}");
        for (final TargetResult verdict : Targets.judge(List.of(invalid))) {
            assertFalse(verdict.met());
            assertTrue(verdict.measured().startsWith("INVALID"));
        }
    }

    @Test
    void shouldHaveATargetForEveryRun() throws IOException {
        final List<Report> reports = new ArrayList<>();
        for (final SuiteRun run : SuiteRun.all(1_000)) {
            reports.add(report(run.name(), tps(1)));
        }
        assertEquals(17, Targets.judge(reports).size());
    }

    private static Report report(final String name, final String figures) throws IOException {
        return Report.read(name, "{" + figures + ",\"valid\":true}");
    }

    private static String postings(final double postings) {
        return "\"postings_per_s\":" + postings;
    }

    private static String tps(final double tps) {
        return "\"tps\":" + tps;
    }
}
