package io.suanpan.replication.client;

/**
 * Thrown when no reliable answer came. The client always throws the subclass.
 *
 * @deprecated use {@link DeadlineException}
 */
@Deprecated
public class UnansweredException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean wasSent;

    /** See {@link DeadlineException#DeadlineException}. */
    public UnansweredException(final String why, final boolean wasSent, final Throwable cause) {
        super(why + (wasSent ? "; send it again with the same ids" : "; it was never sent"), cause);
        this.wasSent = wasSent;
    }

    /** See {@link DeadlineException#wasSent}. */
    public boolean wasSent() {
        return wasSent;
    }
}
