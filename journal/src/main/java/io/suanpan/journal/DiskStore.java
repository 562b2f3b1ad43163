package io.suanpan.journal;

import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.metrics.Durations;
import io.suanpan.journal.entry.EntryEncoder;
import io.suanpan.journal.entry.EntryLayout;
import io.suanpan.journal.entry.EntryOrder;
import io.suanpan.journal.entry.EntryView;
import io.suanpan.journal.queue.EntryAppender;
import io.suanpan.journal.queue.QueueSyncer;
import io.suanpan.journal.queue.UnsyncedFiles;
import io.suanpan.journal.ring.CommitRing;

/**
 * Storage that survives a loss of power. {@link #commit} fsyncs entries into the commit ring, {@link #doDeferredWork} copies
 * them to Chronicle, and a background thread fsyncs Chronicle before the ring overwrites them.
 */
final class DiskStore implements EntryStore, CommitStatus {
    private final EntryAppender appender;
    private final CommitRing ring;
    private final QueueSyncer syncer;
    private final EntryEncoder encoder;
    private final EntryView view = new EntryView();
    private final Durations fsyncs = new Durations();

    DiskStore(final EntryAppender appender, final CommitRing ring, final QueueSyncer syncer) {
        this.appender = appender;
        this.ring = ring;
        this.syncer = syncer;
        encoder = new EntryEncoder(ring.memory());
    }

    @Override
    public void append(final FrameWindow frames, final long digestSequence, final long digest, final int bookDate,
        final long logPosition, final EntryOrder order) {
        final int offset = claim(EntryLayout.maxBytes(frames.count()));
        final int bytes = encoder.commands(offset, frames, digestSequence, digest, bookDate, order.chain(), logPosition);
        view.wrap(ring.buffer(), offset);
        order.advance(ring.memory(), offset, view);
        ring.added(bytes, view.firstSequence(), view.lastSequence());
    }

    private int claim(final int bytes) {
        int offset = ring.claim(bytes);
        if (offset < 0) {
            ring.commit();
            doDeferredWork();
            offset = ring.claim(bytes);
        }
        return offset;
    }

    @Override
    public void commit() {
        final long startNs = System.nanoTime();
        ring.commit();
        fsyncs.record(System.nanoTime() - startNs);
    }

    @Override
    public void fsync() {
        commit();
    }

    @Override
    public int doDeferredWork() {
        if (!ring.committed()) {
            return 0;
        }
        int entries = 0;
        int offset = ring.start();
        while (offset < ring.end()) {
            offset += appender.append(ring.buffer(), offset);
            entries++;
        }
        syncer.appended(ring.lastSequence(), ring.end() - ring.start(), ring.position());
        ring.clear();
        return entries;
    }

    @Override
    public Durations fsyncs() {
        return fsyncs;
    }

    @Override
    public long usedBytes() {
        return syncer.unsyncedBytes();
    }

    @Override
    public EntryAppender caughtUp() {
        return ring.start() == ring.end() ? appender : null;
    }

    @Override
    public UnsyncedFiles files() {
        return appender.unsynced();
    }

    @Override
    public void finish() {
        commit();
        doDeferredWork();
        syncer.close();
        appender.fsync();
    }

    @Override
    public void close() {
        syncer.close();
        appender.close();
        ring.close();
    }
}
