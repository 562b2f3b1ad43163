package io.suanpan.http;

/** Thrown when a node does not do what an operator has asked for. Nothing was done. The message names the reason and the next step. */
public final class RefusedActException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. */
    public RefusedActException(final String message) {
        super(message);
    }
}
