package io.suanpan.standalone.compose;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs that the history has lost records, at most once a minute. */
final class HistoryDamage {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryDamage.class);
    private static final long PAUSE_NS = TimeUnit.MINUTES.toNanos(1);

    private final AtomicLong nextNs = new AtomicLong(System.nanoTime());

    static void warn(final String message) {
        LOG.warn(message);
    }

    void report(final String message) {
        final long next = nextNs.get();
        final long now = System.nanoTime();
        if (now - next >= 0 && nextNs.compareAndSet(next, now + PAUSE_NS)) {
            LOG.error("THE HISTORY IS DAMAGED: {}. Commands that need the lost records answer recall_needed. Run"
                + " `suanpan history rebuild` to restore them", message);
        }
    }
}
