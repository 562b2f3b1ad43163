package io.suanpan.backoffice.events;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.ledger.orders.OrderView;

/**
 * Call that has changed an order without a posting: a lost dispute, or a cancellation that had nothing to give back.
 *
 * @param amount amount of the dispute; otherwise 0
 */
public record OrderChangeEvent(
    long sequence, int index, long timestamp, int bookDate, Command call, long amount, OrderView order, OrderEvent.Kind orderEvent,
    EventRequest request) implements BookEvent {}
