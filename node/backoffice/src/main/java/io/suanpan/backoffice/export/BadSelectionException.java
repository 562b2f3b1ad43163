package io.suanpan.backoffice.export;

/** Thrown when the requested account or book date is not in the journal. */
public final class BadSelectionException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BadSelectionException(final String message) {
        super(message);
    }
}
