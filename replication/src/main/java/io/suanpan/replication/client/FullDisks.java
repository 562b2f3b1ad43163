package io.suanpan.replication.client;

import io.suanpan.replication.wire.DiskNotice;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/** Client's part of {@link DiskNotice}: sends the notices of its own member, and remembers the last one from the leader. */
final class FullDisks {
    private static final long REPEAT_NS = TimeUnit.SECONDS.toNanos(1);

    private volatile int own = DiskNotice.NONE;
    private volatile int noticed = DiskNotice.NONE;
    // Agent's thread only.
    private long validUntilNs;
    private long sentNs;

    FullDisks(final long nowNs) {
        sentNs = nowNs - REPEAT_NS;
    }

    /** Sets the notice of the member of this process; {@link DiskNotice#NONE} = it has none. Any thread. */
    void own(final int memberId) {
        own = memberId;
    }

    /** A member whose disk is full; {@link DiskNotice#NONE} = there is none. Any thread. */
    int member() {
        final int here = own;
        return here == DiskNotice.NONE || here == DiskNotice.OTHER_SITE ? noticed : here;
    }

    void onNotice(final int memberId, final long nowNs) {
        noticed = memberId;
        prolong(nowNs);
    }

    /** Lets the last notice count from now: no other could arrive while there was no leader. */
    void prolong(final long nowNs) {
        validUntilNs = nowNs + DiskNotice.VALID_NS;
    }

    /** Sends a notice if one is due, and forgets an old one. Only while the session has a leader. */
    void poll(final ClusterSession session, final long nowNs) {
        final int here = own;
        if (here != DiskNotice.NONE && nowNs - sentNs >= REPEAT_NS
            && session.offer(new UnsafeBuffer(DiskNotice.of(here)), 0, DiskNotice.BYTES) == ClusterSession.Offer.SENT) {
            sentNs = nowNs;
        }
        if (noticed != DiskNotice.NONE && nowNs - validUntilNs >= 0) {
            noticed = DiskNotice.NONE;
        }
    }
}
