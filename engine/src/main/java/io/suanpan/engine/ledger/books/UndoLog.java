package io.suanpan.engine.ledger.books;

import io.suanpan.engine.state.StateCapture;
import io.suanpan.engine.state.StateTable;
import java.util.Arrays;

/**
 * Old values of everything that changed. A stack while a chain is open, so that a broken chain can be undone; images
 * while a capture runs. Every class that changes state notes the old value here; only {@link Books} restores it.
 *
 * <p>Ordinary chains fit into the initial size. A chain of thousands of commands may grow the log: this is the only
 * place where the ledger may allocate.
 */
public final class UndoLog {
    // Kinds of notes, and what each notes beside the number that it is about.

    /** An account's row before the change. */
    public static final int ACCOUNT_ROW = 1;
    /** The account that was opened last. */
    public static final int ACCOUNT_ADDED = 2;
    /** A record's row before the change. */
    public static final int RECORD_ROW = 3;
    /** The place in the id index, with the word that stood there. */
    public static final int INDEX_WORD = 4;
    /** The group that was added last. */
    public static final int GROUP_ADDED = 5;
    /** A hold's slot, with its row before the change. */
    public static final int HOLD_ROW = 6;
    /** The slot that a hold took. */
    public static final int HOLD_TAKEN = 7;
    /** The slot that a hold gave back. */
    public static final int HOLD_FREED = 8;
    /** The slot of a hold that was queued to expire. */
    public static final int EXPIRY_ADDED = 9;
    /** The slot of a hold that left the queue. */
    public static final int EXPIRY_REMOVED = 10;
    /** The index of a word in the accounts' details, with what stood there. */
    public static final int DETAIL_WORD = 11;
    /** The row of an account, with its credit limit before the change. */
    public static final int LIMIT = 15;
    /** A slot of velocity limits, with its row before the change. */
    public static final int VELOCITY_ROW = 12;
    /** The slot that velocity limits took. */
    public static final int VELOCITY_TAKEN = 13;
    /** The slot that velocity limits gave back. */
    public static final int VELOCITY_FREED = 14;
    /** The place of a closing, with what stood there before. */
    public static final int CLOSING_ROW = 20;
    /** A group that was touched, with its days and its number of closings before. */
    public static final int GROUP_DAYS = 21;
    /** The place of a group's closing, with what stood there before. */
    public static final int GROUP_CLOSING = 22;
    /** The book date before a cut, with what stood in the cut's place. */
    public static final int CUT = 24;
    /** A new record, with the balances that stood in its place before. */
    public static final int RECORD_BALANCES = 25;
    /** The version of a fee rule that was added last. */
    public static final int RULE_ADDED = 26;
    /** A name or owner before the change, with its key. */
    public static final int NAME = 40;
    /** The notes of a night before the change, with their place. */
    public static final int NIGHT = 41;
    /** Unconfirmed balance of an account before the change, with its place. */
    static final int UNCONFIRMED = 42;
    /** Unconfirmed balances that stood in the place of a new record, with that place. */
    static final int RECORD_UNCONFIRMED = 43;

    /** Most units of work inside each other: a dry run, a chain in it, the legs of one of its commands, and two of a migration. */
    static final int MOST_OPEN = 5;

    private static final int INITIAL_WORDS = 1 << 16;

    private long[] words = new long[INITIAL_WORDS];
    private int size;
    private final int[] sizeAtBegin = new int[MOST_OPEN];
    private int open;
    private boolean inChain;
    private StateCapture capture;
    /** Either of both. */
    private boolean wanted;

    /** Returns true while changes can still be undone. */
    boolean isOpen() {
        return inChain;
    }

    /** Whether changes must be recorded. */
    public boolean isWanted() {
        return wanted;
    }

    /** Opens a unit of work, which may be inside another. Returns its depth, from 0. */
    public int begin() {
        inChain = true;
        wanted = true;
        sizeAtBegin[open] = size;
        return open++;
    }

    /** Closes the innermost unit of work. The one around it can still undo its changes. Returns its depth. */
    public int end() {
        if (--open == 0) {
            inChain = false;
            wanted = capture != null;
            size = 0;
        }
        return open;
    }

    /** From here on a capture gets its images; null = no more. No chain may be open. */
    public void capture(final StateCapture value) {
        capture = value;
        wanted = value != null;
    }

    /** Ends a capture whose tables are replaced. */
    void loseCapture() {
        if (capture != null) {
            capture.lose();
            capture = null;
            wanted = inChain;
        }
    }

    /**
     * Keeps the old value only for a capture: no chain must undo this change, or it is undone together with another.
     */
    public void keep(final StateTable table, final int at, final int count) {
        if (capture != null) {
            capture.keep(table, at, count);
        }
    }

    /** Whether the innermost unit of work has no notes. */
    public boolean isEmpty() {
        return size == sizeAtBegin[open - 1];
    }

    /** Records a change that needs only the number of a record. */
    public void push(final int kind, final int record) {
        if (inChain) {
            reserve(1);
            words[size++] = (long) kind << 32 | record;
        }
    }

    /** Records a change of a record, with the old values of {@code count} words. */
    public void push(final int kind, final int record, final StateTable table, final int at, final int count) {
        keep(table, at, count);
        if (inChain) {
            reserve(count + 1);
            table.copy(at, words, size, count);
            size += count;
            words[size++] = (long) kind << 32 | record;
        }
    }

    /** Records a change by words that stand in no table. The caller keeps what a capture needs. */
    void pushWords(final int kind, final long[] before) {
        if (inChain) {
            reserve(before.length + 1);
            System.arraycopy(before, 0, words, size, before.length);
            size += before.length;
            words[size++] = (long) kind << 32;
        }
    }

    /** Records a change of one word of a table, by its index. */
    public void pushWord(final int kind, final int at, final StateTable table) {
        keep(table, at, 1);
        if (inChain) {
            reserve(2);
            table.copy(at, words, size++, 1);
            words[size++] = (long) kind << 32 | at;
        }
    }

    /**
     * Removes the newest note: its kind in the upper half and the record in the lower half; the next call returns its
     * value.
     */
    public long pop() {
        return words[--size];
    }

    /** Copies the words of the note that was popped last. */
    public void popInto(final long[] target, final int at, final int count) {
        size -= count;
        System.arraycopy(words, size, target, at, count);
    }

    private void reserve(final int more) {
        if (size + more > words.length) {
            words = Arrays.copyOf(words, words.length * 2);
        }
    }
}
