package io.suanpan.client.link;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Node that a client uses, and the time of its next connection. Only the thread with the {@link ReadingTurn} changes it. */
final class NodeChoice {
    /** Time for a name to be resolved, and for a new connection to be accepted. */
    static final long CONNECT_NS = TimeUnit.SECONDS.toNanos(3);

    private static final long SHORTEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int LONGEST_PAUSE = 7;
    /** Longest pauses of one round through all nodes while calls wait, so that they find a new leader soon. */
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Address[] nodes;

    private int node;
    private int failures;
    private long nextConnectNs = System.nanoTime();

    NodeChoice(final Address[] nodes) {
        this.nodes = nodes;
    }

    /** A random time that doubles with each refusal, up to a second. */
    static long pauseNs(final int refusals) {
        final long most = SHORTEST_PAUSE_NS << Math.min(refusals, LONGEST_PAUSE);
        return most / 2 + ThreadLocalRandom.current().nextLong(most / 2);
    }

    /** As {@link #pauseNs}, before a call goes to the next node. */
    long shortPauseNs(final int refusals) {
        return Math.min(pauseNs(refusals), ROUND_NS / nodes.length);
    }

    int index() {
        return node;
    }

    /** Chooses the node of the next connection, which is due at once. */
    void turnTo(final int index) {
        node = index;
        nextConnectNs = System.nanoTime();
    }

    /** Address for a new connection; null = not yet. */
    InetSocketAddress due(final long nowNs) throws IOException {
        final InetSocketAddress address = nowNs - nextConnectNs < 0 ? null : nodes[node].resolved();
        if (address == null && nowNs - nextConnectNs > CONNECT_NS) {
            throw new IOException("the name server does not answer");
        }
        return address;
    }

    void onAnswer() {
        failures = 0;
    }

    /** Turns to the next node. */
    void onConnectionEnded(final boolean doCallsWait) {
        node = (node + 1) % nodes.length;
        failures++;
        final int repeats = failures - nodes.length;
        nextConnectNs = System.nanoTime() + (repeats <= 0 ? 0 : doCallsWait ? shortPauseNs(repeats) : pauseNs(repeats));
    }

    @Override
    public String toString() {
        return nodes[node].toString();
    }
}
