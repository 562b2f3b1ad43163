package io.suanpan.replication.client;

/** Thrown when no reliable answer came: the batch was either applied or not, unless the message says otherwise. */
public final class DeadlineException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean wasSent;

    /**
     * Creates the exception.
     *
     * @param why     reason for the missing answer
     * @param wasSent whether the batch was ever sent
     * @param cause   reason why the last session ended; null = none
     */
    public DeadlineException(final String why, final boolean wasSent, final Throwable cause) {
        super(why + (wasSent ? "; send it again with the same ids" : "; it was never sent"), cause);
        this.wasSent = wasSent;
    }

    /**
     * Whether the batch was ever sent.
     *
     * @return false = the batch was not applied
     */
    public boolean wasSent() {
        return wasSent;
    }
}
