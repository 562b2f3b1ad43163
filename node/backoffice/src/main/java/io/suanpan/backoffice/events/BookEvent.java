package io.suanpan.backoffice.events;

import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.ledger.orders.OrderView;

/** Event in the books. Every replay of the same commands gives the same events, in the order of sequence and index. */
public sealed interface BookEvent
    permits PaymentEvent, TombstoneEvent, ExpiryEvent, DeclineEvent, ChangeEvent, DayCutEvent, OrderChangeEvent, RepeatEvent {
    /** Sequence of the first command. An expiry has that of the first command at or after its time. */
    long sequence();

    /** Number among the events with this sequence, from 1. */
    int index();

    /** Nanoseconds since 1970. */
    long timestamp();

    /** Epoch day; 0 = before the first day-cut. */
    int bookDate();

    /** Commands that have caused it; null = none has. */
    EventRequest request();

    /** Order that it belongs to, as that was afterwards; null = none. */
    default OrderView order() {
        return null;
    }

    /** Event of that order; null = none. */
    default OrderEvent.Kind orderEvent() {
        return null;
    }
}
