package io.suanpan.node.cluster;
import java.net.URI;

import io.suanpan.node.compose.MemberNode;
import io.suanpan.node.snapshots.SnapshotResource;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Repeat of a snapshot that a member could not finish. Members take snapshots only together, and the leader does not learn of the failure,
 * so the member asks it. Each snapshot costs all members work, so the pauses grow. One thread.
 */
public final class SnapshotRetry {
    private static final long LONGEST_PAUSE_NS = TimeUnit.HOURS.toNanos(1);

    private final long firstPauseNs;
    private final Runnable request;
    private long failed;
    private long finished;
    /** 0 = the last snapshot was finished. */
    private long pauseNs;
    private long dueNs;

    /** Creates a retry that asks for a snapshot of the cluster, without waiting for it. */
    public SnapshotRetry(final long firstPauseNs, final Runnable request) {
        this.firstPauseNs = Math.max(1, firstPauseNs);
        this.request = request;
    }

    /** Asks the leader of a member, if its HTTP address is known. */
    public static void askLeader(final MemberNode node) {
        final String leader = node.leader();
        if (leader != null) {
            final var unused = new NodeClient().post(URI.create(leader), SnapshotResource.PATH, Duration.ofMinutes(1));
        }
    }

    /** Takes the member's counts of snapshots. Call it several times a second. */
    public void look(final long failedNow, final long finishedNow, final long nowNs) {
        if (finishedNow != finished) {
            pauseNs = 0;
        }
        if (failedNow != failed && pauseNs == 0) {
            pauseNs = firstPauseNs;
            dueNs = nowNs + pauseNs;
        }
        failed = failedNow;
        finished = finishedNow;
        if (pauseNs > 0 && nowNs - dueNs >= 0) {
            pauseNs = Math.min(2 * pauseNs, Math.max(firstPauseNs, LONGEST_PAUSE_NS));
            dueNs = nowNs + pauseNs;
            request.run();
        }
    }
}
