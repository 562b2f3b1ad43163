package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.Load;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.measure.EmptyPipeline;
import io.suanpan.benchmarks.measure.ForceRate;
import io.suanpan.benchmarks.measure.Hiccups;
import io.suanpan.benchmarks.measure.LatencyLog;
import io.suanpan.benchmarks.measure.Tally;
import io.suanpan.engine.log.Durability;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** Measures the machine's capabilities that make sense for the settings of a run. One thread. */
final class Surveyor {
    private static final double GLANCE_SHARE = 0.1;
    private static final double FORCE_SECONDS = 3;
    private static final double HICCUP_SECONDS = 5;
    private static final double PIPELINE_SECONDS = 5;
    private static final int PIPELINE_WARMUP_SECONDS = 3;

    private final RunSettings settings;
    private final Progress progress;

    Surveyor(final RunSettings settings, final Progress progress) {
        this.settings = settings;
        this.progress = progress;
    }

    /** Measures the disk and the hiccups briefly, so that every report shows the state of its machine. */
    Yardsticks glance() {
        final double seconds = Math.min(1, GLANCE_SHARE * settings.seconds());
        return measure(seconds, seconds, null);
    }

    Yardsticks survey() throws InterruptedException {
        return measure(FORCE_SECONDS, HICCUP_SECONDS, settings.shape().isClosed() ? null : pipeline());
    }

    private Yardsticks measure(final double forceSeconds, final double hiccupSeconds, final Histogram pipeline) {
        progress.onProgress("measuring the machine", 0, "");
        final boolean hasDisk = settings.durability() == Durability.DISK;
        try {
            return new Yardsticks(hasDisk ? ForceRate.measure(settings.directory(), forceSeconds) : null,
                hasDisk ? ForceRate.measureBusy(settings.directory(), forceSeconds) : null, Hiccups.measure(hiccupSeconds), pipeline);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Histogram pipeline() throws InterruptedException {
        progress.onProgress("measuring an empty pipeline", 0, "");
        final LoadShape shape = settings.shape();
        final LatencyLog latencies = new LatencyLog("empty pipeline");
        final Tally tally = new Tally(latencies);
        try (EmptyPipeline pipeline = new EmptyPipeline(shape.batch())) {
            final LoadShape alone = new LoadShape(1, 1, shape.inFlight() * shape.sessions(), shape.batch(), shape.rate(),
                shape.idle(), shape.patience(), shape.traffic());
            final Load load = new Load(alone, pipeline, driver -> settings.scenario().workload(settings, ~settings.seed(), driver), tally);
            load.start();
            for (int second = 0; second < PIPELINE_WARMUP_SECONDS; second++) {
                TimeUnit.SECONDS.sleep(1);
                latencies.forget(); // its first call makes the compiler begin again
            }
            Thread.sleep((long) (PIPELINE_SECONDS * TimeUnit.SECONDS.toMillis(1)));
            load.stop();
        }
        latencies.endInterval();
        return latencies.total();
    }
}
