package io.suanpan.engine.ledger;

import io.suanpan.engine.command.Balances;
import io.suanpan.engine.keys.Bound;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.GroupTable;

/**
 * Iterator over the accounts of a ledger, in order of opening. It reads the ledger's own rows, so use it only on the
 * ledger's thread and between commands. Allocates only itself and the results of {@link #balances}.
 */
public final class AccountWalk {
    private final AccountTable accounts;
    private final GroupTable groups;
    private int row;

    /**
     * Creates a walk, before the first account.
     *
     * @param ledger ledger with the accounts
     */
    public AccountWalk(final Ledger ledger) {
        accounts = ledger.books.accounts;
        groups = ledger.books.groups;
        rewind();
    }

    /** Starts again before the first account. */
    public void rewind() {
        row = AccountTable.rowOf(0);
    }

    /** Moves to the next account; false = there is no further account. */
    public boolean next() {
        row = AccountTable.rowOf(ordinal() + 1);
        return ordinal() <= accounts.size();
    }

    /**
     * Moves to the account with an id.
     *
     * @param id id of the account
     * @return false = there is no such account; the walk then has no current account
     */
    public boolean find(final long id) {
        final int found = accounts.find(id);
        row = found == AccountTable.NONE ? AccountTable.rowOf(0) : found;
        return found != AccountTable.NONE;
    }

    /** Moves as {@link #find} does, and returns whether the account is inside bounds. One that does not exist is inside if its id is. */
    public boolean isInside(final long id, final Bounds bounds) {
        return find(id) ? bounds.allowsAccount(id, ledger(), code()) : bounds.allows(Bound.ACCOUNTS, id);
    }

    /** Rank of opening, from 1. */
    public int ordinal() {
        return AccountTable.ordinal(row);
    }

    /** Account id: 1 to 2^63-1. */
    public long id() {
        return accounts.rows[row + AccountTable.ID];
    }

    /** Currency or asset, unsigned. */
    public int ledger() {
        return groups.ledger(accounts.group(row));
    }

    /** Place in the chart of accounts: 1 to 65535. */
    public int code() {
        return groups.code(accounts.group(row));
    }

    /** Flags: {@link io.suanpan.engine.command.AccountFlags}. */
    public int flags() {
        return accounts.flags(row);
    }

    /** Number of postings that have touched the account. */
    public long version() {
        return accounts.rows[row + AccountTable.VERSION];
    }

    /** Held on the debit side, in minor units. */
    public long debitsPending() {
        return accounts.rows[row + AccountTable.DEBITS_PENDING];
    }

    /** Posted on the debit side, in minor units. */
    public long debitsPosted() {
        return accounts.rows[row + AccountTable.DEBITS_POSTED];
    }

    /** Held on the credit side, in minor units. */
    public long creditsPending() {
        return accounts.rows[row + AccountTable.CREDITS_PENDING];
    }

    /** Posted on the credit side, in minor units. */
    public long creditsPosted() {
        return accounts.rows[row + AccountTable.CREDITS_POSTED];
    }

    /** Gained and not yet confirmed, in minor units. */
    public long unconfirmed() {
        return accounts.unconfirmed(row);
    }

    /** See {@link AccountTable#available}. */
    public long available() {
        return accounts.available(row);
    }

    /** Credit limit, in minor units. */
    public long creditLimit() {
        return accounts.creditLimit(row);
    }

    /** Low half of the opaque 128 bits. */
    public long userData128Lo() {
        return detail(AccountTable.USER_DATA_128_LO);
    }

    /** High half of the opaque 128 bits. */
    public long userData128Hi() {
        return detail(AccountTable.USER_DATA_128_HI);
    }

    /** The opaque 64 bits. */
    public long userData64() {
        return detail(AccountTable.USER_DATA_64);
    }

    /** The opaque 32 bits. */
    public int userData32() {
        return (int) detail(AccountTable.USER_DATA_32_CLOSING);
    }

    /** Time of the account's opening: nanoseconds since 1970. */
    public long timestamp() {
        return detail(AccountTable.TIMESTAMP);
    }

    /** Sequence of the command that opened it, from 1. */
    public long sequence() {
        return detail(AccountTable.SEQUENCE);
    }

    /** Copies the id, the version and the balances. */
    public Balances balances() {
        return new Balances(id(), version(), debitsPending(), debitsPosted(), creditsPending(), creditsPosted(), unconfirmed());
    }

    private long detail(final int word) {
        return accounts.details[row + word];
    }
}
