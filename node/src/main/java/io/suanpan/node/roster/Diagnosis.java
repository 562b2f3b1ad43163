package io.suanpan.node.roster;

import java.util.stream.IntStream;

/**
 * A follower's opinion of its leader, from rounds of probes. The leader is ill if it answers much worse than enough other members for a
 * majority, or if it applies nothing of what this follower has. So a fault that all members share causes no election. One thread.
 */
final class Diagnosis {
    /** Probes that a round may miss by chance. */
    private static final int TOLERATED = 1;
    /** Factor by which an ill leader misses more probes than a healthy member. */
    private static final int WORSE = 4;
    private static final int ROUNDS = 5;
    private static final int BAD_ROUNDS = 4;

    private final int self;

    private long term = -1;
    /** One bit for each of the last rounds; 1 = bad. */
    private int rounds;
    // Positions after the last round.
    private long leaderApplied;
    private long ownApplied;

    Diagnosis(final int self) {
        this.self = self;
    }

    /**
     * Takes a round of a term. Returns true if its leader is ill.
     *
     * @param missed  for each member, the probes that it has not answered in time
     * @param applied for each member, its last known position
     */
    boolean onRound(final long ofTerm, final int leader, final int[] missed, final long[] applied) {
        final long healthier = IntStream.range(0, missed.length)
            .filter(id -> id != self && missed[leader] > TOLERATED + WORSE * missed[id]).count();
        final boolean isStalled = applied[leader] == leaderApplied && leaderApplied < ownApplied;
        final boolean isBad = isStalled || healthier >= missed.length / 2;
        rounds = ofTerm == term ? (rounds << 1 | (isBad ? 1 : 0)) & ((1 << ROUNDS) - 1) : 0;
        term = ofTerm;
        leaderApplied = applied[leader];
        ownApplied = applied[self];
        return isBad && Integer.bitCount(rounds) >= BAD_ROUNDS;
    }
}
