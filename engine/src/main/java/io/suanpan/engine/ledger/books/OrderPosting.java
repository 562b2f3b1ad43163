package io.suanpan.engine.ledger.books;

import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderTerms;

/**
 * Origin of a posting that a call on an order has made.
 *
 * @param call  operation of that call
 * @param terms its scope and numbers
 * @param role  see {@link Roles}
 * @param step     event of the order that the posting belongs to
 * @param timeoutS of a hold, or the new one of its raise, in unsigned seconds; 0 = none
 */
public record OrderPosting(Operation call, OrderTerms terms, int role, OrderEvent.Kind step, int timeoutS) {

    /** Creates an origin without its step and its timeout. */
    public OrderPosting(final Operation call, final OrderTerms terms, final int role) {
        this(call, terms, role, null, 0);
    }

    /** Published name of its role. */
    public String roleText() {
        return PostingRole.of(role, step, false).text();
    }
}
