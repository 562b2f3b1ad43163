package io.suanpan.backoffice.audit;

/**
 * Thrown when an audit could not be completed. This says nothing about the books. The message names the file that could
 * not be read.
 */
public final class AuditFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message one line
     * @param cause   may be null
     */
    public AuditFailedException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
