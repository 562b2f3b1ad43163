package io.suanpan.backoffice.settle.stored;

import java.util.regex.Pattern;

/** Kind of information about a payout. Ledgers store the ordinals of the constants. */
public enum Evidence {
    /** An answer says that the bank will pay. */
    ACCEPTED,
    PAID,
    REJECTED,
    /** An answer cannot be taken as it is: it rejects a second copy, or has another amount. */
    DOUBTFUL,
    /** An answer says that the merchant's bank has sent the money back. */
    RETURNED,
    /** A statement has a debit of the payout's amount. */
    DEBIT,
    /** A statement has a credit of that amount, or of less because of a fee. */
    CREDIT,
    /** A statement has a second debit or credit, or one whose amount does not fit. */
    ODD_LINE,
    /** An answer says nothing yet. */
    PENDING,
    /** An answer says that the money has come back, but has another amount. */
    ODD_RETURN,
    /** The merchant's bank account is closed or wrong. This comes with a rejection or a return. */
    BAD_ACCOUNT,
    /** An operator says that no transfer by hand was its return. */
    OTHER_MONEY,
    /** The bank's check of the payee has not found the name on the account. It says nothing about the money, and no note has it. */
    UNMATCHED_PAYEE;

    private static final Pattern DUPLICATE = Pattern.compile("\\b(AM05|DU0[1-5])\\b|dupl|doppel|重复", Pattern.CASE_INSENSITIVE);

    /** The evidence, given the bank's reason. A known word only calls an operator sooner: no rejection frees money by itself. */
    public Evidence because(final String reason) {
        return this == REJECTED && DUPLICATE.matcher(reason).find() ? DOUBTFUL : this;
    }

    public boolean isFinal() {
        return this != ACCEPTED && this != PENDING && this != UNMATCHED_PAYEE;
    }

    public boolean isOfStatement() {
        return this == DEBIT || this == CREDIT;
    }

    int bit() {
        return 1 << ordinal();
    }
}
