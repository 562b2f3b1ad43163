package io.suanpan.replication.seed;

import java.io.Serial;

/** Thrown when a member cannot be created from a backup. The message is one line. */
public final class SeedException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** Creates the exception; the cause may be null. */
    public SeedException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
