package io.suanpan.replication.tail;

import io.aeron.archive.client.AeronArchive;
import io.aeron.logbuffer.FragmentHandler;
import io.suanpan.journal.JournalProgress;
import io.suanpan.replication.recording.RecordedLog;
import io.suanpan.replication.service.CommandApplier;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongLongConsumer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/** Reads a copy of a cluster's log that no longer grows, up to its last whole message. */
public final class LogCatchUp {
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(2);

    private LogCatchUp() {}

    /**
     * Applies the log from the position of a state, and returns the position of its end.
     *
     * @param principals of the sessions that are open at that position
     */
    public static long run(final AeronArchive archive, final long position, final CommandApplier applier, final Long2LongHashMap principals,
        final JournalProgress progress) throws IOException {
        return read(archive, position, new LogReader(applier, header -> {}, principals),
            (done, all) -> progress.onProgress(0, applier.ledger().sequence(), done, all));
    }

    /** Passes the messages from a position on to a handler, and returns the position of the end. The progress is in bytes. */
    public static long read(final AeronArchive archive, final long position, final FragmentHandler handler, final LongLongConsumer progress)
        throws IOException {
        final RecordedLog log = RecordedLog.find(archive);
        final long end = log.end(archive);
        final IdleStrategy idle = new BackoffIdleStrategy();
        long reached = position;
        long reachedNs = System.nanoTime();
        try (LogTail tail = new LogTail(archive, log, position, handler)) {
            while (reached < end) {
                idle.idle(tail.poll());
                if (tail.readPosition() > reached) {
                    reached = tail.readPosition();
                    reachedNs = System.nanoTime();
                    progress.accept(reached - position, end - position);
                } else if (System.nanoTime() - reachedNs > PATIENCE_NS) {
                    throw new IOException("the log cannot be read after position " + reached + ". Use another backup");
                }
            }
        }
        return end;
    }
}
