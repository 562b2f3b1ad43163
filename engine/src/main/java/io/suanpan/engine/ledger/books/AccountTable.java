package io.suanpan.engine.ledger.books;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.state.StateScalars;
import io.suanpan.engine.state.StateTable;
import java.util.Arrays;

/**
 * Table of all accounts, in order of opening. The data that a posting touches is in one row of eight words, which is
 * one cache line. Other data (user data, credit limit, time of opening) is stored separately. An index of ids, at most
 * a little more than half full, leads to the rows.
 *
 * <p>An index entry consists of 32 bits of the id's hash and the account's ordinal; a cache line has eight entries. A
 * search starts at the place that the hash names. It continues with the next line only if this one is full. The row
 * confirms the id. Accounts are never removed, except the youngest by {@link #removeYoungest}. A row is named by the
 * index of its first word. An account is permanently named by its ordinal: its rank of opening, from 1.
 */
public final class AccountTable {
    public static final int ROW = 8;
    public static final int ID = 0;
    public static final int DEBITS_PENDING = 1;
    public static final int DEBITS_POSTED = 2;
    public static final int CREDITS_PENDING = 3;
    public static final int CREDITS_POSTED = 4;
    public static final int VERSION = 5;
    /** Flags in bits 0 to 15, group (place in the {@link GroupTable}) in 16 to 31, book date of the last touch in 32 to 63. */
    public static final int TERMS = 6;
    /** Links to the youngest debit (bits 0 to 31) and to the youngest credit (32 to 63): see {@link Postings}. */
    public static final int HEADS = 7;

    /** Words of {@link #details}, which have the same index as the account's row. */
    public static final int USER_DATA_128_LO = 0;
    public static final int USER_DATA_128_HI = 1;
    public static final int USER_DATA_64 = 2;
    /** user_data_32 in bits 0 to 31; in 32 to 63 the place + 1 of the newest closing, 0 is none. */
    public static final int USER_DATA_32_CLOSING = 3;
    public static final int TIMESTAMP = 4;
    public static final int SEQUENCE = 5;
    /** Links to the youngest notes in the index of the account's debits (bits 0 to 31) and credits (32 to 63). */
    public static final int INDEX_HEADS = 6;
    /** Slot of the velocity limits in bits 0 to 31, if the account has the flag for them; in 32 to 47 the key that opened it. */
    public static final int VELOCITY = 7;

    /** Internal flag: the account has velocity limits. */
    public static final int HAS_VELOCITY = 1 << 15;

    public static final int NONE = -1;
    /** Result of a search in a line that is full of other accounts. */
    private static final int FULL = -2;

    private static final int GUARDS = AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS | AccountFlags.CREDITS_MUST_NOT_EXCEED_DEBITS;
    private static final int PUBLIC_FLAGS = HAS_VELOCITY - 1;
    private static final int GROUP_SHIFT = 16;
    private static final int GROUP_MASK = 0xFFFF;
    private static final int DATE_SHIFT = 32;
    private static final long DATE_BITS = -1L << DATE_SHIFT;
    private static final double ENTRIES_A_LINE = 4.5;
    /**
     * Padding at the start. Large arrays begin 16 bytes after a cache line's start, so six words of padding align every
     * row to a cache line.
     */
    private static final int PADDING = 6;
    private static final int LINE = 8;
    private static final int ROW_SHIFT = 3;

    private final UndoLog undo;
    public long[] rows = {};
    public long[] details = {};
    /**
     * Credit limits, one word each. Every posting needs those of both accounts. Here they are close together, so that most of
     * them are in the processor's cache.
     */
    private long[] limits = {};
    /** Unconfirmed balances, in the same places. Only that of an account with the flag is ever read or written. */
    long[] unconfirmed = {};
    StateTable unconfirmedState;
    public StateTable rowsState;
    public StateTable detailsState;
    public StateTable limitsState;
    public StateTable indexState;
    private long[] index;
    private int indexLines;
    private int capacity;
    private int size;

    public AccountTable(final int capacity, final UndoLog undo) {
        this.undo = undo;
        enlarge(capacity);
    }

    /** Makes room for more accounts. Rows keep their places; the index is made anew. */
    void enlarge(final int newCapacity) {
        capacity = newCapacity;
        rows = Arrays.copyOf(rows, PADDING + capacity * ROW);
        details = Arrays.copyOf(details, rows.length);
        limits = Arrays.copyOf(limits, capacity);
        unconfirmed = Arrays.copyOf(unconfirmed, capacity);
        indexLines = (int) (capacity / ENTRIES_A_LINE) + 1;
        index = new long[PADDING + indexLines * LINE];
        for (int ordinal = 1; ordinal <= size; ordinal++) {
            final long id = rows[rowOf(ordinal)];
            index[freePlace(id)] = Mixing.mix(id) << 32 | ordinal;
        }
        rowsState = new StateTable("accounts.rows", rows, PADDING);
        detailsState = new StateTable("accounts.details", details, PADDING);
        limitsState = new StateTable("accounts.limits", limits, 0);
        unconfirmedState = new StateTable("accounts.unconfirmed", unconfirmed, 0);
        indexState = new StateTable("accounts.index", index, PADDING);
    }

    public int size() {
        return size;
    }

    public void note(final StateScalars scalars) {
        scalars.put("accounts.size", size);
    }

    public void restore(final StateScalars scalars) {
        size = (int) scalars.get("accounts.size", capacity);
    }

    public boolean isFull() {
        return size == capacity;
    }

    public long bytes() {
        return (long) (rows.length + details.length + limits.length + unconfirmed.length + index.length) * Long.BYTES;
    }

    /** Reads the cache line where the search for an account id starts, so that it is loaded before the search. */
    public long touch(final long hash) {
        return index[line(hash)];
    }

    /** The row that the index names for the hash of an account id, which the row may not confirm, or {@link #NONE}. */
    public int candidate(final long hash) {
        final int line = line(hash);
        final int candidate = candidate(hash, line);
        return candidate == FULL ? Math.max(candidate(hash, next(line)), NONE) : candidate;
    }

    private int candidate(final long hash, final int line) {
        for (int i = 0; i < LINE; i++) {
            final long entry = index[line + (((int) hash + i) & (LINE - 1))];
            if ((int) (entry >>> 32) == (int) hash && entry != 0) {
                return row((int) entry - 1);
            }
            if (entry == 0) {
                return NONE;
            }
        }
        return FULL;
    }

    /** The row of an account, or {@link #NONE}. */
    public int find(final long id) {
        if (id <= 0) {
            return NONE;
        }
        final long hash = Mixing.mix(id);
        int line = line(hash);
        while (true) {
            for (int i = 0; i < LINE; i++) {
                final long entry = index[line + (((int) hash + i) & (LINE - 1))];
                if ((int) (entry >>> 32) == (int) hash && entry != 0) {
                    final int row = row((int) entry - 1);
                    if (rows[row] == id) {
                        return row;
                    }
                }
                if (entry == 0) {
                    return NONE;
                }
            }
            line = next(line);
        }
    }

    /**
     * Allocates the row for a new account, with all words 0 except the id. The id must be new, and the table must have
     * room.
     */
    public int add(final long id) {
        final int row = row(size);
        final int place = freePlace(id);
        if (undo.isWanted()) {
            undo.keep(rowsState, row, ROW);
            undo.keep(detailsState, row, ROW);
            undo.keep(limitsState, place(row), 1);
            undo.keep(indexState, place, 1);
        }
        rows[row] = id;
        size++;
        index[place] = Mixing.mix(id) << 32 | size;
        return row;
    }

    /** Removes the account that was added last. */
    public void removeYoungest() {
        final int row = row(size - 1);
        index[placeOf(rows[row])] = 0;
        for (int i = 0; i < ROW; i++) {
            rows[row + i] = 0;
            details[row + i] = 0;
        }
        limits[place(row)] = 0;
        size--;
    }

    /** The account's rank of opening, from 1. */
    public static int ordinal(final int row) {
        return (row - PADDING) / ROW + 1;
    }

    /** The row of an ordinal. */
    public static int rowOf(final int ordinal) {
        return PADDING + (ordinal - 1) * ROW;
    }

    /** The flags that users know. */
    public int flags(final int row) {
        return (int) rows[row + TERMS] & PUBLIC_FLAGS;
    }

    /** Number of the key that has opened an account; 0 = none. */
    public int key(final int row) {
        return (int) (details[row + VELOCITY] >>> Integer.SIZE);
    }

    public boolean has(final int row, final int flag) {
        return (rows[row + TERMS] & flag) != 0;
    }

    public int group(final int row) {
        return group(rows[row + TERMS]);
    }

    public static int group(final long terms) {
        return (int) (terms >>> GROUP_SHIFT) & GROUP_MASK;
    }

    /** Book date of the last posting or expiry, or of the opening. */
    public int touchedOn(final int row) {
        return (int) (rows[row + TERMS] >>> DATE_SHIFT);
    }

    public void touchedOn(final int row, final int bookDate) {
        rows[row + TERMS] = (rows[row + TERMS] & ~DATE_BITS) | (long) bookDate << DATE_SHIFT;
    }

    /** Sets or clears one flag. */
    public void flag(final int row, final int flag, final boolean on) {
        final long terms = rows[row + TERMS];
        rows[row + TERMS] = on ? terms | flag : terms & ~(long) flag;
    }

    public static long terms(final int flags, final int group, final int bookDate) {
        return flags | (long) group << GROUP_SHIFT | (long) bookDate << DATE_SHIFT;
    }

    public long creditLimit(final int row) {
        return limits[place(row)];
    }

    public void creditLimit(final int row, final long limit) {
        limits[place(row)] = limit;
    }

    /** Index of an account's word in the table of credit limits. */
    static int place(final int row) {
        return row >> ROW_SHIFT;
    }

    public boolean needsConfirmation(final int row) {
        return has(row, AccountFlags.NEEDS_CONFIRMATION);
    }

    public long unconfirmed(final int row) {
        return needsConfirmation(row) ? unconfirmed[place(row)] : 0;
    }

    /** Highest that the posted credits or the unconfirmed balance become if all holds are captured. The rules keep it below 2^63. */
    public long credited(final int row) {
        return Math.max(rows[row + CREDITS_POSTED], unconfirmed(row)) + rows[row + CREDITS_PENDING];
    }

    /** Reads the cache line of an account's unconfirmed balance, without waiting for its flags. */
    public long touchUnconfirmed(final int row) {
        return unconfirmed[place(row)];
    }

    /**
     * As {@link #allowed}. Of an account that needs confirmation: its balance less holds and unconfirmed money, at least 1 - 2^63. Its
     * credit limit serves only payments that go back.
     */
    public long available(final int row) {
        if (!needsConfirmation(row)) {
            return allowed(row);
        }
        final long balance = rows[row + CREDITS_POSTED] - rows[row + DEBITS_PENDING] - rows[row + DEBITS_POSTED];
        return Math.max(balance, unconfirmed[place(row)] - Long.MAX_VALUE) - unconfirmed[place(row)];
    }

    /**
     * Amount that the guard of an account still lets it debit, or credit: at most 2^63-1, negative if the limit was set below
     * what is used, {@link ResultFrame#NONE} if it has no guard. What is used fits into 63 bits, and the other side with the
     * limit into 64 unsigned bits.
     */
    public long allowed(final int row) {
        if (!has(row, GUARDS)) {
            return ResultFrame.NONE;
        }
        final boolean isDebit = has(row, AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS);
        final long allowed = rows[row + (isDebit ? CREDITS_POSTED : DEBITS_POSTED)] + creditLimit(row);
        final long used = isDebit
            ? rows[row + DEBITS_PENDING] + rows[row + DEBITS_POSTED] : rows[row + CREDITS_PENDING] + rows[row + CREDITS_POSTED];
        final long available = allowed - used;
        return allowed < 0 && available < 0 ? Long.MAX_VALUE : available;
    }

    private int freePlace(final long id) {
        return place(id, 0);
    }

    private int placeOf(final long id) {
        return place(id, Mixing.mix(id) << 32 | size);
    }

    private int place(final long id, final long wanted) {
        final long hash = Mixing.mix(id);
        int line = line(hash);
        while (true) {
            for (int i = 0; i < LINE; i++) {
                final int place = line + (((int) hash + i) & (LINE - 1));
                if (index[place] == wanted) {
                    return place;
                }
            }
            line = next(line);
        }
    }

    private static int row(final int number) {
        return PADDING + number * ROW;
    }

    private int line(final long hash) {
        return PADDING + Mixing.place(hash, indexLines) * LINE;
    }

    private int next(final int line) {
        final int next = line + LINE;
        return next == index.length ? PADDING : next;
    }
}
