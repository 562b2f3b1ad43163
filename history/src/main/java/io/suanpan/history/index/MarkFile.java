package io.suanpan.history.index;

import io.suanpan.history.filters.ReadBuffer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Copy of a {@link MarkTable} with the numbers of all rows up to one. Each slot is one piece. Any thread. */
final class MarkFile extends IndexFile {
    /** A small table is checked once, and then read from the heap. */
    static final int SMALL_BYTES = 1 << 16;

    final Pieces slots;
    /** Null = it is large, or full. */
    private final long[] copy;

    MarkFile(final IndexName name, final Path path, final long seed) throws IOException {
        super(name, path, seed);
        isDamaged = words() != Mark.WORDS << name.bits();
        slots = new Pieces(this, 0, words() / Mark.WORDS, Mark.WORDS);
        copy = isDamaged || isFull() || bytes() > SMALL_BYTES ? null : readAll(new ReadBuffer());
    }

    /** Returns true if it certainly lacks the number at which a series stands. A search may then skip rows. */
    boolean lacks(final Series series, final ReadBuffer buffer) {
        if (copy != null) {
            return Mark.lacks(copy, MarkTable.find(copy, series.tag), series.hi, series.lo);
        }
        return readMark(series, buffer) && Mark.lacks(buffer.words(), 0, series.hi, series.lo);
    }

    /** Returns true if it certainly never {@link #lacks} that number. After a failed read, neither is certain. */
    boolean has(final Series series, final ReadBuffer buffer) {
        if (copy != null) {
            return !lacks(series, buffer);
        }
        return readMark(series, buffer) && !Mark.lacks(buffer.words(), 0, series.hi, series.lo);
    }

    boolean isFull() {
        return name.part() != 0;
    }

    /** All slots; null = one is damaged, or cannot be read. */
    long[] readAll(final ReadBuffer buffer) {
        final long[] all = new long[words()];
        return readPieces(0, all.length, Mark.WORDS, all, buffer) ? all : null;
    }

    @Override
    Stream<Pieces> parts() {
        return copy == null ? Stream.of(slots) : Stream.empty();
    }

    private boolean readMark(final Series series, final ReadBuffer buffer) {
        slots.searches++;
        if (!find(series.tag, buffer)) {
            return false;
        }
        return buffer.words()[Mark.TAG] != 0 || !isFull() || find(MarkTable.shared(series.tag, words()), buffer);
    }

    /** Reads the slot with a tag, or else an empty one. Returns false if it has met a slot that it cannot have. */
    private boolean find(final long tag, final ReadBuffer buffer) {
        for (int at = MarkTable.home(tag, words()); slots.read(at, buffer); at = (at + Mark.WORDS) & (words() - 1)) {
            if (buffer.words()[Mark.TAG] == tag || buffer.words()[Mark.TAG] == 0) {
                return true;
            }
        }
        return false;
    }
}
