package io.suanpan.history.index;

import io.suanpan.history.filters.ReadBuffer;
import io.suanpan.history.pace.Steps;
import java.nio.ByteBuffer;
import java.util.concurrent.ThreadLocalRandom;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Part of an {@link IndexFile} with pieces of one size: the lines of a filter, or the slots of marks. While many searches ask it, the
 * {@link FilterCache} keeps a checked copy outside the heap. Other searches read the file. Any thread.
 */
final class Pieces {
    private static final int SAMPLED_PAGES = 16;
    private static final int PAGE_BYTES = 4096;
    private static final int LOADED_WORDS = 1 << 15;

    /** False if a search may have to wait for the disk. */
    volatile boolean isCached;
    /** Searches since {@link #countedFrom}. Threads can lose a few of them. */
    int searches;
    /** Rows of the history when the count began; 0 = it has not. The indexer's thread, as is the next field. */
    long countedFrom;
    /** True if so many searches ask it that it should stay in memory. */
    boolean isNeeded;
    /** Rows of the history up to which it may have a copy although it is not needed. */
    long usefulUpTo;
    private final IndexFile file;
    private final int first;
    private final int words;
    private final int pieceWords;
    /** Null = there is none. */
    private volatile UnsafeBuffer copy;

    Pieces(final IndexFile file, final int first, final int count, final int pieceWords) {
        this.file = file;
        this.first = first;
        this.words = count * pieceWords;
        this.pieceWords = pieceWords;
        sampleCache();
    }

    /** Copies the piece at a place of the file to a buffer. Returns false if it is damaged, or cannot be read. */
    boolean read(final int place, final ReadBuffer buffer) {
        final UnsafeBuffer memory = copy;
        final long[] piece = buffer.words();
        if (memory == null) {
            return file.readPieces(place, pieceWords, pieceWords, piece, buffer);
        }
        for (int i = 0; i < pieceWords; i++) {
            piece[i] = memory.getLong((place - first + i) * Long.BYTES);
        }
        return true;
    }

    /** Lets the processor load a piece of the copy. Returns a meaningless number. */
    long touch(final int place) {
        final UnsafeBuffer memory = copy;
        return memory == null ? 0 : memory.getLong((place - first) * Long.BYTES);
    }

    int bytes() {
        return words * Long.BYTES;
    }

    boolean hasCopy() {
        return copy != null;
    }

    /** Asks the operating system whether it has some random pages in memory. */
    void sampleCache() {
        final int start = first * Long.BYTES;
        isCached = hasCopy() || (bytes() <= SAMPLED_PAGES * PAGE_BYTES ? file.isCached(start, bytes())
            : ThreadLocalRandom.current().ints(SAMPLED_PAGES, 0, bytes()).allMatch(at -> file.isCached(start + at, 1)));
    }

    /** Reads all pieces into the page cache. */
    void load(final ReadBuffer buffer, final Steps steps) {
        isCached = readAll(null, buffer, steps);
    }

    /** Makes the copy, if all pieces are whole and the process has the memory. */
    void makeCopy(final ReadBuffer buffer, final Steps steps) {
        final ByteBuffer memory;
        try {
            memory = ByteBuffer.allocateDirect(bytes() + BitUtil.CACHE_LINE_LENGTH);
        } catch (final OutOfMemoryError e) {
            return;
        }
        final UnsafeBuffer aligned = new UnsafeBuffer(memory, (int) -BufferUtil.address(memory) & (BitUtil.CACHE_LINE_LENGTH - 1), bytes());
        try {
            if (readAll(aligned, buffer, steps)) {
                copy = aligned;
                isCached = true;
            }
        } finally {
            if (!hasCopy()) {
                BufferUtil.free(aligned);
            }
        }
    }

    /** Takes the copy from later searches. Returns the task that frees it, which must wait until all earlier ones have ended. */
    Runnable drop() {
        final UnsafeBuffer memory = copy;
        copy = null;
        return () -> BufferUtil.free(memory);
    }

    private boolean readAll(final UnsafeBuffer target, final ReadBuffer buffer, final Steps steps) {
        final long[] some = buffer.reserve(LOADED_WORDS);
        for (int done = 0; done < words; done += LOADED_WORDS) {
            final int count = Math.min(LOADED_WORDS, words - done);
            if (!file.readPieces(first + done, count, pieceWords, some, buffer)) {
                return false;
            }
            for (int i = 0; i < count && target != null; i++) {
                target.putLong((done + i) * Long.BYTES, some[i]);
            }
            steps.between();
        }
        return true;
    }
}
