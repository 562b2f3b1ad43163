package io.suanpan.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProgressLineTest {
    private int minute;

    /** CI ends a job that prints nothing for 12 minutes. */
    @Test
    void shouldPrintALineEveryFiveMinutesWithoutATerminal() {
        final StringWriter err = new StringWriter();
        final ProgressLine line = new ProgressLine(new PrintWriter(err), false, () -> TimeUnit.MINUTES.toNanos(minute));
        while (++minute <= 12) {
            line.onProgress("taking turns", minute / 20.0, "");
        }
        assertEquals("bench: taking turns  25 %\nbench: taking turns  50 %\n", err.toString());
    }
}
