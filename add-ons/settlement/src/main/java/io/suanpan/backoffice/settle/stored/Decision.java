package io.suanpan.backoffice.settle.stored;

import java.util.Locale;

/** Decision of an operator on a payout, after asking the bank. */
public enum Decision {
    /** The merchant has the money. */
    PAID(Evidence.PAID, PayoutState.PAID),
    /** The bank has not paid it, and never will. */
    REJECTED(Evidence.REJECTED, PayoutState.GIVEN_BACK),
    /** The bank has paid it, and the money has come back. */
    RETURNED(Evidence.RETURNED, PayoutState.RETURNED);

    final Evidence evidence;
    final PayoutState state;

    Decision(final Evidence evidence, final PayoutState state) {
        this.evidence = evidence;
        this.state = state;
    }

    /** The word of the command line. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
