package io.suanpan.http;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.suanpan.engine.metrics.Durations;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;

/**
 * Metric that the HTTP server publishes: its name in Prometheus, a description in one sentence, and the source of its values. One
 * of the server's threads asks the source at each scrape. {@code docs/operate/monitor.md} lists all metrics.
 */
public final class Meter {
    final Collector collector;

    /** Receiver of the values of a metric with labels. */
    @FunctionalInterface
    public interface Samples {
        /** Adds a value, with one text for each label. */
        void add(double value, String... labels);
    }

    private Meter(final Collector collector) {
        this.collector = collector;
    }

    /** Creates a value that rises and falls. */
    public static Meter gauge(final String name, final String help, final DoubleSupplier value) {
        return gauges(name, help, samples -> samples.add(value.getAsDouble()));
    }

    /** Creates a gauge that is 1 or 0. */
    public static Meter flag(final String name, final String help, final BooleanSupplier value) {
        return gauge(name, help, () -> value.getAsBoolean() ? 1 : 0);
    }

    /** Creates a gauge with labels. */
    public static Meter gauges(final String name, final String help, final Consumer<Samples> values, final String... labels) {
        return new Meter(GaugeWithCallback.builder().name(name).help(help).labelNames(labels)
            .callback(callback -> values.accept(callback::call)).build());
    }

    /** Creates a value that only rises. Its name ends in {@code _total}. */
    public static Meter counter(final String name, final String help, final DoubleSupplier value) {
        return counters(name, help, samples -> samples.add(value.getAsDouble()));
    }

    /** Creates a counter with labels. */
    public static Meter counters(final String name, final String help, final Consumer<Samples> values, final String... labels) {
        return new Meter(CounterWithCallback.builder().name(name).help(help).labelNames(labels)
            .callback(callback -> values.accept(callback::call)).build());
    }

    /** Creates a histogram. Its name ends in {@code _seconds}. */
    public static Meter histogram(final String name, final String help, final Durations values) {
        return histograms(name, help, Map.of(Labels.EMPTY, values));
    }

    static Meter histograms(final String name, final String help, final Map<Labels, Durations> values) {
        return new Meter(() -> {
            final HistogramSnapshot.Builder snapshot = HistogramSnapshot.builder().name(name).help(help);
            values.forEach((labels, durations) -> snapshot.dataPoint(HistogramDataPointSnapshot.builder().labels(labels)
                .classicHistogramBuckets(ClassicHistogramBuckets.of(Durations.boundsS(), durations.counts())).sum(durations.sumS())
                .build()));
            return snapshot.build();
        });
    }
}
