package io.suanpan.backoffice.past;

/** Thrown when a command would change books that are read-only. */
public final class ReadOnlyException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ReadOnlyException(final String message) {
        super(message);
    }
}
