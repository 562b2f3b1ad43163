package io.suanpan.engine.ledger;

/**
 * Thrown when the ledger differs from the one that created the commands. One of the two has been wrong since this
 * checkpoint, or since before it. The process must stop and keep its files.
 */
public final class DivergenceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final long sequence;

    private DivergenceException(final long sequence, final String difference) {
        super(difference + ". One of the two is wrong, so this node stops; keep its files and compare them" + LedgerReplay.ADVICE);
        this.sequence = sequence;
    }

    /** Another digest at a checkpoint that both have. */
    static DivergenceException digests(final long sequence, final long own, final long named) {
        return new DivergenceException(sequence, "digest at the checkpoint of sequence " + sequence + ": this ledger has "
            + Long.toHexString(own) + ", the log has " + Long.toHexString(named));
    }

    /** A checkpoint that this ledger does not have: it has counted other commands than the sender. */
    static DivergenceException unknown(final long sequence, final long last) {
        return new DivergenceException(sequence, "the log has a checkpoint at sequence " + sequence
            + ", but this ledger has none there; its last one is at sequence " + last);
    }

    /**
     * Checkpoint at which the states differ. The difference began after the previous checkpoint.
     *
     * @return sequence of the checkpoint
     */
    public long sequence() {
        return sequence;
    }
}
