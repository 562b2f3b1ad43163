package io.suanpan.engine.state;

import io.suanpan.engine.api.Internal;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Capture of a ledger's state at one sequence: another thread reads the state while the ledger continues. For one
 * capture.
 *
 * <p>Before the ledger changes a block for the first time, it copies the block as it was, unless the reader has passed
 * it. This copy is the block's <em>image</em>. The reader ({@link StatePages}) copies the tables from front to back,
 * whatever the ledger changes meanwhile, and puts the images over the copies. So neither waits for the other, and the
 * ledger only pays for the copy of a cache line that it uses anyway.
 *
 * <p>Images go through a ring of fixed size that the reader empties. If the reader is too slow, the capture fails and
 * the ledger keeps no more images. A capture that must not fail lets the ledger wait for the reader instead.
 *
 * <pre>
 *  reading thread                            ledger's thread, between two entries
 *  new StateCapture(tables, memory)
 *                                            ledger.begin(capture)
 *  StatePages.next() until there is none
 *  finish()
 *                                            ledger.end(capture)
 * </pre>
 */
public final class StateCapture {
    private static final VarHandle PUT;
    private static final VarHandle TAKEN;
    private static final VarHandle STATE;
    private static final int NEW = 0;
    private static final int RUNNING = 1;
    private static final int FINISHED = 2;
    private static final int OVERFLOWED = 3;

    static {
        try {
            final MethodHandles.Lookup lookup = MethodHandles.lookup();
            PUT = lookup.findVarHandle(StateCapture.class, "put", long.class);
            TAKEN = lookup.findVarHandle(StateCapture.class, "taken", long.class);
            STATE = lookup.findVarHandle(StateCapture.class, "state", int.class);
        } catch (final ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final List<StateTable> tables;
    private final StateScalars scalars = new StateScalars();
    private final AtomicIntegerArray blocksRead;
    private final long[][] kept;
    private final ImageMemory memory;
    /** Each has its table in bits 32 to 63 of its first word, and its block in 0 to 31. */
    private final Images images;
    private final int capacity;
    private final Runnable pause;
    /** Number of images that the reader has used or dropped. */
    private volatile long released;
    private long sequence;
    private long timestamp;
    private long digest;
    private int bookDate;
    @SuppressWarnings("unused") // through PUT
    private long put;
    @SuppressWarnings("unused") // through TAKEN
    private long taken;
    @SuppressWarnings("unused") // through STATE
    private int state;

    /**
     * Prepares.
     *
     * @param tables tables of the ledger
     * @param memory memory for images. No other capture may use it until the ledger has ended this one
     */
    public StateCapture(final StateTables tables, final ImageMemory memory) {
        this(tables, memory, null);
    }

    /**
     * Prepares a capture that cannot fail. If the memory is full, the ledger waits for the reader; before its tables grow, it waits
     * for {@link #finish()}.
     *
     * @param pause lets the ledger's thread wait for a moment; null = the capture fails instead
     */
    @Internal
    public StateCapture(final StateTables tables, final ImageMemory memory, final Runnable pause) {
        this.pause = pause;
        this.tables = tables.list();
        this.memory = memory;
        this.images = memory.ring();
        this.capacity = images.count;
        this.blocksRead = new AtomicIntegerArray(this.tables.size());
        this.kept = new long[this.tables.size()][];
        for (int i = 0; i < kept.length; i++) {
            kept[i] = new long[(this.tables.get(i).blocks() + Long.SIZE - 1) / Long.SIZE];
        }
    }

    // Ledger's thread

    /**
     * Begins the capture: from now on the ledger keeps images. Only the ledger calls it, after it has set the
     * {@link #scalars()}.
     *
     * @param atSequence  last applied command
     * @param atTimestamp timestamp of that command
     * @param stateDigest digest of the state after that command
     * @param atBookDate  epoch day
     */
    public void begin(final long atSequence, final long atTimestamp, final long stateDigest, final int atBookDate) {
        sequence = atSequence;
        timestamp = atTimestamp;
        digest = stateDigest;
        bookDate = atBookDate;
        STATE.compareAndSet(this, NEW, RUNNING);
    }

    /**
     * Keeps words that are about to change. Allocates nothing, and waits only if the capture must not fail.
     *
     * @param table table of the words
     * @param index first word, as the ledger counts in its array
     * @param count words
     */
    public void keep(final StateTable table, final int index, final int count) {
        final long[] bits = kept[table.number()];
        final int last = table.block(index + count - 1);
        for (int block = table.block(index); block <= last; block++) {
            final long bit = 1L << block;
            if ((bits[block >> 6] & bit) == 0) {
                bits[block >> 6] |= bit;
                keep(table, block);
            }
        }
    }

    private void keep(final StateTable table, final int block) {
        if (block < blocksRead.getAcquire(table.number()) || (int) STATE.getOpaque(this) != RUNNING) {
            return;
        }
        final long next = (long) PUT.get(this);
        if (pause != null && !awaitRoom(next)) {
            return;
        }
        if (next - (long) TAKEN.getAcquire(this) == capacity) {
            STATE.compareAndSet(this, RUNNING, OVERFLOWED);
            return;
        }
        final int image = (int) (next % capacity);
        final long[] words = images.arrayOf(image);
        final int at = Images.at(image);
        words[at] = (long) table.number() << 32 | block;
        table.readBlock(block, words, at + 1);
        PUT.setRelease(this, next + 1);
        VarHandle.storeStoreFence(); // a thread that sees the change also sees the image
    }

    /** Waits until the ring and the reader have room for one more image. Returns false if the reading has ended. */
    private boolean awaitRoom(final long next) {
        while (next - (long) TAKEN.getAcquire(this) == capacity || next - released >= memory.waiting().count) {
            if ((int) STATE.getAcquire(this) != RUNNING) {
                return false;
            }
            pause.run();
        }
        return true;
    }

    /** Ends the capture: the ledger replaces its tables, so the state at the beginning cannot be read any more. */
    public void lose() {
        while (pause != null && (int) STATE.getAcquire(this) == RUNNING) {
            pause.run();
        }
        STATE.compareAndSet(this, NEW, OVERFLOWED);
        STATE.compareAndSet(this, RUNNING, OVERFLOWED);
    }

    // Reading thread

    /** Notes that the reader had no room for an image. */
    void overflow() {
        STATE.compareAndSet(this, RUNNING, OVERFLOWED);
    }

    ImageMemory memory() {
        return memory;
    }

    /** Whether images were lost, so that the capture cannot be used; true for good. */
    public boolean hasOverflowed() {
        return (int) STATE.getAcquire(this) == OVERFLOWED;
    }

    /**
     * Copies the next words of a table in their current state. For words that the ledger has changed, an image is
     * waiting when this method returns. Later images of these words can be ignored, because the copy is older than the
     * change.
     *
     * @param table  number
     * @param from   first word, a multiple of {@link StateTable#BLOCK}
     * @param target receives the words, from its start
     * @param count  number of words, a multiple of {@link StateTable#BLOCK}, or all remaining ones
     */
    void read(final int table, final int from, final long[] target, final int count) {
        tables.get(table).read(from, target, count);
        VarHandle.fullFence();
        blocksRead.setRelease(table, (from + count + StateTable.BLOCK - 1) >> StateTable.SHIFT);
    }

    /**
     * Passes waiting images to a handler. There is at most one for each block.
     *
     * @param handler receives them
     * @param limit   most images to pass
     * @return number of images
     */
    int takeImages(final BlockHandler handler, final int limit) {
        final long first = (long) TAKEN.get(this);
        final int count = (int) Math.min(limit, (long) PUT.getAcquire(this) - first);
        for (int i = 0; i < count; i++) {
            final int image = (int) ((first + i) % capacity);
            final long[] words = images.arrayOf(image);
            final int at = Images.at(image);
            handler.onBlock((int) (words[at] >>> 32), (int) words[at], words, at + 1);
        }
        TAKEN.setRelease(this, first + count);
        return count;
    }

    /** Notes how many of the images that were taken still wait for their pages. */
    void holds(final int waitingImages) {
        released = (long) TAKEN.get(this) - waitingImages;
    }

    /** Ends the reading: the ledger keeps no more images. May be called at any time, and repeatedly. */
    public void finish() {
        STATE.compareAndSet(this, RUNNING, FINISHED);
        STATE.compareAndSet(this, NEW, FINISHED);
    }

    /** Captured tables, in the order of reading. */
    public List<StateTable> tables() {
        return tables;
    }

    /** The numbers beside the tables, complete once the capture has begun. */
    public StateScalars scalars() {
        return scalars;
    }

    /** Sequence of the last command that the state holds; 0 = none. */
    public long sequence() {
        return sequence;
    }

    /** Timestamp of that command: nanoseconds since 1970. */
    public long timestamp() {
        return timestamp;
    }

    /** Digest of the state; see docs/reference/state-digest.md. */
    public long digest() {
        return digest;
    }

    /** Book date then: epoch day; 0 = before the first day-cut. */
    public int bookDate() {
        return bookDate;
    }
}
