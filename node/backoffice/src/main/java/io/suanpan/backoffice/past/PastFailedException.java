package io.suanpan.backoffice.past;

/** Thrown when the books of an earlier time cannot be opened. The message tells the operator why. */
public final class PastFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates it; the cause can be null. */
    public PastFailedException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
