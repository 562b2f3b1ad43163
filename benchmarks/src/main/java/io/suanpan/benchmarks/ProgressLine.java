package io.suanpan.benchmarks;

import io.suanpan.benchmarks.run.Progress;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/** Progress line on a terminal, updated in place. Elsewhere it prints a line every five minutes, so that a long run does not seem hung. */
final class ProgressLine implements Progress {
    private static final String CLEAR = "\r\u001b[K";
    private static final int PERCENT = 100;
    private static final long SILENCE_NS = TimeUnit.MINUTES.toNanos(5);

    private final PrintWriter err;
    private final boolean interactive;
    private final NanoClock clock;
    private long printedNs;

    ProgressLine(final PrintWriter err, final boolean interactive) {
        this(err, interactive, System::nanoTime);
    }

    ProgressLine(final PrintWriter err, final boolean interactive, final NanoClock clock) {
        this.err = err;
        this.interactive = interactive;
        this.clock = clock;
        this.printedNs = clock.nanoTime();
    }

    @Override
    public void onProgress(final String phase, final double done, final String detail) {
        if (interactive || clock.nanoTime() - printedNs >= SILENCE_NS) {
            printedNs = clock.nanoTime();
            final String line = String.format(Locale.ROOT, "%s %3.0f %%  %s", phase, Math.min(1, done) * PERCENT, detail);
            err.print(interactive ? CLEAR + line : "bench: " + line.strip() + '\n');
            err.flush();
        }
    }

    void clear() {
        if (interactive) {
            err.print(CLEAR);
            err.flush();
        }
    }
}
