package io.suanpan.ports;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.process.FreePorts;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stress test: interrupted callers, virtual threads, futures, both ports and snapshots share an embedded node, whose process is killed.
 * No acknowledged order is lost, and none is paid twice.
 */
@Tag(Campaign.LONG)
class KilledGatewayTest {
    private static final int KILLS = 8;

    private final long[] acknowledged = new long[Gateway.LANES + 1];

    @Test
    void shouldPayEachOrderOnce(@TempDir final Path data) throws IOException, InterruptedException {
        final Random random = new Random(Seeds.next(KilledGatewayTest.class));
        for (int kill = 0; kill < KILLS; kill++) {
            final ProcessBuilder builder = ChildJvm.of(List.of("-Xmx512m"), Gateway.class, data.toString(), "" + FreePorts.take(2),
                "node.durability = " + (kill % 4 == 2 ? "disk" : "process"));
            final Process gateway = builder.start();
            try (BufferedReader lines = gateway.inputReader(StandardCharsets.UTF_8)) {
                follow(lines, 200 + random.nextInt(600));
                assertTrue(gateway.isAlive());
            } finally {
                gateway.destroyForcibly().waitFor();
            }
        }
    }

    /** Reads some acknowledgements, and until each lane has paid new orders. */
    private void follow(final BufferedReader lines, final int wanted) throws IOException {
        final long[] found = new long[acknowledged.length];
        for (int read = 0; read < wanted
            || IntStream.rangeClosed(1, Gateway.LANES).anyMatch(lane -> acknowledged[lane] <= found[lane]); read++) {
            final String line = lines.readLine();
            assertNotNull(line, "the gateway has ended; see its log");
            final String[] words = line.split(" ", -1);
            if (line.matches("(found|paid) \\d \\d+")) {
                final int lane = Integer.parseInt(words[1]);
                final long orders = Long.parseLong(words[2]);
                if (line.startsWith("found")) {
                    assertTrue(orders >= acknowledged[lane], line + ", but " + acknowledged[lane] + " were acknowledged");
                    found[lane] = orders;
                }
                acknowledged[lane] = Math.max(acknowledged[lane], orders);
            }
        }
    }
}
