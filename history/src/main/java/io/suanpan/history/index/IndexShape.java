package io.suanpan.history.index;

/**
 * Sizes of an index. It leads to an <em>era</em> of rows, not to a single row.
 *
 * @param eraBits  an era has 2^eraBits rows
 * @param fileBits a file has the keys of at most about 2^fileBits rows
 */
public record IndexShape(int eraBits, int fileBits) {
    public static final IndexShape USUAL = new IndexShape(22, 26);

    private static final int MOST_SCANNED_ERAS = 64;

    public long eraRows() {
        return 1L << eraBits;
    }

    /** Most rows whose keys are collected at once. */
    public int scanRows() {
        return (int) Math.min(USUAL.eraRows(), MOST_SCANNED_ERAS * eraRows());
    }

    /** Era of a row, from 0. */
    public long eraOf(final long ordinal) {
        return (ordinal - 1) >> eraBits;
    }

    /** Last row of the whole eras up to a row. */
    public long wholeUpTo(final long ordinal) {
        return ordinal & -eraRows();
    }
}
