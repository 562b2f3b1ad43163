package io.suanpan.replication.backup;

import io.aeron.logbuffer.FrameDescriptor;
import io.suanpan.engine.background.BytePace;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.IdleStrategy;

/**
 * Idle strategy of an archive that fetches a snapshot. It counts and limits the bytes. The archive's work count is about the bytes that it
 * has recorded, and flow control passes its pauses on to the member. The archive's thread.
 */
final class SnapshotPace implements IdleStrategy {
    private final IdleStrategy idle;
    private final BytePace pace;
    private final AtomicLong bytes;

    SnapshotPace(final IdleStrategy idle, final BytePace pace, final AtomicLong bytes) {
        this.idle = idle;
        this.pace = pace;
        this.bytes = bytes;
    }

    @Override
    public void idle(final int workCount) {
        if (workCount >= FrameDescriptor.FRAME_ALIGNMENT) { // a smaller count is other work
            bytes.addAndGet(workCount);
            pace.take(workCount);
        }
        idle.idle(workCount);
    }

    @Override
    public void idle() {
        idle.idle();
    }

    @Override
    public void reset() {
        idle.reset();
    }
}
