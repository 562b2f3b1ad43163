package io.suanpan.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ring.Await;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.serve.ShutdownSignal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import picocli.CommandLine;

/** The verb on a thread of this process. */
final class RunningFeed implements AutoCloseable {
    static final String SECRET = "whsec_"
        + Base64.getEncoder().encodeToString("a secret that only these tests use".getBytes(StandardCharsets.UTF_8));

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ShutdownSignal stop = new ShutdownSignal();
    /** Message with which it has ended; empty = success. */
    private final CompletableFuture<String> end = new CompletableFuture<>();

    /** Starts a feed. The options are separated by spaces. */
    RunningFeed(final Path data, final String options) {
        final FeedVerb verb = new FeedVerb(out, SECRET, stop, false);
        new CommandLine(verb).parseArgs(("--data " + data + ' ' + options).split(" "));
        new Thread(() -> {
            try {
                verb.call();
                end.complete("");
            } catch (final VerbException | IOException | DamagedJournalException e) {
                end.complete(e.getMessage());
            } catch (final InterruptedException | RuntimeException | Error e) {
                end.completeExceptionally(e);
            }
        }).start();
    }

    /** Lines of a run with {@code --once}. */
    static List<String> once(final Path data, final String options) {
        final RunningFeed feed = new RunningFeed(data, ("--to - --once " + options).strip());
        assertEquals("", feed.awaitEnd());
        return feed.lines();
    }

    /** Requires that a run fails with some words. */
    static void requireRefusal(final Path data, final String options, final String words) {
        final RunningFeed feed = new RunningFeed(data, options);
        final String message = feed.awaitEnd();
        assertTrue(message.contains(words), message);
        assertEquals(List.of(), feed.lines());
    }

    List<String> lines() {
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    void requireRunning() {
        assertFalse(end.isDone(), end::join);
    }

    /** Waits for a condition, unless the feed ends. */
    void await(final String what, final BooleanSupplier condition) {
        Await.until(what, () -> {
            requireRunning();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
            return condition.getAsBoolean();
        });
    }

    String awaitEnd() {
        return end.orTimeout(Await.DEADLINE_S, TimeUnit.SECONDS).join();
    }

    @Override
    public void close() {
        stop.ask();
        awaitEnd();
    }
}
