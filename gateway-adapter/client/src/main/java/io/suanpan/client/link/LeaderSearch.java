package io.suanpan.client.link;

import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Selector;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/**
 * Search for a better node while a call is late. The client stays with a node that says it is ready, however slow it is. Otherwise it
 * turns to another node as soon as that one leads. The questions have connections of their own, so they never wait behind calls. Only
 * the thread with the {@link ReadingTurn} uses it; no method blocks.
 */
final class LeaderSearch {
    static final int NONE = -1;
    /** Age from which a call is late. */
    static final long LATE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long ASK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** Time for the client's own node to say that it is ready. */
    private static final long TRUST_NS = TimeUnit.MILLISECONDS.toNanos(300);
    /** The connections stay so long after the last late call, because a slow node has many. */
    private static final long KEEP_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int QUESTION_BYTES = Message.HEADER_BYTES + Layout.COMMAND_BYTES;
    private static final byte[] QUESTION = ByteBuffer.allocate(QUESTION_BYTES).order(ByteOrder.LITTLE_ENDIAN).putInt(QUESTION_BYTES)
        .putShort((short) 1).putShort((short) Message.HEALTH).array();

    private final Probe[] probes;
    private final byte[] key;
    private final SSLContext tls;
    /** Null = no probe has a connection. Nobody waits on it. */
    private Selector selector;
    private long trustedNs = System.nanoTime();
    private long usedNs;
    private long missedNs = trustedNs - NodeChoice.CONNECT_NS;

    private enum Health {
        UNKNOWN, READY, LEADS
    }

    LeaderSearch(final Address[] nodes, final byte[] key, final SSLContext tls) {
        this.probes = Arrays.stream(nodes).map(Probe::new).toArray(Probe[]::new);
        this.key = key;
        this.tls = tls;
    }

    /** Searches for a while without a late call. Calls with short deadlines end before a search would. */
    void onMissedDeadline(final long nowNs) {
        missedNs = nowNs;
    }

    /** Continues the search. Returns the index of the node to which the client should turn from its own, or {@link #NONE}. */
    int look(final int own, final boolean isLate, final long nowNs) throws IOException {
        if ((!isLate && nowNs - missedNs >= NodeChoice.CONNECT_NS) || probes.length == 1) {
            trustedNs = nowNs;
            if (nowNs - usedNs > KEEP_NS) {
                close();
            }
            return NONE;
        }
        usedNs = nowNs;
        selector = selector == null ? Selector.open() : selector;
        selector.selectNow(); // releases closed sockets
        if (probes[own].poll(nowNs) != Health.UNKNOWN) {
            trustedNs = nowNs;
        }
        for (int other = 0; other < probes.length && nowNs - trustedNs > TRUST_NS; other++) {
            if (other != own && probes[other].poll(nowNs) == Health.LEADS && probes[other].askedNs - trustedNs > 0) {
                trustedNs = nowNs;
                return other;
            }
        }
        return NONE;
    }

    /** Ends all connections. The next search opens new ones. */
    void close() throws IOException {
        if (selector != null) {
            Arrays.stream(probes).forEach(Probe::close);
            selector.close();
            selector = null;
        }
    }

    /** Asks one node for its health, one question at a time. */
    private final class Probe {
        private final Address address;
        private Connection connection;
        private boolean isAsking;
        private long askedNs = System.nanoTime() - ASK_NS;
        private Health heard;

        Probe(final Address node) {
            address = node.copy();
        }

        /** Returns what the node has said since the last call. */
        Health poll(final long nowNs) {
            heard = Health.UNKNOWN;
            try {
                if (!isAsking && nowNs - askedNs >= ASK_NS) {
                    isAsking = true;
                    askedNs = nowNs;
                    ask();
                }
                if (isAsking) {
                    proceed();
                }
            } catch (final IOException | RuntimeException e) {
                close(); // the calls' own connection reports such trouble
            }
            if (nowNs - askedNs > NodeChoice.CONNECT_NS) {
                close();
            }
            return heard;
        }

        private void ask() {
            if (connection != null) {
                connection.add(QUESTION);
                connection.flush();
            }
        }

        private void proceed() throws IOException {
            if (connection == null) {
                final InetSocketAddress resolved = address.resolved();
                if (resolved == null) {
                    return;
                }
                connection = new Connection(resolved, key, tls, selector, QUESTION_BYTES);
                connection.add(QUESTION); // it leaves with the greeting
            }
            connection.proceed(this::onAnswer);
        }

        /** An overloaded node refuses the question, and so shows that it is alive. */
        private void onAnswer(final Answer answer) {
            isAsking = false;
            if (answer.status() != Answer.NOT_READY) {
                heard = answer.status() == Answer.RESULTS && answer.text().matches("leader|standalone") ? Health.LEADS : Health.READY;
            }
        }

        void close() {
            isAsking = false;
            if (connection != null) {
                connection.close();
                connection = null;
            }
        }
    }
}
