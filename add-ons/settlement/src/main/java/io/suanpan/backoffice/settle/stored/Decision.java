package io.suanpan.backoffice.settle.stored;

import io.suanpan.input.bill.Worded;

/** Decision of an operator on a payout, after asking the bank. */
public enum Decision implements Worded {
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
}
