package io.suanpan.benchmarks.tail;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** Calls of one lane for a short time. Each is timed from when it was due. Any thread may answer; a call allocates nothing here. */
public final class Turn {
    private static final long LEAD_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long PATIENCE_S = 120;

    final long[] dueNs;
    final long[] sentNs;
    final long[] answeredNs;
    private final int rate;
    private final AtomicInteger next = new AtomicInteger();
    private final CountDownLatch open;
    private volatile String failure;

    /** Prepares a number of calls. */
    public Turn(final int rate, final int calls) {
        this.rate = rate;
        dueNs = new long[calls];
        sentNs = new long[calls];
        answeredNs = new long[calls];
        open = new CountDownLatch(calls);
    }

    /**
     * Sends all calls, and waits for their answers.
     *
     * @throws IOException if an order was not paid
     */
    public Turn run(final Lane lane) throws IOException, InterruptedException {
        final long startNs = System.nanoTime() + LEAD_NS;
        final List<Thread> senders = Stream.generate(() -> new Thread(() -> send(lane, startNs), "bench-sender")).limit(lane.threads())
            .toList();
        for (final Thread sender : senders) {
            sender.setDaemon(true);
            sender.start();
        }
        if (!open.await(PATIENCE_S, TimeUnit.SECONDS) || failure != null) {
            throw new IOException(failure == null ? open.getCount() + " calls have no answer" : failure);
        }
        for (final Thread sender : senders) {
            sender.join();
        }
        return this;
    }

    /** Notes that an order was paid. */
    public void onPaid(final int call) {
        answeredNs[call] = System.nanoTime();
        open.countDown();
    }

    /** Ends the turn, because an order was not paid. */
    public void onFailure(final Object why) {
        failure = "an order was not paid: " + why;
        while (open.getCount() > 0) {
            open.countDown();
        }
    }

    /** Adds the latencies, in nanoseconds. */
    public void addTo(final Histogram latencies) {
        for (int call = 0; call < dueNs.length; call++) {
            latencies.recordValue(answeredNs[call] - dueNs[call]);
        }
    }

    private void send(final Lane lane, final long startNs) {
        try {
            for (int call = next.getAndIncrement(); call < dueNs.length && failure == null; call = next.getAndIncrement()) {
                dueNs[call] = startNs + TimeUnit.SECONDS.toNanos(call) / rate;
                while (dueNs[call] - System.nanoTime() > 0) {
                    if (lane.spinsUntilDue()) {
                        Thread.onSpinWait();
                    } else {
                        LockSupport.parkNanos(dueNs[call] - System.nanoTime());
                    }
                }
                sentNs[call] = System.nanoTime();
                lane.send(this, call);
            }
        } catch (final IOException | RuntimeException e) {
            onFailure(e);
        }
    }
}
