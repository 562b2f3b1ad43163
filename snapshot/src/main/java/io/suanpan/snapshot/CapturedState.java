package io.suanpan.snapshot;

import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.state.ImageMemory;
import io.suanpan.engine.state.StateCapture;
import io.suanpan.engine.state.StatePages;
import io.suanpan.snapshot.format.Compression;
import io.suanpan.snapshot.format.HeaderCodec;
import io.suanpan.snapshot.format.PageEncoder;
import io.suanpan.snapshot.format.SnapshotFacts;
import io.suanpan.snapshot.format.SnapshotHeader;
import io.suanpan.snapshot.format.TableLength;
import java.nio.ByteBuffer;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * State of a ledger at one sequence, as the records of a snapshot. It cannot be lost: a ledger that changes too much meanwhile
 * waits. The ledger's thread creates it and later calls {@link Ledger#endCapture()}; any one thread writes and closes it.
 */
public final class CapturedState implements AutoCloseable {
    private static final int PAGE_WORDS = 1 << 13;
    private static final long WAIT_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private final StateCapture capture;
    private final SnapshotHeader header;

    /**
     * Captures the state, between two entries.
     *
     * @param memory keeps what the ledger changes before it was written
     * @throws io.suanpan.engine.ledger.books.UnbalancedException if debits and credits differ
     */
    public CapturedState(
        final Ledger ledger, final SortedMap<String, String> parameters, final Compression compression, final ImageMemory memory) {
        capture = new StateCapture(ledger.tables(), memory, () -> LockSupport.parkNanos(WAIT_NS));
        ledger.begin(capture);
        final SnapshotFacts facts = new SnapshotFacts(ledger.sequence(), ledger.timestamp(), ledger.digest(), ledger.bookDate(),
            ledger.accounts(), ledger.transfers(), ledger.holds(), TimeUnit.NANOSECONDS.toMillis(ledger.timestamp()));
        header = new SnapshotHeader(MessageHeaderEncoder.SCHEMA_VERSION, facts, PAGE_WORDS, compression,
            capture.tables().stream().map(table -> new TableLength(table.name(), table.words())).toList(),
            capture.scalars().all(), parameters);
    }

    /**
     * Passes on header and pages, once. The ledger never waits after that.
     *
     * @param records receives each of them; its buffer is valid only during the call
     * @return the trailer, which makes the snapshot whole
     */
    public ByteBuffer write(final Consumer<ByteBuffer> records) {
        final ByteBuffer first = HeaderCodec.encode(header);
        records.accept(first.duplicate());
        final PageEncoder encoder = new PageEncoder(header, first);
        final PageSlot page = new PageSlot(PAGE_WORDS);
        final StatePages pages = new StatePages(capture, PAGE_WORDS);
        while (pages.next()) {
            records.accept(page.fill(pages).encode(encoder));
        }
        capture.finish();
        return encoder.trailer();
    }

    /** Gives up what was not written, so that the ledger does not wait for it. */
    @Override
    public void close() {
        capture.finish();
    }
}
