package io.suanpan.backoffice.audit;

import io.suanpan.engine.ledger.books.Posting;

/**
 * Posting that an audit names as the cause of a difference.
 *
 * @param sequence  sequence of its command
 * @param id        id of the transfer, or of the expired hold
 * @param kind      {@code transfer} to {@code reverse}, or {@code expiry}
 * @param amount    minor units
 * @param timestamp nanoseconds since 1970
 * @param version   version of the account after it; 0 = no account
 * @param exact     true = the account differs since this posting; false = this is only the last posting before the
 *                  difference
 * @param how       reason for naming this posting
 */
public record NamedPosting(
    long sequence, String id, String kind, long amount, long timestamp, long version, boolean exact, String how) {

    static NamedPosting of(final Posting posting, final long version, final boolean exact, final String how) {
        return new NamedPosting(posting.sequence(), (posting.expired() ? posting.reference() : posting.id()).toString(),
            posting.expired() ? "expiry" : posting.kind().text(), posting.amount(), posting.timestamp(), version, exact, how);
    }
}
