package io.suanpan.benchmarks.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.benchmarks.load.IdKind;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.NumberKind;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.remote.OrderNodes;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.ThreadingMode;
import io.suanpan.node.config.TimeoutsName;
import io.suanpan.standalone.config.IdleStrategyName;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OrderSideTest {
    @TempDir
    private Path directory;

    @Test
    void shouldTakeNoMoreTurnsAfterItsNodeWasKilled() throws IOException, InterruptedException {
        final RunSettings settings = new RunSettings("suanpan", Scenario.ORDERS, new Population(500, 0, 1L << 40), IdKind.NUMBERS,
            new LoadShape(1, 1, 4, 16, 0, () -> YieldingIdleStrategy.INSTANCE, 60), Durability.DISK, directory, ThreadingMode.SHARED,
            IdleStrategyName.DOORBELL, 16_384, 1_024, 2_000, 1, 0, 0.4, 1, false, 0, true, null, 0, 0, null,
            new OrderSettings(3, true, true, 0, "", false, List.of(), null, null, false, null, List.of(), NumberKind.RISING, 0));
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
