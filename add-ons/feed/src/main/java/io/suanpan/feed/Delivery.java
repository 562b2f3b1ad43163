package io.suanpan.feed;

import io.suanpan.backoffice.events.BookEvent;
import io.suanpan.feed.format.EventWriter;
import io.suanpan.feed.format.Parcel;
import io.suanpan.feed.sink.Sink;
import io.suanpan.node.serve.ShutdownSignal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Thread that writes events as JSON and gives them to a sink. It commits at once if nothing else waits, and else twice a second. The
 * events that wait for it have a limit, so a slow receiver slows the reader, and memory stays flat.
 */
final class Delivery implements AutoCloseable {
    private static final int MOST_WAITING = 4_096;
    private static final int MOST_UNCOMMITTED = 50_000;
    private static final long COMMIT_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** The cursor is stored this often even without events. That shows a waiting feed that this one works. */
    private static final long RENEW_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long WAIT_MS = 100;
    /** After a request to stop, the receiver has this time to take what waits. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(5);

    private final Sink sink;
    private final Selection selection;
    private final Consumer<Slice> onDelivered;
    private final ShutdownSignal stop;
    private final BlockingQueue<Slice> queue = new LinkedBlockingQueue<>();
    private final Semaphore room = new Semaphore(MOST_WAITING);
    private final Semaphore barriers = new Semaphore(0);
    private final Parcel parcel = new Parcel();
    private final EventWriter writer = new EventWriter(parcel);
    private final Thread thread = new Thread(this::run, "suanpan-feed-delivery");

    private int uncommitted;
    private long committedNs = System.nanoTime();
    private long storedNs = System.nanoTime();
    private volatile Throwable failure;

    /**
     * Starts the thread.
     *
     * @param onDelivered receives, on that thread, a slice up to which the receiver has everything
     */
    Delivery(final Sink sink, final Selection selection, final Consumer<Slice> onDelivered, final ShutdownSignal stop) {
        this.sink = sink;
        this.selection = selection;
        this.onDelivered = onDelivered;
        this.stop = stop;
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Hands a slice over, as soon as there is room. Returns from a barrier when it is passed.
     *
     * @throws IOException if the sink has failed, or keeps the feed from stopping
     */
    void add(final Slice slice) throws IOException, InterruptedException {
        await(room, weight(slice));
        queue.add(slice);
        if (slice.kind() == Slice.Kind.BARRIER) {
            await(barriers, 1);
        }
    }

    private void await(final Semaphore permits, final int count) throws IOException, InterruptedException {
        long stoppedNs = 0;
        while (failure == null && !permits.tryAcquire(count, WAIT_MS, TimeUnit.MILLISECONDS)) {
            stoppedNs += stop.await(0) ? TimeUnit.MILLISECONDS.toNanos(WAIT_MS) : 0;
            if (stoppedNs > PATIENCE_NS) {
                throw new IOException("stopped while the receiver took no events. The next start sends them");
            }
        }
        if (failure instanceof IOException || failure instanceof UncheckedIOException) {
            throw new IOException(failure.getMessage(), failure);
        }
        if (failure != null) {
            throw new IllegalStateException("the delivery has failed", failure);
        }
    }

    private static int weight(final Slice slice) {
        return Math.min(MOST_WAITING / 2, 1 + slice.events().size());
    }

    private void run() {
        try {
            while (true) {
                final Slice slice = queue.take();
                write(slice);
                room.release(weight(slice));
                if (slice.kind() == Slice.Kind.BARRIER || (slice.kind() != Slice.Kind.ENTRY && queue.isEmpty())
                    || uncommitted >= MOST_UNCOMMITTED || System.nanoTime() - committedNs >= COMMIT_NS) {
                    commit(slice);
                }
            }
        } catch (final IOException | InterruptedException | RuntimeException | Error e) {
            failure = e;
        } finally {
            Thread.interrupted(); // so that the sink can close
            sink.close();
        }
    }

    private void write(final Slice slice) throws IOException, InterruptedException {
        for (final BookEvent event : slice.events()) {
            if (selection.has(event)) {
                writer.write(event, slice.place(), selection.isWhole());
                uncommitted++;
            }
            if (parcel.isFull()) {
                send();
            }
        }
        if (slice.kind() == Slice.Kind.HEARTBEAT) {
            writer.heartbeat(slice.place(), slice.timestamp(), slice.bookDate(), System.currentTimeMillis());
            uncommitted++;
        }
    }

    private void send() throws IOException, InterruptedException {
        if (parcel.count() > 0) {
            sink.send(parcel);
            parcel.clear();
        }
    }

    private void commit(final Slice slice) throws IOException, InterruptedException {
        final boolean isBarrier = slice.kind() == Slice.Kind.BARRIER;
        send();
        if (uncommitted > 0 || isBarrier || System.nanoTime() - storedNs >= RENEW_NS) {
            sink.commit(slice.place());
            storedNs = System.nanoTime();
        }
        if (uncommitted == 0 || isBarrier) {
            sink.fsync();
        }
        uncommitted = 0;
        committedNs = System.nanoTime();
        onDelivered.accept(slice);
        if (isBarrier) {
            barriers.release();
        }
    }

    /** Ends the thread, which closes the sink. What has not passed a barrier may be sent again by the next start. */
    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(WAIT_MS * 10); // nothing interrupts a write to a full pipe
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
