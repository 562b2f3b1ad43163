package io.suanpan.benchmarks.load;

import io.suanpan.engine.ring.Submitter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.NanoClock;

/**
 * Sends by a schedule, whatever happens to earlier commands. Every command has a scheduled time, from which its
 * latency is measured. So a pause of the engine, or of this thread, shows in all commands that were due meanwhile.
 *
 * <p>All due commands are sent in one batch. After {@link #stop}, commands that are already due are still sent, however
 * late.
 */
final class OpenLoop extends Driver {
    private static final long LONGEST_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final int batchCommands;
    private final double commandsPerNs;
    private final Schedule next;
    private final Schedule ahead;
    private long backlog;

    OpenLoop(
        final LoadShape shape, final int number, final Submitter submitter, final Workload workload, final AnswerListener answers,
        final NanoClock clock) {
        super(shape, number, submitter, workload, answers, clock);
        this.batchCommands = shape.batch();
        this.commandsPerNs = shape.rate() / shape.drivers() / TimeUnit.SECONDS.toNanos(1);
        this.next = new Schedule(shape, number);
        this.ahead = new Schedule(next);
    }

    /** Commands that were due and were not sent before the driver gave up, estimated from the mean rate. */
    long backlog() {
        return backlog;
    }

    @Override
    void work() {
        final long start = clock.nanoTime();
        while (!isDone()) {
            sendDue(start, clock.nanoTime());
        }
        if (isStopping()) {
            catchUp(start, clock.nanoTime());
        }
    }

    private void catchUp(final long start, final long end) {
        while (isDue(end - start) && clock.nanoTime() - end < patienceNs && refusal() == null) {
            sendDue(start, end);
        }
        backlog = isDue(end - start) ? 1 + (long) ((end - start - next.dueNs()) * commandsPerNs) : 0;
    }

    private boolean isDue(final long elapsedNs) {
        return next.dueNs() <= elapsedNs;
    }

    private int due(final long elapsedNs, final int most) {
        ahead.moveTo(next);
        return (int) ahead.advance(elapsedNs, most);
    }

    private void sendDue(final long start, final long now) {
        final Flight flight = isDue(now - start) ? take() : null;
        if (flight == null) {
            rest(start + next.dueNs() - now);
            return;
        }
        idle.reset();
        final int filled = fill(flight, due(now - start, batchCommands));
        if (filled > 0) {
            flight.schedule(start, next);
            send(flight);
            next.advance(Long.MAX_VALUE, filled);
        }
    }

    /** A driver that may sleep does so until the next command is due. Backing off would make it late, and that counts as latency. */
    private void rest(final long untilDueNs) {
        if (untilDueNs > 0 && idle instanceof BackoffIdleStrategy) {
            LockSupport.parkNanos(Math.min(untilDueNs, LONGEST_SLEEP_NS));
        } else {
            idle.idle();
        }
    }
}
