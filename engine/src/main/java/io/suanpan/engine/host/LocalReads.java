package io.suanpan.engine.host;

import io.suanpan.engine.check.BatchCheck;
import io.suanpan.engine.check.FrameCheck;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.metrics.ResultCounts;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.wire.Extension;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;

/**
 * Reads of a ledger's own state, outside the order of commands. A cluster has agreed on everything that they return, but the
 * member may lag behind: results carry the sequence and timestamp of the last command that it had applied.
 *
 * <p>Any thread may submit. The ledger's thread polls between two entries, with a limited number of reads and rows each time, so
 * that neither delays the other for long; it allocates nothing and calls no handler. A thread of this object delivers the answers in
 * the order of the reads, except pages that need the history. The first read starts that thread, and allocates the memory for rows.
 */
public final class LocalReads {
    /** Most reads between two entries, and the rows after which no further one is begun. */
    static final int MOST_READS = 64;
    static final int MOST_ROWS = 1_024;

    private final int capacity;
    private final int pageRows;
    private final Gate users;
    private final HistoryReader reader;
    private final Runnable wake;
    private final IdleStrategy idle;
    private final Queue<LocalRead> asked;
    private final Queue<LocalRead> read;
    private final AtomicInteger underWay = new AtomicInteger();
    private final AtomicLong overloaded = new AtomicLong();
    private final AtomicLong answered = new AtomicLong();
    private final ResultCounts counts = new ResultCounts();
    private final Thread thread = new Thread(this::run, "suanpan-reads");
    private ResultBatch results;
    /** Null before the first read. */
    private volatile RowMemory rows;
    private volatile boolean isClosed;

    LocalReads(
        final int capacity, final int pageRows, final Gate users, final HistoryReader reader, final Runnable wake,
        final IdleStrategy idle) {
        this.capacity = capacity;
        this.pageRows = pageRows;
        this.users = users;
        this.reader = reader;
        this.wake = wake;
        this.idle = idle;
        this.asked = new ManyToOneConcurrentArrayQueue<>(capacity + 1);
        this.read = new OneToOneConcurrentArrayQueue<>(capacity + 1);
    }

    /** Whether a batch has only well-formed reads, none of them linked, and perhaps the bounds of their key. */
    public static boolean areReads(final CommandBatch batch) {
        final int reads = batch.count() - batch.references();
        for (int i = 0; i < batch.count(); i++) {
            final int offset = i << CommandFrame.SHIFT;
            if (!(i < reads ? Operation.isRead(CommandFrame.operation(batch.buffer(), offset))
                : Extension.of(batch.buffer(), offset) != null)
                || FrameCheck.fault(batch.buffer(), offset, CommandFrame.BYTES) != null
                || (CommandFrame.flags(batch.buffer(), offset) & TransferFlags.LINKED) != 0) {
                return false;
            }
        }
        return BatchCheck.fit(batch.buffer(), 0, batch.count() << CommandFrame.SHIFT, batch.references());
    }

    Submission submit(final CommandBatch batch, final ResultHandler handler) {
        if (!areReads(batch)) {
            return Submission.MALFORMED;
        }
        if (rows == null) {
            start();
        }
        final LocalRead next = new LocalRead(batch, handler);
        if (!users.enter()) {
            return Submission.STOPPED;
        }
        if (underWay.incrementAndGet() > capacity) {
            underWay.decrementAndGet();
            users.leave();
            overloaded.incrementAndGet();
            return Submission.OVERLOADED;
        }
        asked.add(next); // has room for all reads in progress
        wake.run();
        LockSupport.unpark(thread);
        return Submission.ACCEPTED;
    }

    private synchronized void start() {
        if (rows == null) {
            final RowMemory memory = new RowMemory(pageRows);
            results = new ResultBatch(memory);
            if (idle != null) {
                thread.setDaemon(true);
                thread.start();
            }
            rows = memory;
        }
    }

    /** Answers some of the waiting reads, and returns their number. The ledger's thread. */
    int poll(final Ledger ledger) {
        final RowMemory memory = rows;
        final long firstRow = memory == null ? 0 : memory.next();
        int done = 0;
        while (memory != null && done < MOST_READS && memory.next() - firstRow < MOST_ROWS) {
            final LocalRead next = asked.poll();
            if (next == null) {
                break;
            }
            next.read(ledger, memory, counts);
            done += next.count();
            read.add(next); // has room for all reads in progress
        }
        return done;
    }

    /** Takes the place of {@link #poll} after a fault. */
    void giveUp(final RuntimeException cause) {
        for (LocalRead next = asked.poll(); next != null; next = asked.poll()) {
            next.fail(cause);
            read.add(next);
        }
    }

    private void run() {
        while (!isClosed) {
            final int work = deliver();
            if (work == 0 && underWay.get() == 0) {
                LockSupport.park(this);
            } else {
                idle.idle(work);
            }
        }
    }

    /** Delivers answers on the calling thread, if this object has no thread for that. */
    int deliverUnlessStarted() {
        return idle == null ? deliver() : 0;
    }

    private int deliver() {
        int done = 0;
        for (LocalRead next = read.poll(); next != null; next = read.poll()) {
            answered.incrementAndGet();
            if (next.wrap(results) && reader.lacksRows(results)) {
                reader.completeInside(results, next.handler());
            } else {
                next.answer(results);
                users.leave();
            }
            rows.free(results);
            underWay.decrementAndGet();
            done++;
        }
        return done;
    }

    /** Batches that were refused because too many were in progress. */
    public long overloaded() {
        return overloaded.get();
    }

    /** Batches that were answered. */
    public long answered() {
        return answered.get();
    }

    /** Results of the reads. */
    public ResultCounts results() {
        return counts;
    }

    /** Ends the thread, when all reads are answered. */
    void close() {
        isClosed = true;
        LockSupport.unpark(thread);
        ThreadEnd.await(thread);
    }
}
