package io.suanpan.http;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.suanpan.access.AccessKey;
import io.suanpan.access.Admission;
import io.suanpan.access.Keys;
import io.suanpan.access.Refusal;
import io.suanpan.engine.Node;
import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.host.SteadyClock;
import io.suanpan.engine.ledger.books.UnbalancedException;
import io.suanpan.engine.metrics.Durations;
import io.suanpan.engine.ring.LedgerProgress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Metrics of the HTTP server, the engine and the JVM, in Prometheus text format. Thread-safe. */
final class HttpMetrics {
    static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

    private static final double NS_IN_S = 1e9;
    private static final double MS_IN_S = 1e3;
    private static final double S_IN_DAY = 86_400;
    /** Metrics that count nothing, and that the console needs. */
    private static final Set<String> STATES = Set.of("suanpan_build", "suanpan_ready", "suanpan_running", "suanpan_role",
        "suanpan_time_seconds", "suanpan_book_date_timestamp_seconds", "suanpan_read_only", "suanpan_books_closed",
        "suanpan_rules_version", "suanpan_rules_newest_version");
    private static final int FIRST_BYTES = 16_384;

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final LongAdder overloads = new LongAdder();
    private final Counter responses;
    private final Durations latency = new Durations();

    HttpMetrics(final HttpContext context, final Node node, final Admission admission) {
        final SuanpanStatus status = node.status();
        Info.builder().name("suanpan_build_info").help("Version of the running program.")
            .labelNames("version", "durability", "java").register(registry)
            .setLabelValues(context.version(), node.durability(), System.getProperty("java.version"));
        registerGate(status);
        register(ready(() -> status.isRunning() && status.fault() == null && node.obstacle() == null));
        registerEngine(status);
        registerBooks(status);
        registerJvm();
        context.meters().forEach(this::register);
        gauge("suanpan_http_requests_in_flight", "Open requests for commands and records.", admission::open);
        gauge("suanpan_http_queued_bytes", "Bytes of open requests and of rows of their answers, without the first 4096 of each request.",
            admission::bytes);
        counter("suanpan_http_overloaded_total", "Requests refused as overloaded.", overloads::sum);
        registerKeys(context.keys());
        responses = Counter.builder().name("suanpan_http_responses_total").help("Responses.").labelNames("status").register(registry);
        register(Meter.histograms("suanpan_request_duration_seconds",
            "Time from the submission of a request's commands to their answer at the promised durability.",
            Map.of(Labels.of("port", "http"), latency, Labels.of("port", "tcp"), context.tcpDurations())));
    }

    static Meter ready(final BooleanSupplier isReady) {
        return Meter.flag("suanpan_ready", "1 while /health/ready answers 200.", isReady);
    }

    void onResponse(final int status) {
        responses.labelValues(Integer.toString(status)).inc();
    }

    void onOverload() {
        overloads.increment();
    }

    long overloads() {
        return overloads.sum();
    }

    void onAnswer(final long ns) {
        latency.record(ns);
    }

    Durations durations() {
        return latency;
    }

    /** Current values of the metrics with some names. */
    MetricSnapshots read(final Predicate<String> names) {
        return registry.scrape(names);
    }

    byte[] scrape() throws IOException {
        return scrape(registry);
    }

    /** Writes only the metrics that say nothing about the size or the traffic of the books. */
    byte[] scrapeWithoutCounts() throws IOException {
        return write(read(STATES::contains));
    }

    static byte[] scrape(final PrometheusRegistry registry) throws IOException {
        return write(registry.scrape());
    }

    private static byte[] write(final MetricSnapshots metrics) throws IOException {
        final ByteArrayOutputStream out = new ByteArrayOutputStream(FIRST_BYTES);
        PrometheusTextFormatWriter.create().write(out, metrics);
        return out.toByteArray();
    }

    private void registerGate(final SuanpanStatus status) {
        gauge("suanpan_running", "1 while the node accepts commands, 0 after a fault or a stop.", () -> status.isRunning() ? 1 : 0);
        gauge("suanpan_sequence", "Sequence of the last command that this node has applied.", status::sequence);
        counter("suanpan_batches_overloaded_total", "Batches refused because the ring was full.", status::overloaded);
        gauge("suanpan_commands_in_flight", "Commands in the ring.", status::inFlight);
    }

    private void registerEngine(final SuanpanStatus status) {
        gauge("suanpan_book_date_timestamp_seconds", "00:00 UTC of the book date; 0 = there was no day-cut yet.",
            () -> status.ledger().bookDate() * S_IN_DAY);
        gauge("suanpan_accounts", "Open accounts.", status::accounts);
        gauge("suanpan_transfers_retained", "Remembered transfers and failed ids.", status::transfers);
        gauge("suanpan_holds_live", "Open holds.", status::holds);
        gauge("suanpan_rules_version", "Version of the rules that the ledger follows.", () -> status.ledger().rules().number());
        gauge("suanpan_rules_newest_version", "Newest version of the rules that this build supports.", RulesVersion.NEWEST::number);
        table("suanpan_table_size", "Rows that a table of the ledger can have.", LedgerProgress.Reading::sizes, status);
        table("suanpan_table_used", "Rows of a table of the ledger that are in use.", LedgerProgress.Reading::used, status);
    }

    private void table(
        final String name, final String help, final Function<LedgerProgress.Reading, TableRows> rows, final SuanpanStatus status) {
        register(Meter.gauges(name, help, samples -> {
            final TableRows now = rows.apply(status.ledger());
            for (final LedgerTable table : LedgerTable.values()) {
                samples.add(now.of(table), table.text());
            }
        }, "table"));
    }

    private void registerBooks(final SuanpanStatus status) {
        gauge("suanpan_books_balanced",
            "1 while debits equal credits in every ledger, at the last check; 0 = they differ, and the node has stopped.",
            () -> status.fault() instanceof UnbalancedException ? 0 : 1);
        gauge("suanpan_books_checked_sequence", "Sequence of the last check of debits and credits; 0 = none yet.", status::checkedSequence);
        gauge("suanpan_books_check_age_seconds", "Time since the last check of debits and credits; -1 = none yet.",
            () -> checkAgeS(status));
        gauge("suanpan_time_seconds", "Time of the machine's clock.", () -> System.currentTimeMillis() / MS_IN_S);
        gauge("suanpan_clock_ahead_seconds", "The node's time minus the machine's clock; not 0 after the clock was set.",
            () -> SteadyClock.aheadOfMachineNs(status::timeNs) / NS_IN_S);
    }

    static double checkAgeS(final SuanpanStatus status) {
        final long checked = status.checkedTimestamp();
        return checked == 0 ? -1 : Math.max(0, status.timeNs() - checked) / NS_IN_S;
    }

    private void registerKeys(final Keys keys) {
        register(Meter.counters("suanpan_refused_total", "Requests and connections refused because of their keys.",
            samples -> Stream.of(Refusal.values()).forEach(refusal -> samples.add((double) keys.refused(refusal), refusal.text())),
            "reason"));
        keyed("suanpan_key_requests_total", "Requests with each key.", AccessKey::requests, keys);
        keyed("suanpan_key_refused_total", "Requests with each key that it does not allow.", AccessKey::refusals, keys);
        register(Meter.gauges("suanpan_key_expires_timestamp_seconds", "Time at which each valid key expires, if it does.",
            samples -> keys.all().stream().filter(key -> key.expiresAt() != null && key.fault() == null)
                .forEach(key -> samples.add((double) key.expiresAt().getEpochSecond(), Integer.toString(key.number()), key.name())),
            "key", "name"));
    }

    private void keyed(final String name, final String help, final ToLongFunction<AccessKey> count, final Keys keys) {
        register(Meter.counters(name, help, samples -> keys.all()
            .forEach(key -> samples.add((double) count.applyAsLong(key), Integer.toString(key.number()), key.name())), "key", "name"));
    }

    private void registerJvm() {
        final Runtime runtime = Runtime.getRuntime();
        gauge("jvm_memory_heap_used_bytes", "Heap in use.", () -> runtime.totalMemory() - runtime.freeMemory());
        gauge("jvm_memory_heap_max_bytes", "Largest heap.", runtime::maxMemory);
        gauge("jvm_threads_current", "Live threads.", () -> ManagementFactory.getThreadMXBean().getThreadCount());
        gauge("process_uptime_seconds", "Time since the process started.",
            () -> ManagementFactory.getRuntimeMXBean().getUptime() / MS_IN_S);
        counter("jvm_memory_allocated_bytes_total", "Bytes that were allocated on the heap.", new AllocatedBytes()::read);
        counter("jvm_gc_collections_total", "Pauses for garbage collection.",
            () -> (double) ManagementFactory.getGarbageCollectorMXBeans().stream().mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum());
        counter("jvm_gc_collection_seconds_total", "Time spent in garbage collection.",
            () -> ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime).sum() / MS_IN_S);
    }

    private void register(final Meter meter) {
        registry.register(meter.collector);
    }

    private void gauge(final String name, final String help, final DoubleSupplier value) {
        register(Meter.gauge(name, help, value));
    }

    private void counter(final String name, final String help, final DoubleSupplier value) {
        register(Meter.counter(name, help, value));
    }
}
