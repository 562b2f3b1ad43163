package io.suanpan.standalone.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.standalone.config.Cores;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cores of a pinned thread and of its heir, as the kernel shows them. It needs {@code taskset}. */
@Tag(Campaign.LONG)
class ThreadPinningTest {
    private static final Path SELF = Path.of("/proc/thread-self");

    @Test
    void shouldKeepTheCoreForThePinnedThread() {
        final List<Integer> all = Cores.allowed(SELF);
        final List<Integer> one = all.subList(0, 1);
        onNewThread(() -> {
            new ThreadPinning().accept(one.get(0));
            Await.until("it is pinned", () -> Cores.allowed(SELF).equals(one));
            onNewThread(() -> Await.until("the heir has all cores", () -> Cores.allowed(SELF).equals(all)));
            assertEquals(one, Cores.allowed(SELF));
        });
    }

    private static void onNewThread(final Runnable task) {
        CompletableFuture.runAsync(task, run -> new Thread(run).start()).join();
    }
}
