package io.suanpan.replication.lead;

import io.suanpan.replication.lead.Positions.Place;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Turns the {@link Positions} of one member into the facts of {@link GivingWay}. It reads no clock. One thread; nanoseconds. */
final class Vitals {
    /** Looks in one heartbeat timeout. */
    static final int LOOKS = 10;

    // Times, in heartbeat timeouts.
    private static final int LONGEST_REMEMBERED = 5;
    private static final int GIVING_WAY_REMEMBERED = 600;
    // Waits for a commit that are no stall, in heartbeat timeouts of at least a second.
    private static final int LEAST_STALL = 3;
    private static final int LONGEST_STALL = 8;

    private final long timeoutNs;
    private final Wait cycle;
    private final Wait write;
    private final Wait commit;
    private final Wait apply;
    /** As {@link #commit}, but also on a follower. */
    private final Wait agree;

    private Positions last = new Positions(Place.OUTSIDE, -1, 0, 0, 0, 0, 0);
    private long electedNs;
    private int times;
    private long sinceNs;
    private long rivalsNs;

    Vitals(final long timeoutNs) {
        this.timeoutNs = timeoutNs;
        cycle = new Wait(LONGEST_REMEMBERED * timeoutNs);
        write = new Wait(LONGEST_REMEMBERED * timeoutNs);
        commit = new Wait(LONGEST_REMEMBERED * timeoutNs);
        apply = new Wait(LONGEST_REMEMBERED * timeoutNs);
        agree = new Wait(LONGEST_REMEMBERED * timeoutNs);
    }

    /** Takes the positions, some time after the last look. A pause of the whole process does not count as a wait. */
    void onLook(final long sinceLookNs, final Positions now) {
        final long elapsedNs = Math.min(sinceLookNs, 2 * timeoutNs / LOOKS);
        if (now.term() != last.term()) {
            write.forget();
        }
        cycle.onLook(elapsedNs, now.cycles() + 1, now.cycles());
        write.onLook(elapsedNs, now.received(), now.written());
        commit.onLook(elapsedNs, now.place() == Place.LEADER ? now.received() : 0, now.committed());
        apply.onLook(elapsedNs, now.committed(), now.applied());
        agree.onLook(elapsedNs, hasJoined(now) ? now.received() : 0, now.committed());
        electedNs = now.place() == Place.ELECTED ? electedNs + elapsedNs : 0;
        rivalsNs = now.place() == Place.LEADER ? rivalsNs + elapsedNs : 0;
        sinceNs += elapsedNs;
        if (sinceNs > GIVING_WAY_REMEMBERED * timeoutNs) {
            times = 0;
        }
        last = now;
    }

    /** Notes whether the others could take over now, and returns this leader's reason to give way; null = there is none. */
    GivingWay.Reason judge(final GivingWay rule, final Map<Integer, Pulse> others) {
        if (!rule.mayStepDown(own(), others)) {
            rivalsNs = 0;
        }
        return rule.reason(own(), others);
    }

    /** Notes that this member gives way. */
    void onGivingWay() {
        times++;
        sinceNs = 0;
    }

    /** Facts for the other members, without links. */
    Pulse pulse(final boolean isWritingSnapshot) {
        return new Pulse(last.term(), hasJoined(last), hasJoined(last) && isWritingSnapshot, last.committed(),
            Math.max(cycle.nowNs(), Math.max(write.nowNs(), apply.nowNs())),
            Math.max(cycle.longestNs(), Math.max(write.longestNs(), apply.longestNs())), write.usualNs(), List.of());
    }

    /** Facts for its own decision as the leader. */
    GivingWay.Own own() {
        return new GivingWay.Own(last.term(), commit.nowNs(), electedNs, apply.nowNs(), write.shortestNs(), times, sinceNs, rivalsNs);
    }

    /** Time for which the log has waited for a commit, if that is much longer than usual; otherwise 0. Slow disks are no stall. */
    long stalledNs() {
        final long unitNs = Math.max(timeoutNs, TimeUnit.SECONDS.toNanos(1));
        return agree.nowNs() > Math.min(LEAST_STALL * unitNs + 2 * agree.meanNs(), LONGEST_STALL * unitNs) ? agree.nowNs() : 0;
    }

    private static boolean hasJoined(final Positions positions) {
        return positions.place() == Place.LEADER || positions.place() == Place.FOLLOWER;
    }
}
