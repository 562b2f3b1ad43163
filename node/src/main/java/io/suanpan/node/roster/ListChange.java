package io.suanpan.node.roster;

import io.suanpan.replication.member.MemberAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Step of one member to another list, and the reasons against it. Pure.
 *
 * @param self    the member
 * @param target  the new list
 * @param answers standings of the machines at {@link #asked} addresses
 */
record ListChange(Standing self, List<MemberAddress> target, Map<MemberAddress, Standing> answers) {
    /** Addresses of all other machines that a change concerns. */
    static List<MemberAddress> asked(final Roster own, final List<MemberAddress> target) {
        return Stream.of(own.base(), own.members(), target).flatMap(List::stream).distinct().filter(one -> !one.equals(own.address()))
            .toList();
    }

    /** Reason why no change from the member's list to a target is safe; null = none. */
    static String shapeObstacle(final Roster own, final List<MemberAddress> target) {
        final List<MemberAddress> base = own.base();
        final List<Integer> kept = Roster.kept(base, target);
        if (Set.copyOf(target).size() < target.size()) {
            return "two members would have the same address";
        }
        if (target.size() != base.size() && target.size() != base.size() + 2) {
            return "a cluster of " + base.size() + " can only grow to " + (base.size() + 2) + " members in one step, not to "
                + target.size() + ": other lists could form two majorities";
        }
        if (target.size() > base.size() && kept.size() < base.size()) {
            return "the new list must begin with the present members, in their order: " + Roster.text(base);
        }
        if (kept.size() < Roster.majority(base)) {
            return "a majority of the members must keep their addresses. To move more, stop all members, move their directories, and"
                + " change cluster.members on all of them";
        }
        if (IntStream.range(0, target.size()).anyMatch(id -> !kept.contains(id) && base.contains(target.get(id)))) {
            return "a member cannot take the address of another";
        }
        return kept.contains(own.member()) ? null : stillRuns(own.member(), own.address());
    }

    private static String stillRuns(final int id, final MemberAddress address) {
        return "member " + id + " still runs at " + address.ingress() + ". Stop it, and keep it off";
    }

    /** Reason why the members must not change now; null = none. */
    String obstacle() {
        final Roster own = self.roster();
        final String shape = shapeObstacle(own, target);
        if (shape != null) {
            return shape;
        }
        if (own.isComplete() && !self.hasJoined()) {
            return notJoined(own.member());
        }
        final List<Integer> changing = Roster.kept(own.base(), own.members());
        if (!own.isComplete() && changing.size() > 1 && changing.stream().map(id -> answers.get(own.members().get(id)))
            .allMatch(other -> other == null || other.hasList(own.members()))) {
            return "the members may all have changed to " + Roster.text(own.members()) + ". Start them, and let that change complete";
        }
        final List<Integer> kept = Roster.kept(own.base(), target);
        return Stream.concat(
            asked(own, target).stream().filter(address -> !target.contains(address)).map(this::oldObstacle),
            IntStream.range(0, target.size()).filter(id -> id != own.member())
                .mapToObj(id -> kept.contains(id) ? keptObstacle(id) : newObstacle(id)))
            .filter(Objects::nonNull).findFirst().orElse(null);
    }

    private static String notJoined(final int id) {
        return "member " + id + " is catching up, or an election is in progress";
    }

    private String oldObstacle(final MemberAddress address) {
        final Standing old = answers.get(address);
        return old != null && old.votes() ? stillRuns(old.roster().member(), address) : null;
    }

    private String keptObstacle(final int id) {
        final Standing other = answers.get(target.get(id));
        if (other == null || !other.votes()) {
            return "member " + id + " at " + target.get(id).ingress() + (other == null ? " does not answer" : " does not vote")
                + ". All members that stay must run, with this build or a newer one";
        }
        if (!other.hasList(target) && !other.roster().base().equals(self.roster().base())) {
            return "member " + id + " has another list: " + Roster.text(other.roster().members());
        }
        return other.hasJoined() ? null : notJoined(id);
    }

    private String newObstacle(final int id) {
        final Standing other = answers.get(target.get(id));
        final String name = "the new member " + id + " at " + target.get(id).ingress();
        final String seed = ". Empty its directory, seed it from a new backup of this cluster, and start it";
        if (other == null) {
            return name + " does not answer. Seed it, and start it with the new list: it waits until it may vote";
        }
        if (!other.hasList(target)) {
            return name + " has another list: " + Roster.text(other.roster().members()) + ". Correct its cluster.members";
        }
        if (other.votes()) {
            return name + " votes already" + seed;
        }
        if (other.hasOtherBooksThan(self) || (self.hasJoined() && (other.term() > self.term() || other.position() > self.position()))) {
            return name + " has the books of another cluster, or from before a restore" + seed;
        }
        if (other.position() < Stream.concat(Stream.of(self), answers.values().stream()).mapToLong(Standing::logStart).max().orElse(0)) {
            return name + " lacks a part of the log that the members have purged" + seed;
        }
        return other.roster().http().isEmpty() && !self.roster().http().isEmpty() ? name + " has no cluster.http-addresses. Set them"
            : null;
    }

    /** Reason why another member must change first; null = none. A leader that changes early causes one more election. */
    String orderObstacle() {
        final boolean isEarly = self.place() == Standing.Place.LEADER && Roster.kept(self.roster().base(), target).stream()
            .anyMatch(id -> id != self.roster().member() && !answers.get(target.get(id)).hasList(target));
        return isEarly ? "the followers change before the leader" : null;
    }

    /** Roster after the step. The HTTP addresses are those in the settings of a new member. */
    Roster roster() {
        final Roster own = self.roster();
        return own.changedTo(target, target.stream().filter(address -> !own.base().contains(address)).findFirst()
            .map(address -> answers.get(address).roster().http()).orElse(own.http().stream().limit(target.size()).toList()));
    }
}
