package io.suanpan.backoffice.events;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.ledger.orders.OrderView;

/** Reversal that has found nothing to give back. Its original can never be paid. */
public record TombstoneEvent(long sequence, int index, long timestamp, int bookDate, Id128 originalId, OrderView order,
    EventRequest request) implements BookEvent {
    @Override
    public OrderEvent.Kind orderEvent() {
        return order == null ? null : OrderEvent.Kind.CANCELLATION;
    }
}
