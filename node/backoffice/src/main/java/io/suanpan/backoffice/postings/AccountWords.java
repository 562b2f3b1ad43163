package io.suanpan.backoffice.postings;

import java.util.ArrayList;
import java.util.List;

/**
 * Table with some words for each account, by its rank of opening. It grows by pages, so that growing copies nothing.
 * Pages are small, because a collector that gives each large array its own regions would waste half of them. Single
 * thread.
 */
public final class AccountWords {
    private static final int PAGE_SHIFT = 12;
    private static final int PAGE_MASK = (1 << PAGE_SHIFT) - 1;

    private final int words;
    private final List<long[]> pages = new ArrayList<>();

    /** Creates an empty table with a number of words for each account. */
    public AccountWords(final int words) {
        this.words = words;
    }

    /**
     * Reads a word; 0 = never set.
     *
     * @param ordinal rank of opening, from 1
     * @param word    index of the word
     */
    public long at(final int ordinal, final int word) {
        final int page = ordinal >>> PAGE_SHIFT;
        return page < pages.size() ? pages.get(page)[(ordinal & PAGE_MASK) * words + word] : 0;
    }

    /** Array with the words of an account, from its {@link #offset} on. */
    long[] page(final int ordinal) {
        final int page = ordinal >>> PAGE_SHIFT;
        while (page >= pages.size()) {
            pages.add(new long[words << PAGE_SHIFT]);
        }
        return pages.get(page);
    }

    int offset(final int ordinal) {
        return (ordinal & PAGE_MASK) * words;
    }

    /**
     * Sets a word.
     *
     * @param ordinal rank of opening, from 1
     * @param word    index of the word
     * @param value   new value
     */
    public void set(final int ordinal, final int word, final long value) {
        page(ordinal)[offset(ordinal) + word] = value;
    }
}
