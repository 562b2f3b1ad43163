package io.suanpan.node.roster;

import io.suanpan.node.roster.Roster.State;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.settings.SettingsException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Rules that decide who votes ({@code docs/internals/decisions/cluster.md}). Each is a pure function of one member's standing, and of
 * the answers of the others by their ids. A member that does not answer is missing there: it may be off, or cut off and running.
 */
final class Admission {
    private Admission() {}

    /**
     * Roster with which a member starts.
     *
     * @param stored   roster on its disk; null = none
     * @param settings roster that follows from its settings and its other files
     * @throws SettingsException if somebody has changed the settings in a way that is never safe
     */
    static Roster atStart(final Roster stored, final Roster settings) {
        if (stored == null) {
            return settings;
        }
        if (!stored.votes()) {
            final Roster known = stored.member() == settings.member() && !stored.members().isEmpty() ? stored : settings;
            if (stored.state() == State.FETCHED) {
                return (settings.members().equals(known.written()) && !settings.members().equals(known.members()) ? known
                    : known.following(settings)).with(State.FETCHED);
            }
            return known.following(settings).with(settings.state() == State.EMPTY ? stored.state() : State.SEEDED);
        }
        if (stored.member() != settings.member()) {
            throw new SettingsException("cluster.member-id: is " + settings.member() + ", but the directory has the votes of member "
                + stored.member() + ". Correct the setting. To make another member from this directory, use suanpan cluster seed", null);
        }
        if (settings.members().equals(stored.members())) {
            return stored.following(settings);
        }
        if (settings.members().equals(stored.written())) {
            return stored; // a command has changed the list, and the settings do not have it yet
        }
        if (settings.members().size() != stored.members().size() || !stored.isComplete()) {
            throw new SettingsException("cluster.members: is " + Roster.text(settings.members()) + ", but this member votes with "
                + Roster.text(stored.members()) + ". Two lists could form two majorities. Put that list back, and use suanpan cluster "
                + (settings.members().size() == stored.members().size() ? "replace" : "resize"), null);
        }
        return stored.following(settings).moved();
    }

    /** Roster of a voter that has missed a change of the list, so that another machine may have voted in its place; otherwise its own. */
    static Roster unlessReplaced(final Roster own, final Map<Integer, Standing> others) {
        final boolean isBehind = others.values().stream().map(Standing::roster)
            .anyMatch(other -> other.votes() && other.isComplete() && other.generation() > own.generation());
        return own.votes() && isBehind ? own.moved() : own;
    }

    /**
     * Next roster of a member that waits.
     *
     * @param isPatient false = the members that do not answer are known not to run
     */
    static Roster whileWaiting(final Standing self, final Map<Integer, Standing> others, final boolean isPatient) {
        final Roster own = self.roster();
        for (final Standing other : others.values()) {
            if (other.admits(own)) {
                return own.voting(other.roster().generation(), other.roster().earlier()).admitting(Map.of());
            }
        }
        final List<Standing> all = Stream.concat(Stream.of(self), others.values().stream()).toList();
        final State best = best(all);
        final List<Roster> founders = all.stream().map(Standing::roster)
            .filter(one -> one.state() == best || best.compareTo(State.SEEDED) < 0).toList();
        final boolean areEnough = all.size() == own.members().size() || (best == State.EMPTY && !isPatient);
        if (best != State.VOTER && best != State.FETCHED && areEnough && founders.contains(own)
            && founders.size() >= Roster.majority(own.members())
            && all.stream().allMatch(one -> one.hasList(own.members()) && all.stream().noneMatch(one::hasOtherBooksThan))) {
            return own.voting(founders.stream().mapToLong(Roster::generation).max().orElseThrow() + 1, List.of())
                .admitting(founders.stream().filter(one -> one.member() != own.member())
                    .collect(Collectors.toMap(Roster::member, Roster::incarnation)));
        }
        return own.state() == State.EMPTY && best != State.EMPTY ? own.with(State.LATE) : own;
    }

    /** Whether a voter joins a cluster that has never stopped to exist. Its seed is no restore then, even if it wins an election. */
    static boolean continuesBooks(final Roster own, final Map<Integer, Standing> others) {
        return !own.isComplete() || others.values().stream().anyMatch(other -> other.hasJoined() && other.hasList(own.members()));
    }

    /**
     * Ids of the members from which one may fetch the books; empty = it must not fetch now.
     *
     * @param isBehind it has found that it lacks purged log. An empty member knows that from the leader
     */
    static List<Integer> sources(final Standing self, final Map<Integer, Standing> others, final boolean isBehind) {
        final boolean isEmpty = self.roster().state().compareTo(State.SEEDED) < 0;
        final List<Standing> leaders = others.values().stream().filter(other -> other.place() == Standing.Place.LEADER).toList();
        final boolean isDue = isBehind || (isEmpty && leaders.stream().anyMatch(leader -> leader.logStart() > 0));
        if (!isDue || canCatchUp(self, others) || (isEmpty && leaders.isEmpty())
            || others.values().stream().anyMatch(other -> other.hasJoined() && other.hasOtherBooksThan(self))) {
            return List.of();
        }
        return others.keySet().stream().filter(id -> others.get(id).votes()
            && Stream.concat(Stream.of(self), leaders.stream()).noneMatch(others.get(id)::hasOtherBooksThan)).sorted().toList();
    }

    static boolean hasLeader(final Map<Integer, Standing> others) {
        return others.values().stream().anyMatch(other -> other.place() == Standing.Place.LEADER);
    }

    /** Returns true if a member that fetches is needed with its own votes: there is no leader, and a voter has the log that it lacks. */
    static boolean canCatchUp(final Standing self, final Map<Integer, Standing> others) {
        return self.votes() && !hasLeader(others)
            && others.values().stream().anyMatch(other -> other.votes() && other.logStart() <= self.position());
    }

    private static State best(final List<Standing> all) {
        return all.stream().map(one -> one.roster().state()).max(Comparator.naturalOrder()).orElseThrow();
    }

    /** Reason why a member still waits, and what an operator can do. */
    static String reason(final Standing self, final Map<Integer, Standing> others) {
        final Roster own = self.roster();
        for (final Map.Entry<Integer, Standing> other : new TreeMap<>(others).entrySet()) {
            if (other.getValue().hasOtherBooksThan(self)) {
                return "member " + other.getKey() + " has the books of another ledger, or a restore lies between them. Seed this"
                    + " member from a new backup of its cluster";
            }
            if (!other.getValue().hasList(own.members())) {
                return "member " + other.getKey() + " has another list: " + Roster.text(other.getValue().roster().members())
                    + ". If this machine is new, run suanpan cluster replace or cluster resize. If it was replaced, switch it off."
                    + " Otherwise correct cluster.members";
            }
        }
        final String silent = IntStream.range(0, own.members().size()).filter(id -> id != own.member() && !others.containsKey(id))
            .mapToObj(id -> "member " + id).collect(Collectors.joining(", "));
        final long voters = others.values().stream().filter(Standing::votes).count();
        if (voters == 0 && silent.isEmpty()
            && Stream.concat(Stream.of(self), others.values().stream()).anyMatch(one -> one.roster().state() == State.FETCHED)) {
            return "no member votes, and fetched books begin no cluster. Correct cluster.members, or restore all members from one backup";
        }
        if (voters == 0) {
            return silent.isEmpty() ? "too few members have the books. Seed a majority of them from the same backup"
                : "no answer from " + silent + ", which may have newer payments. Start all members, with this build or a newer one";
        }
        if (voters < Roster.majority(own.members()) && !silent.isEmpty() && !hasLeader(others)) {
            return "the others are too few for a leader, with no answer from " + silent + ". A member with new or fetched books must not"
                + " complete their majority, because it does not know what it has confirmed before. Start the missing members. If they"
                + " are lost, see \"Vote without the checks\" in docs/operate/members.md";
        }
        return "a majority of the other members must have a leader, and every answered payment. Keep them running";
    }

    /**
     * Next roster of a voter: it completes a change of the list, and admits members that wait.
     *
     * @param marks by the incarnation of a member that waits: the end of the agreed log at a moment of this term at which nobody with
     *              its id counted for the leader
     */
    static Roster whileVoting(final Standing self, final Map<Integer, Standing> others, final Map<Long, Long> marks) {
        final Roster own = self.roster();
        final Map<Integer, Long> admitted = new HashMap<>(own.admitted());
        others.forEach((id, other) -> {
            if (other.votes()) {
                admitted.remove(id);
            } else if (other.hasList(own.members()) && !other.hasOtherBooksThan(self)
                && (isSecond(own, id) || isCovered(self, others, marks.get(other.roster().incarnation())))) {
                admitted.put(id, other.roster().incarnation());
            }
        });
        final Roster next = own.admitting(admitted);
        return own.isComplete() || !canComplete(self, others) ? next : next.voting(own.generation(), List.of());
    }

    /** A single member needs one more for a majority. Each majority has the first member, until the third votes. */
    private static boolean isSecond(final Roster own, final int id) {
        return own.earlier().size() == 1 && own.member() == 0 && id == 1;
    }

    /** Whether a majority has all that an earlier holder of an id can have confirmed, and nobody votes with an earlier list. */
    private static boolean isCovered(final Standing self, final Map<Integer, Standing> others, final Long mark) {
        final List<MemberAddress> list = self.roster().members();
        return mark != null && self.place() == Standing.Place.LEADER && !self.isEpochOpen()
            && Stream.concat(Stream.of(self), others.values().stream())
                .filter(one -> one.hasJoined() && one.hasList(list) && one.roster().isComplete() && one.term() == self.term()
                    && one.position() >= mark)
                .count() >= Roster.majority(list);
    }

    private static boolean canComplete(final Standing self, final Map<Integer, Standing> others) {
        final Roster own = self.roster();
        final Predicate<Standing> hasChanged = other -> other != null && other.votes() && other.hasList(own.members());
        final List<Integer> kept = Roster.kept(own.earlier(), own.members());
        return others.values().stream().anyMatch(other -> hasChanged.test(other) && other.roster().isComplete())
            || (self.hasJoined() && kept.contains(own.member())
                && kept.stream().allMatch(id -> id == own.member() || hasChanged.test(others.get(id))));
    }
}
