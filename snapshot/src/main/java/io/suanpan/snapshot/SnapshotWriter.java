package io.suanpan.snapshot;

import io.suanpan.engine.background.Courtesy;
import io.suanpan.engine.ledger.StoredRecords;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.state.StateCapture;
import io.suanpan.engine.state.StateException;
import io.suanpan.engine.state.StatePages;
import io.suanpan.snapshot.file.PageSink;
import io.suanpan.snapshot.format.SnapshotFacts;
import io.suanpan.snapshot.format.SnapshotHeader;
import io.suanpan.snapshot.format.TableLength;
import java.io.IOException;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Writes a capture into a sink. The calling thread, which must not be the ledger's, reads the pages, and another thread
 * compresses and writes them. While it waits, it continues to empty the capture's images.
 */
public final class SnapshotWriter {
    private static final long WAIT_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final SnapshotContext context;
    private final long bytesPerSecond;
    private final BooleanSupplier isUnwanted;
    private final Courtesy courtesy = new Courtesy();
    /** Null = it writes all records. */
    private StoredRecords leftOut;

    /**
     * Creates a writer.
     *
     * @param context        settings
     * @param bytesPerSecond limit for reading the state; 0 = no limit
     * @param isUnwanted     asked now and then; true ends the writing
     */
    public SnapshotWriter(final SnapshotContext context, final long bytesPerSecond, final BooleanSupplier isUnwanted) {
        this.context = context;
        this.bytesPerSecond = bytesPerSecond;
        this.isUnwanted = isUnwanted;
    }

    SnapshotWriter leavingOut(final StoredRecords records) {
        leftOut = records;
        return this;
    }

    /**
     * Creates the header of a capture.
     *
     * @param capture    a capture that has begun
     * @param facts      description of its state
     * @param parameters ledger parameters
     * @return the header
     */
    public SnapshotHeader header(
        final StateCapture capture, final SnapshotFacts facts, final SortedMap<String, String> parameters) {
        return new SnapshotHeader(MessageHeaderEncoder.SCHEMA_VERSION, facts, context.pageWords(), context.compression(),
            capture.tables().stream().map(table -> new TableLength(table.name(), table.words())).toList(),
            capture.scalars().all(), parameters);
    }

    /**
     * Writes header, pages and trailer. The capture is always finished when this method returns.
     *
     * @param capture a capture that has begun
     * @param header  header of the snapshot
     * @param sink    receives the records
     * @return number of written bytes
     * @throws StateException       if the ledger changed more than the memory can hold, or the snapshot is no longer
     *                              wanted
     * @throws IOException          if the sink failed
     * @throws InterruptedException if the thread is interrupted
     */
    public long write(final StateCapture capture, final SnapshotHeader header, final PageSink sink)
        throws IOException, InterruptedException {
        try (PagePipe pipe = new PagePipe(header, sink)) {
            read(capture, header.pageWords(), pipe);
            capture.finish();
            return pipe.finish();
        } finally {
            capture.finish();
        }
    }

    private void read(final StateCapture capture, final int pageWords, final PagePipe pipe) throws IOException {
        final StatePages pages = new StatePages(capture, pageWords);
        final Pace pace = new Pace(bytesPerSecond, System.nanoTime());
        while (pages.next()) {
            if (leftOut != null) {
                leftOut.leaveOut(pages.table().name(), pages.from(), pages.words(), pages.count());
            }
            courtesy.giveWay();
            final PageSlot slot = claim(pages, pipe).fill(pages);
            final int used = slot.usedBytes();
            pipe.publish(slot);
            pace.used(used, System.nanoTime());
            while (!pace.isDue(System.nanoTime())) {
                waitWith(pages);
            }
        }
    }

    private PageSlot claim(final StatePages pages, final PagePipe pipe) throws IOException {
        requireWanted();
        PageSlot slot = pipe.claim();
        while (slot == null) {
            waitWith(pages);
            slot = pipe.claim();
        }
        return slot;
    }

    private void waitWith(final StatePages pages) {
        requireWanted();
        pages.drain();
        LockSupport.parkNanos(WAIT_NS);
    }

    private void requireWanted() {
        if (isUnwanted.getAsBoolean()) {
            throw new StateException("it was cancelled");
        }
    }
}
