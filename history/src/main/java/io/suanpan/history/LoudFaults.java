package io.suanpan.history;

import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.blocks.RocksFaults;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Makes the exceptions of a history. A failed read ends only one request or merge, so it is also reported, once a minute. Any thread. */
final class LoudFaults implements BlockFiles.Faults {
    private static final long PAUSE_NS = TimeUnit.MINUTES.toNanos(1);

    private final Consumer<String> warnings;
    private final AtomicLong nextNs = new AtomicLong(System.nanoTime());

    LoudFaults(final Consumer<String> warnings) {
        this.warnings = warnings;
    }

    @Override
    public RuntimeException of(final boolean isDamage, final String message, final Throwable cause) {
        final long dueNs = nextNs.get();
        final long nowNs = System.nanoTime();
        if (RocksFaults.isFailedRead(cause) && nowNs - dueNs >= 0 && nextNs.compareAndSet(dueNs, nowNs + PAUSE_NS)) {
            warnings.accept(message);
        }
        return HistoryException.of(isDamage, message, cause);
    }
}
