package io.suanpan.backoffice.export;

/** Thrown when an export could not be completed, because the journal is damaged or its postings do not add up. */
public final class ExportFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ExportFailedException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
