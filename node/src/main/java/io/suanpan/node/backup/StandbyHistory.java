package io.suanpan.node.backup;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.node.cluster.HistoryFetch;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the history of a member, for a new standby that starts from a snapshot. Standby's thread. */
public final class StandbyHistory implements LongPredicate {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyHistory.class);
    private static final long FETCH_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long GIVE_UP_NS = TimeUnit.MINUTES.toNanos(2);

    private final List<URI> nodes;
    private final Path directory;
    private HistoryFetch fetch;
    private long bytes;
    private long progressNs;
    private String told;

    /**
     * Creates a copy.
     *
     * @param nodes     HTTP addresses of the members
     * @param directory directory of the standby's history; if the operator has copied a history to it, the standby uses
     *                  that
     */
    public StandbyHistory(final List<URI> nodes, final Path directory) {
        this.nodes = nodes;
        this.directory = directory;
    }

    /**
     * Copies for a limited time.
     *
     * @param snapshot log position of the snapshot from which the standby will start
     * @return whether the history is complete
     * @throws IllegalStateException if nothing has arrived for minutes
     */
    @Override
    public boolean test(final long snapshot) {
        if (fetch == null) {
            fetch = new HistoryFetch(nodes, directory);
            progressNs = System.nanoTime();
            LOG.info("The cluster has purged its log, so the standby begins at a snapshot. It copies the history of a member first");
        }
        if (fetch.isUnbegun() && FileLookup.exists(directory)) {
            return true;
        }
        final boolean done = fetch.run(snapshot, FETCH_NS);
        if (done || fetch.bytes() != bytes) {
            bytes = fetch.bytes();
            progressNs = System.nanoTime();
        } else if (System.nanoTime() - progressNs > GIVE_UP_NS) {
            throw new IllegalStateException("the members' history cannot be copied: " + fetch.obstacle()
                + ". Name the HTTP addresses of the members with --nodes, or copy the directory history-copy of a member to " + directory);
        }
        tell(done ? fetch.summary() : fetch.obstacle());
        return done;
    }

    private void tell(final String news) {
        if (news != null && !news.equals(told)) {
            told = news;
            LOG.info("History {}", news);
        }
    }
}
