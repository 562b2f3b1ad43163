package io.suanpan.http;

import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.metrics.Durations;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Metrics that a released build offered, and that others have replaced. Dashboards and alerts may still use them. Thread-safe. */
final class DeprecatedMetrics {
    private static final int CODES = 256;

    private final LongAdder[] results = Stream.generate(LongAdder::new).limit(CODES).toArray(LongAdder[]::new);

    /**
     * Lists the metrics.
     *
     * @param latency durations of the HTTP port's requests
     */
    List<Meter> meters(final SuanpanStatus status, final Durations latency) {
        return List.of(
            Meter.counter("suanpan_commands_accepted_total",
                "Deprecated: use suanpan_commands_total. Commands that answered ok or exists.", status::accepted),
            Meter.counter("suanpan_commands_declined_total",
                "Deprecated: use suanpan_commands_total. Commands with any other result.", status::declined),
            Meter.counters("suanpan_http_results_total",
                "Deprecated: use suanpan_commands_total and suanpan_reads_total. Results answered over HTTP.", this::addResults, "result"),
            Meter.histogram("suanpan_http_command_seconds",
                "Deprecated: use suanpan_request_duration_seconds. Time from the submission of an HTTP request to its answer.", latency));
    }

    /** Counts the results of an HTTP request, without allocation. Neighbours with the same code cost one atomic instruction. */
    void onResults(final ResultBatch batch) {
        int first = 0;
        for (int i = 1; i <= batch.count(); i++) {
            if (i == batch.count() || batch.resultCode(i) != batch.resultCode(first)) {
                results[batch.resultCode(first)].add(i - first);
                first = i;
            }
        }
    }

    private void addResults(final Meter.Samples samples) {
        for (final ResultCode code : ResultCode.values()) {
            final long count = results[code.number()].sum();
            if (count > 0 || code == ResultCode.OK) {
                samples.add((double) count, code.text());
            }
        }
    }
}
