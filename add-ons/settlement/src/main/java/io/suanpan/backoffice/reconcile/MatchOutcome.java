package io.suanpan.backoffice.reconcile;

import io.suanpan.input.bill.Worded;

/** Result of comparing one of our movements with one of the channel's. */
public enum MatchOutcome implements Worded {
    /** Both have it, with the same amount and status. */
    EQUAL,
    /** Both have it with the same status; the amounts differ. */
    AMOUNT_DIFFERS,
    /** Both have it, but only one of them moved money. */
    STATUS_DIFFERS,
    /** The bill does not have it. */
    ONLY_OURS,
    /** The journal does not have it. */
    ONLY_THEIRS
}
