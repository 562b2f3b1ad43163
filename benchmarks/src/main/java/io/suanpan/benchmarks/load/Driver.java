package io.suanpan.benchmarks.load;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;

/**
 * Thread that sends batches and takes their flights back.
 *
 * <p>The driver's thread writes the counters; any thread may read them after it has ended.
 */
abstract class Driver implements Runnable {
    final CommandBatch batch;
    final Workload workload;
    final IdleStrategy idle;
    final long patienceNs;
    final NanoClock clock;
    private final Submitter submitter;
    private final OneToOneConcurrentArrayQueue<Flight> returns;
    private final Flight[] grounded;
    private int groundedCount;
    private final int flights;
    private volatile boolean stopping;
    private boolean exhausted;
    private Submission refusal;
    private long overloads;

    Driver(
        final LoadShape shape, final int number, final Submitter submitter, final Workload workload, final AnswerListener answers,
        final NanoClock clock) {
        this.clock = clock;
        this.batch = new CommandBatch(shape.batch());
        this.workload = workload;
        this.idle = shape.idle().get();
        this.patienceNs = (long) (shape.patience() * TimeUnit.SECONDS.toNanos(1));
        this.submitter = submitter;
        this.flights = shape.flightsOf(number);
        this.returns = new OneToOneConcurrentArrayQueue<>(Math.max(2, flights));
        this.grounded = new Flight[flights];
        final Schedule schedule = shape.isClosed() ? null : new Schedule(shape, number);
        for (int i = 0; i < flights; i++) {
            grounded[groundedCount++] = new Flight(answers, returns, shape.batch(), schedule == null ? null : new Schedule(schedule));
        }
    }

    @Override
    public final void run() {
        work();
        awaitReturns();
    }

    /** Sends until {@link #isDone()}. */
    abstract void work();

    final void stop() {
        stopping = true;
    }

    final boolean isDone() {
        return stopping || exhausted || refusal != null;
    }

    final boolean isStopping() {
        return stopping;
    }

    /** A flight that is free, or null. */
    final Flight take() {
        return land() || groundedCount > 0 ? grounded[--groundedCount] : null;
    }

    /** Takes back a flight that was answered; false = there is none. */
    private boolean land() {
        final Flight flight = returns.poll();
        if (flight == null) {
            return false;
        }
        workload.onReturn(flight);
        grounded[groundedCount++] = flight;
        return true;
    }

    /** Writes the next commands of a flight into the batch. If there are none, the driver is done. */
    final int fill(final Flight flight, final int count) {
        batch.clear();
        final int filled = workload.fill(batch, flight, count);
        if (filled == 0) {
            exhausted = true;
            grounded[groundedCount++] = flight;
        }
        return filled;
    }

    /** Submits the batch, again and again while the ring is full. */
    final void send(final Flight flight) {
        Submission submission = submitter.submit(batch, flight);
        while (submission == Submission.OVERLOADED) {
            overloads++;
            idle.idle();
            submission = submitter.submit(batch, flight);
        }
        if (submission != Submission.ACCEPTED) {
            refusal = submission;
            grounded[groundedCount++] = flight;
        }
    }

    /** Reason why sending ended early; null = none. */
    final Submission refusal() {
        return refusal;
    }

    /** Times that the ring was full. */
    final long overloads() {
        return overloads;
    }

    /** Batches that were never answered. */
    final int missing() {
        return flights - groundedCount;
    }

    private void awaitReturns() {
        long deadline = clock.nanoTime() + patienceNs;
        while (groundedCount < flights && clock.nanoTime() < deadline) {
            if (land()) {
                deadline = clock.nanoTime() + patienceNs;
            } else {
                idle.idle();
            }
        }
    }
}
