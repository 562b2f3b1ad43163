package io.suanpan.snapshot;

import io.suanpan.engine.background.Courtesy;
import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.snapshot.file.PageSink;
import io.suanpan.snapshot.format.HeaderCodec;
import io.suanpan.snapshot.format.PageEncoder;
import io.suanpan.snapshot.format.SnapshotHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * Compresses and writes pages on its own thread, so that the thread that reads the ledger never waits for the disk.
 * Only a few pages are in progress. Used by one thread.
 */
final class PagePipe implements AutoCloseable {
    private static final int SLOTS = 32;

    private final SnapshotHeader header;
    private final PageSink sink;
    private final BlockingQueue<PageSlot> free = new ArrayBlockingQueue<>(SLOTS);
    private final BlockingQueue<PageSlot> filled = new ArrayBlockingQueue<>(SLOTS + 1);
    private final PageSlot end = new PageSlot(0);
    private final Courtesy courtesy = new Courtesy();
    private final Thread thread;
    private volatile Exception failure;
    private long bytes;

    PagePipe(final SnapshotHeader header, final PageSink sink) {
        this.header = header;
        this.sink = sink;
        for (int i = 0; i < SLOTS; i++) {
            free.add(new PageSlot(header.pageWords()));
        }
        thread = new Thread(this::run, "suanpan-snapshot-writer");
        thread.setDaemon(true);
        thread.start();
    }

    /** Free slot; null = all are in use. */
    PageSlot claim() throws IOException {
        requireNoFailure();
        return free.poll();
    }

    void publish(final PageSlot slot) {
        filled.add(slot);
    }

    /** Waits until everything was taken by the sink, the trailer too; answers how many bytes they were. */
    long finish() throws IOException, InterruptedException {
        filled.add(end);
        thread.join();
        requireNoFailure();
        return bytes;
    }

    private void requireNoFailure() throws IOException {
        final Exception cause = failure;
        if (cause != null) {
            throw new IOException(cause.getMessage() == null ? cause.toString() : cause.getMessage(), cause);
        }
    }

    private void run() {
        try {
            final ByteBuffer first = HeaderCodec.encode(header);
            final PageEncoder encoder = new PageEncoder(header, first);
            if (RestartPoint.is(header)) {
                encoder.tryPlanes();
            }
            sink.write(first);
            PageSlot slot = filled.take();
            while (slot != end) {
                sink.write(slot.encode(encoder));
                free.add(slot);
                courtesy.giveWay();
                slot = filled.take();
            }
            final ByteBuffer last = encoder.trailer();
            bytes = encoder.bytes() + last.remaining();
            sink.write(last);
        } catch (final InterruptedException e) {
            failure = e; // the reading thread has stopped
        } catch (final IOException | RuntimeException e) {
            failure = e;
        }
    }

    /** Ends the thread at once, also in the middle of its work. */
    @Override
    public void close() {
        thread.interrupt();
        ThreadEnd.await(thread);
    }
}
