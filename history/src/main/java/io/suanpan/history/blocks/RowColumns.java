package io.suanpan.history.blocks;

import java.util.Arrays;

/** Turns rows of words into {@link Columns}. Most words are equal in all rows, so it copies only the others. One thread. */
final class RowColumns {
    private final int width;
    /** Words that every table has. The others are left out if all are 0: the padding of a table reads as four such words. */
    private final int leastWidth;
    /** For each word: its value in the first row, and the bits in which other rows differ. */
    private final long[] firsts;
    private final long[] differences;
    /** By word and row: the halves of the words that differ. */
    private final int[][] lows;
    private final int[][] highs;

    RowColumns(final int mostRows, final int width, final int leastWidth) {
        this.width = width;
        this.leastWidth = leastWidth;
        firsts = new long[width];
        differences = new long[width];
        lows = new int[width][mostRows];
        highs = new int[width][mostRows];
    }

    /**
     * Adds the columns of rows that follow each other. Overwrites the rows.
     *
     * @param keyWord word that can have keys; -1 = none
     */
    Columns addTo(final Columns columns, final long[] words, final int rows, final int keyWord, final boolean mayBeSparse) {
        System.arraycopy(words, 0, firsts, 0, width);
        Arrays.fill(differences, 0);
        for (int at = nextChange(words, 0, rows); at >= 0; at = nextChange(words, at, rows)) {
            takeOut(words, at % width, rows);
        }
        long optional = 0;
        for (int word = leastWidth; word < width; word++) {
            optional |= firsts[word] | differences[word];
        }
        for (int word = 0; word < (optional == 0 ? leastWidth : width); word++) {
            addHalf(columns, lows[word], (int) firsts[word], (int) differences[word], false, mayBeSparse);
            addHalf(columns, highs[word], (int) (firsts[word] >>> Integer.SIZE), (int) (differences[word] >>> Integer.SIZE),
                word == keyWord, mayBeSparse);
        }
        return columns;
    }

    /** Index of the next word that differs from the same word of the next row; -1 = none. The JDK compares many words at once. */
    private int nextChange(final long[] words, final int from, final int rows) {
        final int distance = Arrays.mismatch(words, from, (rows - 1) * width, words, from + width, rows * width);
        return distance < 0 ? -1 : from + distance;
    }

    /** Moves a word of all rows to its columns. It leaves zeros, so the search for changes does not find this word again. */
    private void takeOut(final long[] words, final int word, final int rows) {
        final int[] low = lows[word];
        final int[] high = highs[word];
        final long first = firsts[word];
        long differing = 0;
        for (int row = 0, at = word; row < rows; row++, at += width) {
            final long value = words[at];
            words[at] = 0;
            differing |= value ^ first;
            low[row] = (int) value;
            high[row] = (int) (value >>> Integer.SIZE);
        }
        differences[word] = differing;
    }

    private static void addHalf(final Columns columns, final int[] values, final int first, final int differing, final boolean hasKeys,
        final boolean mayBeSparse) {
        if (differing == 0) {
            columns.addConstant(first);
        } else if (hasKeys && Integer.numberOfTrailingZeros(differing) >= Columns.KEY_SHIFT) {
            columns.addKeys(values);
        } else if (mayBeSparse) {
            columns.addMaybeSparse(values, differing);
        } else {
            columns.add(values);
        }
    }
}
