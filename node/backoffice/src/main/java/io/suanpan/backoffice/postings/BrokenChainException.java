package io.suanpan.backoffice.postings;

/**
 * Thrown when the balances after a posting do not follow from those before it. The message names the sequence and both
 * balances.
 */
public final class BrokenChainException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BrokenChainException(final String message) {
        super(message);
    }
}
