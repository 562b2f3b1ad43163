package io.suanpan.client;

import io.suanpan.client.wire.Layout;

/** Flag of an account, a transfer, a hold or a day-cut. {@code docs/reference/money-rules.md} says what each one does. */
public enum Flag {
    /** The account cannot spend more than it has, such as a wallet. */
    DEBITS_MUST_NOT_EXCEED_CREDITS(Layout.OF_ACCOUNT, 1),
    /** The account cannot receive more than it has spent. */
    CREDITS_MUST_NOT_EXCEED_DEBITS(Layout.OF_ACCOUNT, 2),
    /** The account accepts no postings. */
    CLOSED(Layout.OF_ACCOUNT, 4),
    /** The account accepts no debits. */
    DEBIT_FROZEN(Layout.OF_ACCOUNT, 5),
    /** The account accepts no credits. */
    CREDIT_FROZEN(Layout.OF_ACCOUNT, 6),
    /** The account cannot spend what it gains before a {@link Command#confirm}, such as a merchant's. */
    NEEDS_CONFIRMATION(Layout.OF_ACCOUNT, 7),
    /** The amount is reduced to what the debit account has. */
    BALANCING_DEBIT(Layout.OF_TRANSFER, 1),
    /** The amount is reduced to what the credit account owes. */
    BALANCING_CREDIT(Layout.OF_TRANSFER, 2),
    /** The hold closes its debit account as long as it is open. */
    CLOSING_DEBIT(Layout.OF_TRANSFER, 3),
    /** The hold closes its credit account as long as it is open. */
    CLOSING_CREDIT(Layout.OF_TRANSFER, 4),
    /** The date of a day-cut is meant, although it is far ahead of the node's clock. */
    FAR_AHEAD(Layout.OF_BOOK, 1);

    final int template;
    final int bit;

    Flag(final int template, final int shift) {
        this.template = template;
        this.bit = 1 << shift;
    }
}
