package io.suanpan.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/**
 * Thread of a client: keeps one connection to one of the nodes, passes answers on, and sends calls again until they are
 * answered or their deadline passes. Callers add their calls and write to the connection themselves. A lone caller also
 * reads: see {@link ReadingTurn}.
 */
final class Dispatcher implements Runnable {
    /** Precision of deadlines and pauses. */
    private static final long TICK_MS = 10;
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(TICK_MS);
    /** Time for a new connection to be accepted, and for a node to send anything while calls wait. */
    private static final long CONNECT_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(6);
    private static final int LONGEST_PAUSE = 7;
    private static final long MAX_OPEN_BYTES = 64L << 20;

    private final Address[] nodes;
    private final byte[] key;
    private final SSLContext tls;
    private final Selector selector;
    private final ReadingTurn turn = new ReadingTurn();
    private final SharedWrites writes = new SharedWrites();
    private volatile boolean isClosed;
    private volatile long sequence;

    // Guarded by the map.
    private final Map<Long, Call<?>> open = new LinkedHashMap<>();
    private long openBytes;
    private long lastNumber;
    /** Connection that takes requests; null = there is none. */
    private Connection ready;
    /** For each node, the number of connections that must still end before requests have options again. */
    private final int[] withoutOptions;

    // Only for the thread that has the turn.
    private List<Runnable> answered = new ArrayList<>();
    private Connection connection;
    private long connectedNs;
    private int node;
    private int failures;
    private long nextConnectNs = System.nanoTime();
    private long nextLookNs = nextConnectNs;
    private String trouble = "no node has answered yet";
    /** Why the node takes no more requests; null = it does. The connection stays until it has answered all. */
    private String refusal;

    Dispatcher(final Address[] nodes, final byte[] key, final SSLContext tls) {
        this.nodes = nodes;
        this.key = key;
        this.tls = tls;
        this.withoutOptions = new int[nodes.length];
        try {
            selector = Selector.open();
        } catch (final IOException e) {
            throw new IllegalStateException("the operating system gives no selector: " + e.getMessage(), e);
        }
    }

    /** Sends a call, or keeps it until there is a connection. Any thread. Waits up to a tick if the caller awaits the answer. */
    void submit(final Call<?> call) {
        if (!turn.takeForCaller()) {
            add(call);
            return;
        }
        try {
            receiveForCaller(); // a call on a connection that has ended would get an unknown outcome
            add(call);
            if (call.isAwaited() && connection != null) {
                select();
                receiveForCaller();
            }
        } catch (final IOException e) {
            lose(e);
        } finally {
            passTurn();
        }
    }

    private void receiveForCaller() {
        if (!Thread.currentThread().isInterrupted()) { // an interrupted thread would close the channel
            receive();
        }
    }

    private void add(final Call<?> call) {
        final Connection to;
        final boolean isAlone;
        long place = 0;
        synchronized (open) {
            if (isClosed) {
                throw new IllegalStateException("the client is closed");
            }
            isAlone = open.isEmpty();
            to = openBytes > MAX_OPEN_BYTES ? null : ready;
            if (openBytes <= MAX_OPEN_BYTES) {
                call.number = ++lastNumber;
                open.put(call.number, call);
                openBytes += call.message.length();
                place = send(call, to);
                turn.requireReader();
            }
        }
        if (call.number == 0) {
            call.unanswered("the client has too many open requests");
        } else if (to != null) {
            writes.write(call, to, place, isAlone);
        }
    }

    /** Adds a call to a connection, if there is one. Returns its place there. */
    private long send(final Call<?> call, final Connection to) {
        if (to == null) {
            return 0;
        }
        call.isSent = true;
        call.retryNs = 0;
        call.sentNs = System.nanoTime();
        return to.add(call.message.bytes(call.number, withoutOptions[node] == 0));
    }

    /** Sequence of the newest command that was answered. */
    long sequence() {
        return sequence;
    }

    void close() {
        isClosed = true;
        turn.requireReader();
        selector.wakeup();
    }

    @Override
    public void run() {
        try {
            for (turn.await(TICK_NS); !isClosed; turn.await(TICK_NS)) {
                if (needsReader()) {
                    select();
                }
                receive();
                lookIfDue();
                passTurn();
            }
        } catch (final IOException e) {
            trouble = e.getMessage();
        } finally {
            end();
        }
    }

    private void select() throws IOException {
        selector.select(TICK_MS);
        selector.selectedKeys().clear();
    }

    private boolean needsReader() {
        synchronized (open) {
            return !open.isEmpty() || ready == null || isClosed;
        }
    }

    /** Gives the turn up before it tells the callers their answers, so that a lone one can take it for its next call. */
    private void passTurn() {
        final List<Runnable> due = answered;
        answered = new ArrayList<>();
        synchronized (open) {
            turn.pass(needsReader());
        }
        due.forEach(Runnable::run);
    }

    private void receive() {
        try {
            if (connection != null) {
                connection.proceed(this::onAnswer);
                sendAllIfReady();
            }
        } catch (final IOException | RuntimeException e) {
            lose(e);
        } catch (final Error e) { // the next reader must not continue in the middle of an answer
            lose(e);
            throw e;
        }
    }

    private void lookIfDue() {
        try {
            final long now = System.nanoTime();
            if (now - nextLookNs >= 0) {
                nextLookNs = now + TICK_NS;
                look(now);
            }
        } catch (final IOException | RuntimeException e) {
            lose(e);
        }
    }

    /** Sends all open calls on a new connection, in their order. */
    private void sendAllIfReady() {
        synchronized (open) {
            if (ready != null || refusal != null || !connection.isReady()) {
                return;
            }
            ready = connection;
            for (final Call<?> call : open.values()) {
                if (call.retryNs == 0) {
                    send(call, connection);
                }
            }
        }
        connection.flush();
    }

    private void onAnswer(final Answer answer) {
        final int status = answer.status();
        final Call<?> call;
        final boolean wasLost;
        synchronized (open) {
            call = open.get(answer.number());
            if (call == null) {
                return; // its deadline has passed
            }
            wasLost = call.wasLost;
            writes.onAnswer(connection.heardNs() - call.sentNs);
            if (status == Answer.BAD_INPUT && call.message.wantsOnlyReferences() && answer.text().startsWith("length:")) {
                withoutOptions[node] = 2; // an older node: it ends this connection, and the next one sends the read again
                return;
            }
            if (status > Answer.BAD_INPUT && status != Answer.NOT_ALLOWED) {
                refused(call, answer);
                return;
            }
        }
        failures = 0;
        sequence = Math.max(sequence, call.isRead() ? 0 : answer.sequence());
        if (status == Answer.NOT_ALLOWED) {
            notAllowed(call, answer.text());
            return;
        }
        final Runnable finish = call.answered(answer, wasLost);
        synchronized (open) {
            remove(call);
        }
        answered.add(() -> call.finish(finish));
    }

    /** Ends a call that the key does not allow. If an earlier attempt was lost, its outcome stays unknown. */
    private void notAllowed(final Call<?> call, final String why) {
        synchronized (open) {
            remove(call);
            call.isSent = false;
        }
        call.unanswered(why);
    }

    private void refused(final Call<?> call, final Answer answer) {
        call.isSent = false;
        // A read-only node does not look at the id, and the caller may be repeating a payment that was made.
        call.wasLost |= answer.status() == Answer.UNKNOWN || answer.status() == Answer.READ_ONLY;
        call.retryNs = System.nanoTime() + pauseNs(call.refusals++);
        trouble = answer.text();
        if (answer.status() != Answer.OVERLOADED && answer.status() != Answer.READ_ONLY) { // another node may take it
            refusal = trouble;
            ready = null;
        }
    }

    /** A random time that doubles with each refusal, up to a second. */
    private static long pauseNs(final int refusals) {
        final long most = TICK_NS << Math.min(refusals, LONGEST_PAUSE);
        return most / 2 + ThreadLocalRandom.current().nextLong(most / 2);
    }

    private void remove(final Call<?> call) {
        if (open.remove(call.number) != null) {
            openBytes -= call.message.length();
        }
    }

    private void look(final long now) throws IOException {
        boolean isSilent = false;
        boolean isAwaited = false;
        final List<Call<?>> late = new ArrayList<>();
        final Connection to;
        synchronized (open) {
            to = ready;
            for (final Iterator<Call<?>> calls = open.values().iterator(); calls.hasNext();) {
                final Call<?> call = calls.next();
                if (now - call.deadlineNs >= 0) {
                    calls.remove();
                    openBytes -= call.message.length();
                    late.add(call);
                } else if (call.retryNs != 0 && now - call.retryNs >= 0) {
                    call.retryNs = 0;
                    send(call, to);
                } else {
                    isAwaited |= call.isSent;
                    isSilent |= call.isSent && now - call.sentNs > SILENCE_NS && now - connection.heardNs() > SILENCE_NS;
                }
            }
        }
        late.forEach(call -> call.unanswered("no answer before the deadline; last trouble: " + trouble));
        if (isSilent) {
            throw new IOException("the node does not answer");
        }
        if (to != null) {
            to.flush();
        } else if (refusal == null) {
            connect(now);
        } else if (!isAwaited) {
            throw new IOException(refusal);
        }
    }

    private void connect(final long now) throws IOException {
        if (connection == null && now - nextConnectNs >= 0) {
            final InetSocketAddress address = nodes[node].resolved();
            if (address != null) {
                connectedNs = now;
                connection = new Connection(address, key, tls, selector);
            } else if (now - nextConnectNs > CONNECT_NS) {
                throw new IOException("the name server does not answer");
            }
        } else if (connection != null && now - connectedNs > CONNECT_NS) {
            throw new IOException("the node does not accept the connection");
        }
    }

    /** Ends the connection, and turns to the next node. Calls without an answer will be sent again. */
    private void lose(final Throwable cause) {
        trouble = nodes[node] + ": " + (cause.getMessage() == null ? cause : cause.getMessage());
        refusal = null;
        synchronized (open) {
            ready = null;
            withoutOptions[node] = Math.max(0, withoutOptions[node] - 1);
            for (final Call<?> call : open.values()) {
                call.wasLost |= call.isSent;
                call.isSent = false;
            }
        }
        if (connection != null) {
            connection.close();
            connection = null;
        }
        node = (node + 1) % nodes.length;
        failures++;
        nextConnectNs = System.nanoTime() + (failures <= nodes.length ? 0 : pauseNs(failures - nodes.length));
    }

    private void end() {
        final List<Call<?>> left;
        synchronized (open) {
            isClosed = true;
            left = new ArrayList<>(open.values());
            open.clear();
        }
        if (connection != null) {
            connection.close();
        }
        try {
            selector.close();
        } catch (final IOException e) {
            trouble = e.getMessage();
        }
        answered.forEach(Runnable::run);
        left.forEach(call -> call.unanswered("the client was closed; last trouble: " + trouble));
    }
}
