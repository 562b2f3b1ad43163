package io.suanpan.replication.lead;

import java.util.List;

/**
 * Facts that a member has measured about itself and its links. Times are nanoseconds.
 *
 * @param term      newest term that it has joined
 * @param hasJoined true = it leads or follows in that term now
 * @param isWritingSnapshot true = it has joined, and could not begin another snapshot yet
 * @param committed end of the agreed log, as far as it has it
 * @param waitNs    time for which its disk, its ledger or its consensus module has held up the log now
 * @param longestNs longest recent wait of that kind
 * @param writeNs   usual time in which it writes what it has received
 * @param links     its links, by member id; empty = unknown
 */
public record Pulse(
    long term, boolean hasJoined, boolean isWritingSnapshot, long committed, long waitNs, long longestNs, long writeNs, List<Link> links) {

    /** Number of rounds that a link remembers. */
    public static final int ROUNDS = 5;
    /** Probes that a member sends to each other one in a round. */
    public static final int PROBES = 50;

    /** Probes that another member answers, however late. */
    public enum Reach {
        NONE,
        /** Only the short ones, not those of a whole packet's size. */
        SHORT,
        ALL
    }

    /**
     * Link to another member.
     *
     * @param missed probes without a punctual answer: one byte for each of the last rounds, the newest in the lowest
     */
    public record Link(Reach reach, long missed) {
        /** Link before its first round. */
        public static final Link NEW = new Link(Reach.NONE, 0);

        /** This link after another round. */
        public Link after(final int missedProbes) {
            return new Link(reach, (missed << Byte.SIZE | missedProbes) & ((1L << (ROUNDS * Byte.SIZE)) - 1));
        }

        /** Probes that were missed in a round; 0 = the newest. */
        int missedIn(final int round) {
            return Byte.toUnsignedInt((byte) (missed >>> (round * Byte.SIZE)));
        }
    }

    /** Returns true if its link to a member is known to carry only short packets. */
    boolean isNarrowTo(final int id) {
        return !links.isEmpty() && links.get(id).reach() == Reach.SHORT;
    }

    /** The same facts with other links. */
    public Pulse with(final List<Link> value) {
        return new Pulse(term, hasJoined, isWritingSnapshot, committed, waitNs, longestNs, writeNs, value);
    }
}
