package io.suanpan.journal.queue;

import io.suanpan.journal.entry.EntryEncoder;
import io.suanpan.journal.entry.EntryLayout;
import io.suanpan.journal.entry.EntryOrder;
import io.suanpan.journal.entry.EntryView;
import io.suanpan.journal.entry.Parameters;
import io.suanpan.journal.file.JournalFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Appends entries to the queue, rolls to a new file when one is full, and begins every file with its preamble. Opened
 * on one thread, then owned by the thread that appends; allocates only when it rolls.
 */
public final class EntryAppender implements AutoCloseable {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final QueueAppender appender;
    private final byte[] parameters;
    private final RollListener rollListener;
    private final UnsafeBuffer preamble;
    private final EntryEncoder preambleEncoder;
    private final EntryView view = new EntryView();
    private long lastTimestamp;
    /** Time after its first entry at which a file is closed; 0 = only when it is full. */
    private long closeAfterNs;
    private boolean hasEntry;
    private long firstEntryNs;
    private long askedNs = System.nanoTime() - PAUSE_NS;

    /**
     * Takes over a queue.
     *
     * @param appender     an open appender; closed together with this one
     * @param parameters   ledger parameters, as {@link Parameters} writes them
     * @param order        order after all existing entries
     * @param rollListener receives each file that is written, beginning with the current one
     */
    public EntryAppender(final QueueAppender appender, final byte[] parameters, final EntryOrder order,
        final RollListener rollListener) {
        this.appender = appender;
        this.parameters = parameters.clone();
        this.rollListener = rollListener;
        final ByteBuffer memory = ByteBuffer.allocateDirect(EntryLayout.HEADER_BYTES + Parameters.MAX_BYTES)
            .order(ByteOrder.LITTLE_ENDIAN);
        preamble = new UnsafeBuffer(memory);
        preambleEncoder = new EntryEncoder(memory);
        lastTimestamp = order.lastTimestamp();
        if (appender.fresh()) {
            begin(order.nextSequence(), order.chain());
        } else {
            rollListener.onFile(appender.file());
            hasEntry = new JournalFile(appender.file()).firstSequence() < order.nextSequence();
            firstEntryNs = System.nanoTime()
                - TimeUnit.MILLISECONDS.toNanos(Math.max(0, System.currentTimeMillis() - appender.begunAtMs()));
        }
    }

    /** Sets the time after its first entry at which {@link #closeIfOld} closes a file; 0 = never. */
    public void closeAfterMs(final long value) {
        closeAfterNs = TimeUnit.MILLISECONDS.toNanos(value);
    }

    /** Begins the next file if this one is old, so that it can be archived. The order must end with the last appended entry. */
    public void closeIfOld(final EntryOrder order) {
        if (closeAfterNs > 0 && isOld(System.nanoTime())) {
            appender.roll();
            begin(order.nextSequence(), order.chain());
        }
    }

    private boolean isOld(final long nowNs) {
        return closeAfterNs > 0 && hasEntry && nowNs - firstEntryNs >= closeAfterNs;
    }

    /**
     * Returns true if the next small entry only needs stores to pages that are in use. After a pause the kernel may have written them
     * to disk; a store then waits for the file system, which may hang.
     */
    public boolean appendsAtOnce() {
        final long nowNs = System.nanoTime();
        final boolean isInUse = nowNs - askedNs < PAUSE_NS;
        askedNs = nowNs;
        return isInUse && !isOld(nowNs) && appender.appendsAtOnce();
    }

    private void begin(final long nextSequence, final long chain) {
        final int length = preambleEncoder.preamble(0, parameters, nextSequence, lastTimestamp, chain);
        appender.append(preamble, 0, length);
        hasEntry = false;
        rollListener.onFile(appender.file());
    }

    /**
     * Appends an entry of commands.
     *
     * @param buffer buffer with the complete entry
     * @param offset start of the entry
     * @return bytes of the entry
     */
    public int append(final UnsafeBuffer buffer, final int offset) {
        view.wrap(buffer, offset);
        if (appender.full()) {
            appender.roll();
            begin(view.firstSequence(), view.chain());
        }
        final int length = view.bytes();
        appender.append(buffer, offset, length);
        if (!hasEntry) {
            hasEntry = true;
            firstEntryNs = System.nanoTime();
        }
        lastTimestamp = view.lastTimestamp();
        return length;
    }

    /** Fsyncs everything appended. Not for the hot path. */
    public void fsync() {
        appender.fsync();
    }

    /** Files that the next fsync writes. */
    public UnsyncedFiles unsynced() {
        return appender.unsynced();
    }

    /** Closes the files without syncing them. */
    @Override
    public void close() {
        appender.close();
    }
}
