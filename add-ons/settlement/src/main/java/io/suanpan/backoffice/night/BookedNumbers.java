package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.ChannelNumbers;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.OrderRecord;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.wire.OrderFrames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Numbers of a channel, as the ledger knows them. */
record BookedNumbers(Books books, long channel) implements ChannelNumbers {
    private static final Set<OrderEvent.Kind> GIVE_BACK = Set.of(OrderEvent.Kind.REFUND, OrderEvent.Kind.DISPUTE, OrderEvent.Kind.REVERSAL);

    @Override
    public Map<String, OrderName> orders(final Set<String> numbers) {
        final List<String> asked = List.copyOf(numbers);
        final List<io.suanpan.client.OrderName> found = books.findOrders(channel, asked);
        final Map<String, OrderName> orders = new HashMap<>();
        for (int i = 0; i < asked.size(); i++) {
            if (found.get(i) != null) {
                orders.put(asked.get(i), new OrderName(Objects.toString(found.get(i).scope(), ""), found.get(i).number()));
            }
        }
        return orders;
    }

    @Override
    public String step(final OrderName order, final String number) {
        final OrderRecord record = books.order(order.scope().isEmpty() ? null : order.scope(), order.number());
        final OrderEvent event = record == null ? null : event(record, number);
        return event != null && GIVE_BACK.contains(event.kind()) ? event.number() : null;
    }

    /** Event of an order that has a number; null = none has. */
    OrderEvent event(final OrderRecord order, final String number) {
        return order.timeline().stream().filter(event -> event.channel() == channel && event.channelNumber().equals(number)).findFirst()
            .orElse(null);
    }

    /** Our number of the order that has a number; that number itself if none has. */
    String ourNumber(final String number) {
        final OrderName order = OrderFrames.isChannelNumber(number) ? orders(Set.of(number)).get(number) : null;
        return order == null ? number : order.number();
    }

    /** Gives a call the number of its row, if the order has others of the channel. So the gateway's notice is not booked again. */
    OrderCommand label(final OrderCommand call, final OrderRecord order, final String number) {
        final boolean isNumbered = order.timeline().stream().anyMatch(event -> event.channel() == channel);
        return isNumbered && OrderFrames.isChannelNumber(number) && event(order, number) == null ? call.channel(channel, number) : call;
    }
}
