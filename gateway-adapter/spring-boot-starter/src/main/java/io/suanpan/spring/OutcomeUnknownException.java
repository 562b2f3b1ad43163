package io.suanpan.spring;

/**
 * Thrown when the ledger has not answered in time. <strong>The money may have moved.</strong> Keep the order open, and
 * repeat the call with the same number.
 *
 * <p>Inside a database transaction, the call that throws this moves no money, even if the transaction commits.
 */
public final class OutcomeUnknownException extends RuntimeException {
    private static final long serialVersionUID = 1;

    OutcomeUnknownException(final String why, final Throwable cause) {
        super(LedgerCheck.cure(why).map(cure -> "the ledger refuses this application: " + why + ". " + cure + ", and repeat the same call")
            .orElse("the outcome is unknown; repeat the same call later: " + why), cause);
    }
}
