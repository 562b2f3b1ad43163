package io.suanpan.client.link;

import io.suanpan.client.wire.Answer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/**
 * Thread of a client: keeps one connection to one of the nodes, passes answers on, and sends calls again until they are
 * answered or their deadline passes. Callers add their calls and write to the connection themselves. A lone caller also
 * reads: see {@link ReadingTurn}.
 */
public final class Dispatcher implements Link, Runnable {
    /** Refusal of a node that does not know the questions of a new connection, or follows older rules than the client needs. */
    public static final String TOO_OLD = "the node or its rules are older than release 0.7.0; install this release on the nodes first";

    /** Precision of deadlines and pauses. */
    private static final long TICK_MS = 10;
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(TICK_MS);
    /** Time for a node to send anything while calls wait, if the {@link LeaderSearch} finds no better one. */
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(6);

    private final NodeChoice node;
    private final LeaderSearch search;
    private final byte[] key;
    private final SSLContext tls;
    private final Selector selector;
    private final ReadingTurn turn = new ReadingTurn();
    private final SharedWrites writes = new SharedWrites();
    private final Connection.Receiver receiver = this::onAnswer;
    private volatile boolean isClosed;
    private volatile long sequence;
    /** Why no call is sent any more; null = the books are those that the client knows. */
    private volatile String stopReason;
    private volatile long epochNs;

    // Guarded by the map.
    private final Map<Long, Call<?>> open = new LinkedHashMap<>();
    private final BooksGuard books = new BooksGuard();
    private long openBytes;
    private long lastNumber;
    /** Whether the last call since the last tick was not awaited. The client's thread then keeps the turn, and need not be woken. */
    private boolean expectsFutures;
    /** Connection that takes requests; null = there is none. */
    private Connection ready;

    // Only for the thread that has the turn.
    private List<Runnable> answered = new ArrayList<>();
    private Connection connection;
    private long connectedNs;
    private long nextLookNs = System.nanoTime();
    private String trouble = "no node has answered yet";
    /** Why the node takes no more requests; null = it does. The connection stays until it has answered all. */
    private String refusal;

    public Dispatcher(final Address[] nodes, final byte[] key, final SSLContext tls) {
        this.node = new NodeChoice(nodes);
        this.search = new LeaderSearch(nodes, key, tls);
        this.key = key;
        this.tls = tls;
        try {
            selector = Selector.open();
        } catch (final IOException e) {
            throw new IllegalStateException("the operating system gives no selector: " + e.getMessage(), e);
        }
    }

    /** Sends a call, or keeps it until there is a connection. Any thread. Waits up to a tick if the caller awaits the answer. */
    @Override
    public void submit(final Call<?> call) {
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
            expectsFutures = !call.isAwaited();
            to = openBytes > MAX_OPEN_BYTES ? null : ready;
            if (openBytes <= MAX_OPEN_BYTES && stopReason == null) {
                call.number = ++lastNumber;
                open.put(call.number, call);
                openBytes += call.message.length();
                place = send(call, to);
                turn.requireReader();
            }
        }
        if (call.number == 0 && stopReason != null) {
            call.stopped(stopReason);
        } else if (call.number == 0) {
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
        return to.add(call.message.bytes(call.number));
    }

    @Override
    public long sequence() {
        return sequence;
    }

    @Override
    public Seen seen() {
        synchronized (open) {
            return books.toStore();
        }
    }

    @Override
    public void expect(final Seen state) {
        synchronized (open) {
            books.expect(state);
            ready = null;
            turn.requireReader();
        }
    }

    @Override
    public String stopReason() {
        return stopReason;
    }

    @Override
    public long epochNs() {
        return epochNs;
    }

    @Override
    public void close() {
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
        selector.select(TICK_MS); // the selected key stays in its set, because adding it again would allocate
    }

    private boolean needsReader() {
        synchronized (open) {
            return !open.isEmpty() || expectsFutures || (ready == null && stopReason == null) || books.isAsking() || isClosed;
        }
    }

    /** Gives the turn up before it tells the callers their answers, so that a lone one can take it for its next call. */
    private void passTurn() {
        final Runnable lone = answered.size() == 1 ? answered.remove(0) : null;
        final List<Runnable> due = answered.isEmpty() ? Collections.emptyList() : answered;
        if (!due.isEmpty()) {
            answered = new ArrayList<>();
        }
        synchronized (open) {
            turn.pass(needsReader());
        }
        if (lone != null) {
            lone.run();
        }
        due.forEach(Runnable::run);
    }

    private void receive() {
        try {
            if (connection != null) {
                connection.proceed(receiver);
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
                followLeader(now);
            }
        } catch (final IOException | RuntimeException e) {
            lose(e);
        }
    }

    /** Sends all open calls on a new connection, in their order, as soon as its node has confirmed the books and its rules. */
    private void sendAllIfReady() {
        synchronized (open) {
            if (ready != null || refusal != null || stopReason != null || !connection.isReady()) {
                return;
            }
            if (books.allowsCalls()) {
                ready = connection;
                open.values().stream().filter(call -> call.retryNs == 0 && !call.isSent).forEach(call -> send(call, connection));
            } else if (books.ask(connection)) {
                connectedNs = System.nanoTime();
            }
        }
        connection.flush();
    }

    private void onBooks(final Answer answer) throws IOException {
        final String text = answer.text();
        synchronized (open) {
            if (answer.status() == Answer.RESULTS && books.onRoom(text)) {
                return;
            }
            if (answer.status() == Answer.SAME_BOOKS) {
                books.onSame(Seen.identityIn(text));
                epochNs = Math.max(epochNs, Seen.epochIn(text));
                return;
            }
            if (answer.status() == Answer.OTHER_BOOKS) {
                stopReason = node + ": " + text;
                open.values().forEach(call -> answered.add(() -> call.stopped(stopReason)));
                open.clear();
            }
        }
        throw new IOException(answer.status() == Answer.RESULTS || answer.status() == Answer.BAD_INPUT ? TOO_OLD : text);
    }

    private void onAnswer(final Answer answer) throws IOException {
        if (answer.number() == Seen.QUESTION) {
            onBooks(answer);
            return;
        }
        final Call<?> call;
        final boolean wasLost;
        synchronized (open) {
            call = open.get(answer.number());
            if (books.onResults(answer, connection)) {
                connection.flushSoon();
            }
            if (call == null) {
                return; // its deadline has passed
            }
            wasLost = call.wasLost;
            writes.onAnswer(connection.heardNs() - call.sentNs);
            if (answer.isTemporary()) {
                refused(call, answer);
                return;
            }
        }
        node.onAnswer();
        sequence = Math.max(sequence, call.isRead() ? 0 : answer.sequence());
        final Runnable finish = call.answered(answer, wasLost);
        synchronized (open) {
            remove(call);
        }
        answered.add(() -> call.finish(finish));
    }

    private void refused(final Call<?> call, final Answer answer) {
        call.onRefusal(answer);
        final boolean isBusy = answer.status() == Answer.OVERLOADED || answer.status() == Answer.READ_ONLY;
        call.retryNs = System.nanoTime() + (isBusy ? NodeChoice.pauseNs(call.refusals) : node.shortPauseNs(call.refusals));
        call.refusals++;
        trouble = answer.text();
        if (!isBusy) { // another node may take it
            refusal = trouble;
            ready = null;
        }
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
            expectsFutures = false;
            for (final Iterator<Call<?>> calls = open.values().iterator(); calls.hasNext();) {
                final Call<?> call = calls.next();
                call.noticedNs = call.noticedNs == 0 ? now : call.noticedNs;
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
        if (!late.isEmpty()) {
            search.onMissedDeadline(now);
        }
        late.forEach(call -> call.unanswered("no answer before the deadline; last trouble: " + trouble));
        if (isSilent) {
            throw new IOException("the node does not answer");
        }
        if (to != null) {
            to.flush();
        } else if (refusal == null && stopReason == null) {
            connect(now);
        } else if (!isAwaited && refusal != null) {
            throw new IOException(refusal);
        }
    }

    private void followLeader(final long now) throws IOException {
        final long oldestNs;
        synchronized (open) {
            oldestNs = open.isEmpty() ? 0 : open.values().iterator().next().noticedNs;
        }
        final int leader = search.look(node.index(), oldestNs != 0 && now - oldestNs > LeaderSearch.LATE_NS, now);
        if (leader != LeaderSearch.NONE) {
            lose(new IOException("the node is silent or not ready, and another one leads"));
            node.turnTo(leader);
        }
    }

    private void connect(final long now) throws IOException {
        final InetSocketAddress address = connection == null ? node.due(now) : null;
        if (address != null) {
            connectedNs = now;
            connection = new Connection(address, key, tls, selector, Connection.BUFFER_BYTES);
        } else if (connection != null && now - connectedNs > NodeChoice.CONNECT_NS) {
            throw new IOException("the node does not accept the connection");
        }
    }

    /** Ends the connection, and turns to the next node. Calls without an answer will be sent again. */
    private void lose(final Throwable cause) {
        trouble = node + ": " + (cause.getMessage() == null ? cause : cause.getMessage());
        refusal = null;
        final boolean doCallsWait;
        synchronized (open) {
            doCallsWait = !open.isEmpty();
            ready = null;
            books.onConnectionEnded();
            for (final Call<?> call : open.values()) {
                call.wasLost |= call.isSent;
                call.isSent = false;
            }
        }
        if (connection != null) {
            connection.close();
            connection = null;
        }
        node.onConnectionEnded(doCallsWait);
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
            search.close();
        } catch (final IOException e) {
            trouble = e.getMessage();
        }
        answered.forEach(Runnable::run);
        left.forEach(call -> call.unanswered("the client was closed; last trouble: " + trouble));
    }
}
