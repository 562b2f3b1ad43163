package io.suanpan.http;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.acts.Act;
import io.suanpan.engine.ring.Await;
import io.suanpan.text.JsonBytes;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ChangeResourceTest {
    private final Semaphore slow = new Semaphore(0);
    private final ChangeResource<String> resource = new ChangeResource<>("") {
        @Override
        protected String request(final String query) {
            return query;
        }

        @Override
        protected Act actFor(final String request) {
            return null;
        }

        @Override
        protected String change(final String request) {
            slow.acquireUninterruptibly(request.equals("slow") ? 1 : 0);
            return "done";
        }

        @Override
        protected void write(final JsonBytes json) {
            // It has no state.
        }
    };

    /** On two cores, the common pool has one thread. */
    @Test
    void shouldLetNoChangeWaitForSlowOnes() throws InterruptedException {
        final int count = ForkJoinPool.getCommonPoolParallelism();
        final Semaphore answers = new Semaphore(0);
        try {
            for (int i = 0; i < count; i++) {
                resource.act("slow", _ -> {});
            }
            resource.act("quick", _ -> answers.release());
            assertTrue(answers.tryAcquire(Await.DEADLINE_S, TimeUnit.SECONDS));
        } finally {
            slow.release(count);
        }
    }
}
