package io.suanpan.http;

import io.suanpan.access.PortContext;
import io.suanpan.engine.metrics.Durations;
import io.suanpan.text.JsonBytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Settings of the HTTP server, and what the node offers there. One thread for every two cores does all short work, but at most half of
 * the threads; the others read disks, and handle large requests. Connections above the limit wait in the operating system's queue.
 *
 * <p>The first 4,096 bytes of each request do not count as queued bytes, so that small requests are always accepted. A page of the
 * largest size counts as 5.2 million bytes. Other answers need about four times the memory of their bodies.
 */
public final class HttpContext extends PortContext<HttpContext> {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]+");
    private static final Pattern ORIGIN = Pattern.compile("https?://[^/?#@]+");

    private int bodyBytes = 4 * 1024 * 1024;
    private int headerBytes = 8 * 1024;
    private int requests = 4_096;
    private String version = "unknown";
    private List<String> names = new ArrayList<>();
    private List<String> origins = new ArrayList<>();
    private Map<String, HttpResource> resources = new HashMap<>();
    private List<Meter> meters = new ArrayList<>();
    private Durations tcpDurations = new Durations();
    private Consumer<JsonBytes> health = json -> {};
    private PayoutSource payouts;

    /** Creates the defaults. */
    public HttpContext() {
        super(8711, 4, 1);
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

    /** Sets the program's version for the metrics. */
    public HttpContext version(final String value) {
        version = value;
        return this;
    }

    public String version() {
        return version;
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

    /** Sets the source of {@code /v1/payouts}. By default there is none. */
    public HttpContext payouts(final PayoutSource value) {
        payouts = value;
        return this;
    }

    PayoutSource payouts() {
        return payouts;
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

    /** Sets the writer of further members of the answers at {@code /health/ready} and {@code /health/leader}. */
    public HttpContext health(final Consumer<JsonBytes> value) {
        health = value;
        return this;
    }

    Consumer<JsonBytes> health() {
        return health;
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
