package io.suanpan.spring;

/** Thrown when a business number has moved money with other wallets or amounts, or in another attempt. This call has moved none. */
public final class NumberReusedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    NumberReusedException(final Object call) {
        super("number: " + call + " was already made with other wallets or amounts; a new operation needs a new number");
    }

    NumberReusedException(final String field, final Object call, final String fault) {
        super(field + ": " + call + " " + fault);
    }
}
