package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.Load;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.measure.EmptyPipeline;
import io.suanpan.benchmarks.measure.FsyncRate;
import io.suanpan.benchmarks.measure.Hiccups;
import io.suanpan.benchmarks.measure.Tally;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.log.Durability;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** Capabilities of the machine without the engine, measured in the same run, as far as they matter to its settings. One thread. */
final class Yardsticks {
    private static final double GLANCE_SHARE = 0.1;
    private static final double FSYNC_SECONDS = 3;
    private static final double HICCUP_SECONDS = 5;
    private static final int PIPELINE_SECONDS = 5;
    private static final int PIPELINE_WARMUP_SECONDS = 3;

    private final RunSettings settings;
    private final Progress progress;
    /** Nanoseconds of all measurements so far, by their name in reports. */
    private final Map<String, Histogram> times = new LinkedHashMap<>();

    Yardsticks(final RunSettings settings, final Progress progress) {
        this.settings = settings;
        this.progress = progress;
    }

    /** Measures once more. Without {@code --yardsticks} it is brief, so that every report shows the state of its machine. */
    void measure() throws IOException, InterruptedException {
        final double briefly = Math.min(1, GLANCE_SHARE * settings.seconds());
        if (settings.yardsticks() && !settings.shape().isClosed()) {
            add("empty_pipeline", pipeline());
        }
        progress.onProgress("measuring the machine", 0, "");
        if (settings.durability() == Durability.DISK && settings.members() == 0) {
            final double seconds = settings.yardsticks() ? shortened(FSYNC_SECONDS) : briefly;
            add("force", FsyncRate.measure(settings.directory(), seconds));
            add("force_busy", FsyncRate.measureBusy(settings.directory(), seconds));
        }
        add("hiccup", Hiccups.measure(settings.yardsticks() ? shortened(HICCUP_SECONDS) : briefly));
    }

    /** Adds the figures to a report. */
    void addTo(final Report report) {
        final Histogram busy = times.get("force_busy");
        if (busy != null) {
            report.put("force_rate", 1e9 / times.get("force").getMean()).put("force_busy_rate", 1e9 / busy.getMean());
            // as commands see it that come at a fixed rate: a pause delays all that were due in it
            times.put("force_busy", busy.copyCorrectedForCoordinatedOmission(busy.getValueAtPercentile(50)));
        }
        times.forEach(report::latencies);
    }

    private void add(final String name, final Histogram more) {
        final Histogram earlier = times.putIfAbsent(name, more);
        if (earlier != null) {
            earlier.add(more);
        }
    }

    /** Measures a pipeline that does nothing, at the rate of the run. */
    private Histogram pipeline() throws InterruptedException {
        progress.onProgress("measuring an empty pipeline", 0, "");
        final LoadShape shape = settings.shape();
        final Tally tally = new Tally("empty pipeline");
        try (EmptyPipeline pipeline = new EmptyPipeline(shape.batch())) {
            final LoadShape alone = new LoadShape(1, 1, shape.inFlight() * shape.sessions(), shape.batch(), shape.rate(),
                shape.idle(), shape.patience(), shape.traffic());
            final Load load = new Load(alone, pipeline, settings.flow(), tally);
            load.start();
            for (int second = 0; second < PIPELINE_WARMUP_SECONDS; second++) {
                sleep(1);
                tally.log().forget(); // its first call makes the compiler begin again
            }
            sleep(PIPELINE_SECONDS);
            load.stop();
        }
        return tally.latencies();
    }

    private void sleep(final double seconds) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(Math.round(1e3 * shortened(seconds)));
    }

    /** A run of less than a second only tries the options, so its yardsticks are shorter too. */
    private double shortened(final double seconds) {
        return seconds * Math.min(1, settings.seconds());
    }
}
