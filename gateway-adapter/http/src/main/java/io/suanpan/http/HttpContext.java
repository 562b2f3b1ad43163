package io.suanpan.http;

import io.suanpan.access.Keys;
import io.suanpan.access.Tls;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.metrics.Durations;
import io.suanpan.engine.ring.OperatorLists;
import io.suanpan.engine.settings.Context;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Settings of the HTTP server. Set them, then pass the context to {@link HttpDoor}, which reads them once. */
public final class HttpContext extends Context<HttpContext> {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]+");
    private static final Pattern ORIGIN = Pattern.compile("https?://[^/?#@]+");

    private String host = "127.0.0.1";
    private int port = 8711;
    private int bodyBytes = 4 * 1024 * 1024;
    private int headerBytes = 8 * 1024;
    private int connections = 10_000;
    private int requests = 4_096;
    private long queuedBytes = 64L * 1024 * 1024;
    private int threads = 8;
    private long idleTimeoutMs = 30_000;
    private long stopTimeoutMs = 10_000;
    private long sequenceTimeoutMs = 1_000;
    private String version = "unknown";
    private ClusterStanding standing;
    private Consumer<Consumer<OperatorLists>> lists;
    private List<String> names = new ArrayList<>();
    private List<String> origins = new ArrayList<>();
    private Map<String, HttpResource> resources = new HashMap<>();
    private List<Meter> meters = new ArrayList<>();
    private Durations tcpDurations = new Durations();
    private Supplier<RecordHistory> history = () -> null;
    private Keys keys = new Keys();
    private Tls tls;

    /**
     * Sets the address to listen on.
     *
     * @param value name or address of a local interface
     */
    public HttpContext host(final String value) {
        host = value;
        return this;
    }

    public String host() {
        return host;
    }

    /**
     * Adds a name by which clients may call this server. IP addresses, {@code localhost} and {@link #host()} need not be
     * added.
     *
     * @param value host name without a port
     */
    public HttpContext name(final String value) {
        names.add(matching(NAME, value, "names: must be host names without a port, such as ledger.example"));
        return this;
    }

    /** Names that were added. */
    public List<String> names() {
        return Collections.unmodifiableList(names);
    }

    /**
     * Adds the origin of web pages that may send requests. Those of other sites are refused.
     *
     * @param value such as {@code https://office.example}
     */
    public HttpContext origin(final String value) {
        origins.add(matching(ORIGIN, value, "origins: must be scheme, host and port of web pages, such as https://office.example"));
        return this;
    }

    /** Origins that were added. */
    public List<String> origins() {
        return Collections.unmodifiableList(origins);
    }

    /**
     * Sets the port to listen on.
     *
     * @param value 0 = any free port
     */
    public HttpContext port(final int value) {
        port = (int) checked("port", value, 0, 65_535);
        return this;
    }

    public int port() {
        return port;
    }

    /**
     * Sets the largest body of a request. A full batch of 8,190 commands with all members fits into 4 MiB.
     *
     * @param value bytes
     */
    public HttpContext bodyBytes(final int value) {
        bodyBytes = (int) checked("body_bytes", value, 1, 64 * 1024 * 1024);
        return this;
    }

    public int bodyBytes() {
        return bodyBytes;
    }

    /**
     * Sets the largest size of a request line and headers together.
     *
     * @param value bytes
     */
    public HttpContext headerBytes(final int value) {
        headerBytes = (int) checked("header_bytes", value, 512, 1024 * 1024);
        return this;
    }

    public int headerBytes() {
        return headerBytes;
    }

    /**
     * Sets the most open connections. Further connections wait in the operating system's queue.
     *
     * @param value connections
     */
    public HttpContext connections(final int value) {
        connections = (int) checked("connections", value, 1, 1_000_000);
        return this;
    }

    public int connections() {
        return connections;
    }

    /**
     * Sets the most requests for commands and reads in progress, counted from the last byte of their bodies. Further
     * requests are refused as overloaded.
     *
     * @param value requests
     */
    public HttpContext requests(final int value) {
        requests = (int) checked("requests", value, 1, 1_000_000);
        return this;
    }

    public int requests() {
        return requests;
    }

    /**
     * Limits the memory of all requests in progress: the received bytes of their bodies, and the rows that their
     * answers may have. Requests above the limit are refused as overloaded. The first 4,096 bytes of each request do
     * not count, so that small requests are always accepted. Other answers need about four times the memory of their
     * bodies. A page of the largest size counts as 5.2 million bytes.
     *
     * @param value bytes
     */
    public HttpContext queuedBytes(final long value) {
        queuedBytes = checked("queued_bytes", value, 1, Long.MAX_VALUE);
        return this;
    }

    public long queuedBytes() {
        return queuedBytes;
    }

    /**
     * Sets the number of threads. One for every two cores does all short work, but at most half of them; the others read
     * disks, and handle large requests.
     *
     * @param value number of threads
     */
    public HttpContext threads(final int value) {
        threads = (int) checked("threads", value, 4, 1_024);
        return this;
    }

    public int threads() {
        return threads;
    }

    /**
     * Sets the time limit of a client for each of these steps: to send the next request with its headers, to send its
     * body, and to accept the answer. When a limit of the server is reached, clients that keep others out have only one
     * second.
     *
     * @param value milliseconds
     */
    public HttpContext idleTimeoutMs(final long value) {
        idleTimeoutMs = checked("idle_timeout", value, 1, Integer.MAX_VALUE);
        return this;
    }

    public long idleTimeoutMs() {
        return idleTimeoutMs;
    }

    /**
     * Sets how long a shutdown waits for requests in progress.
     *
     * @param value milliseconds
     */
    public HttpContext stopTimeoutMs(final long value) {
        stopTimeoutMs = checked("stop_timeout", value, 1, Integer.MAX_VALUE);
        return this;
    }

    public long stopTimeoutMs() {
        return stopTimeoutMs;
    }

    /**
     * Sets how long a read waits for a sequence that the node has not applied yet.
     *
     * @param value milliseconds; 0 = do not wait
     */
    public HttpContext sequenceTimeoutMs(final long value) {
        sequenceTimeoutMs = checked("sequence_timeout", value, 0, Integer.MAX_VALUE);
        return this;
    }

    public long sequenceTimeoutMs() {
        return sequenceTimeoutMs;
    }

    /** Sets the program's version for the metrics. */
    public HttpContext version(final String value) {
        version = value;
        return this;
    }

    public String version() {
        return version;
    }

    /**
     * Sets the node's role in a cluster.
     *
     * @param value null, the default, = standalone node
     */
    public HttpContext standing(final ClusterStanding value) {
        standing = value;
        return this;
    }

    public ClusterStanding standing() {
        return standing;
    }

    /**
     * Sets what makes the lists at {@code /v1/holds} and {@code /v1/accounts}.
     *
     * @param value passes the lists to a reader, on the calling thread, which may wait; null, the default, = there are none
     */
    public HttpContext lists(final Consumer<Consumer<OperatorLists>> value) {
        lists = value;
        return this;
    }

    public Consumer<Consumer<OperatorLists>> lists() {
        return lists;
    }

    /**
     * Adds a resource of the node.
     *
     * @param path  a path that the server does not use itself
     * @param value the resource
     */
    public HttpContext resource(final String path, final HttpResource value) {
        resources.put(path, value);
        return this;
    }

    /** Resources of the node, by path. */
    public Map<String, HttpResource> resources() {
        return Collections.unmodifiableMap(resources);
    }

    /**
     * Adds a metric.
     *
     * @param value metric with a name that the server does not use itself
     */
    public HttpContext meter(final Meter value) {
        meters.add(value);
        return this;
    }

    /** Sets the times of the TCP port's requests. They are one metric with this server's own. */
    public HttpContext tcpDurations(final Durations value) {
        tcpDurations = value;
        return this;
    }

    Durations tcpDurations() {
        return tcpDurations;
    }

    /** Metrics that the node adds, in their order. */
    public List<Meter> meters() {
        return Collections.unmodifiableList(meters);
    }

    /**
     * Sets the history in which references are found.
     *
     * @param value returns the node's history; null = it has none, or not yet
     */
    public HttpContext history(final Supplier<RecordHistory> value) {
        history = value;
        return this;
    }

    /** Returns the node's history, or null. */
    public Supplier<RecordHistory> history() {
        return history;
    }

    /** Sets the keys of the node. By default, everybody may do everything. */
    public HttpContext keys(final Keys value) {
        keys = value;
        return this;
    }

    public Keys keys() {
        return keys;
    }

    /**
     * Sets the certificate of the node.
     *
     * @param value null, the default, = the server does not encrypt
     */
    public HttpContext tls(final Tls value) {
        tls = value;
        return this;
    }

    public Tls tls() {
        return tls;
    }

    private static long checked(final String name, final long value, final long least, final long most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(name + ": must be " + least + " to " + most + ", is " + value);
        }
        return value;
    }

    private static String matching(final Pattern form, final String value, final String rule) {
        if (!form.matcher(value).matches()) {
            throw new IllegalArgumentException(rule + "; one is " + value);
        }
        return value;
    }

    @Override
    protected HttpContext complete() {
        names = List.copyOf(names);
        origins = List.copyOf(origins);
        resources = Map.copyOf(resources);
        meters = List.copyOf(meters);
        return this;
    }
}
