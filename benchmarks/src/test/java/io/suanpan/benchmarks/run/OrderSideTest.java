package io.suanpan.benchmarks.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.benchmarks.load.Mix;
import io.suanpan.benchmarks.remote.OrderNodes;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.node.config.TimeoutsName;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OrderSideTest {
    @TempDir
    private Path directory;

    @Test
    void shouldTakeNoMoreTurnsAfterItsNodeWasKilled() throws IOException, InterruptedException {
        final RunSettings settings = SmallRuns.of("suanpan", directory, 2_000, 0.4, SmallRuns.clients(1, 4, 16),
            SmallRuns.orders(Mix.DAY, true, List.of(), 0));
        final OrderTarget nodes = OrderNodes.start(settings, TimeoutsName.PATIENT);
        final StringWriter out = new StringWriter();

        new OrderSide(settings, nodes).serve(new BufferedReader(new StringReader("read\n0.05\nkill\n0.05\ncheck\n")) {
            @Override
            public String readLine() throws IOException {
                final String line = super.readLine();
                if (!"kill".equals(line)) {
                    return line;
                }
                nodes.servers().get(0).destroyForcibly();
                while (nodes.isRunning()) {
                    Thread.yield();
                }
                return super.readLine();
            }
        }, new PrintWriter(out, true));

        final List<String> answers = out.toString().lines().toList();
        assertEquals(List.of("{\"runs\":true}", "{\"runs\":false}"), answers.subList(2, 4));
        assertEquals("the servers run: one has ended", Report.read("side", answers.get(4)).text("why_invalid"));
    }
}
