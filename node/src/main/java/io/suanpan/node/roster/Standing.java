package io.suanpan.node.roster;

import io.suanpan.replication.member.MemberAddress;
import java.util.List;

/**
 * Answer of a member to the others.
 *
 * @param roster   its list and its right to vote
 * @param place    its place in the cluster
 * @param term     newest term in its log; -1 = none
 * @param position end of the agreed log that it has. Of a member that waits: the position of its newest snapshot; 0 = none
 * @param logStart position at which the log of a voter begins
 * @param books    identity and epoch of its ledger; empty = unknown
 */
record Standing(Roster roster, Place place, long term, long position, long logStart, String books) {
    /** Place of a member in its cluster. */
    enum Place {
        /** It waits, starts, catches up, or takes part in an election. */
        OUTSIDE,
        /** It follows a leader. */
        FOLLOWER,
        /** It leads. */
        LEADER
    }

    boolean votes() {
        return roster.votes();
    }

    boolean hasJoined() {
        return place != Place.OUTSIDE;
    }

    boolean hasList(final List<MemberAddress> list) {
        return roster.members().equals(list);
    }

    boolean hasOtherBooksThan(final Standing other) {
        return !books.isEmpty() && !other.books.isEmpty() && !books.equals(other.books);
    }
}
