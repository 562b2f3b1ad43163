package io.suanpan.backoffice.events;

import io.suanpan.backoffice.postings.Movement;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.ledger.orders.OrderView;

/**
 * Hold that has expired.
 *
 * @param isInPayment whether it has expired between two legs of the payment before it, which has its movement too
 */
public record ExpiryEvent(long sequence, int index, Movement movement, boolean isInPayment, OrderView order) implements BookEvent {
    @Override
    public OrderEvent.Kind orderEvent() {
        return order == null ? null : OrderEvent.Kind.EXPIRY;
    }

    @Override
    public EventRequest request() {
        return null;
    }

    @Override
    public long timestamp() {
        return movement.posting().timestamp();
    }

    @Override
    public int bookDate() {
        return movement.posting().bookDate();
    }
}
