package io.suanpan.client;

/** Thrown when an import cannot finish. No wallet is half booked: mend the cause, and repeat the import. */
public final class ImportException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param cause may be null
     */
    public ImportException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
