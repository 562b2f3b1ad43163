package io.suanpan.standalone.compose;

/** Thrown when an engine cannot be opened. The message tells the operator why. */
public final class OpeningException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message reason, for the operator
     * @param cause   null = none
     */
    public OpeningException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
