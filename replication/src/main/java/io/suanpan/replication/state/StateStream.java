package io.suanpan.replication.state;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.state.ImageMemory;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.snapshot.CapturedState;
import io.suanpan.snapshot.StillState;
import io.suanpan.snapshot.format.Compression;
import java.nio.ByteBuffer;
import java.util.SortedMap;
import org.agrona.concurrent.IdleStrategy;

/**
 * Streams the state in the records of {@link io.suanpan.snapshot.format}: header, pages, trailer. It checks a received
 * state like a file, and the ledger calculates its digest again.
 *
 * <p>The first message is defined here, a {@link Preamble}.
 */
public final class StateStream implements SnapshotStream {
    private final Compression compression;

    /**
     * Creates a stream.
     *
     * @param compression compression for writing; every compression can be read
     */
    public StateStream(final Compression compression) {
        this.compression = compression;
    }

    @Override
    public void write(
        final Ledger ledger, final SortedMap<String, String> parameters, final JournalPoint journal,
        final ExclusivePublication publication, final IdleStrategy idle) {
        final RecordPublisher publisher = new RecordPublisher(publication, idle);
        publisher.publish(new Preamble(journal).encode());
        StillState.write(ledger, parameters, compression, publisher::publish);
    }

    @Override
    public Captured capture(final Ledger ledger, final SortedMap<String, String> parameters, final ImageMemory memory) {
        final CapturedState state = new CapturedState(ledger, parameters, compression, memory);
        return new Captured() {
            @Override
            public void write(
                final JournalPoint journal, final ExclusivePublication publication, final IdleStrategy idle, final Runnable beforeEnd) {
                final RecordPublisher publisher = new RecordPublisher(publication, idle);
                publisher.publish(new Preamble(journal).encode());
                final ByteBuffer trailer = state.write(publisher::publish);
                beforeEnd.run();
                publisher.publish(trailer);
            }

            @Override
            public void close() {
                state.close();
            }
        };
    }

    @Override
    public Ledger read(final LedgerContext context, final Image image, final IdleStrategy idle) {
        return new RecordReader(context, false).read(image, idle);
    }

    /** Reads a state that may have format 1, from which no member starts. */
    public static Ledger readForMigration(final LedgerContext context, final Image image, final IdleStrategy idle) {
        return new RecordReader(context, true).read(image, idle);
    }
}
