package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.OrderSteps;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.OrderState;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.OrderName;
import java.time.LocalDate;
import java.util.List;

/**
 * Captures that only a channel's bill has: after the end of an authorization, or above what we have captured. They give a merchant
 * money, so the row must fit the order in only one way.
 */
final class ChannelCaptures {
    /** Number of the capture. An order gets at most one. */
    private static final String NUMBER = "captured-at-channel";

    private ChannelCaptures() {}

    /** Call that books an item; null = an operator must decide. */
    static OrderCommand call(final Books books, final OpenItem item, final BillOrders.Found found) {
        final OrderRecord order = found.order();
        final boolean hasKnownShares = order.payees().size() == 1 || (order.captured() == 0 && item.owed() == order.amount());
        if (!hasKnownShares || ChannelPayments.isOvertaken(order) || !(isLate(order) || isLarger(item, found))) {
            return null;
        }
        if (found.failures().findAny().isPresent()) { // the row can be that of the capture which has failed
            return null;
        }
        return movesItsAmount(books, capture(item, found).scope(found.scope())) ? capture(item, found) : null;
    }

    /**
     * Returns true if a posting is of a capture by the channel that follows another capture. The books can then have its money twice. The
     * rule's own capture rests on a row, and so does one whose row must have its number of the channel.
     */
    static boolean mayBeRepeat(final Books books, final Transfer posting, final OrderName name, final boolean matchesByChannelNumbers) {
        final OrderRecord order = books.order(name.scope().isEmpty() ? null : name.scope(), name.number());
        return order != null && new BillOrders.Found(name.scope(), name.number(), order).done(OrderEvent.Kind.CAPTURE).skip(1)
            .filter(own -> !matchesByChannelNumbers || own.channel() != posting.debitAccountId())
            .anyMatch(own -> own.isByChannel() && !NUMBER.equals(own.number()) && OrderSteps.hasMade(own, posting));
    }

    /** Returns true if a posting is of a capture that has the amount of one before a date. Its row can be a copy of that one's. */
    static boolean mayRepeatOneBefore(final Books books, final Transfer posting, final OrderName name, final LocalDate date) {
        final OrderRecord order = books.order(name.scope().isEmpty() ? null : name.scope(), name.number());
        if (order == null) {
            return false;
        }
        final List<OrderEvent> captures = new BillOrders.Found(name.scope(), name.number(), order).done(OrderEvent.Kind.CAPTURE).toList();
        return captures.stream().filter(own -> OrderSteps.hasMade(own, posting)).anyMatch(own -> captures.stream()
            .anyMatch(other -> other.amount() == own.amount() && (other.bookDate() == null || other.bookDate().isBefore(date))));
    }

    /** An order that still reserves money can get our own capture. */
    private static boolean isLate(final OrderRecord order) {
        return order.captured() == 0 && (order.state() == OrderState.EXPIRED || order.reason() == Reason.AUTHORIZATION_FAILED);
    }

    /** The row must have been compared with the order's only capture. A further row can be a copy of an earlier one. */
    private static boolean isLarger(final OpenItem item, final BillOrders.Found found) {
        return item.hasOurSale() && item.ourAmount() == found.order().captured() && found.order().reserved() == 0
            && found.done(OrderEvent.Kind.CAPTURE).count() == 1;
    }

    /** A fee on top would take more from the channel than its row has. Older rules refuse the trial. */
    private static boolean movesItsAmount(final Books books, final OrderCommand call) {
        try {
            final Outcome trial = books.send(call.dryRun());
            return trial.status() == Outcome.Status.SUCCEEDED && trial.order().net() + trial.order().fee() == trial.order().captured();
        } catch (final IllegalArgumentException e) {
            return false;
        }
    }

    private static OrderCommand capture(final OpenItem item, final BillOrders.Found found) {
        return OrderCommand.capture(found.number(), NUMBER).amount(item.owed()).byChannel().includesFees()
            .payer(found.order().payer());
    }
}
