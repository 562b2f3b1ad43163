package io.suanpan.engine.ledger.books;

import io.suanpan.engine.command.NameFrames;
import io.suanpan.engine.state.StateTable;
import io.suanpan.engine.state.StateTables;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Table of texts by key. A row is a key that is not 0, and the text in eight words. Rows have no gaps between them: the last one
 * takes the place of one that is removed.
 *
 * <p>Memory comes in parts when it is needed, so an empty table has none, and a large one is never copied. Each part that has
 * rows is a table of the state. The index is not: a restore builds it again.
 */
final class NameTable {
    static final int ROW = 1 + NameFrames.MAX_BYTES / Long.BYTES;
    static final int KEY = 0;
    static final int TEXT = 1;
    static final int NONE = -1;

    /** A part stays below the size at which the garbage collector gives an array a region of its own. */
    private static final int PART_ROWS = 4_096;
    private static final int PAGE_KEYS = 64;

    private final UndoLog undo;
    private final List<long[]> parts = new ArrayList<>();
    private final List<StateTable> states = new ArrayList<>();
    /** Row + 1 of each key, in pages of neighbouring keys. */
    private final Long2ObjectHashMap<int[]> index = new Long2ObjectHashMap<>();
    private int size;
    /** Parts that the newest capture has. It needs no images of later ones. */
    private int capturedParts;

    NameTable(final UndoLog undo) {
        this.undo = undo;
    }

    int size() {
        return size;
    }

    /** Adds the parts that have rows to the tables of a state. */
    void addTo(final StateTables tables) {
        states.subList(0, usedParts()).forEach(tables::add);
    }

    /** Notes that a capture of the parts that have rows begins. */
    void onCapture() {
        capturedParts = usedParts();
    }

    /** Gives an empty table rows, which a restore then fills and passes to {@link #index}. */
    void size(final int rows) {
        size = rows;
        allocate();
    }

    /** Row of a key, or {@link #NONE}. */
    int find(final long key) {
        final int[] page = index.get(key / PAGE_KEYS);
        return page == null ? NONE : page[(int) (key % PAGE_KEYS)] - 1;
    }

    /** Copies a row. */
    void read(final int row, final long[] target) {
        System.arraycopy(parts.get(row / PART_ROWS), row % PART_ROWS * ROW, target, 0, ROW);
    }

    /** Replaces a row, or appends one if it is {@link #NONE}. */
    void write(final int row, final long[] source) {
        final int place = row == NONE ? size++ : row;
        allocate();
        System.arraycopy(source, 0, open(place), place % PART_ROWS * ROW, ROW);
        index(source[KEY], place);
    }

    void remove(final int row) {
        final long[] part = open(row);
        final int at = row % PART_ROWS * ROW;
        final long key = part[at + KEY];
        final long[] lastPart = open(--size);
        final int last = size % PART_ROWS * ROW;
        System.arraycopy(lastPart, last, part, at, ROW);
        index(part[at + KEY], row);
        Arrays.fill(lastPart, last, last + ROW, 0);
        index(key, NONE);
        if (Arrays.stream(index.get(key / PAGE_KEYS)).allMatch(entry -> entry == 0)) {
            index.remove(key / PAGE_KEYS);
        }
    }

    /** Lets a key lead to a row. */
    void index(final long key, final int row) {
        index.computeIfAbsent(key / PAGE_KEYS, page -> new int[PAGE_KEYS])[(int) (key % PAGE_KEYS)] = row + 1;
    }

    private int usedParts() {
        return (size + PART_ROWS - 1) / PART_ROWS;
    }

    private void allocate() {
        while (parts.size() < usedParts()) {
            final long[] part = new long[PART_ROWS * ROW];
            states.add(new StateTable("names." + parts.size(), part, 0));
            parts.add(part);
        }
    }

    /** Keeps a row for a running capture before it changes. Returns its part. */
    private long[] open(final int row) {
        if (row / PART_ROWS < capturedParts) {
            undo.keep(states.get(row / PART_ROWS), row % PART_ROWS * ROW, ROW);
        }
        return parts.get(row / PART_ROWS);
    }
}
