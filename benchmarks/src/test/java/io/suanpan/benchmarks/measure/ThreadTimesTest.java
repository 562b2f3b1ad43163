package io.suanpan.benchmarks.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ThreadTimesTest {
    @Test
    void shouldKeepTheTimeOfThreadsThatHaveEnded() throws IOException, InterruptedException {
        final Process process = new ProcessBuilder("cat").start();
        final ThreadTimes.Sum sum = new ThreadTimes.Sum(process.toHandle());
        final Map<String, Long> alive = sum.read();
        process.getOutputStream().close();
        process.waitFor();

        assertFalse(alive.isEmpty());
        assertEquals(alive, sum.read());
    }
}
