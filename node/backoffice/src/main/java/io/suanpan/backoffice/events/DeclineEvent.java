package io.suanpan.backoffice.events;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Figures;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.orders.OrderView;

/**
 * Payment or call on an order that was declined. Dry runs and repeats of an earlier answer are none.
 *
 * @param command its first command, with its order number
 * @param isEntry whether its legs were commands of their own
 * @param leg     leg that was declined; 0 = it has only one, or another payment of its chain was declined
 * @param figures figures of a declined amount; null = another rule has declined it
 */
public record DeclineEvent(
    long sequence, int index, long timestamp, int bookDate, Command command, boolean isEntry, ResultCode result, int leg, Figures figures,
    OrderView order, EventRequest request) implements BookEvent {

    /** Id of the command, or of the attempt that {@code pay_order} has used up; zero for other calls on orders. */
    public Id128 id() {
        return command.operation() == Operation.PAY_ORDER && result.isTransient() ? order.id() : command.id();
    }

    /** Reference of the command, or the number of its order; empty = none. */
    public String reference() {
        return command.order() == null ? command.merchantReference() : command.order().number();
    }
}
