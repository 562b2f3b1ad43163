package io.suanpan.node.compose;

import io.suanpan.journal.JournalProgress;
import io.suanpan.node.logs.JsonLog;
import java.io.PrintStream;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;

/**
 * Progress of a walk through a journal or another long file, with its speed and remaining time: a bar on a terminal,
 * otherwise one line per second. Prints nothing for walks of less than a second. Speed and remaining time are averages
 * of the whole walk so far. Single thread.
 */
public final class ProgressReport implements JournalProgress, AutoCloseable {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MIB = 1L << 20;
    private static final int BAR_WIDTH = 120;

    /** Stands for what is counted, if the progress has no bytes. */
    static final String THINGS = "things";

    private final String task;
    private final String counted;
    private final String done;
    private final PrintStream err;
    private final boolean interactive;
    private final LongSupplier clock;
    private boolean started;
    private long startNs;
    private long startSequence;
    private long startBytes;
    private long nextNs;
    private ProgressBar bar;

    /**
     * Creates a report.
     *
     * @param task        name of the task, one word
     * @param err         receives the progress
     * @param interactive whether that is a terminal
     * @param clock       clock in nanoseconds
     */
    ProgressReport(final String task, final PrintStream err, final boolean interactive, final LongSupplier clock) {
        this(task, "sequence", "commands", err, interactive, clock);
    }

    ProgressReport(final String task, final String counted, final String done, final PrintStream err,
        final boolean interactive, final LongSupplier clock) {
        this.counted = counted;
        this.done = done;
        this.clock = clock;
        this.task = task;
        this.err = err;
        this.interactive = interactive;
    }

    /**
     * Creates a report on standard error.
     *
     * @param task        name of the task
     * @param interactive whether standard error is a terminal
     */
    public static ProgressReport onStandardError(final String task, final boolean interactive) {
        return new ProgressReport(task, JsonLog.isOn() ? JsonLog.info() : System.err, interactive && !JsonLog.isOn(), System::nanoTime);
    }

    /**
     * Creates a report on standard error that counts rows instead of commands.
     *
     * @param task        name of the task
     * @param interactive whether standard error is a terminal
     */
    public static ProgressReport ofRows(final String task, final boolean interactive) {
        return new ProgressReport(task, "row", "rows", System.err, interactive, System::nanoTime);
    }

    /**
     * Creates a report on standard error that shows only bytes.
     *
     * @param task        name of the task
     * @param interactive whether standard error is a terminal
     */
    public static ProgressReport ofBytes(final String task, final boolean interactive) {
        return new ProgressReport(task, null, "MiB", System.err, interactive, System::nanoTime);
    }

    /**
     * Creates a report on standard error for a known number of things. Pass their numbers in the place of bytes.
     *
     * @param things their name, in the plural
     */
    public static ProgressReport ofThings(final String task, final String things, final boolean interactive) {
        return new ProgressReport(task, THINGS, things, System.err, interactive, System::nanoTime);
    }

    @Override
    public void onProgress(final long documents, final long sequence, final long bytes, final long totalBytes) {
        if (bar != null) {
            bar.maxHint(totalBytes).stepTo(bytes);
        }
        final long now = clock.getAsLong();
        if (!started || bytes < startBytes) {
            started = true;
            startNs = now;
            startSequence = sequence;
            startBytes = bytes;
            nextNs = now + INTERVAL_NS;
        }
        if (now - nextNs >= 0) {
            nextNs = now + INTERVAL_NS;
            show(sequence, bytes, totalBytes, (double) (now - startNs) / INTERVAL_NS);
        }
    }

    private void show(final long sequence, final long bytes, final long totalBytes, final double seconds) {
        final double rated = counted == null ? (bytes - startBytes) / (double) MIB : sequence - startSequence;
        final String rate = String.format(Locale.ROOT, "%,.0f %s/s", rated / seconds, done);
        final boolean hasBytes = !THINGS.equals(counted);
        final String unit = hasBytes ? " MiB" : "";
        final long size = hasBytes ? MIB : 1;
        if (!interactive) {
            final String reached = counted == null || !hasBytes ? "" : String.format(Locale.ROOT, "%s %,d, ", counted, sequence);
            err.printf(Locale.ROOT, "%s: %s%,d of at most %,d%s, %s, at most %,.0f s left%n", task, reached, bytes / size,
                totalBytes / size, unit, rate, (totalBytes - bytes) * seconds / Math.max(1, bytes - startBytes));
            return;
        }
        if (bar == null) {
            bar = new ProgressBarBuilder().setTaskName(task).setInitialMax(totalBytes).setUnit(unit, size)
                .setStyle(ProgressBarStyle.ASCII).clearDisplayOnFinish()
                .setConsumer(new ConsoleProgressBarConsumer(err, BAR_WIDTH)).build();
        }
        bar.stepTo(bytes);
        bar.setExtraMessage(rate);
    }

    @Override
    public void close() {
        if (bar != null) {
            bar.close();
        }
    }
}
