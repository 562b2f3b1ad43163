package io.suanpan.benchmarks.load;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.agrona.concurrent.IdleStrategy;

/**
 * Way in which clients send commands: threads, sessions, batches and rate.
 *
 * @param drivers  threads that send, each with its part of the sessions
 * @param sessions logical sessions of all drivers
 * @param inFlight batches of one session that may wait for their answers at once
 * @param batch    most commands in one batch
 * @param rate     commands a second of all drivers, sent whether or not earlier ones are answered; 0 = closed loop: a session
 *                 sends when one of its batches is answered
 * @param idle     creates the idle strategy of a driver
 * @param patience seconds that a driver waits at the end for the next answer, before it gives up the rest
 * @param traffic  arrival of the calls
 */
public record LoadShape(int drivers, int sessions, int inFlight, int batch, double rate, Supplier<IdleStrategy> idle,
    double patience, Traffic traffic) {
    private static final int BULK_BATCH = 1_024;
    private static final int BULK_IN_FLIGHT = 8;
    /** Batches in flight at a fixed rate: so many that none has to wait for an answer. */
    private static final int PACED_IN_FLIGHT = 1_024;

    /** Creates a shape for single commands at equal distances. */
    public LoadShape(
        final int drivers, final int sessions, final int inFlight, final int batch, final double rate, final Supplier<IdleStrategy> idle,
        final double patience) {
        this(drivers, sessions, inFlight, batch, rate, idle, patience, Traffic.EVEN);
    }

    /** Shape for work that is not measured: one driver sends large batches. */
    public LoadShape bulk() {
        return new LoadShape(1, 1, BULK_IN_FLIGHT, BULK_BATCH, 0, idle, patience);
    }

    /** The same load at another rate; 0 = as fast as possible, with no more commands in flight than keep the engine busy. */
    public LoadShape at(final double otherRate, final double seconds) {
        return new LoadShape(drivers, sessions, otherRate > 0 ? inFlight : Math.min(inFlight, BULK_IN_FLIGHT * BULK_BATCH / batch), batch,
            otherRate, idle, patience, new Traffic(traffic.arrival(), seconds, traffic.seed()));
    }

    /** The same clients at an even rate. */
    public LoadShape paced(final double otherRate) {
        return new LoadShape(drivers, sessions, isWaiting() ? 1 : PACED_IN_FLIGHT, batch, Math.max(1, otherRate), idle, patience);
    }

    /** Threads that each send one command, and wait for its answer. */
    public LoadShape callers(final int count) {
        return new LoadShape(count, count, 1, 1, 0, idle, patience);
    }

    /** Mean rate of the commands that are due in the first seconds. Uneven arrivals make it differ from {@link #rate()}. */
    public double dueRate(final double seconds) {
        if (isClosed() || traffic.arrival() == Arrival.CONSTANT) {
            return rate;
        }
        final long untilNs = (long) (seconds * TimeUnit.SECONDS.toNanos(1));
        return IntStream.range(0, drivers).mapToLong(driver -> new Schedule(this, driver).advance(untilNs, Long.MAX_VALUE)).sum() / seconds;
    }

    /** Whether sessions wait for answers before they send again; false = commands are sent at a fixed rate. */
    public boolean isClosed() {
        return rate == 0;
    }

    /** Whether each session waits for the answer to its batch before it sends the next one. */
    public boolean isWaiting() {
        return inFlight == 1;
    }

    /** Flights of one driver. */
    int flightsOf(final int driver) {
        final int own = sessions / drivers + (driver < sessions % drivers ? 1 : 0);
        return own * inFlight;
    }
}
