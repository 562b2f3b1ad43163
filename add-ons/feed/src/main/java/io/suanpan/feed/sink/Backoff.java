package io.suanpan.feed.sink;

import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pauses between the attempts to reach a receiver. They double up to a limit, and vary by a fifth. */
final class Backoff {
    private static final Logger LOG = LoggerFactory.getLogger(Backoff.class);

    private final String receiver;
    private final long mostMs;

    private long nextMs;
    private int failures;

    Backoff(final String receiver, final long firstMs, final long mostMs) {
        this.receiver = receiver;
        this.nextMs = firstMs;
        this.mostMs = mostMs;
    }

    /** Logs a failure, and waits. The receiver may have asked for a least pause. */
    void await(final String failure, final long leastMs) throws InterruptedException {
        final long pauseMs = Math.max(leastMs, nextMs + ThreadLocalRandom.current().nextLong(nextMs / 5 + 1));
        failures++;
        LOG.warn("{} has not taken the events: {}. Next attempt in {} ms", receiver, failure, pauseMs);
        Thread.sleep(pauseMs);
        nextMs = Math.min(mostMs, 2 * nextMs);
    }

    void onSuccess() {
        if (failures > 0) {
            LOG.info("{} takes events again, after {} failed attempts", receiver, failures);
        }
    }

    /** Messages of a failure and of its causes, in one line. */
    static String text(final Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
            .map(cause -> cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage()).distinct()
            .collect(Collectors.joining(": "));
    }
}
