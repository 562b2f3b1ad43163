package io.suanpan.replication.upkeep;

import io.aeron.exceptions.AeronException;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;

/**
 * Finds out why a member does not join. If the others have purged the part of the log that it lacks, Aeron would try
 * forever. The proof needs a cluster that runs without this member: enough others for a majority must answer, and the
 * log of each must begin after the end of this one's. The other case is a member that received the rest of the log but
 * has no snapshot to start from, such as an empty node that came too late.
 */
final class Reach {
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1);
    /** Wait before a member that has a log asks the others. Most starts and elections are over by then. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(5);
    /** Only the leader sends the log. So if nothing arrives for this long, one member that has purged it is proof enough. */
    private static final long STUCK_NS = TimeUnit.SECONDS.toNanos(20);

    private final UpkeptMember member;
    private long sinceNs;
    private long nextNs;
    /** End of this member's log, and the time since which it is there. */
    private long end;
    private long grownNs;
    private boolean waits;
    private boolean told;

    Reach(final UpkeptMember member) {
        this.member = member;
    }

    void onJoined() {
        waits = false;
    }

    void look(final long nowNs) {
        if (!waits) {
            waits = true;
            sinceNs = nowNs;
            grownNs = nowNs;
            nextNs = nowNs;
        }
        if (told || nowNs - nextNs < 0) {
            return;
        }
        nextNs = nowNs + PERIOD_NS;
        final OutOfReachException fault = fault(nowNs);
        if (fault != null) {
            told = true;
            member.onOutOfReach(fault);
        }
    }

    private OutOfReachException fault(final long nowNs) {
        final LogExtent log;
        try (LogArchive archive = new LogArchive(member.archive())) {
            log = archive.log();
        }
        final long snapshot = KeptSnapshots.read(member.clusterDirectory(), 1).oldestPosition();
        if (log.start() > Math.max(0, snapshot)) {
            return OutOfReachException.baseless(member.id(), log.start());
        }
        if (log.end() != end) {
            end = log.end();
            grownNs = nowNs;
        }
        if (log.end() > 0 && nowNs - sinceNs < PATIENCE_NS) {
            return null;
        }
        final LongSummaryStatistics starts = member.others().stream().mapToLong(this::start).filter(start -> start >= 0)
            .summaryStatistics();
        final long start = nowNs - grownNs >= STUCK_NS ? starts.getMax() : starts.getMin();
        final boolean runsWithoutIt = starts.getCount() > (member.others().size() + 1) / 2;
        return runsWithoutIt && start > log.end() ? OutOfReachException.behind(member.id(), log.end(), start) : null;
    }

    /** Beginning of another member's log; -1 = it does not answer. */
    private long start(final int other) {
        try (LogArchive archive = new LogArchive(member.archiveOf(other))) {
            return archive.log().start();
        } catch (final AeronException e) {
            return -1;
        }
    }
}
