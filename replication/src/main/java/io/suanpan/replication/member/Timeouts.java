package io.suanpan.replication.member;

import io.suanpan.engine.api.Internal;
import java.util.concurrent.TimeUnit;

/**
 * Timeouts between members, in nanoseconds. From the death of a leader to the first answer of the next one, a failover
 * takes about the heartbeat timeout, and the time to vote and connect. A second ballot takes the whole election timeout.
 *
 * @param heartbeatTimeoutNs  a follower calls an election after this time without a heartbeat of the leader
 * @param heartbeatIntervalNs interval of the leader's heartbeats
 * @param electionTimeoutNs   longest duration of one round of voting
 * @param electionStatusNs    interval of status messages during an election
 * @param canvassNs           longest time that a starting member waits for all others when a majority is present
 * @param imageLivenessNs     a stream is given up after this time without a packet
 * @param driverTimerNs       interval at which the media driver checks its timers
 * @param sessionNs           a client's session is closed after this time without a sign of life
 */
public record Timeouts(
    long heartbeatTimeoutNs,
    long heartbeatIntervalNs,
    long electionTimeoutNs,
    long electionStatusNs,
    long canvassNs,
    long imageLivenessNs,
    long driverTimerNs,
    long sessionNs) {

    /** Another leader in 3 seconds or less; for machines that may pause for some hundred milliseconds. */
    public static final Timeouts DEFAULT = ofMs(1_000, 100, 500, 50, 5_000, 2_000, 200, 10_000);
    /** Another leader in 1 second or less; for machines with a core for each busy thread, and a collector that does not pause. */
    public static final Timeouts FAST = ofMs(300, 50, 150, 20, 3_000, 1_000, 100, 10_000);
    /** For many members on few and busy cores, where failover time does not matter. */
    public static final Timeouts PATIENT = ofMs(4_000, 200, 1_000, 100, 10_000, 5_000, 500, 20_000);

    /** Checks the relations between the timeouts. */
    public Timeouts {
        if (heartbeatIntervalNs <= 0 || heartbeatTimeoutNs < 3 * heartbeatIntervalNs) {
            throw new IllegalArgumentException("heartbeat_timeout: must be at least three heartbeat intervals");
        }
        if (electionTimeoutNs < 2 * electionStatusNs) {
            throw new IllegalArgumentException("election_timeout: must be at least two intervals of election status");
        }
        if (canvassNs < 2 * heartbeatTimeoutNs) {
            throw new IllegalArgumentException("startup_canvass: must be at least two heartbeat timeouts");
        }
        if (imageLivenessNs < heartbeatTimeoutNs) {
            throw new IllegalArgumentException("image_liveness: must not be below the heartbeat timeout");
        }
    }

    /** Time for which a leader stays away, so that the others elect a new one. If it came back earlier, it could be elected again. */
    @Internal
    public long awayNs() {
        return 2 * (heartbeatTimeoutNs + electionTimeoutNs);
    }

    private static Timeouts ofMs(
        final long heartbeatTimeout, final long heartbeatInterval, final long electionTimeout, final long electionStatus,
        final long canvass, final long imageLiveness, final long driverTimer, final long session) {
        return new Timeouts(ns(heartbeatTimeout), ns(heartbeatInterval), ns(electionTimeout), ns(electionStatus), ns(canvass),
            ns(imageLiveness), ns(driverTimer), ns(session));
    }

    private static long ns(final long milliseconds) {
        return TimeUnit.MILLISECONDS.toNanos(milliseconds);
    }
}
