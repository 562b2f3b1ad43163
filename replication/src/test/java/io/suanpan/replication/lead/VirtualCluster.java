package io.suanpan.replication.lead;

import io.suanpan.replication.lead.Positions.Place;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Members in virtual time, with noisy disks and links. Member 0 leads. Each has its real {@link Vitals}; the rest is a model. */
final class VirtualCluster {
    static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    static final long MS_NS = TimeUnit.MILLISECONDS.toNanos(1);
    static final long EVER_NS = TimeUnit.DAYS.toNanos(10_000);

    private static final long LOOK_NS = SECOND_NS / Vitals.LOOKS;

    final List<Member> members;
    /** Chance that a command arrives between two looks. */
    double load = 1;
    /** False = the leader's log reaches nobody, although its probes do. */
    boolean carriesLog = true;

    private final SplittableRandom random;
    private final GivingWay rule;
    private long looks;

    /** A member with its machine. */
    final class Member {
        /** Median time of a write. */
        long syncNs = MS_NS;
        /** Standard deviation of the logarithm of that time. */
        double noise;
        /** Chance that a probe to or from this member is lost or late. */
        double loss;
        /** As {@link #loss}, but only for its probes of the leader. */
        double leaderLoss;
        boolean isUp = true;
        /** False = its link to the leader is cut. */
        boolean reachesLeader = true;
        boolean hasLargePackets = true;
        boolean applies = true;

        private final Vitals vitals = new Vitals(SECOND_NS);
        private List<Pulse.Link> links;
        private long received;
        private long writing;
        private long written;
        private long committed;
        private long applied;
        private long leftNs;
        private long pausedLooks;
        private int pausedProbes;

        /** Holds up its disk and its answers once. */
        void pause(final long ns) {
            pausedLooks = ns / LOOK_NS;
        }

        private void write() {
            if (pausedLooks > 0) {
                pausedLooks--;
                pausedProbes += Pulse.PROBES / Vitals.LOOKS;
                return;
            }
            long budgetNs = written < writing ? LOOK_NS : random.nextLong(LOOK_NS);
            while (written < received && budgetNs > 0) {
                if (written == writing) {
                    writing = received;
                    leftNs = (long) (syncNs * Math.exp(noise * random.nextGaussian()));
                }
                budgetNs -= leftNs;
                leftNs = -budgetNs;
                written = budgetNs >= 0 ? writing : written;
            }
        }
    }

    VirtualCluster(final int size, final SplittableRandom random) {
        this.random = random;
        rule = new GivingWay(SECOND_NS, size, 0);
        members = IntStream.range(0, size).mapToObj(id -> new Member()).toList();
        members.forEach(member -> member.links = members.stream().map(other -> Pulse.Link.NEW).toList());
    }

    Member leader() {
        return members.get(0);
    }

    List<Member> followers() {
        return members.subList(1, members.size());
    }

    long nowNs() {
        return looks * LOOK_NS;
    }

    /** Runs for some time, or until the leader gives way. Returns its reason; null = it has not. */
    GivingWay.Reason run(final long forNs) {
        for (long left = forNs / LOOK_NS; left > 0; left--) {
            look();
            final GivingWay.Own own = leader().vitals.own();
            final boolean hasNews = looks % Vitals.LOOKS == 0 || own.writeNs() > 0 || Math.max(own.commitNs(), own.applyNs()) > SECOND_NS;
            final GivingWay.Reason reason = hasNews ? leader().vitals.judge(rule, pulses()) : null; // asking takes most of the test's time
            if (reason != null) {
                leader().vitals.onGivingWay();
                return reason;
            }
        }
        return null;
    }

    boolean mayStepDown() {
        return rule.mayStepDown(leader().vitals.own(), pulses());
    }

    private Map<Integer, Pulse> pulses() {
        final Map<Integer, Pulse> pulses = new HashMap<>();
        for (int id = 1; id < members.size(); id++) {
            if (members.get(id).isUp && members.get(id).reachesLeader) {
                pulses.put(id, members.get(id).vitals.pulse(false).with(members.get(id).links));
            }
        }
        return pulses;
    }

    private void look() {
        looks++;
        leader().received += random.nextDouble() < load ? 1 : 0;
        final long[] written = new long[members.size()];
        for (int id = 0; id < written.length; id++) {
            final Member member = members.get(id);
            member.received = carriesLog && member.isUp && member.reachesLeader ? leader().received : member.received;
            member.write();
            written[id] = member.written;
        }
        Arrays.sort(written);
        final long agreed = Math.min(leader().written, written[written.length / 2]);
        for (final Member member : members) {
            member.committed = Math.min(agreed, member.written);
            member.applied = member.applies ? member.committed : member.applied;
            member.vitals.onLook(LOOK_NS, new Positions(member.equals(leader()) ? Place.LEADER : Place.FOLLOWER, 1, looks, member.received,
                member.written, member.committed, member.applied));
        }
        if (looks % Vitals.LOOKS == 0) {
            followers().forEach(member -> member.links = IntStream.range(0, members.size()).mapToObj(id -> probe(member, id)).toList());
            members.forEach(member -> member.pausedProbes = 0);
        }
    }

    private Pulse.Link probe(final Member from, final int id) {
        final Member to = members.get(id);
        final double passes = (1 - from.loss) * (1 - to.loss) * (id == 0 ? 1 - from.leaderLoss : 1);
        final double loss = to.isUp && !to.equals(from) ? 1 - passes : 1;
        int missed = Math.max(from.pausedProbes, to.pausedProbes);
        for (int probe = missed; probe < Pulse.PROBES && loss > 0; probe++) {
            missed += random.nextDouble() < loss ? 1 : 0;
        }
        final Pulse.Reach reach = from.hasLargePackets && to.hasLargePackets ? Pulse.Reach.ALL : Pulse.Reach.SHORT;
        return new Pulse.Link(loss < 1 ? reach : Pulse.Reach.NONE, from.links.get(id).missed()).after(missed);
    }
}
