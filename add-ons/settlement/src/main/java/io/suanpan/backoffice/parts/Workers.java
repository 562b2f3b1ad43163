package io.suanpan.backoffice.parts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Runs the parts of a job on all cores, and takes their results in order. Only a few results wait at a time. */
public final class Workers {
    /** One for each core, if the heap has 64 MiB for it. */
    public static final int COUNT = (int) Math.max(1, Math.min(Runtime.getRuntime().availableProcessors(),
        Runtime.getRuntime().maxMemory() >> 26));

    private Workers() {}

    /** Work for a part, on any thread. */
    @FunctionalInterface
    public interface Work<T> {
        T run(int part) throws IOException;
    }

    /** Runs the parts from 0 on. Throws the failure of the first part that has one, when no other runs any more. */
    public static <T> void run(final int parts, final Work<T> work, final Receiver<T> taker) throws IOException {
        run(COUNT, parts, _ -> work, taker);
    }

    /** The same on a number of threads, for parts whose input the calling thread reads in their order. */
    public static <T> void run(final int count, final int parts, final Work<Work<T>> prepare, final Receiver<T> taker) throws IOException {
        final ExecutorService threads = Executors.newFixedThreadPool(count, task -> new Thread(task, "suanpan-worker"));
        final Queue<CompletableFuture<T>> open = new ArrayDeque<>();
        try {
            for (int done = 0; done < parts; done++) {
                while (done + open.size() < parts && open.size() <= count) {
                    open.add(start(prepare.run(done + open.size()), done + open.size(), parts == 1 ? Runnable::run : threads));
                }
                taker.take(result(open.remove()));
            }
        } finally {
            threads.shutdown();
            open.forEach(part -> part.exceptionally(failure -> null).join());
        }
    }

    /** Waits for a result, or throws what its thread has thrown. */
    public static <T> T result(final CompletableFuture<T> future) throws IOException {
        try {
            return future.join();
        } catch (final CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException unchecked) {
                throw unchecked.getCause();
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private static <T> CompletableFuture<T> start(final Work<T> work, final int part, final Executor threads) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return work.run(part);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }, threads);
    }
}
