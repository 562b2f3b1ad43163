package io.suanpan.node.roster;

import io.suanpan.standalone.watch.DiskWatch;
import java.util.Collection;

/**
 * Rules for a member whose disk is almost full. Each command fills the disks of all members that run, so such a member stays out of the
 * cluster. It takes part, and makes the cluster read-only, only if no majority with room can pay. The answers are those of the members
 * with its books.
 */
final class DiskRoom {
    /** Space that journal and history release when a member stops, and take again when it starts, with a margin. */
    static final long RELEASED_BYTES = 512L << 20;

    private DiskRoom() {}

    /** Returns true if the others are a majority with room. */
    static boolean canPayWithout(final Roster own, final Collection<Standing> others) {
        return others.stream().filter(other -> other.votes() && other.hasList(own.members()) && !other.isFull())
            .count() >= Roster.majority(own.members());
    }

    /** Returns true if a member that does not run must wait for more room. */
    static boolean staysOut(final Roster own, final Collection<Standing> others, final long freeBytes, final long reserveBytes) {
        if (canPayWithout(own, others)) {
            return !DiskWatch.isWellAbove(freeBytes, reserveBytes);
        }
        final long withRoomOrSilent = own.members().size() - 1 - others.stream().filter(Standing::isFull).count();
        return freeBytes < reserveBytes && (withRoomOrSilent >= Roster.majority(own.members())
            || others.stream().anyMatch(other -> other.place() == Standing.Place.LEADER));
    }
}
