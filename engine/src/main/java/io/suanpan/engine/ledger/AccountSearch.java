package io.suanpan.engine.ledger;

import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.Postings;

/**
 * Search for accounts whose balance is not zero: posted debits and credits differ, or something is pending. The age of an
 * account is the ordinal of its last posting, and its rank is its own ordinal.
 */
public final class AccountSearch extends TableSearch {
    /** Index of the account's id in a row; behind it are the four balances and the version, as in {@link AccountTable}. */
    public static final int ID = 2;
    /** Index of the ledger (bits 0 to 31) and the code (32 to 47) in a row. */
    public static final int TERMS = 8;
    /** Index of the time of the last posting in a row; 0 = it has left the memory. */
    public static final int TIMESTAMP = 9;
    /** Index of the last debit in a row, and behind it the last credit: see {@link Postings#last}. */
    public static final int LAST = 10;

    /** Index of the available balance in a row, see {@link AccountTable#available}. */
    public static final int AVAILABLE = 12;
    /** Index of the unconfirmed balance in a row. */
    public static final int UNCONFIRMED = 13;

    private static final int COPIED = AccountTable.VERSION - AccountTable.ID + 1;

    private final int ledger;
    private final int code;
    private final Bounds bounds;
    private final Side side;

    /** Accounts that a search finds. */
    public enum Side {
        /** Their balance is not zero. */
        ANY,
        /** Their posted debits exceed their credits. */
        DEBIT,
        /** They have unconfirmed money, whatever their balance is. */
        UNCONFIRMED
    }

    /**
     * Creates a search.
     *
     * @param ledger ledger of the accounts; 0 = any
     * @param code   code of the accounts; 0 = any
     * @param bounds the accounts are inside them
     */
    public AccountSearch(final int ledger, final int code, final Bounds bounds, final Side side) {
        this.side = side;
        this.bounds = bounds;
        this.ledger = ledger;
        this.code = code;
    }

    @Override
    int places(final Books books) {
        return books.accounts.size();
    }

    @Override
    boolean mayBelong(final Books books, final int index) {
        final int row = AccountTable.rowOf(index + 1);
        final int group = books.accounts.group(row);
        return (code == 0 || books.groups.code(group) == code) && (ledger == 0 || books.groups.ledger(group) == ledger)
            && isOnSide(books.accounts, row) && books.isInside(row, bounds) && books.postings.mayEndBetween(row, from, to);
    }

    private boolean isOnSide(final AccountTable accounts, final int row) {
        final long[] rows = accounts.rows;
        return switch (side) {
            case ANY -> rows[row + AccountTable.DEBITS_POSTED] != rows[row + AccountTable.CREDITS_POSTED]
                || (rows[row + AccountTable.DEBITS_PENDING] | rows[row + AccountTable.CREDITS_PENDING]) != 0;
            case DEBIT -> rows[row + AccountTable.DEBITS_POSTED] > rows[row + AccountTable.CREDITS_POSTED];
            case UNCONFIRMED -> accounts.unconfirmed(row) != 0;
        };
    }

    @Override
    boolean read(final Books books, final int index, final long[] target, final int at) {
        final int row = AccountTable.rowOf(index + 1);
        final long debit = books.postings.last(row, Postings.DEBIT);
        final long credit = books.postings.last(row, Postings.CREDIT);
        target[at + AGE] = Math.max(likely(debit), likely(credit));
        target[at + RANK] = AccountTable.ordinal(row);
        System.arraycopy(books.accounts.rows, row + AccountTable.ID, target, at + ID, COPIED);
        target[at + TERMS] = books.groups.terms(books.accounts.group(row));
        target[at + TIMESTAMP] = books.postings.timestamp(target[at + AGE]);
        target[at + LAST + Postings.DEBIT] = debit;
        target[at + LAST + Postings.CREDIT] = credit;
        target[at + AVAILABLE] = books.accounts.available(row);
        target[at + UNCONFIRMED] = books.accounts.unconfirmed(row);
        return true;
    }

    private static long likely(final long ordinal) {
        return ordinal >= Postings.UNLIKELY ? 0 : ordinal;
    }
}
