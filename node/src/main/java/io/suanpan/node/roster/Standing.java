package io.suanpan.node.roster;

import io.suanpan.node.site.SiteState;
import io.suanpan.node.site.SiteView;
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
 * @param books    identity and epoch of its ledger; empty = unknown. It ends with the slash between them while the epoch is unknown
 * @param dayCuts  its schedule of day-cuts; empty = unknown
 * @param build    rules that it can follow
 * @param isFull   its disk is below the reserve
 * @param site     its knowledge about other sites
 */
record Standing(Roster roster, Place place, long term, long position, long logStart, String books, String dayCuts, Build build,
    boolean isFull, SiteView site) {
    /** Place of a member in its cluster. */
    enum Place {
        /** It waits, starts, catches up, or takes part in an election. */
        OUTSIDE,
        /** It follows a leader. */
        FOLLOWER,
        /** It leads. */
        LEADER
    }

    Standing(final Roster roster, final Place place, final long term, final long position, final long logStart, final String books) {
        this(roster, place, term, position, logStart, books, "", Build.UNKNOWN, false, new SiteView(SiteState.CLEAR));
    }

    /** Only the leader's schedule counts, so a failover would move the end of the book date. */
    boolean hasOtherDayCutsThan(final String own) {
        return !dayCuts.isEmpty() && !dayCuts.equals(own);
    }

    boolean votes() {
        return roster.votes();
    }

    boolean admits(final Roster other) {
        return votes() && hasList(other.members()) && Long.valueOf(other.incarnation()).equals(roster.admitted().get(other.member()));
    }

    boolean hasJoined() {
        return place != Place.OUTSIDE;
    }

    boolean hasList(final List<MemberAddress> list) {
        return roster.members().equals(list);
    }

    boolean hasOtherBooksThan(final Standing other) {
        return !mayHave(other.books) && !other.mayHave(books);
    }

    boolean knowsBooks() {
        return !books.isEmpty() && !isEpochOpen();
    }

    boolean isEpochOpen() {
        return books.endsWith("/");
    }

    private boolean mayHave(final String name) {
        return knowsBooks() ? name.equals(books) : name.startsWith(books);
    }
}
