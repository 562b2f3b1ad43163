package io.suanpan.replication.lead;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The rule by which a leader gives way: a pure function of measured facts. Each reason compares the leader with other members that are a
 * majority without it, can write, and reach each other. So a fault that the members share is no reason.
 *
 * @param timeoutNs heartbeat timeout, which is the unit of all its limits
 * @param members   size of the cluster
 * @param leader    id of the member that asks
 */
record GivingWay(long timeoutNs, int members, int leader) {
    /** Factor by which a leader must be worse than the others. */
    private static final int WORSE = 4;
    /** Factor by which one write on a troubled disk can exceed the usual ones. */
    private static final int OUTLIER = 12;
    // Limits, in timeouts.
    private static final int COMMIT = 2;
    private static final int APPLY = 5;
    private static final int WRITE = 2;
    /** If the fault moves with the lead, more elections only cost time. */
    private static final int CALM = 60;
    private static final int MOST_DOUBLINGS = 4;
    /** A write that takes less than this part of a timeout is never slow. */
    private static final int FAST_WRITE = 10;
    // Probes that may be missed by chance.
    private static final int CHANCE_IN_ROUND = 1;
    private static final int CHANCE_IN_ALL = 12;

    /** Reasons, in the words of the log. */
    enum Reason {
        NO_COMMIT("cannot commit what it has accepted. Check its disk, and whether its network carries packets of cluster.mtu-bytes"),
        NO_TERM("cannot bring a majority into its term. Check its disk, and whether its network carries packets of cluster.mtu-bytes"),
        NARROW("cannot exchange large packets with the others. Check whether its network carries packets of cluster.mtu-bytes"),
        NO_APPLY("does not apply what is committed. Check the disks of its journal and history"),
        SLOW_DISK("writes the log much more slowly than the others. Check its disk"),
        SLOW_ANSWERS("answers much later or less often than the others. Check its CPU and its network");

        private final String text;

        Reason(final String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }

    /**
     * Facts that a leader has measured about itself.
     *
     * @param commitNs  time for which something that it has accepted has waited for its commit
     * @param electedNs time for which it has waited for a majority to join its term
     * @param applyNs   time for which something committed has waited for its ledger
     * @param writeNs   shortest of its last writes
     * @param times     how often it has given way lately
     * @param sinceNs   time since the last of these
     * @param rivalsNs  time for which the others have been able to take over, without a break
     */
    record Own(long term, long commitNs, long electedNs, long applyNs, long writeNs, int times, long sinceNs, long rivalsNs) {}

    /**
     * Returns the reason to give way; null = there is none.
     *
     * @param others pulses of the other members that answer, by id
     */
    Reason reason(final Own own, final Map<Integer, Pulse> others) {
        final long unitNs = timeoutNs << Math.min(own.times(), MOST_DOUBLINGS);
        if (isStalled(own.commitNs() - COMMIT * unitNs, others)) {
            return Reason.NO_COMMIT;
        }
        if (isStalled(own.electedNs() - APPLY * unitNs, others)) {
            return Reason.NO_TERM;
        }
        if (isStalled(own.applyNs() - APPLY * unitNs, others)) {
            return Reason.NO_APPLY;
        }
        if (isMajority(others, other -> other.isNarrowTo(leader))) {
            return Reason.NARROW; // commands do not reach it, so nothing waits
        }
        if (own.times() > 0 && own.sinceNs() < CALM * timeoutNs) {
            return null;
        }
        if (isMajority(others, other -> canSucceed(other, own) && own.writeNs() > other.longestNs()
            && own.writeNs() > timeoutNs / FAST_WRITE + WORSE * other.writeNs())) {
            return Reason.SLOW_DISK;
        }
        if (own.rivalsNs() < Pulse.ROUNDS * Math.max(timeoutNs, TimeUnit.SECONDS.toNanos(1))) {
            return null; // the links still remember probes from a time in which the others had a fault themselves
        }
        if (isMajority(others, other -> canSucceed(other, own) && other.writeNs() <= timeoutNs / FAST_WRITE + WORSE * own.writeNs()
            && prefersOthers(other.links()))) {
            return Reason.SLOW_ANSWERS;
        }
        return null;
    }

    /** Returns true if the others can take over from a leader that steps down on request. */
    boolean mayStepDown(final Own own, final Map<Integer, Pulse> others) {
        return isMajority(others, other -> canSucceed(other, own));
    }

    /** Returns true if the others can elect a leader after a term, and have not done so yet. */
    boolean areElecting(final long term, final Map<Integer, Pulse> others) {
        return isMajority(withUnheard(others), other -> true)
            && others.values().stream().noneMatch(other -> other.hasJoined() && other.term() > term);
    }

    /** The others need not follow, because a leader that stalls can be the reason why they do not. */
    private boolean isStalled(final long overdueNs, final Map<Integer, Pulse> others) {
        return overdueNs > 0
            && isMajority(withUnheard(others),
                other -> overdueNs > WORSE * other.longestNs() + OUTLIER * Math.min(other.writeNs(), timeoutNs));
    }

    /**
     * Adds the members that only another member reaches. Each counts as the best such member does, because a leader that stalls loses
     * nothing if they cannot write.
     */
    private Map<Integer, Pulse> withUnheard(final Map<Integer, Pulse> others) {
        final Map<Integer, Pulse> all = new HashMap<>(others);
        IntStream.range(0, members).filter(id -> id != leader && !others.containsKey(id))
            .forEach(id -> others.values().stream().filter(other -> !other.links().isEmpty() && hears(other, id))
                .min(Comparator.comparingLong(Pulse::waitNs)).ifPresent(witness -> all.put(id, witness)));
        return all;
    }

    /** An election takes many syncs. So a leader that still commits does not leave its term to disks on which each outlasts the timeout. */
    private boolean canSucceed(final Pulse other, final Own own) {
        return other.hasJoined() && other.term() == own.term() && other.writeNs() < timeoutNs;
    }

    /** Returns true if a member that can write and fits reaches enough others of that kind for a majority. */
    private boolean isMajority(final Map<Integer, Pulse> others, final Predicate<Pulse> fits) {
        final List<Integer> able = others.keySet().stream()
            .filter(id -> others.get(id).waitNs() < WRITE * timeoutNs && fits.test(others.get(id))).toList();
        return able.stream().anyMatch(one -> able.stream()
            .filter(id -> id.equals(one) || hears(others.get(one), id) || hears(others.get(id), one)).count() > members / 2);
    }

    private static boolean hears(final Pulse pulse, final int id) {
        return pulse.links().isEmpty() || pulse.links().get(id).reach() == Pulse.Reach.ALL;
    }

    /** Returns true if a member's links to the rest of a majority are much better than that to the leader. */
    private boolean prefersOthers(final List<Pulse.Link> links) {
        return links.stream().filter(link -> link.reach() == Pulse.Reach.ALL && isWorse(links.get(leader), link)).count() >= members / 2;
    }

    /** One pause spoils only one or two rounds, and chance spoils no sum. */
    private static boolean isWorse(final Pulse.Link link, final Pulse.Link other) {
        int badRounds = 0;
        int excess = 0;
        for (int round = 0; round < Pulse.ROUNDS; round++) {
            final int more = link.missedIn(round) - WORSE * other.missedIn(round);
            excess += more;
            badRounds += more > CHANCE_IN_ROUND ? 1 : 0;
        }
        return badRounds >= Pulse.ROUNDS - 1 && excess > CHANCE_IN_ALL;
    }
}
