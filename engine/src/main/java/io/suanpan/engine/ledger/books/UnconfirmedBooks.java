package io.suanpan.engine.ledger.books;

import io.suanpan.engine.state.StateScalars;
import io.suanpan.engine.state.StateTables;
import java.util.Arrays;

/**
 * Part of the {@link Books} that keeps the unconfirmed balances: that of each account, and those after each record. All that an account
 * with the flag {@linkplain Gains gains} is unconfirmed. The books add each change to the digest.
 *
 * <p>Until an account has had the flag, both tables are zeros. Nothing touches them, and they are not in a snapshot.
 */
public final class UnconfirmedBooks {
    private static final String IN_USE = "unconfirmed";
    private static final int WORDS = RecordTable.UNCONFIRMED;

    private final AccountTable accounts;
    private final RecordTable records;
    private final UndoLog undo;
    private final Gains gains = new Gains();
    // Old words for the undo, and behind them their index.
    private final long[] accountBefore = new long[2];
    private final long[] recordBefore = new long[WORDS + 1];

    private boolean isUsed;
    /** Whether the newest capture has the tables. */
    private boolean isCaptured;
    // Changes by the posting whose record comes next.
    private long debitChange;
    private long creditChange;

    UnconfirmedBooks(final AccountTable accounts, final RecordTable records, final UndoLog undo) {
        this.accounts = accounts;
        this.records = records;
        this.undo = undo;
    }

    /** Returns true if an account has had the flag, even in a command that was undone. */
    public boolean isUsed() {
        return isUsed;
    }

    /** Begins or ends a chain, whose commands share their gains. */
    public void chain(final boolean isOpen) {
        gains.chain(isOpen);
    }

    /** Turns to the next command. */
    public void onCommand() {
        gains.onCommand();
    }

    /** Part of an account's unconfirmed balance that the current command and its chain have brought. A posted debit may take it. */
    public long brought(final int row) {
        return gains.of(row);
    }

    public void addTo(final StateTables tables) {
        if (isUsed) {
            tables.add(accounts.unconfirmedState);
            tables.add(records.unconfirmedState);
        }
    }

    /** Stores whether the tables are in use, when a capture begins. */
    public void note(final StateScalars scalars) {
        isCaptured = isUsed;
        if (isUsed) {
            scalars.put(IN_USE, 1);
        }
    }

    /** Gives empty books the tables of a state. */
    public void size(final StateScalars scalars) {
        isUsed = scalars.getOrZero(IN_USE) != 0;
    }

    /** Notes the flags that an account has got. */
    void onFlags(final int row) {
        isUsed |= accounts.needsConfirmation(row);
    }

    /** Counts a credit, or a debit as a negative amount. Returns the change of the unconfirmed balance. */
    long count(final int row, final long amount) {
        return accounts.needsConfirmation(row) && amount != 0 ? gains.add(row, amount) : 0;
    }

    /** Changes the balance of the account on one side of a posting. */
    void add(final int row, final int side, final long change) {
        final int place = AccountTable.place(row);
        if (undo.isWanted()) {
            if (isCaptured) {
                undo.keep(accounts.unconfirmedState, place, 1);
            }
            accountBefore[0] = accounts.unconfirmed[place];
            accountBefore[1] = place;
            undo.pushWords(UndoLog.UNCONFIRMED, accountBefore);
        }
        accounts.unconfirmed[place] += change;
        if (side == Postings.DEBIT) {
            debitChange = change;
        } else {
            creditChange = change;
        }
    }

    /** Frees the place of a new record. */
    void clear(final int record) {
        if (!isUsed) {
            return;
        }
        final int at = records.unconfirmedAt(record);
        if (undo.isWanted()) {
            if (isCaptured) {
                undo.keep(records.unconfirmedState, at, WORDS);
            }
            System.arraycopy(records.unconfirmed, at, recordBefore, 0, WORDS);
            recordBefore[WORDS] = at;
            undo.pushWords(UndoLog.RECORD_UNCONFIRMED, recordBefore);
        }
        Arrays.fill(records.unconfirmed, at, at + WORDS, 0);
    }

    /** Writes the balances after the last posting, and its changes, beside its record. */
    void fill(final int record, final int debit, final int credit) {
        if (isUsed) {
            final int at = records.unconfirmedAt(record);
            records.unconfirmed[at] = accounts.unconfirmed(debit);
            records.unconfirmed[at + 1] = debitChange;
            records.unconfirmed[at + 2] = accounts.unconfirmed(credit);
            records.unconfirmed[at + 3] = creditChange;
            debitChange = 0;
            creditChange = 0;
        }
    }

    void takeBackAccount() {
        undo.popInto(accountBefore, 0, accountBefore.length);
        accounts.unconfirmed[(int) accountBefore[1]] = accountBefore[0];
    }

    void takeBackRecord() {
        undo.popInto(recordBefore, 0, recordBefore.length);
        System.arraycopy(recordBefore, 0, records.unconfirmed, (int) recordBefore[WORDS], WORDS);
    }
}
