package io.suanpan.http;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBucket;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.suanpan.text.JsonBytes;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Values of some metrics at one moment. The difference of two samples is a point of {@link Trends}. Immutable. */
final class TrendSample {
    private static final String COMMANDS = "suanpan_commands";
    private static final String ORDERS = "suanpan_orders";
    private static final String LEGS = "suanpan_legs";
    private static final String READS = "suanpan_reads";
    private static final String ANSWERS = "suanpan_request_duration_seconds";
    private static final String FORCES = "suanpan_journal_force_duration_seconds";
    private static final String LOG_WRITES = "suanpan_cluster_log_write_seconds";
    private static final String TABLES = "suanpan_table_used";
    private static final Set<String> METRICS = Set.of(COMMANDS, ORDERS, LEGS, READS, ANSWERS, FORCES, LOG_WRITES, TABLES);
    private static final Set<String> NO_DECLINES = Set.of("ok", "exists", "linked_event_failed");
    private static final double US_IN_S = 1e6;
    private static final int POINT_BYTES = 256;

    private final long atMs;
    private final SortedMap<String, Long> declines = new TreeMap<>();
    private final SortedMap<String, Long> rows = new TreeMap<>();
    /** Counts by the upper bounds of their buckets, in seconds. */
    private final SortedMap<Double, Long> answers = new TreeMap<>();
    private final SortedMap<Double, Long> forces = new TreeMap<>();
    private long payments;
    private long orders;
    private long reads;
    private long logWriteUs;

    TrendSample(final long atMs, final Function<Predicate<String>, MetricSnapshots> metrics) {
        this.atMs = atMs;
        for (final MetricSnapshot metric : metrics.apply(name -> METRICS.contains(family(name)))) {
            metric.getDataPoints().forEach(point -> add(family(metric.getMetadata().getPrometheusName()), point));
        }
    }

    private static String family(final String name) {
        return name.replace("_total", "");
    }

    private void add(final String metric, final DataPointSnapshot point) {
        switch (metric) {
            case COMMANDS -> addCommands((CounterDataPointSnapshot) point);
            case ORDERS -> orders = (long) ((CounterDataPointSnapshot) point).getValue();
            case LEGS -> payments = (long) ((CounterDataPointSnapshot) point).getValue();
            case READS -> reads += (long) ((CounterDataPointSnapshot) point).getValue();
            case LOG_WRITES -> logWriteUs = Math.round(((CounterDataPointSnapshot) point).getValue() * US_IN_S);
            case TABLES -> rows.put(point.getLabels().get("table"), (long) ((GaugeDataPointSnapshot) point).getValue());
            case ANSWERS, FORCES -> {
                for (final ClassicHistogramBucket bucket : ((HistogramDataPointSnapshot) point).getClassicBuckets()) {
                    (metric.equals(ANSWERS) ? answers : forces).merge(bucket.getUpperBound(), bucket.getCount(), Long::sum);
                }
            }
            default -> {}
        }
    }

    private void addCommands(final CounterDataPointSnapshot point) {
        final String result = point.getLabels().get("result");
        if (!NO_DECLINES.contains(result)) {
            declines.merge(result, (long) point.getValue(), Long::sum);
        }
    }

    long atMs() {
        return atMs;
    }

    /** Changes since an earlier sample, as a JSON object. */
    String since(final TrendSample before) {
        final JsonBytes json = new JsonBytes(POINT_BYTES).startObject().name("at_ms").plain(atMs)
            .name("duration_ms").plain(atMs - before.atMs)
            .name("payments").plain(payments - before.payments).name("orders").plain(orders - before.orders)
            .name("reads").plain(reads - before.reads);
        writeCounts("declines", minus(declines, before.declines), json);
        writeCounts("new_rows", minus(rows, before.rows), json);
        writeTimes("answer_us", minus(answers, before.answers), json);
        writeTimes("force_us", minus(forces, before.forces), json);
        if (logWriteUs > 0) {
            json.name("log_write_us").plain(logWriteUs - before.logWriteUs);
        }
        return json.endObject().toString();
    }

    private static <K> SortedMap<K, Long> minus(final SortedMap<K, Long> now, final SortedMap<K, Long> before) {
        final SortedMap<K, Long> difference = new TreeMap<>(now);
        difference.replaceAll((key, count) -> count - before.getOrDefault(key, 0L));
        return difference;
    }

    private static void writeCounts(final String name, final Map<String, Long> counts, final JsonBytes json) {
        counts.values().removeIf(count -> count == 0);
        json.name(name).startObject();
        counts.forEach((key, count) -> json.name(key).plain(count));
        json.endObject();
    }

    private static void writeTimes(final String name, final SortedMap<Double, Long> buckets, final JsonBytes json) {
        final double count = (double) buckets.values().stream().mapToLong(Long::longValue).sum();
        if (count > 0) {
            json.name(name).startObject().name("p50").plain(Math.round(quantile(buckets, 0.5 * count) * US_IN_S))
                .name("p99").plain(Math.round(quantile(buckets, 0.99 * count) * US_IN_S)).endObject();
        }
    }

    /** Interpolates within a bucket, as Prometheus does. A rank in the last, endless bucket gives its lower bound. */
    private static double quantile(final SortedMap<Double, Long> buckets, final double rank) {
        double lower = 0;
        double left = rank;
        for (final Map.Entry<Double, Long> bucket : buckets.headMap(Double.POSITIVE_INFINITY).entrySet()) {
            final double count = bucket.getValue().doubleValue();
            if (left <= count) {
                return lower + (bucket.getKey() - lower) * left / count;
            }
            left -= count;
            lower = bucket.getKey();
        }
        return lower;
    }
}
