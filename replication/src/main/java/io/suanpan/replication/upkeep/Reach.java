package io.suanpan.replication.upkeep;

import io.aeron.exceptions.AeronException;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;

/**
 * Finds out why a member does not join. If the others have purged the part of the log that it lacks, Aeron would try
 * forever. The proof is that the log of each member that answers begins after the end of this one's. The other case is a member that
 * received the rest of the log but has no snapshot to start from, such as an empty node that came too late.
 */
final class Reach {
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1);
    /** Wait before a member that has a log asks the others. Most starts and elections are over by then. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(5);
    /** Only the leader sends the log. So if nothing arrives for this long, one member that has purged it is proof enough. */
    private static final long STUCK_NS = TimeUnit.SECONDS.toNanos(20);

    private final int id;
    private final List<Integer> others;
    private long nextNs = System.nanoTime();
    /** End of this member's log, and the time since which it is there. */
    private long end;
    private long grownNs;
    private boolean waits;
    private boolean told;

    Reach(final int id, final List<Integer> others) {
        this.id = id;
        this.others = others;
    }

    void onJoined() {
        waits = false;
    }

    /** Looks about once a second, and then passes on the extent of the own log. */
    void look(final UpkeptMember member, final long nowNs, final Consumer<LogExtent> onLog) {
        if (told || nowNs - nextNs < 0) {
            return;
        }
        nextNs = nowNs + PERIOD_NS;
        final LogExtent log;
        try (LogArchive archive = new LogArchive(member.archive())) {
            log = archive.log();
        }
        onLog.accept(log);
        final OutOfReachException fault = fault(member, log, nowNs);
        if (fault != null) {
            told = true;
            member.onOutOfReach(fault);
        }
    }

    private OutOfReachException fault(final UpkeptMember member, final LogExtent log, final long nowNs) {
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
            grownNs = nowNs;
        }
        if (logEnd != end) {
            end = logEnd;
            grownNs = nowNs;
        }
        if (end > 0 && nowNs - grownNs < PATIENCE_NS) {
            return null;
        }
        final LongSummaryStatistics starts = others.stream().mapToLong(startOf::applyAsLong).filter(start -> start >= 0)
            .summaryStatistics();
        if (starts.getCount() == 0) {
            return null;
        }
        final long start = nowNs - grownNs >= STUCK_NS ? starts.getMax() : starts.getMin();
        return start > end ? OutOfReachException.behind(id, end, start) : null;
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
