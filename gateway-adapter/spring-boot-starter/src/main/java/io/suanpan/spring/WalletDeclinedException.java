package io.suanpan.spring;

import io.suanpan.client.Reason;

/**
 * Thrown when the ledger declines a call. The number has moved no money, and no earlier request with it can still
 * arrive. A new call with the same number is judged again, for example after a top-up.
 */
public final class WalletDeclinedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Reason reason;

    WalletDeclinedException(final Object call, final Reason reason) {
        super(call + " was declined: " + reason.text());
        this.reason = reason;
    }

    /** Result code of the ledger. */
    public Reason reason() {
        return reason;
    }

    /** Whether the wallet that should give the money has too little. */
    public boolean isInsufficientFunds() {
        return reason == Reason.EXCEEDS_CREDITS;
    }
}
