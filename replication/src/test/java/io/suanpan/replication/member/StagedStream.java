package io.suanpan.replication.member;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.state.ImageMemory;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.replication.state.SnapshotStream;
import io.suanpan.replication.state.StateStream;
import io.suanpan.snapshot.format.Compression;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/** Stream of snapshots that a test can hold or break while a state is written in the background. */
public final class StagedStream implements SnapshotStream {
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final StateStream stream = new StateStream(Compression.LZ4);
    private volatile Stage stage = Stage.NONE;
    private volatile boolean isHolding;

    /** Event in the next snapshots. */
    public enum Stage {
        NONE, HOLD_BEFORE_PAGES, HOLD_BEFORE_TRAILER, FAIL_BEFORE_TRAILER
    }

    /** Sets the event, and releases a snapshot that is held for another. */
    public StagedStream stage(final Stage value) {
        stage = value;
        return this;
    }

    /** Waits until a snapshot is held. */
    public void awaitHeld() {
        Await.until("a snapshot that is held", () -> isHolding);
    }

    private void hold(final Stage here) {
        while (stage == here) {
            isHolding = true;
            LockSupport.parkNanos(LOOK_NS);
        }
        isHolding = false;
    }

    @Override
    public Captured capture(final Ledger ledger, final SortedMap<String, String> parameters, final ImageMemory memory) {
        final Captured state = stream.capture(ledger, parameters, memory);
        return new Captured() {
            @Override
            public void write(
                final JournalPoint journal, final ExclusivePublication publication, final IdleStrategy idle, final Runnable beforeEnd) {
                hold(Stage.HOLD_BEFORE_PAGES);
                state.write(journal, publication, idle, () -> {
                    hold(Stage.HOLD_BEFORE_TRAILER);
                    if (stage == Stage.FAIL_BEFORE_TRAILER) {
                        throw new IllegalStateException("cannot be written");
                    }
                    beforeEnd.run();
                });
            }

            @Override
            public void close() {
                state.close();
            }
        };
    }

    @Override
    public void write(
        final Ledger ledger, final SortedMap<String, String> parameters, final JournalPoint journal,
        final ExclusivePublication publication, final IdleStrategy idle) {
        stream.write(ledger, parameters, journal, publication, idle);
    }

    @Override
    public Ledger read(final LedgerContext context, final Image image, final IdleStrategy idle) {
        return stream.read(context, image, idle);
    }
}
