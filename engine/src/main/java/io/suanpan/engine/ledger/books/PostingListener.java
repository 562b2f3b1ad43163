package io.suanpan.engine.ledger.books;

/**
 * Receiver of every posting that a ledger keeps, in order, for replays that export or audit. The postings of a chain
 * are reported when the chain has succeeded; postings that were undone are never reported.
 */
@FunctionalInterface
public interface PostingListener {
    /**
     * One posting.
     *
     * @param posting posting, and the balances after it
     */
    void onPosting(Posting posting);

    /** Asked before each entry; false = it gets none of its postings, and the ledger runs at full speed. */
    default boolean isListening() {
        return true;
    }
}
