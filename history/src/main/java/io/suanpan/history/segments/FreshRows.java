package io.suanpan.history.segments;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * {@link RowFacts} on their way from the writer of rows to the indexer, which then need not read these rows from the disk. The writer
 * never waits: it leaves out what finds no room. Later legs of an order are left out too, unless an era begins with one.
 */
public final class FreshRows {
    private static final int CHUNK_WORDS = RowFacts.WORDS << 12;

    private final Queue<Chunk> full = new ConcurrentLinkedQueue<>();
    private final Queue<Chunk> free = new ConcurrentLinkedQueue<>();
    private final long eraRows;
    /** Chunks that the writer may still allocate. */
    private long room;
    /** The writer's chunk; null = it has none. */
    private Chunk filling;

    /** Facts of all rows above one ordinal, up to another. */
    private static final class Chunk {
        private final long[] words = new long[CHUNK_WORDS];
        private int size;
        private long after;
        private long last;
    }

    /** Allocates up to a number of bytes, when it needs them. */
    public FreshRows(final long mostBytes, final long eraRows) {
        this.eraRows = eraRows;
        room = mostBytes / (CHUNK_WORDS * Long.BYTES);
    }

    /** Last row, up to an ordinal, before the first one above another that is here. Forgets the rows up to that other one. The indexer. */
    public long missingUpTo(final long after, final long most) {
        while (!full.isEmpty() && full.element().last <= after) {
            free.add(full.remove());
        }
        return full.isEmpty() ? most : Math.min(most, Math.max(after, full.element().after));
    }

    /** Passes on some rows above an ordinal, after {@link #missingUpTo} has found none missing. Returns the last one. The indexer. */
    public long read(final long after, final long most, final RowFacts facts, final Consumer<RowFacts> target) {
        final Chunk chunk = full.element();
        for (int at = 0; at < chunk.size; at += RowFacts.WORDS) {
            facts.load(chunk.words, at);
            if (facts.ordinal > after && facts.ordinal <= most) {
                target.accept(facts);
            }
        }
        return Math.min(most, chunk.last);
    }

    /** Forgets all rows. Neither the writer nor the indexer may work meanwhile. */
    public void clear() {
        publish();
        missingUpTo(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /** Shows the rows so far to the indexer. The writer, as in all further methods. */
    public void publish() {
        if (filling != null) {
            full.add(filling);
            filling = null;
        }
    }

    /** Begins a block with the rows above one ordinal, up to another. */
    void beginBlock(final long after, final long last) {
        if (filling != null && (filling.last != after || filling.size + (last - after) * RowFacts.WORDS > CHUNK_WORDS)) {
            publish();
        }
        if (filling == null) {
            filling = newChunk(after);
        }
        if (filling != null) {
            filling.last = last;
        }
    }

    boolean beginsEra(final long ordinal) {
        return ((ordinal - 1) & (eraRows - 1)) == 0;
    }

    void add(final RowFacts facts) {
        if (filling != null) {
            facts.store(filling.words, filling.size);
            filling.size += RowFacts.WORDS;
        }
    }

    private Chunk newChunk(final long after) {
        Chunk chunk = free.poll();
        if (chunk == null && room > 0) {
            room--;
            chunk = new Chunk();
        }
        if (chunk != null) {
            chunk.size = 0;
            chunk.after = after;
        }
        return chunk;
    }
}
