package io.suanpan.node.backup;

import io.suanpan.engine.state.Lineage;
import io.suanpan.engine.state.StateException;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.node.cluster.NodeClient;
import io.suanpan.node.cluster.NodeJson;
import io.suanpan.node.restore.BooksResource;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Check that a backup or standby continues the copy in its directory: the cluster has the same identity, and was not restored since. */
public final class SourceBooks {
    private static final Duration LIMIT = Duration.ofSeconds(2);
    /** For a busy machine, where silence would let the copy of other books continue. */
    private static final Duration SECOND_LIMIT = Duration.ofSeconds(20);

    private final List<URI> nodes;
    private final Path directory;
    private final NodeClient client = new NodeClient();
    /** Newest epoch of the cluster that has passed. A new copy replays older epochs on its way there. */
    private final AtomicLong accepted = new AtomicLong();

    /** Creates the check of a directory, with the HTTP addresses of the members. */
    public SourceBooks(final List<URI> nodes, final Path directory) {
        this.nodes = nodes;
        this.directory = directory;
    }

    /**
     * Asks the members, and compares the newest epoch that one knows with the directory's note.
     *
     * @return lineage of the cluster; {@link Lineage#NONE} = it has no identity, or no member answers
     * @throws StateException if the directory has other books
     */
    public Lineage require() {
        final Lineage own = LineageNote.ofData(directory);
        final Lineage soon = ask(LIMIT);
        final Lineage cluster = soon.identity() == 0 && own.identity() != 0 ? ask(SECOND_LIMIT) : soon;
        require(cluster);
        return cluster;
    }

    /** As {@link #require()}, for a node that is about to replace its books by those with a lineage. */
    public void requireSame(final Lineage cluster) {
        require(cluster);
        final Lineage own = LineageNote.ofData(directory);
        if (own.epoch() > cluster.epoch()) {
            throw new StateException(directory + " has " + own.describe() + ", but the members have the books from before that restore."
                + " Correct --from and --nodes");
        }
    }

    private void require(final Lineage cluster) {
        final Lineage own = LineageNote.ofData(directory);
        final String foreign = own.foreignTo(directory.toString(), cluster);
        if (foreign != null) {
            throw new StateException(foreign + ". Correct --from and --nodes, or name another directory");
        }
        if (own.identity() != 0 && Math.max(own.epoch(), accepted.get()) < cluster.epoch()) {
            throw new StateException(directory + " is from before the restore of " + cluster.describe()
                + ". Keep it, because it can have payments that the cluster has lost. Name another directory");
        }
        accepted.accumulateAndGet(cluster.epoch(), Math::max);
    }

    private Lineage ask(final Duration limit) {
        return nodes.stream().map(node -> client.get(node, BooksResource.PATH, limit).thenApply(SourceBooks::read)
            .exceptionally(failure -> Lineage.NONE)).toList().stream().map(CompletableFuture::join)
            .filter(lineage -> lineage.identity() != 0).max(Comparator.comparingLong(Lineage::epoch)).orElse(Lineage.NONE);
    }

    private static Lineage read(final HttpResponse<String> answer) {
        final Map<String, String> values = NodeJson.of(answer.uri(), answer).values();
        return new Lineage(HexFormat.fromHexDigitsToLong(values.getOrDefault("identity", "0")),
            values.containsKey("epoch") ? Instant.EPOCH.until(Instant.parse(values.get("epoch")), ChronoUnit.NANOS) : 0,
            Long.parseLong(values.getOrDefault("kept_sequence", "0")), 0, false);
    }
}
