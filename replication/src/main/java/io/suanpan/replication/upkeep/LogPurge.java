package io.suanpan.replication.upkeep;

import io.aeron.archive.client.ArchiveException;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Purges the part of a member's log that no member needs. The limits are the oldest snapshot to keep, and the position
 * that the slowest member has. A snapshot counts only after this member's journal is synced beyond it. Only the leader
 * knows the other members' positions; followers look at the beginning of the leader's log, and purge up to there.
 */
final class LogPurge {
    private static final Logger LOG = LoggerFactory.getLogger(LogPurge.class);
    private static final PurgeOutcome NO_LEADER = PurgeOutcome
        .refused("this member is not the leader, or does not know the progress of the other members yet");

    private final UpkeptMember member;
    private final int keep;

    LogPurge(final UpkeptMember member, final int keep) {
        this.member = member;
        this.keep = keep;
    }

    /**
     * Position before which this member itself does not need the log; {@link KeptSnapshots#NONE} = it needs everything.
     */
    private long ownBound() {
        return KeptSnapshots.read(member.clusterDirectory(), keep).oldestPosition();
    }

    /** Whether a purge would delete at least one file if no other member needed the log. */
    boolean isWorthwhile(final LogExtent log) {
        final long bound = ownBound();
        return bound != KeptSnapshots.NONE && log.hasFilesBelow(bound);
    }

    /** Returns true if the log that only other members can need is larger than the room that is left on the disk. */
    boolean outgrows(final LogExtent log, final long roomBytes) {
        return isWorthwhile(log) && log.floor(ownBound()) - log.start() > roomBytes;
    }

    /** Purges the leader's log. With {@code forced} it ignores members that are down or stuck. */
    PurgeOutcome lead(final boolean forced) {
        final long bound = ownBound();
        if (!member.leads()) {
            return NO_LEADER;
        }
        if (bound == KeptSnapshots.NONE) {
            return PurgeOutcome.refused("there are fewer snapshots than cluster.snapshot.keep (" + keep + "), so the whole log is needed");
        }
        final Followers followers = forced ? movingFollowers(bound) : Followers.ask(member);
        if (followers == null) {
            return NO_LEADER;
        }
        if (!followers.down().isEmpty() && !forced) {
            return PurgeOutcome.refused(names(followers.down()) + " down, and may need the log. With --force the log is purged"
                + " anyway, and a member that still needs it fetches the books of the others");
        }
        return purge(Math.min(bound, followers.slowest()), followers.down().isEmpty() ? null
            : names(followers.down()) + " down, and must be seeded or fetch the books if its log ends before that");
    }

    /** Asks twice if a member lacks the log before a position; null = there is no answer. */
    private Followers movingFollowers(final long position) {
        final Followers first = Followers.ask(member);
        if (first == null || first.slowest() >= position) {
            return first;
        }
        final long endNs = System.nanoTime() + member.silenceNs();
        while (System.nanoTime() - endNs < 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(endNs - System.nanoTime());
        }
        final Followers second = Followers.ask(member);
        return second == null ? null : second.withoutStuck(first, position);
    }

    private static String names(final List<Integer> ids) {
        return ids.stream().map(id -> "member " + id).collect(Collectors.joining(" and ")) + (ids.size() == 1 ? " is" : " are");
    }

    /** Purges a follower's log: no member needs the part that the leader has purged. */
    PurgeOutcome follow() {
        final long bound = ownBound();
        final int leader = member.leader() >= 0 ? member.leader() : Followers.leader(member);
        if (bound == KeptSnapshots.NONE || leader < 0 || leader == member.id()) {
            return NO_LEADER;
        }
        final long leaderStart;
        try (LogArchive archive = new LogArchive(member.archiveOf(leader))) {
            leaderStart = archive.log().start();
        }
        return purge(Math.min(bound, leaderStart), null);
    }

    private PurgeOutcome purge(final long bound, final String remark) {
        try (LogArchive archive = new LogArchive(member.archive())) {
            final LogExtent log = archive.log();
            if (!log.hasFilesBelow(bound)) {
                return new PurgeOutcome(PurgeOutcome.Kind.NOTHING, remark, log.start(), 0);
            }
            final long files = archive.purge(log, bound);
            return new PurgeOutcome(PurgeOutcome.Kind.PURGED, remark, log.floor(bound), files);
        } catch (final ArchiveException e) {
            LOG.warn("The archive did not delete the log before position {}", bound, e);
            return PurgeOutcome
                .refused("the archive did not delete the files, maybe because a process reads them; see this member's log for the"
                    + " cause");
        }
    }
}
