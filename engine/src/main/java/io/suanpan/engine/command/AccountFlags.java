package io.suanpan.engine.command;

/** Bits of the {@code flags} field of accounts. */
public final class AccountFlags {
    /**
     * The account was opened in a chain. The flag is stored, because a repeated command without it is another request.
     */
    public static final int LINKED = 1;
    /** Guard: pending and posted debits together must not exceed posted credits plus the credit limit. */
    public static final int DEBITS_MUST_NOT_EXCEED_CREDITS = 1 << 1;
    /** Guard: the same for the other side, as {@link #DEBITS_MUST_NOT_EXCEED_CREDITS}. */
    public static final int CREDITS_MUST_NOT_EXCEED_DEBITS = 1 << 2;
    /** Has no effect: statements show the balances of every account. It is stored like the other flags. */
    public static final int HISTORY = 1 << 3;
    /** The account accepts no postings; holds on it can still be released. */
    public static final int CLOSED = 1 << 4;
    /** The account accepts no debits. */
    public static final int DEBIT_FROZEN = 1 << 5;
    /** The account accepts no credits. */
    public static final int CREDIT_FROZEN = 1 << 6;
    /** All that the account gains is unconfirmed, and cannot be spent before a {@link Operation#CONFIRM}. */
    public static final int NEEDS_CONFIRMATION = 1 << 7;

    private AccountFlags() {}
}
