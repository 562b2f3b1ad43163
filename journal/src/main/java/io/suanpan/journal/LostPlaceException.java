package io.suanpan.journal;

/** Thrown when a journal does not continue the commands that a {@link JournalTail} has read. */
public final class LostPlaceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isGap;

    LostPlaceException(final String message, final boolean isGap) {
        super(message);
        this.isGap = isGap;
    }

    /** True = the next commands were deleted; false = the journal has other commands before them. */
    public boolean isGap() {
        return isGap;
    }
}
