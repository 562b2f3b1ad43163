package io.suanpan.backoffice.settle.stored;

import io.suanpan.input.bill.Worded;

/** Effect of a reported status on the books. */
public enum Effect implements Worded {
    /** The payout was captured. */
    PAID,
    /** The money went back to the merchant. */
    GIVEN_BACK,
    /** The bank has not decided. */
    PENDING,
    /** The bank's statements must confirm the rejection or return. */
    UNCONFIRMED,
    /** The books already had it. */
    REPEATED,
    /** The payout belongs to a plan with another control account. */
    OF_OTHER_PLANS
}
