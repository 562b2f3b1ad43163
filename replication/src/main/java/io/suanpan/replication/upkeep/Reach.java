package io.suanpan.replication.upkeep;

import io.aeron.exceptions.AeronException;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out why a member does not join. If the others have purged the part of the log that it lacks, Aeron would try
 * forever. The proof needs a cluster that runs without this member: enough others for a majority must answer, and the
 * log of each must begin after the end of this one's. The other case is a member that received the rest of the log but
 * has no snapshot to start from, such as an empty node that came too late.
 */
final class Reach {
    private static final Logger LOG = LoggerFactory.getLogger(Reach.class);
    private static final String STRANDED = "it lacks a part of the log that the others have purged, and they are too few to elect a leader"
        + " and send it their books. Start the missing members. If they are lost, seed this member from a stopped survivor, and see"
        + " \"Vote without the checks\" in docs/operate/members.md";
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1);
    /** Wait before a member that has a log asks the others. Most starts and elections are over by then. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(5);
    /** Only the leader sends the log. So if nothing arrives for this long, one member that has purged it is proof enough. */
    private static final long STUCK_NS = TimeUnit.SECONDS.toNanos(20);

    private final int id;
    private final List<Integer> others;
    private long sinceNs;
    private long nextNs = System.nanoTime();
    /** End of this member's log, and the time since which it is there. */
    private long end;
    private long grownNs;
    private boolean waits;
    private boolean told;
    private volatile boolean isStranded;

    Reach(final int id, final List<Integer> others) {
        this.id = id;
        this.others = others;
    }

    void onJoined() {
        waits = false;
        isStranded = false;
    }

    /** Reason and remedy if this member lacks purged log, and too few others run to send it the books; otherwise null. Any thread. */
    String stranded() {
        return isStranded ? STRANDED : null;
    }

    void look(final UpkeptMember member, final long nowNs) {
        if (told || nowNs - nextNs < 0) {
            return;
        }
        nextNs = nowNs + PERIOD_NS;
        final OutOfReachException fault = fault(member, nowNs);
        if (fault != null) {
            told = true;
            member.onOutOfReach(fault);
        }
    }

    private OutOfReachException fault(final UpkeptMember member, final long nowNs) {
        final LogExtent log;
        try (LogArchive archive = new LogArchive(member.archive())) {
            log = archive.log();
        }
        final long snapshot = KeptSnapshots.read(member.clusterDirectory(), 1).oldestPosition();
        if (log.start() > Math.max(0, snapshot)) {
            return OutOfReachException.baseless(member.id(), log.start());
        }
        return judge(nowNs, log.end(), other -> start(member, other));
    }

    /**
     * Compares the end of this member's log with the others' logs.
     *
     * @param startOf asks another member for the beginning of its log; -1 = it does not answer
     */
    OutOfReachException judge(final long nowNs, final long logEnd, final IntToLongFunction startOf) {
        if (!waits) {
            waits = true;
            sinceNs = nowNs;
            grownNs = nowNs;
        }
        if (logEnd != end) {
            end = logEnd;
            grownNs = nowNs;
        }
        if (end > 0 && nowNs - sinceNs < PATIENCE_NS) {
            return null;
        }
        final LongSummaryStatistics starts = others.stream().mapToLong(startOf::applyAsLong).filter(start -> start >= 0)
            .summaryStatistics();
        if (starts.getCount() <= (others.size() + 1) / 2) {
            strand(starts.getCount() > 0 && starts.getMin() > end && nowNs - grownNs >= PATIENCE_NS);
            return null;
        }
        strand(false);
        final long start = nowNs - grownNs >= STUCK_NS ? starts.getMax() : starts.getMin();
        return start > end ? OutOfReachException.behind(id, end, start) : null;
    }

    private void strand(final boolean value) {
        if (value && !isStranded) {
            LOG.warn("This member is not ready: {}", STRANDED);
        }
        isStranded = value;
    }

    /** Beginning of another member's log; -1 = it does not answer. */
    private static long start(final UpkeptMember member, final int other) {
        try (LogArchive archive = new LogArchive(member.archiveOf(other))) {
            return archive.log().start();
        } catch (final AeronException e) {
            return -1;
        }
    }
}
