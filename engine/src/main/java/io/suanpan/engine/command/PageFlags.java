package io.suanpan.engine.command;

/** Bits of the {@code flags} field of {@code account_transfers} and {@code account_balances}. */
public final class PageFlags {
    /** The read is part of a chain. It never breaks the chain. */
    public static final int LINKED = 1;
    /** The newest row comes first. */
    public static final int REVERSED = 1 << 1;
    /** The page includes debits of the account. Without this flag and {@link #CREDITS}, the page is empty. */
    public static final int DEBITS = 1 << 2;
    /** The page includes credits of the account. */
    public static final int CREDITS = 1 << 3;
    /** Only of {@code day_cut}: its date is meant, however far it is ahead of the node's clock. */
    public static final int FAR_AHEAD = 1 << 1;

    private PageFlags() {}
}
