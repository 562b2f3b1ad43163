package io.suanpan.standalone.watch;

import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.host.SteadyClock;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Watches the machine's clock: logs one warning for each jump away from the node's time. Single thread. */
final class ClockWatch {
    private static final long JUMP_NS = TimeUnit.SECONDS.toNanos(1);
    private static final double NS_IN_S = 1e9;

    private final LongSupplier timeNs;
    private final LongSupplier aheadNs;
    private final Consumer<String> warnings;
    private long lastAheadNs;

    /**
     * Creates a watch.
     *
     * @param status   status of the node
     * @param warnings receives the warnings for operators
     */
    ClockWatch(final SuanpanStatus status, final Consumer<String> warnings) {
        this(status::timeNs, () -> SteadyClock.aheadOfMachineNs(status::timeNs), warnings);
    }

    ClockWatch(final LongSupplier timeNs, final LongSupplier aheadNs, final Consumer<String> warnings) {
        this.timeNs = timeNs;
        this.aheadNs = aheadNs;
        this.warnings = warnings;
    }

    /**
     * Compares the clocks. Call it several times a second: the node's time approaches the clock too slowly to look like
     * a jump.
     */
    void look() {
        final long ahead = aheadNs.getAsLong();
        final boolean hasJumped = Math.abs(ahead - lastAheadNs) >= JUMP_NS;
        lastAheadNs = ahead;
        if (hasJumped && Math.abs(ahead) >= JUMP_NS) {
            warnings.accept(text(timeNs.getAsLong(), ahead));
        }
    }

    private static String text(final long time, final long ahead) {
        final String clocks = String.format(Locale.ROOT, "The machine's clock says %s, %.1f s %s the node's time %s. ",
            instant(time - ahead), Math.abs(ahead) / NS_IN_S, ahead > 0 ? "behind" : "ahead of", instant(time));
        return clocks + (ahead > 0
            ? "The clock was set back, or it was ahead when the last commands were journaled. The node's time never goes back: it runs more"
                + " slowly until the clock has caught up. If the clock is wrong, correct it; otherwise there is nothing to do."
            : "The clock was set forward, or the machine was suspended. The node keeps its own time, so that no hold expires too early. If"
                + " the clock stays ahead for 30 s, the node's time runs at double speed until it has caught up. If the clock is wrong, set"
                + " it right; otherwise there is nothing to do.");
    }

    private static Instant instant(final long ns) {
        return Instant.ofEpochMilli(TimeUnit.NANOSECONDS.toMillis(ns));
    }
}
