package io.suanpan.engine.ledger.books;

import io.suanpan.engine.state.StateTable;
import java.util.Arrays;

/**
 * Table of velocity limits: how much an account may debit in one book date, and how much it has debited. Each slot has
 * one row of eight words; free slots are linked through {@link #NEXT}.
 */
public final class VelocityTable {
    public static final int ROW = 8;
    /** Ordinal of the account. */
    public static final int ACCOUNT = 0;
    /** Minor units; 0 = no limit. */
    public static final int MAX_AMOUNT = 1;
    /** Debits; 0 = no limit. */
    public static final int MAX_COUNT = 2;
    public static final int USED_AMOUNT = 3;
    public static final int USED_COUNT = 4;
    /** Epoch day that the use belongs to. */
    public static final int BOOK_DATE = 5;
    public static final int NEXT = 6;
    /** Sequence of the first hold that the limits have counted; 0 = none, or only under older rules. */
    public static final int FIRST_HOLD = 7;

    public long[] words;
    public StateTable state;
    public final FreeSlots slots;

    public VelocityTable(final int capacity) {
        this.words = new long[capacity * ROW];
        this.state = new StateTable("velocities", words, 0);
        this.slots = new FreeSlots("velocities", words, ROW, NEXT);
    }

    /** Makes room for more slots. */
    void enlarge(final int capacity) {
        words = Arrays.copyOf(words, capacity * ROW);
        state = new StateTable("velocities", words, 0);
        slots.enlarge(words);
    }

    public long bytes() {
        return (long) words.length * Long.BYTES;
    }

    public int at(final int slot) {
        return slot * ROW;
    }
}
