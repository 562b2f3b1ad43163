package io.suanpan.replication.upkeep;

import io.suanpan.engine.api.Internal;

/** Thrown when the other members have purged a part of the log that this member lacks. No member can send it now. */
public final class OutOfReachException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String reason;

    private OutOfReachException(final int memberId, final String reason) {
        super("member " + memberId + " cannot join: " + reason);
        this.reason = reason;
    }

    /** Part of the log that the member lacks. */
    @Internal
    public String reason() {
        return reason;
    }

    /** The others' logs begin after the end of this member's log. */
    static OutOfReachException behind(final int memberId, final long end, final long start) {
        return new OutOfReachException(memberId,
            "its log ends at position " + end + ", and the other members have purged theirs up to " + start);
    }

    /** The others have sent the rest of their log, but this member has no state to continue from. */
    static OutOfReachException baseless(final int memberId, final long start) {
        return new OutOfReachException(memberId,
            "its log begins at position " + start + ", like that of the other members, and it has no snapshot from there on");
    }
}
