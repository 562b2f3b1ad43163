package io.suanpan.snapshot.format;

/** Thrown when a snapshot cannot be used. The message names the snapshot, the place in it and the reason. */
public final class SnapshotException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean damaged;

    private SnapshotException(final String message, final boolean damaged, final Throwable cause) {
        super(message, cause);
        this.damaged = damaged;
    }

    /**
     * Creates the exception for damaged bytes.
     *
     * @param source name of the file, or of another source
     * @param offset position of the first damaged byte
     * @param reason short description of the damage
     * @return the exception
     */
    public static SnapshotException damaged(final String source, final long offset, final String reason) {
        return new SnapshotException("snapshot damaged: " + reason + " (" + source + ", offset " + offset + ')', true, null);
    }

    /**
     * Creates the exception for a state that no ledger can have had.
     *
     * @param source name of the file, or of another source
     * @param cause  description of the contradiction
     * @return the exception
     */
    public static SnapshotException damaged(final String source, final Exception cause) {
        return new SnapshotException("snapshot damaged: " + cause.getMessage() + " (" + source + ')', true, cause);
    }

    /**
     * The snapshot is undamaged, but not for this build or this ledger.
     *
     * @param source name of the file or other source
     * @param reason description of the difference
     */
    public static SnapshotException unfit(final String source, final String reason) {
        return unfit(source, reason, null);
    }

    /** The same with a cause, such as a failed read. */
    public static SnapshotException unfit(final String source, final String reason, final Throwable cause) {
        return new SnapshotException("snapshot not usable: " + reason + " (" + source + ')', false, cause);
    }

    /** Whether no build and no configuration can use the snapshot. */
    public boolean isDamaged() {
        return damaged;
    }
}
