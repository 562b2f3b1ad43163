package io.suanpan.backoffice.postings;

import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.ledger.books.Posting;

/**
 * Posting, with all that follows from the postings before it.
 *
 * @param reference order number: that of the command, or else that of its hold; null = none
 * @param pending   change of the pending balances of both accounts, in minor units; can be negative
 * @param posted    change of their posted balances, in minor units
 * @param flags     {@link io.suanpan.engine.command.TransferFlags} of a new hold; otherwise 0
 * @param timeoutS  timeout of a new hold, unsigned; 0 = it never expires, or this is no new hold
 * @param order     order of its call or of its hold; null = no call on an order has made either
 */
public record Movement(Posting posting, String reference, long pending, long posted, int flags, int timeoutS, OrderName order) {
    /** Name of the kind of posting: that of its operation, or {@code expiry}. */
    public String kind() {
        return posting.expired() ? "expiry" : posting.kind().text();
    }
}
