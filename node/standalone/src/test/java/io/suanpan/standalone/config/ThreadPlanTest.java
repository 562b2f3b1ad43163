package io.suanpan.standalone.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Threads that a standalone node chooses on machines of several sizes. */
class ThreadPlanTest {
    private static Cores cores(final int count) {
        return new Cores(count, IntStream.range(10, 10 + count).boxed().toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2 | latency = balanced                      | 1 for commands on 2 cores, doorbell, not pinned
        4 | latency = balanced                      | 3 for commands on 4 cores, doorbell, not pinned
        8 | durability = process                    | 1 for commands on 8 cores, doorbell, not pinned
        8 | threading-mode = shared, cores = [3, 4] | 1 for commands on 8 cores, doorbell, pinned to [3]
        1 | latency = lowest                        | 1 for commands on 1 core, doorbell, not pinned; the lowest latency needs 3 cores
        2 | latency = lowest                        | 1 for commands on 2 cores, yield, not pinned; the lowest latency needs 3 cores
        4 | latency = lowest                        | 1 for commands on 4 cores, busy-spin, pinned to free cores
        5 | latency = lowest                        | 3 for commands on 5 cores, busy-spin, pinned to free cores
        5 | latency = lowest, cores = [7]           | 3 for commands on 5 cores, busy-spin, pinned to [7]
        5 | latency = lowest, idle-strategy = yield | 3 for commands on 5 cores, yield, pinned to free cores
        """)
    void shouldChooseWhatTheSettingsLeaveOpen(final int count, final String node, final String plan) {
        assertEquals(plan, StandaloneSettings.parse("node { " + node + " }").ringThreads(cores(count)).toString());
    }

    @Test
    void shouldNotPinToSharedCores() {
        assertEquals("5 for commands on 8 cores, busy-spin, not pinned",
            StandaloneSettings.parse("node.latency = lowest").threads(cores(24).sharedBy(3), 5).toString());
    }

    @Test
    void shouldReadTheKernelsListOfCores(@TempDir final Path task) throws Exception {
        Files.writeString(task.resolve("status"), "Cpus_allowed:\tff\nCpus_allowed_list:\t0-2,5,10-11\n");
        assertEquals(List.of(0, 1, 2, 5, 10, 11), Cores.allowed(task));
    }
}
