package io.suanpan.engine.state;

import java.util.Arrays;

/**
 * Reads a capture page by page, each exactly as it was when the capture began. Runs on one thread, which must not be
 * the ledger's.
 *
 * <pre>{@code
 * StatePages pages = new StatePages(capture, 8_192);
 * while (pages.next()) {
 *     write(pages.table().name(), pages.from(), pages.words(), pages.count());
 * }
 * capture.finish();
 * }</pre>
 *
 * <p>Images of pages that were not read yet wait here; their number is limited. A reader that waits for something else
 * must call {@link #drain} meanwhile.
 */
public final class StatePages {
    private static final int NONE = -1;
    private static final int DRAINED_AT_ONCE = 1 << 12;

    private final StateCapture capture;
    private final int pageWords;
    private final int mostWaiting;
    private final BlockHandler onImage = this::onImage;
    private final long[] words;
    /**
     * Waiting images. Each has the number of the next one in bits 32 to 63 and its block in 0 to 31, then its words.
     */
    private final Images waiting;
    /** By table and page: the number of the last image that came. */
    private final int[][] newest;
    private int unused;
    private int held;
    private int freed = NONE;
    private boolean full;
    private int table;
    private int from;
    private int count;
    /** First word of the current table whose images are still needed. */
    private int wantedFrom;

    /**
     * Creates a reader for a capture that has begun.
     *
     * @param capture   the capture
     * @param pageWords words of a page, a multiple of {@link StateTable#BLOCK}
     */
    public StatePages(final StateCapture capture, final int pageWords) {
        if (pageWords < StateTable.BLOCK || pageWords % StateTable.BLOCK != 0) {
            throw new IllegalArgumentException("page_words: must be a multiple of " + StateTable.BLOCK + ", is " + pageWords);
        }
        this.capture = capture;
        this.pageWords = pageWords;
        this.words = new long[pageWords];
        this.waiting = capture.memory().waiting();
        this.mostWaiting = waiting.count;
        this.newest = new int[capture.tables().size()][];
        for (int i = 0; i < newest.length; i++) { // by place: the tables of a capture that was lost can have new numbers
            newest[i] = new int[(capture.tables().get(i).words() + pageWords - 1) / pageWords];
            Arrays.fill(newest[i], NONE);
        }
    }

    /**
     * Reads the next page.
     *
     * @return false after the last
     * @throws StateException if images were lost, or too many wait: the capture cannot be used
     */
    public boolean next() {
        from += count;
        count = 0;
        while (table < newest.length && from >= table().words()) {
            table++;
            from = 0;
            wantedFrom = 0;
        }
        if (table == newest.length) {
            return false;
        }
        final int length = Math.min(pageWords, table().words() - from);
        capture.read(table, from, words, length);
        count = length;
        drain();
        layOver();
        capture.holds(held);
        wantedFrom = from + count;
        return true;
    }

    /**
     * Takes the waiting images. Those of pages that were already read are dropped, because they were read before the
     * change.
     *
     * @throws StateException if images were lost or too many wait; the capture is then unusable
     */
    public void drain() {
        while (capture.takeImages(onImage, DRAINED_AT_ONCE) == DRAINED_AT_ONCE) {
            requireRoom();
        }
        requireRoom();
    }

    private void requireRoom() {
        if (capture.hasOverflowed()) {
            throw new StateException("the ledger changed too much between two pages of the snapshot, or its tables grew. If this repeats, "
                + "allow more with snapshot.copied-bytes");
        }
        if (full) {
            capture.overflow();
            throw new StateException(
                "the ledger changed more than " + mostWaiting + " blocks during the snapshot; allow more with snapshot.copied-bytes");
        }
    }

    private void onImage(final int ofTable, final int block, final long[] source, final int at) {
        final int first = block << StateTable.SHIFT;
        if (ofTable < table || (ofTable == table && first < wantedFrom)) {
            return;
        }
        final int image = claim();
        if (image == NONE) {
            full = true;
            return;
        }
        held++;
        final int page = first / pageWords;
        final long[] target = waiting.arrayOf(image);
        target[Images.at(image)] = (long) newest[ofTable][page] << Integer.SIZE | block;
        System.arraycopy(source, at, target, Images.at(image) + 1, StateTable.BLOCK);
        newest[ofTable][page] = image;
    }

    private int claim() {
        if (freed != NONE) {
            final int image = freed;
            freed = next(image);
            return image;
        }
        return unused < mostWaiting ? unused++ : NONE;
    }

    private int next(final int image) {
        return (int) (waiting.arrayOf(image)[Images.at(image)] >> Integer.SIZE);
    }

    private void layOver() {
        final int page = from / pageWords;
        int image = newest[table][page];
        while (image != NONE) {
            final int after = next(image);
            final long[] source = waiting.arrayOf(image);
            final int start = Images.at(image);
            final int at = ((int) source[start] << StateTable.SHIFT) - from;
            System.arraycopy(source, start + 1, words, at, Math.min(StateTable.BLOCK, count - at));
            source[start] = (long) freed << Integer.SIZE;
            freed = image;
            held--;
            image = after;
        }
        newest[table][page] = NONE;
    }

    /** The table of the page. */
    public StateTable table() {
        return capture.tables().get(table);
    }

    /** Word of the table with which the page begins, a multiple of the words of a page. */
    public int from() {
        return from;
    }

    /** Number of words in the page; the last page of a table has fewer. */
    public int count() {
        return count;
    }

    /** The words of the page up to {@link #count()}, valid until {@link #next()}. */
    public long[] words() {
        return words;
    }
}
