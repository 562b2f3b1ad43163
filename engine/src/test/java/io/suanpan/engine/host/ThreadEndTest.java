package io.suanpan.engine.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** An interruption would close the files that the closing writes. */
class ThreadEndTest {
    @Test
    void shouldHideAnInterruptionFromTheClosingEvenWithoutAWaitAndKeepIt() {
        Thread.currentThread().interrupt();

        final IllegalStateException failure = assertThrows(IllegalStateException.class, () -> ThreadEnd.await(new CountDownLatch(0), () -> {
            throw new IllegalStateException("interrupted: " + Thread.currentThread().isInterrupted());
        }));

        assertTrue(Thread.interrupted());
        assertEquals("interrupted: false", failure.getMessage());
    }
}
