package io.suanpan.replication.client;

/** Thrown when no reliable answer came: the batch was either applied or not, unless the message says otherwise. */
@SuppressWarnings("deprecation") // programs may test for the superclass
public final class DeadlineException extends UnansweredException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param why     reason for the missing answer
     * @param wasSent whether the batch was ever sent
     * @param cause   reason why the last session ended; null = none
     */
    public DeadlineException(final String why, final boolean wasSent, final Throwable cause) {
        super(why, wasSent, cause);
    }

    /**
     * Whether the batch was ever sent.
     *
     * @return false = the batch was not applied
     */
    @Override
    public boolean wasSent() {
        return super.wasSent();
    }
}
