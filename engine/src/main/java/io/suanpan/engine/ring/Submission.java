package io.suanpan.engine.ring;

/** Result of submitting a batch. An answer follows only after {@link #ACCEPTED}. */
public enum Submission {
    /** The batch was accepted. Its handler will be called exactly once. */
    ACCEPTED,
    /** The ring is full. The batch was not applied; try again later. */
    OVERLOADED,
    /** The node is closed, or a fault stopped it. The batch was not applied. */
    STOPPED,
    /**
     * A disk is almost full, and the batch opens accounts or moves money; or the books are closed after a restore. The batch was not
     * applied. The ledger has not looked at its ids, so an earlier attempt may have been applied.
     */
    READ_ONLY,
    /** The batch is empty, or a frame is malformed. The batch was not applied. */
    MALFORMED
}
