package io.suanpan.node.backup;

import io.suanpan.node.cluster.BooksOffer;
import io.suanpan.node.cluster.NodeClient;
import io.suanpan.replication.backup.BackupStatus;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Decides whether a standby or backup must fetch the books, because the members cannot send it the log that it needs. One thread. */
public final class CopyReach {
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(2);
    /** Time for a silent member to come back, which may still have the log. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(30);

    private final NodeClient client = new NodeClient();
    private final List<URI> nodes;

    private CompletableFuture<List<BooksOffer>> answers;
    private long nextNs = System.nanoTime();
    private long inReachNs = nextNs;

    /** Takes the HTTP addresses of the members. */
    public CopyReach(final List<URI> nodes) {
        this.nodes = nodes;
    }

    /** Asks the members, and waits for their answers. */
    public List<BooksOffer> ask() {
        return BooksOffer.ask(client, nodes).join();
    }

    /** Returns true if a node without books may not get the log from its beginning. */
    public static boolean isPurged(final List<BooksOffer> offers) {
        return offers.stream().anyMatch(offer -> offer.logStart() > 0);
    }

    /**
     * Looks at a running copy, without waiting. Returns true if it must fetch the books.
     *
     * @param hasBooks false = it needs the log from its beginning, and may be receiving it from any member
     */
    public boolean isLost(final BackupStatus status, final boolean hasBooks) {
        final long nowNs = System.nanoTime();
        if (status.live() && hasBooks) {
            inReachNs = nowNs;
            answers = null;
            return false;
        }
        if (answers == null && nowNs - nextNs >= 0) {
            nextNs = nowNs + PERIOD_NS;
            answers = BooksOffer.ask(client, nodes);
        }
        if (answers == null || !answers.isDone()) {
            return false;
        }
        final List<BooksOffer> offers = answers.join();
        answers = null;
        if (!hasBooks) {
            return isPurged(offers);
        }
        if (offers.isEmpty() || offers.stream().anyMatch(offer -> offer.logStart() <= status.position())) {
            inReachNs = nowNs;
            return false;
        }
        return offers.size() == nodes.size() || nowNs - inReachNs > PATIENCE_NS;
    }
}
