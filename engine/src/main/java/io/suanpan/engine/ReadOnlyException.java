package io.suanpan.engine;

/**
 * Thrown when a node refuses payments, because its disk is almost full, or its books are closed after a restore. The batch was not
 * applied; try again later.
 */
public final class ReadOnlyException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. */
    public ReadOnlyException() {
        super("read_only: the disk is almost full; nothing was applied. Free some space");
    }

    ReadOnlyException(final String reason) {
        super("read_only: nothing was applied, because " + reason);
    }
}
