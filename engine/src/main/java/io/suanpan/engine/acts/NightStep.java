package io.suanpan.engine.acts;

import java.util.Locale;

/** Step of the end-of-day run, and the meaning of the count in its {@link NightNote}. The ledger stores the ordinals. */
public enum NightStep {
    /** The bills are compared. Counts those that are not. */
    RECONCILED,
    /** The merchants' payouts are reserved. Counts them. */
    SETTLED,
    /** The bank has answered each payout. Counts the payouts. */
    PAID_OUT,
    /** The bank holds what the customers own. Counts the ledgers without that proof. */
    PROVED,
    /** The differences that began on this date are cleared. Counts the open ones. */
    DIFFERENCES,
    /** The payments that were carried over from this date have arrived. Counts the others. */
    CARRIED;

    /** Name in JSON and in metrics. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
