package io.suanpan.replication.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.exceptions.AeronException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.AgentTerminationException;
import org.junit.jupiter.api.Test;

class SourceCheckTest {
    private final AtomicInteger checks = new AtomicInteger();

    @Test
    void shouldCheckOnceForEachConnection() {
        final SourceCheck check = new SourceCheck(() -> {
            if (checks.incrementAndGet() > 1) {
                throw new IllegalStateException("restored");
            }
        });
        check.require();
        check.require();
        check.onFailure(new IOException("the member is gone"));
        assertTrue(assertThrows(AgentTerminationException.class, check::require).getMessage().contains("restored"));
    }

    @Test
    void shouldCopyNothingUntilASlowCheckHasPassed() {
        final CompletableFuture<Void> answer = new CompletableFuture<>();
        final SourceCheck check = new SourceCheck(() -> {
            checks.incrementAndGet();
            answer.join();
        });
        check.onFailure(assertThrows(AeronException.class, check::require));
        answer.complete(null);
        check.require();
        assertEquals(1, checks.get());
    }
}
