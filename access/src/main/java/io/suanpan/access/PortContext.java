package io.suanpan.access;

import io.suanpan.engine.settings.Context;

/**
 * Settings that all ports of a node have. Set them, then pass the context to the port's server, which reads them once.
 *
 * @param <T> the class of a port's settings
 */
public abstract class PortContext<T extends PortContext<T>> extends Context<T> {
    private final int leastThreads;
    private final long leastQueuedBytes;
    private String host = "127.0.0.1";
    private int port;
    private int threads;
    private int connections = 10_000;
    private long queuedBytes = 64L * 1024 * 1024;
    private long idleTimeoutMs = 30_000;
    private long stopTimeoutMs = 10_000;
    private long sequenceTimeoutMs = 1_000;
    private Keys keys = new Keys();
    private Tls tls;

    /** Creates the defaults of a port. By default, it has twice the least number of threads. */
    protected PortContext(final int port, final int leastThreads, final long leastQueuedBytes) {
        this.port = port;
        this.leastThreads = leastThreads;
        this.threads = 2 * leastThreads;
        this.leastQueuedBytes = leastQueuedBytes;
    }

    /** Sets the name or address of the local interface to listen on. */
    public T host(final String value) {
        host = value;
        return self();
    }

    public String host() {
        return host;
    }

    /** Sets the port to listen on; 0 = any free port. */
    public T port(final int value) {
        port = (int) checked("port", value, 0, 65_535);
        return self();
    }

    public int port() {
        return port;
    }

    /** Sets the number of threads. */
    public T threads(final int value) {
        threads = (int) checked("threads", value, leastThreads, 1_024);
        return self();
    }

    public int threads() {
        return threads;
    }

    /** Sets the most open connections. */
    public T connections(final int value) {
        connections = (int) checked("connections", value, 1, 1_000_000);
        return self();
    }

    public int connections() {
        return connections;
    }

    /** Limits the memory of all requests in progress, with their answers. Requests above the limit are refused as overloaded. */
    public T queuedBytes(final long value) {
        queuedBytes = Math.min(checked("queued_bytes", value, leastQueuedBytes, Long.MAX_VALUE), Long.MAX_VALUE / 4);
        return self();
    }

    public long queuedBytes() {
        return queuedBytes;
    }

    /** Sets the time that a client has to send a request and to take an answer. When a limit is reached, it has one second. */
    public T idleTimeoutMs(final long value) {
        idleTimeoutMs = checked("idle_timeout", value, 1, Integer.MAX_VALUE);
        return self();
    }

    public long idleTimeoutMs() {
        return idleTimeoutMs;
    }

    /** Sets how long a shutdown waits for requests in progress. */
    public T stopTimeoutMs(final long value) {
        stopTimeoutMs = checked("stop_timeout", value, 1, Integer.MAX_VALUE);
        return self();
    }

    public long stopTimeoutMs() {
        return stopTimeoutMs;
    }

    /** Sets how long a read waits for a sequence that the node has not applied yet; 0 = it does not wait. */
    public T sequenceTimeoutMs(final long value) {
        sequenceTimeoutMs = checked("sequence_timeout", value, 0, Integer.MAX_VALUE);
        return self();
    }

    public long sequenceTimeoutMs() {
        return sequenceTimeoutMs;
    }

    /** Sets the keys of the node. By default, everybody may do everything. */
    public T keys(final Keys value) {
        keys = value;
        return self();
    }

    public Keys keys() {
        return keys;
    }

    /** Sets the certificate of the node; null, the default, = the port does not encrypt. */
    public T tls(final Tls value) {
        tls = value;
        return self();
    }

    public Tls tls() {
        return tls;
    }

    /** Returns a value if it is in its range. */
    protected static long checked(final String name, final long value, final long least, final long most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(name + ": must be " + least + " to " + most + ", is " + value);
        }
        return value;
    }
}
