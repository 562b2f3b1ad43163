package io.suanpan.replication.client;

import io.suanpan.engine.host.Resend;
import io.suanpan.replication.wire.MessageRefusal;
import java.util.Locale;

/** Thrown when the cluster refused a whole message. This sending of it applied nothing. */
public final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final MessageRefusal refusal;
    private final boolean wasResent;

    /**
     * Creates the exception.
     *
     * @param refusal   reason of the cluster
     * @param wasResent whether the message was sent before, so that an earlier sending may have been applied
     */
    public RefusedException(final MessageRefusal refusal, final boolean wasResent) {
        super("refused: " + refusal.name().toLowerCase(Locale.ROOT)
            + (refusal == MessageRefusal.CLOSED ? ", because " + Resend.CLOSED : "")
            + (wasResent ? "; an earlier sending may have been applied" : "; nothing was applied"));
        this.refusal = refusal;
        this.wasResent = wasResent;
    }

    /**
     * Reason of the cluster.
     *
     * @return the reason
     */
    public MessageRefusal refusal() {
        return refusal;
    }

    /**
     * Whether an earlier sending of the same message may have been applied.
     *
     * @return false = the batch was not applied
     */
    public boolean wasResent() {
        return wasResent;
    }
}
