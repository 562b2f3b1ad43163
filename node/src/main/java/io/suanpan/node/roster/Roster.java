package io.suanpan.node.roster;

import io.suanpan.replication.member.MemberAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * List of members as one member has it on its disk, with its right to vote.
 *
 * @param member      id of this member
 * @param state       its right to vote
 * @param incarnation random number of its directory, by which others admit it
 * @param generation  rises with each change of the list
 * @param members     the list with which it runs
 * @param http        HTTP addresses of these members; empty = unknown
 * @param earlier     the list before a change that is not complete; empty = there is no such change
 * @param written     the list in its settings at its last start
 * @param admitted    incarnations that it allows to vote and has not seen voting yet, by member id
 */
record Roster(int member, State state, long incarnation, long generation, List<MemberAddress> members, List<String> http,
    List<MemberAddress> earlier, List<MemberAddress> written, Map<Integer, Long> admitted) {
    /** Right to vote, or what a member brings while it waits for that. In rising order. */
    enum State {
        /** It has no log. */
        EMPTY,
        /** It has no log, and has seen that the cluster has one. */
        LATE,
        /** It has a copy of a log, and has never voted. */
        SEEDED,
        /** It has fetched the log of a running cluster. Only an admission gives it a vote. */
        FETCHED,
        /** It has voted, but with another list. This state is never on disk. */
        MOVED,
        /** It votes. */
        VOTER
    }

    /** Roster of a directory that has none. */
    static Roster first(final int member, final State state, final long incarnation, final List<MemberAddress> members,
        final List<String> http) {
        return new Roster(member, state, incarnation, 0, members, http, List.of(), members, Map.of());
    }

    /** List as the settings and the options have it. */
    static String text(final List<MemberAddress> list) {
        return list.stream().map(MemberAddress::ingress).collect(Collectors.joining(","));
    }

    static int majority(final List<MemberAddress> list) {
        return list.size() / 2 + 1;
    }

    /** Ids of the members that have the same address in both lists. */
    static List<Integer> kept(final List<MemberAddress> from, final List<MemberAddress> to) {
        return IntStream.range(0, Math.min(from.size(), to.size())).filter(id -> from.get(id).equals(to.get(id))).boxed().toList();
    }

    boolean votes() {
        return state == State.VOTER;
    }

    /** Whether no member can still vote with an earlier list, as far as this one knows. */
    boolean isComplete() {
        return earlier.isEmpty();
    }

    /** Last complete list. */
    List<MemberAddress> base() {
        return isComplete() ? members : earlier;
    }

    MemberAddress address() {
        return members.get(member);
    }

    Roster with(final State value) {
        return new Roster(member, value, incarnation, generation, members, http, earlier, written, admitted);
    }

    /** This voter, waiting again. It gets another incarnation, because a replaced machine can still have its earlier admission. */
    Roster moved() {
        return new Roster(member, State.MOVED, 31 * incarnation + generation + 1, generation, members, http, earlier, written, admitted);
    }

    /** This member with fetched books. It keeps its lists, and loses its votes and all admissions. */
    Roster fetched(final long newIncarnation) {
        return new Roster(member, State.FETCHED, newIncarnation, 0, members, http, List.of(), written, Map.of());
    }

    Roster admitting(final Map<Integer, Long> value) {
        return new Roster(member, state, incarnation, generation, members, http, earlier, written, Map.copyOf(value));
    }

    /** This member as a voter of a generation. */
    Roster voting(final long newGeneration, final List<MemberAddress> newEarlier) {
        return new Roster(member, State.VOTER, incarnation, newGeneration, members, http, newEarlier, written, admitted);
    }

    /** This roster with the lists of the settings. */
    Roster following(final Roster settings) {
        return new Roster(member, state, incarnation, generation, settings.members, settings.http, earlier, settings.members, admitted);
    }

    /** This roster with another list. The last complete list ends a change as if it had not begun. */
    Roster changedTo(final List<MemberAddress> list, final List<String> addresses) {
        final long baseGeneration = isComplete() ? generation : generation - 1;
        final boolean isUndone = list.equals(base());
        return new Roster(member, state, incarnation, isUndone ? baseGeneration : baseGeneration + 1, list, addresses,
            isUndone ? List.of() : base(), written, Map.of());
    }
}
