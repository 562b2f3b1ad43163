package io.suanpan.backoffice.settle.stored;

import java.util.List;
import java.util.Locale;

/** Life of a payout once its bank file is written. docs/reference/bills.md has the table. Ledgers store the ordinals. */
public enum PayoutState {
    WRITTEN("the bank has not answered"),
    ACCEPTED("the bank has accepted it, and not paid yet"),
    REJECTED("the bank has rejected it; its statements must confirm that"),
    GIVEN_BACK("the bank has rejected it; the merchant's next payday pays it again"),
    PAID("the bank says that it is paid"),
    DEBITED("the bank's statement has its debit"),
    RETURNING("the bank says that it has come back; no statement has the credit yet"),
    RETURNED("it has come back; the merchant's next payday pays it again"),
    UNCLEAR("the bank's answers leave open whether it is paid"),
    MISMATCHED("the bank's statements have it twice, or with another amount");

    public final String meaning;

    PayoutState(final String meaning) {
        this.meaning = meaning;
    }

    /** State after evidence of a kind that the payout has not had. Only a credit in a statement frees money here. */
    PayoutState after(final Evidence evidence) {
        if (this == MISMATCHED || evidence == Evidence.ODD_LINE) {
            return MISMATCHED;
        }
        return switch (evidence) {
            case ACCEPTED -> this == WRITTEN ? ACCEPTED : to(UNCLEAR, REJECTED, GIVEN_BACK);
            case PAID -> to(PAID, WRITTEN, ACCEPTED, REJECTED, GIVEN_BACK, UNCLEAR);
            case REJECTED -> this == WRITTEN ? REJECTED : to(UNCLEAR, ACCEPTED, PAID);
            case DOUBTFUL -> to(UNCLEAR, WRITTEN, ACCEPTED, REJECTED);
            case RETURNED, ODD_RETURN -> to(RETURNING, WRITTEN, ACCEPTED, PAID, DEBITED, UNCLEAR);
            case DEBIT -> to(DEBITED, WRITTEN, ACCEPTED, REJECTED, GIVEN_BACK, PAID, UNCLEAR);
            case CREDIT -> RETURNED;
            case ODD_LINE, PENDING, BAD_ACCOUNT, OTHER_MONEY, UNMATCHED_PAYEE -> this;
        };
    }

    /** Returns true if the books must show the money as gone to the bank. */
    public boolean takesMoney() {
        return this == PAID || this == DEBITED || this == RETURNING;
    }

    /** Returns true if the merchant's account must have the money again. */
    public boolean freesMoney() {
        return this == GIVEN_BACK || this == RETURNED;
    }

    boolean needsPerson() {
        return this == UNCLEAR || this == MISMATCHED;
    }

    /** Returns true if the payout is on its usual way. */
    public boolean isPlain() {
        return this == WRITTEN || this == ACCEPTED || this == PAID || this == DEBITED;
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private PayoutState to(final PayoutState next, final PayoutState... from) {
        return List.of(from).contains(this) ? next : this;
    }
}
