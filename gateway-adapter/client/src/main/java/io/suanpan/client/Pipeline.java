package io.suanpan.client;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Requests that are open at the same time. The sending thread takes their answers, in the order of the requests. */
final class Pipeline {
    private static final int MOST_OPEN = 6;

    private final Queue<Runnable> open = new ArrayDeque<>();

    /** Sends a request, and takes the oldest answer if too many are open. */
    <T> void send(final SuanpanClient client, final Request<T> request, final Consumer<T> receiver) {
        final CompletableFuture<T> answer = client.submit(request);
        open.add(() -> receiver.accept(await(answer)));
        if (open.size() >= MOST_OPEN) {
            open.remove().run();
        }
    }

    /** Takes all answers. */
    void drain() {
        while (!open.isEmpty()) {
            open.remove().run();
        }
    }

    private static <T> T await(final CompletableFuture<T> answer) {
        try {
            return answer.join();
        } catch (final CompletionException e) {
            throw e.getCause() instanceof RuntimeException ? (RuntimeException) e.getCause() : e;
        }
    }
}
