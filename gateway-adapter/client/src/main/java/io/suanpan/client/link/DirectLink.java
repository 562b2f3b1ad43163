package io.suanpan.client.link;

import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Layout;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Link to a node in the same process. A caller that waits reads its own answer, and watches its own deadline. The client's thread does
 * that for futures, so that no code of the application runs on the node's threads.
 */
public final class DirectLink implements Link {
    /** Precision of deadlines and pauses. */
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Port port;
    private final AtomicReference<Seen> seen = new AtomicReference<>(Seen.NOTHING);
    private final AtomicLong sequence = new AtomicLong();
    private final AtomicLong openBytes = new AtomicLong();
    /** Futures that were sent or answered since the client's thread last looked. */
    private final Queue<Exchange> news = new ConcurrentLinkedQueue<>();
    /** Futures that wait for room in the node, in their order. No later call passes them. */
    private final Queue<Exchange> backlog = new ConcurrentLinkedQueue<>();
    private final AtomicLong backlogAdded = new AtomicLong();
    private final AtomicLong backlogRemoved = new AtomicLong();
    /** Null = there was no future yet. */
    private Thread thread;
    private volatile boolean isClosed;
    private volatile String stopReason;
    /** Expected state that the books lack; null = there is none. */
    private volatile Seen missing;

    /** Node that takes the requests of the binary protocol. */
    public interface Port {
        /**
         * Runs a request.
         *
         * @param isAwaited true = the calling thread has nothing to do until the answer
         * @param receiver  gets the answer once, on any thread
         */
        void send(byte[] request, boolean isAwaited, Consumer<byte[]> receiver);
    }

    public DirectLink(final Port port) {
        this.port = port;
    }

    @Override
    public void submit(final Call<?> call) {
        if (isClosed) {
            throw new IllegalStateException("the client is closed");
        }
        if (stopReason != null) {
            call.stopped(stopReason);
        } else if (call.isAwaited()) {
            await(new Exchange(call, Thread.currentThread()));
        } else if (openBytes.get() > MAX_OPEN_BYTES) {
            call.unanswered("the client has too many open requests");
        } else {
            begin(new Exchange(call, thread()));
        }
    }

    private void await(final Exchange exchange) {
        exchange.sendAfterBacklog();
        boolean wasInterrupted = false;
        while (!exchange.advance()) {
            exchange.sleep();
            wasInterrupted |= Thread.interrupted();
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void begin(final Exchange exchange) {
        final boolean isTaken = backlog.isEmpty() && exchange.offer();
        openBytes.addAndGet(exchange.call.message.length());
        if (isTaken) {
            exchange.handOver();
        } else {
            backlogAdded.incrementAndGet();
            backlog.add(exchange);
        }
        if (isClosed) { // the client's thread may have ended
            endFutures();
        } else if (!isTaken || exchange.answer != null) {
            LockSupport.unpark(exchange.owner);
        }
    }

    /** Sends the oldest future of the backlog. Returns false if there is none, or the node has no room. */
    private boolean sendBacklog() {
        final Exchange first = backlog.peek();
        if (first == null || !(first.isOver() || first.offer())) {
            return false;
        }
        if (backlog.remove(first)) {
            first.handOver();
        }
        backlogRemoved.incrementAndGet();
        return true;
    }

    private synchronized Thread thread() {
        if (thread == null) {
            thread = new Thread(this::serveFutures, "suanpan-client");
            thread.setDaemon(true);
            thread.start();
        }
        return thread;
    }

    private void serveFutures() {
        final Set<Exchange> open = new LinkedHashSet<>();
        long lookNs = System.nanoTime();
        while (!isClosed) {
            final Exchange next = news.poll();
            if (next != null && next.advanceFuture()) {
                open.remove(next);
            } else if (next != null) {
                open.add(next);
            } else if (!sendBacklog()) {
                LockSupport.parkNanos(this, TICK_NS);
            }
            if (System.nanoTime() - lookNs >= TICK_NS) {
                open.removeIf(Exchange::advanceFuture);
                backlog.stream().filter(Exchange::isOver).forEach(Exchange::advanceFuture);
                lookNs = System.nanoTime();
            }
        }
        open.forEach(Exchange::advanceFuture);
        endFutures();
    }

    private void endFutures() {
        for (final Queue<Exchange> waiting : Arrays.asList(news, backlog)) {
            for (Exchange next = waiting.poll(); next != null; next = waiting.poll()) {
                next.advanceFuture();
            }
        }
    }

    @Override
    public long sequence() {
        return sequence.get();
    }

    @Override
    public Seen seen() {
        return missing != null ? missing : seen.get().with(new Seen(Seen.identityIn(ask(Seen.NOTHING).text()), 0, 0));
    }

    @Override
    public void expect(final Seen state) {
        final Answer answer = ask(state);
        if (answer.status() == Answer.SAME_BOOKS) {
            seen.updateAndGet(known -> known.with(state));
        } else {
            missing = state;
            stopReason = "the embedded node: " + answer.text();
        }
    }

    /** Asks whether the books have a state. A standalone node answers at once. */
    private Answer ask(final Seen state) {
        final CompletableFuture<byte[]> answer = new CompletableFuture<>();
        port.send(state.question(), true, answer::complete);
        return wrap(answer.join());
    }

    private static Answer wrap(final byte[] bytes) {
        return new Answer().wrap(Layout.wrap(bytes), 0, bytes.length);
    }

    @Override
    public String stopReason() {
        return stopReason;
    }

    @Override
    public long epochNs() {
        return Seen.epochIn(ask(Seen.NOTHING).text());
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        LockSupport.unpark(thread);
    }

    /** Attempts of one call. Only {@link #accept} runs on the node's threads. */
    private final class Exchange implements Consumer<byte[]> {
        private final Call<?> call;
        /** Thread that reads the answer. */
        private final Thread owner;
        /** Answer to the last attempt; null = it has none, or that was read. */
        private volatile byte[] answer;
        /** True = the owner has taken the call over, and must be told of answers. */
        private volatile boolean isBegun;
        /** Number of futures that must have left the backlog before it is sent. */
        private long behind;
        private boolean hasEnded;
        private String trouble = "the node does not answer";

        Exchange(final Call<?> call, final Thread owner) {
            this.call = call;
            this.owner = owner;
        }

        /** Sends a call that is awaited, or lets {@link #advance} do so when the earlier futures have left. */
        void sendAfterBacklog() {
            behind = backlogAdded.get();
            if (backlogRemoved.get() >= behind) {
                send();
            } else {
                call.retryNs = System.nanoTime();
            }
        }

        /** Sends a future, unless it has ended. Returns false if the node has no room for it. */
        synchronized boolean offer() {
            if (!hasEnded) {
                send();
            }
            final byte[] bytes = answer;
            if (bytes == null || wrap(bytes).status() != Answer.OVERLOADED) {
                return true;
            }
            read(wrap(bytes));
            return false;
        }

        /** Lets the client's thread watch a future. */
        void handOver() {
            isBegun = true;
            news.add(this);
        }

        boolean isOver() {
            return isClosed || System.nanoTime() - call.deadlineNs >= 0;
        }

        private void send() {
            call.isSent = true;
            port.send(call.message.bytes(1), call.isAwaited(), this);
        }

        @Override
        public void accept(final byte[] bytes) {
            answer = bytes;
            if (isBegun) {
                if (!call.isAwaited()) {
                    news.add(this);
                }
                LockSupport.unpark(owner);
            }
        }

        void sleep() {
            isBegun = true;
            if (answer == null) {
                LockSupport.parkNanos(this, TICK_NS);
            }
        }

        /** As {@link #advance}, on any thread and any number of times. */
        synchronized boolean advanceFuture() {
            try {
                if (!hasEnded && advance()) {
                    endFuture();
                }
            } catch (final RuntimeException | Error e) { // the other futures need this thread
                call.future.completeExceptionally(e);
                endFuture();
            }
            return hasEnded;
        }

        private void endFuture() {
            hasEnded = true;
            openBytes.addAndGet(-call.message.length());
        }

        /** Reads the answer, sends the request again, or gives up. Returns true if the call has ended. */
        boolean advance() {
            final byte[] bytes = answer;
            if (bytes != null && read(wrap(bytes))) {
                return true;
            }
            if (isOver()) {
                call.unanswered((isClosed ? "the client was closed" : "no answer before the deadline") + "; last trouble: " + trouble);
                return true;
            }
            if (!call.isSent && System.nanoTime() - call.retryNs >= 0 && backlogRemoved.get() >= behind) {
                send();
            }
            return false;
        }

        private boolean read(final Answer next) {
            if (!next.isTemporary()) {
                note(next);
                call.finish(call.answered(next, call.wasLost));
                return true;
            }
            answer = null;
            call.onRefusal(next);
            call.retryNs = System.nanoTime() + NodeChoice.pauseNs(call.refusals++);
            trouble = next.text();
            if (next.status() == Answer.STOPPED) { // there is no other node to try
                call.unanswered(trouble);
            }
            return next.status() == Answer.STOPPED;
        }

        private void note(final Answer results) {
            final int newest = results.newest();
            if (newest < 0) {
                return;
            }
            final Seen state = new Seen(0, results.sequence(newest), results.timestamp(newest));
            seen.updateAndGet(known -> known.with(state));
            if (!call.isRead()) {
                sequence.accumulateAndGet(results.sequence(), Math::max);
            }
        }
    }
}
