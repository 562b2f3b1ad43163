package io.suanpan.backoffice.postings;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.ledger.books.Posting;
import java.util.HashMap;
import java.util.Map;

/**
 * References of postings. What follows a hold, such as its capture or its expiry, has the reference of the hold if it has
 * none of its own. So do the fees of a capture. Remembers those of open holds.
 */
final class HoldReferences {
    private final Map<Id128, String> holds = new HashMap<>();
    private final Map<Id128, OrderName> orders = new HashMap<>();
    private Id128 lastPayment = Id128.ZERO;
    private String ofLastPayment;

    /** References of the open holds, by their ids. */
    Map<Id128, String> open() {
        return holds;
    }

    /** Orders of the open holds that calls have made, by their ids. */
    Map<Id128, OrderName> orders() {
        return orders;
    }

    /** Order of the next posting; null = no call has made it or its hold. */
    OrderName orderOf(final Posting posting) {
        final OrderName ofHold = posting.endsHold() ? orders.remove(posting.reference()) : null;
        if (posting.order() == null) {
            return ofHold;
        }
        final OrderName own = posting.order().terms().name();
        if (posting.kind() == Operation.HOLD) {
            orders.put(posting.id(), own);
        }
        return own;
    }

    /** Reference of the next posting; null = it has none. */
    String of(final Posting posting) {
        final String own = posting.merchantReference().isEmpty() ? null : posting.merchantReference();
        if (posting.kind() == Operation.HOLD && !posting.expired()) {
            if (own != null) {
                holds.put(posting.id(), own);
            }
            return own;
        }
        final String ofHold = posting.endsHold() ? holds.remove(posting.reference()) : holds.get(posting.reference());
        if (posting.id().equals(posting.paymentId())) {
            lastPayment = posting.paymentId();
            ofLastPayment = posting.kind() == Operation.CAPTURE ? ofHold : null;
        }
        final boolean isFee = posting.kind() == Operation.TRANSFER && posting.paymentId().equals(lastPayment);
        return own != null ? own : isFee ? ofLastPayment : ofHold;
    }
}
