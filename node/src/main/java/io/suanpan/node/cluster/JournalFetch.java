package io.suanpan.node.cluster;

import io.suanpan.engine.background.BytePace;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.state.Lineage;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.JournalCopy;
import io.suanpan.journal.file.CycleFiles;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.LineageNote;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the journal of a cluster over HTTP, in small steps, and from any member. It continues the journal that a directory has. A new
 * journal grows aside until it is complete, so the directory always has a usable one, or none. One thread.
 */
public final class JournalFetch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JournalFetch.class);
    private static final Duration ATTEMPT = Duration.ofSeconds(30);
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    /** Time for a member with the missing entries to come back, before the copy accepts a gap. */
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final String JOURNAL = JournalContext.QUEUE_DIRECTORY;

    private final NodeClient client = new NodeClient();
    private final List<URI> nodes;
    private final JournalContext context;
    private final Path directory;
    private final Path part;
    private final BytePace pace;

    private JournalCopy copy;
    private boolean isAside;
    private BooksOffer source;
    private long offset;
    private int attempts;
    private long askAgainNs = System.nanoTime();
    private long continuedNs = askAgainNs;
    private long reached = -1;
    private long bytes;
    private String obstacle;

    /** Creates the fetch of the data directory of a journal's context, from the HTTP addresses of the members. */
    public JournalFetch(final List<URI> nodes, final JournalContext context, final BytePace pace) {
        this.nodes = nodes;
        this.context = context.conclude();
        this.pace = pace;
        directory = context.directory();
        part = directory.resolve(JOURNAL + ".part");
    }

    /** Last sequence in the directory's journal; 0 = none. */
    public long lastSequence() {
        if (copy == null) {
            open(FileLookup.exists(part.resolve(JOURNAL)) || CycleFiles.list(directory.resolve(JOURNAL)).isEmpty());
        }
        return Math.max(0, copy.nextSequence() - 1);
    }

    private void open(final boolean aside) {
        close();
        isAside = aside;
        copy = JournalCopy.open(context.conclude().directory(aside ? part : directory));
    }

    /**
     * Fetches for a limited time.
     *
     * @param sequence end of an entry. The journal takes nothing after it
     * @return true if the directory's journal reaches that sequence
     */
    public boolean run(final long sequence, final long forNs) throws IOException {
        final long startNs = System.nanoTime();
        while (reached < sequence && System.nanoTime() - startNs < forNs && System.nanoTime() - askAgainNs >= 0) {
            if (lastSequence() > sequence) {
                finish(sequence);
            } else if (source == null) {
                choose(sequence);
            } else {
                fetch(sequence);
            }
        }
        return reached >= sequence;
    }

    /** The members that can continue this journal take turns. A new journal comes from those that have the longest. */
    private void choose(final long sequence) throws IOException {
        final Lineage own = LineageNote.ofData(directory);
        final List<BooksOffer> offers = BooksOffer.ask(client, nodes).join().stream().filter(offer -> offer.journalStart() > 0
            && offer.journalStart() <= sequence + 1 && !own.isForeign(offer.lineage().identity()) && offer.lineage().epoch() >= own.epoch())
            .toList();
        final long earliest = offers.stream().mapToLong(BooksOffer::journalStart).min().orElse(0);
        final long from = copy.nextSequence() == 0 ? earliest : copy.nextSequence();
        if (offers.isEmpty()) {
            continuedNs = System.nanoTime();
            stop("no member offers it. Check --nodes and SUANPAN_KEY, and upgrade the members to this release");
        } else if (earliest <= from) {
            final List<BooksOffer> able = offers.stream().filter(offer -> offer.journalStart() <= from).toList();
            source = able.get(attempts++ % able.size());
            continuedNs = System.nanoTime();
        } else if (offers.size() == nodes.size() || System.nanoTime() - continuedNs > PATIENCE_NS) {
            LOG.warn("The members no longer have the journal from sequence {} to {}, so the copy begins anew. Keep their archive", from,
                earliest - 1);
            close();
            FileTree.deleteIfExists(part);
            open(true);
        } else {
            stop("the members that answer no longer have it from sequence " + from);
        }
    }

    /** The last piece has no entries. It brings the parameters with which the journal continues. */
    private void fetch(final long sequence) throws IOException {
        final long from = copy.nextSequence() == 0 ? source.journalStart() : copy.nextSequence();
        final HttpResponse<byte[]> answer;
        try {
            answer = client.getBytes(source.node(), OfferResource.piece(from, sequence, offset), ATTEMPT).join();
        } catch (final CompletionException e) {
            stop(source.node() + " " + NodeClient.complaint(e));
            return;
        }
        if (answer.statusCode() != HttpURLConnection.HTTP_OK) {
            stop(source.node() + " answers " + answer.statusCode() + "; see its log");
            return;
        }
        final String fault = copy.append(answer.body());
        pace.take(answer.body().length);
        if (fault != null) {
            stop("the journal of " + source.node() + " does not continue this one at sequence " + copy.nextSequence() + ": " + fault
                + ". Run suanpan journal verify on both. If this one is wrong, begin with an empty directory");
        } else if (from > sequence) {
            finish(sequence);
        } else if (copy.nextSequence() == from) {
            stop("the journal of " + source.node() + " ends before sequence " + from);
        } else {
            bytes += answer.body().length;
            offset = ByteBuffer.wrap(answer.body()).order(ByteOrder.LITTLE_ENDIAN).getLong();
            obstacle = null;
        }
    }

    private void finish(final long sequence) throws IOException {
        if (isAside) {
            close();
            DurableFiles.delete(directory.resolve(DirectoryLock.FILE));
            putAside(directory.resolve(JOURNAL));
            DurableFiles.rename(part.resolve(JOURNAL), directory.resolve(JOURNAL));
            DurableFiles.rename(part.resolve(DirectoryLock.FILE), directory.resolve(DirectoryLock.FILE));
            FileTree.delete(part);
            LineageNote.writeAll(directory, LineageNote.ofData(directory));
        }
        reached = sequence;
        obstacle = null;
    }

    private void putAside(final Path journal) throws IOException {
        if (CycleFiles.list(journal).isEmpty()) {
            FileTree.deleteIfExists(journal);
        } else {
            DurableFiles.rename(journal, DurableFiles.createDirectories(placeAside(directory)).resolve(JOURNAL));
        }
    }

    /** Unused name in a data directory, for books whose journal has entries that the newer books lack. */
    public static Path placeAside(final Path data) {
        return IntStream.iterate(1, number -> number + 1).mapToObj(number -> data.resolve("behind-" + number))
            .filter(place -> !FileLookup.exists(place)).findFirst().orElseThrow();
    }

    private void stop(final String reason) {
        obstacle = reason;
        source = null;
        offset = 0;
        askAgainNs = System.nanoTime() + PAUSE_NS;
    }

    /** Reason why the last step has failed; null = it has not. */
    public String obstacle() {
        return obstacle;
    }

    /** Bytes that this process has fetched. */
    public long bytes() {
        return bytes;
    }

    @Override
    public void close() {
        final JournalCopy open = copy;
        copy = null;
        CloseHelper.close(open);
    }
}
