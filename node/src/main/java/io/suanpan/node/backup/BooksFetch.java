package io.suanpan.node.backup;

import io.suanpan.engine.background.BytePace;
import io.suanpan.engine.state.Lineage;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.node.cluster.BooksOffer;
import io.suanpan.node.cluster.ClusterNodes;
import io.suanpan.node.cluster.HistoryFetch;
import io.suanpan.node.cluster.JournalFetch;
import io.suanpan.node.cluster.NodeClient;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.replication.backup.BackupContext;
import io.suanpan.replication.backup.SnapshotFetch;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.member.SnapshotRange;
import io.suanpan.replication.seed.SeedException;
import io.suanpan.snapshot.file.SnapshotCatalog;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetch of a cluster's books by a member, standby or backup that cannot continue from the log. It copies the history, the journal and a
 * snapshot into a {@link FetchDirectory}, and needs no leader. The node's own books stay as they are. One thread; any thread reads the
 * progress.
 */
public final class BooksFetch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BooksFetch.class);
    private static final long LOOK_MS = 50;
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long TELL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long REQUEST_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long GIVE_UP_NS = TimeUnit.MINUTES.toNanos(2);
    private static final int PERCENT = 100;
    private static final double MIB = 1 << 20;

    private final NodeClient client = new NodeClient();
    private final NodeSettings settings;
    private final BackupContext context;
    private final List<URI> nodes;
    private final FetchDirectory directory;
    private final Consumer<Lineage> check;

    private HistoryFetch history;
    private JournalFetch journal;
    private SnapshotFetch snapshot;
    private BooksOffer offer;
    private int failures;
    private long snapshotBytes;
    private long copied;
    private long movedNs = System.nanoTime();
    private long chosenNs = movedNs;
    private long againNs = movedNs;
    private long toldNs = movedNs;
    private long requestedNs = movedNs - REQUEST_NS;
    private String missing = "an answer of the members";
    private volatile String activity = "it asks the members for their books";
    private volatile double progress;

    /** Request to end a fetch. */
    public interface Stop {
        /** Waits for it, at most for some milliseconds. Returns true if it has come. */
        boolean await(long ms) throws InterruptedException;
    }

    /**
     * Begins a fetch, or continues one.
     *
     * @param context network, address and rate of the copy
     * @param nodes   HTTP addresses of the members
     * @param check   throws if the node must not take the books with a lineage
     */
    public BooksFetch(final NodeSettings settings, final BackupContext context, final List<URI> nodes, final FetchDirectory directory,
        final Consumer<Lineage> check) throws IOException {
        this.settings = settings;
        this.context = context.conclude().directory(directory.copy());
        this.nodes = nodes;
        this.directory = directory;
        this.check = check;
        LOG.info("This node cannot continue from the cluster's log, so it fetches the books");
        open();
    }

    private void open() throws IOException {
        directory.prepare();
        final BytePace pace = new BytePace(context.bytesPerSecond());
        history = new HistoryFetch(nodes, directory.copy().resolve(MemberParts.HISTORY)).pace(pace);
        journal = new JournalFetch(nodes, settings.journal().directory(directory.copy()), pace);
    }

    /** Fetches until the books are whole, or nothing has arrived for minutes, or it is stopped. Returns true in the first case. */
    public boolean run(final Stop stop) throws IOException, InterruptedException {
        while (!stop.await(LOOK_MS)) {
            if (poll()) {
                return true;
            }
            if (System.nanoTime() - movedNs > GIVE_UP_NS) {
                LOG.warn("The fetch begins again, because it has waited in vain for {}", missing);
                break;
            }
        }
        return false;
    }

    /** Fetches for a moment. Returns true when the directory has whole books to {@linkplain FetchDirectory#install install}. */
    public boolean poll() throws IOException {
        if (System.nanoTime() - againNs < 0) {
            return false;
        }
        try {
            if (step()) {
                LOG.info("This node has fetched the books");
                return true;
            }
        } catch (final SeedException e) {
            LOG.warn("The fetch takes another snapshot: {}", e.getMessage());
            fail(e.getMessage());
        }
        noteProgress();
        return false;
    }

    private boolean step() throws IOException {
        if (Files.getFileStore(directory.copy()).getUsableSpace() < settings.disk().reserveBytes()) {
            fail("room on its disk, which must hold its own books and the fetched ones");
            return false;
        }
        offer = offer == null ? choose() : offer;
        if (offer == null) {
            againNs = System.nanoTime() + PAUSE_NS;
            return false;
        }
        if (!history.run(offer.snapshot().position(), STEP_NS)) {
            return waitsFor("the history", history.obstacle());
        }
        if (!journal.run(offer.snapshot().sequence(), STEP_NS)) {
            return waitsFor("the journal", journal.obstacle());
        }
        if (snapshot == null && !launch()) {
            return false;
        }
        return snapshot.poll() ? finish() : waitsFor("the snapshot", null);
    }

    private boolean waitsFor(final String part, final String obstacle) {
        missing = obstacle == null ? part : part + ": " + obstacle;
        return false;
    }

    /** Takes the newest snapshot of the newest epoch. After a failure, the members take turns. */
    private BooksOffer choose() throws IOException {
        final List<BooksOffer> offers = BooksOffer.ask(client, nodes).join();
        final Lineage lineage = offers.stream().map(BooksOffer::lineage)
            .max(Comparator.comparingLong(Lineage::epoch).thenComparing(one -> one.identity() != 0)).orElse(null);
        if (lineage == null) {
            missing = "an answer of the members at " + nodes + ". They need this release, and this node a key in SUANPAN_KEY";
            return null;
        }
        check.accept(lineage);
        note(lineage);
        final long journaled = journal.lastSequence();
        final List<BooksOffer> usable = offers.stream()
            .filter(one -> one.lineage().equals(lineage) && one.snapshot() != null && one.snapshot().sequence() >= journaled)
            .sorted(Comparator.comparingLong((BooksOffer one) -> one.snapshot().position()).reversed()).toList();
        chosenNs = System.nanoTime();
        if (usable.isEmpty()) {
            missing = "a snapshot after sequence " + journaled;
            if (chosenNs - requestedNs >= REQUEST_NS) {
                requestedNs = chosenNs;
                new ClusterNodes(nodes).requestSnapshot();
            }
            return null;
        }
        return usable.get(failures % usable.size());
    }

    private void note(final Lineage lineage) throws IOException {
        final Lineage noted = LineageNote.ofData(directory.copy());
        if (noted.identity() != 0 && (noted.isForeign(lineage.identity()) || noted.epoch() < lineage.epoch())) {
            LOG.warn("The fetch begins again, because the cluster now has the books of {}", lineage.describe());
            close();
            directory.delete();
            open();
        }
        LineageNote.writeAll(directory.copy(), lineage);
    }

    /** History and journal can take hours. The snapshot is of no use if the log after it was purged meanwhile. */
    private boolean launch() throws IOException {
        if (BooksOffer.ask(client, List.of(offer.node())).join().stream().anyMatch(now -> now.logStart() > offer.snapshot().position())) {
            offer = null;
            return false;
        }
        directory.clearLog();
        snapshot = SnapshotFetch.launch(context.conclude().members(List.of(offer.address())), offer.snapshot());
        return true;
    }

    private boolean finish() throws IOException {
        closeSnapshot();
        final SnapshotCatalog catalog = SnapshotRange.catalog(directory.copy());
        if (catalog.list().stream().map(catalog::checked)
            .noneMatch(entry -> entry.fault() == null && entry.sequence() == offer.snapshot().sequence())) {
            throw new SeedException("the snapshot from " + offer.node() + " is damaged. Check the disk of that member", null);
        }
        close();
        directory.finish();
        return true;
    }

    private void fail(final String reason) {
        closeSnapshot();
        missing = reason;
        offer = null;
        failures++;
        againNs = System.nanoTime() + PAUSE_NS;
    }

    private void noteProgress() {
        final long nowNs = System.nanoTime();
        final long all = history.bytes() + journal.bytes() + snapshotBytes + (snapshot == null ? 0 : snapshot.bytes());
        if (all != copied) {
            copied = all;
            movedNs = nowNs;
        } else if (offer != null && Math.min(nowNs - movedNs, nowNs - chosenNs) > STALL_NS) {
            fail(missing);
        }
        progress = history.progress();
        activity = String.format(Locale.ROOT, "it fetches the books of the members. It has %,.0f MiB, and %d %% of the history. It waits"
            + " for %s", copied / MIB, (int) (PERCENT * progress), missing);
        if (nowNs - toldNs >= TELL_NS) {
            toldNs = nowNs;
            LOG.info("This node is not ready: {}", activity);
        }
    }

    /** Current step, for operators. Any thread. */
    public String activity() {
        return activity;
    }

    /** Part of the history that has arrived, from 0 to 1. Any thread. */
    public double progress() {
        return progress;
    }

    HistoryFetch history() {
        return history;
    }

    /** Bytes that have arrived. */
    long copied() {
        return copied;
    }

    /** Part that is missing, with its last failure. */
    String missing() {
        return missing;
    }

    private void closeSnapshot() {
        final SnapshotFetch open = snapshot;
        if (open != null) {
            snapshot = null;
            snapshotBytes += open.bytes();
            open.close();
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(this::closeSnapshot, journal);
    }
}
