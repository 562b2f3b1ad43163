package io.suanpan.engine.command;

import io.suanpan.engine.sbe.BalanceRowEncoder;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Ring of rows on their way from page reads to their readers. All rows have the same size and are allocated at the
 * start. The ledger's thread adds rows; the thread that answers frees them in the same order. Neither thread allocates
 * or waits. When the ring is full, the ledger refuses page reads, and leaves the legs out of its answers.
 */
public final class RowMemory {
    /** Size of every row in bytes: a frame, and behind it, in statements, the balances after the transfer. */
    public static final int ROW_BYTES = ResultFrame.BYTES + BalanceRowEncoder.BLOCK_LENGTH;
    /** Most rows of a page. */
    public static final int MAX_PAGE = 8_190;

    private static final VarHandle TAKEN;
    private static final VarHandle FREED;

    static {
        try {
            TAKEN = MethodHandles.lookup().findVarHandle(RowMemory.class, "taken", long.class);
            FREED = MethodHandles.lookup().findVarHandle(RowMemory.class, "freed", long.class);
        } catch (final ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final UnsafeBuffer buffer;
    private final int capacity;
    private long taken;
    private long freed;

    /**
     * Allocates the ring.
     *
     * @param capacity number of rows, a power of two of at least {@link #MAX_PAGE}
     */
    public RowMemory(final int capacity) {
        if (Integer.bitCount(capacity) != 1 || capacity < MAX_PAGE) {
            throw new IllegalArgumentException(
                "rows: must be a power of two of at least " + MAX_PAGE + ", is " + capacity);
        }
        this.capacity = capacity;
        this.buffer = new UnsafeBuffer(BufferUtil.allocateDirectAligned(capacity * ROW_BYTES, Long.BYTES));
    }

    /** Memory of the whole ring. */
    public UnsafeBuffer buffer() {
        return buffer;
    }

    /**
     * Start of a row in {@link #buffer()}.
     *
     * @param number number of the row since the start
     * @return byte offset
     */
    public int offset(final long number) {
        return ((int) number & mask()) * ROW_BYTES;
    }

    /** Mask that converts the number of a row into its slot. */
    int mask() {
        return capacity - 1;
    }

    /** Number of free rows. Ledger's thread only. */
    public int free() {
        return capacity - (int) (taken() - (long) FREED.getAcquire(this));
    }

    /** Number that the next row will have, counted since the start. Ledger's thread only. */
    public long next() {
        return taken();
    }

    /**
     * Occupies rows that were written from {@link #next()} on. Ledger's thread only.
     *
     * @param count number of rows, at most {@link #free()}
     */
    public void take(final int count) {
        TAKEN.setRelease(this, taken() + count);
    }

    /**
     * Frees rows of a read that was undone with its chain. Ledger's thread only.
     *
     * @param number value of {@link #next()} before these rows
     */
    public void giveBack(final long number) {
        TAKEN.setRelease(this, number);
    }

    /**
     * Whether any rows wait for a reader. Answering thread only.
     *
     * @return nearly always false; the check costs two reads of memory
     */
    public boolean isInUse() {
        return (long) TAKEN.getAcquire(this) != freed;
    }

    /**
     * Frees the rows of an answered batch. Answering thread only, in the order of the batches.
     *
     * @param results results of the batch
     */
    public void free(final ResultBatch results) {
        for (int i = 0; i < results.count(); i++) {
            if (results.hasRows(i)) {
                FREED.setRelease(this, freed + (results.rows(i).end() - (int) freed));
            }
        }
    }

    /** Frees all rows. For replays, whose rows nobody reads. */
    public void freeAll() {
        FREED.setRelease(this, taken);
    }

    private long taken() {
        return (long) TAKEN.getOpaque(this);
    }
}
