package io.suanpan.benchmarks.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.node.SuanpanCommand;
import io.suanpan.node.cli.Terminal;
import io.suanpan.node.config.TimeoutsName;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Run on a cluster that already exists. */
class RunningClusterTest {
    private static final int ACCOUNTS = 500;

    @TempDir
    private Path directory;

    @Test
    void shouldBeMeasuredByWhereItsMembersAre() throws IOException {
        final MemberSettings settings = new MemberSettings(
            1, MemberSettings.anyBasePort(), directory, TimeoutsName.DEFAULT, ACCOUNTS, 2_000, ACCOUNTS);
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        try (LocalCluster cluster = LocalCluster.start(settings)) {
            final int exitCode = new SuanpanCommand(Terminal.NONE, new PrintWriter(out, true), new PrintWriter(err, true)).run(
                "bench", "--cluster", "localhost:" + settings.basePort(), "--secret", settings.secret().toString(),
                "--accounts", Integer.toString(ACCOUNTS), "--retained", "2000",
                "--calls", "3000", "--data", directory.resolve("data").toString(), "--in-flight", "4", "--batch", "16", "--format", "json");
            assertEquals(0, exitCode, () -> out.toString() + err);
            final Report report = Report.read("run", out.toString().strip());
            assertTrue(report.isValid(), out::toString);
            assertTrue(report.numbers("sent").get("read-old") > 0, out::toString);
            assertEquals("cluster", report.text("durability"));
            assertTrue(cluster.states().get(0).sequence() > ACCOUNTS, "it was this cluster");
        }
    }
}
