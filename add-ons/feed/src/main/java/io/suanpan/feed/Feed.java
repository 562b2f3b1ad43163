package io.suanpan.feed;

import io.suanpan.backoffice.events.BookEvent;
import io.suanpan.backoffice.events.SavedReplays;
import io.suanpan.feed.format.Cursor;
import io.suanpan.feed.sink.Mark;
import io.suanpan.feed.sink.SharedSink;
import io.suanpan.feed.sink.Sink;
import io.suanpan.node.serve.ShutdownSignal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run of a feed, on the calling thread: it finds its place, and then reads the journal and hands the events to a delivery. */
final class Feed {
    private static final Logger LOG = LoggerFactory.getLogger(Feed.class);
    private static final long SHORT_WAIT_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long LONG_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long SIGN_NS = TimeUnit.SECONDS.toNanos(1);
    /** Least time between two snapshots. The node deletes whole files, so there is at most one for each. */
    private static final long SNAPSHOT_NS = TimeUnit.MINUTES.toNanos(1);
    /** Number of looks at another feed within the patience. They are counted, so an outage of the receiver does not use it up. */
    static final int LOOKS = 10;

    /**
     * Choices of the user.
     *
     * @param from        start of a feed that has no cursor
     * @param forgets     whether cursor and snapshots are ignored
     * @param isOnce      whether the run ends at the end of the journal
     * @param heartbeatNs time between two heartbeats; 0 = there are none
     * @param patienceMs  time for which another feed may stand still before this one takes over
     */
    record Settings(Start from, boolean forgets, boolean isOnce, Selection selection, long heartbeatNs, long patienceMs) {}

    private final Settings settings;
    private final Source source;
    private final SavedReplays own;
    private final Progress progress;
    private final ShutdownSignal stop;

    /** Cursor in the sink, during the start; null = none. */
    private Cursor stored;
    /** Place before the first event of this run. */
    private Cursor place;
    private long snapshotSequence;
    private Path snapshotFile;
    private long snapshotNs = System.nanoTime();

    /**
     * Prepares a run.
     *
     * @param own null = the feed keeps nothing
     */
    Feed(final Settings settings, final Source source, final SavedReplays own, final Progress progress, final ShutdownSignal stop) {
        this.settings = settings;
        this.source = source;
        this.own = own;
        this.progress = progress;
        this.stop = stop;
    }

    /**
     * Finds the place at which the sink continues, and stores it there. It fences out another feed only when these books have that place.
     *
     * @return false = it was stopped while it waited for another feed
     */
    boolean start(final Sink sink) throws IOException, InterruptedException {
        final Cursor cursor = sink.open(settings.forgets());
        if (cursor == null && own != null && !(sink instanceof SharedSink) && !settings.forgets() && !settings.from().isEvent()) {
            source.requireNeverRestored();
        }
        load(cursor);
        if (sink instanceof SharedSink shared) {
            if (shared.wasFenced() && !settings.forgets() && !settings.isOnce() && !awaitTurn(shared)) {
                return false;
            }
            moveTo(shared.takeOver(settings.forgets()));
        }
        if (stored == null) {
            progress.begin(Math.max(snapshotSequence, source.baseSequence()));
            sink.commit(place);
            sink.fsync();
        }
        LOG.info("The feed {} after {}", stored == null ? "begins" : "continues", place);
        return true;
    }

    private void load(final Cursor cursor) throws IOException, InterruptedException {
        stored = cursor;
        final Start start = stored == null ? settings.from() : Start.after(stored);
        source.load(start, settings.forgets() ? null : own);
        if (stored != null) { // a new feed that cannot start must leave no note
            progress.begin(source.baseSequence());
        }
        snapshotSequence = source.isOwnBase() ? source.baseSequence() : 0;
        if (own != null && settings.forgets()) {
            own.deleteAllBut(0);
        }
        snapshot(); // the node can delete the one of its own that was loaded
        place = source.seek(start);
    }

    /** Follows the sink's cursor. Returns whether that has changed. */
    private boolean moveTo(final Cursor cursor) throws IOException, InterruptedException {
        if (Objects.equals(cursor, stored)) {
            return false;
        }
        if (cursor != null && stored != null && cursor.sequence() > stored.sequence()) {
            stored = cursor;
            place = source.seek(Start.after(cursor));
        } else {
            load(cursor);
        }
        return true;
    }

    /**
     * Keeps up with another feed for as long as it works: it moves the cursor, or renews it while this journal has nothing newer. A feed
     * beside a dead node does neither.
     *
     * @return false = this feed was stopped
     */
    private boolean awaitTurn(final SharedSink sink) throws IOException, InterruptedException {
        LOG.info("Another feed has taken over. This one waits until that has stalled for {} ms", settings.patienceMs());
        Mark before = null;
        int stillLooks = 0;
        while (stillLooks < LOOKS) {
            final Mark mark = sink.look();
            if (mark != null && !mark.equals(before) && (moveTo(mark.cursor()) || !source.readBeyond(place))) {
                stillLooks = 0;
                progress.onDelivered(slice(Slice.Kind.BARRIER, List.of(), System.currentTimeMillis()));
                if (isSnapshotDue(System.nanoTime()) && source.ledger().sequence() == place.wholeSequence()) {
                    snapshot();
                }
            } else {
                stillLooks++;
            }
            before = mark;
            if (stillLooks < LOOKS && stop.await(settings.patienceMs() / LOOKS)) {
                return false;
            }
        }
        return true;
    }

    /** Delivers events until the feed is stopped, or has caught up once. Closes the sink. */
    void follow(final Sink sink) throws IOException, InterruptedException {
        try (Delivery delivery = new Delivery(sink, settings.selection(), progress::onDelivered, stop)) {
            final long completeMs = read(delivery);
            delivery.add(slice(Slice.Kind.BARRIER, List.of(), completeMs));
            snapshot();
        }
    }

    /** Returns the time up to which all events were read. It always hands over one entry, because the start can lie in it. */
    private long read(final Delivery delivery) throws IOException, InterruptedException {
        long signNs = System.nanoTime() - SIGN_NS;
        long entryNs = System.nanoTime();
        long heartbeatNs = System.nanoTime();
        long completeMs;
        boolean hasRead = false;
        do {
            final long nowMs = System.currentTimeMillis();
            final List<BookEvent> events = source.next();
            final long nowNs = System.nanoTime();
            completeMs = events == null ? nowMs : Math.min(nowMs, TimeUnit.NANOSECONDS.toMillis(source.ledger().timestamp()));
            if (events != null) {
                delivery.add(slice(Slice.Kind.ENTRY, events, completeMs));
                entryNs = nowNs;
            } else if (settings.isOnce()) {
                return completeMs;
            } else if (hasRead || nowNs - signNs >= SIGN_NS) {
                delivery.add(slice(Slice.Kind.END, List.of(), completeMs));
                signNs = nowNs;
            } else {
                LockSupport.parkNanos(nowNs - entryNs < SIGN_NS ? SHORT_WAIT_NS : LONG_WAIT_NS);
            }
            hasRead = events != null;
            if (settings.heartbeatNs() > 0 && nowNs - heartbeatNs >= settings.heartbeatNs()) {
                delivery.add(slice(Slice.Kind.HEARTBEAT, List.of(), completeMs));
                heartbeatNs = nowNs;
            }
            if (isSnapshotDue(nowNs)) {
                delivery.add(slice(Slice.Kind.BARRIER, List.of(), completeMs));
                snapshot();
            }
        } while (!stop.await(0));
        return completeMs;
    }

    private Slice slice(final Slice.Kind kind, final List<BookEvent> events, final long completeMs) {
        return new Slice(kind, events, source.place(), source.ledger().timestamp(), source.ledger().bookDate(), completeMs);
    }

    private boolean isSnapshotDue(final long nowNs) {
        return own != null && nowNs - snapshotNs >= SNAPSHOT_NS && !Objects.equals(source.file(), snapshotFile);
    }

    /** Keeps the state, which must not be ahead of the stored cursor. */
    private void snapshot() {
        final long sequence = source.ledger().sequence();
        if (own != null && sequence > snapshotSequence) {
            try {
                own.write(source.replay());
                own.deleteAllBut(sequence);
            } catch (final IOException | UncheckedIOException e) {
                LOG.warn("Cannot write the feed's snapshot, so the node keeps more of its journal: {}", e.toString());
                snapshotNs = System.nanoTime();
                return;
            }
            snapshotSequence = sequence;
            progress.onSnapshot(sequence);
        }
        snapshotNs = System.nanoTime();
        snapshotFile = source.file();
    }
}
