package io.suanpan.backoffice.night;

import java.util.UUID;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.backoffice.settle.Books;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.OrderRecord;
import io.suanpan.engine.wire.ReferenceFrames;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Chargebacks, their reversals and failed refunds of a channel's bills, as steps of their orders. A step is booked on the open date, so its
 * item ends only when that date is reconciled. Until then, the order's timeline shows that it is booked. For one review.
 */
final class Facts {

    private final Books books;
    private final Channel channel;
    private final BillOrders orders;
    private final LocalDate unreconciled;
    private final NightReport report;
    /** Steps that stand for an item already. */
    private final Set<UUID> claimed = new HashSet<>();

    Facts(final Books books, final ChannelNights nights, final NightReport report) {
        this.books = books;
        this.channel = nights.channel();
        this.orders = new BillOrders(books, channel);
        this.unreconciled = nights.next();
        this.report = report;
    }

    /** Accounts that the channel has paid for the order of an item. */
    List<Long> merchants(final OpenItem item) {
        return orders.merchants(item.parts(), item.orderNo());
    }

    /** Books an item if the plan says so, and if nothing is in doubt. Returns whether the books have it now. */
    boolean book(final OpenItem item) {
        final boolean isFailure = item.failedRefund() > 0;
        final String number = item.parts().order().isEmpty() ? item.orderNo() : item.parts().order();
        final BillOrders.Found found = isFailure || (item.kind().isDispute() && item.lackingNo() != null)
            ? orders.order(item.parts(), number) : null;
        if (found == null) {
            return false;
        }
        if (claim(item, found)) {
            return true;
        }
        final boolean isWanted = (isFailure ? channel.rules().failures() : channel.rules().disputes())
            && !item.changed().isBefore(channel.rules().from());
        final OrderCommand call = !isWanted ? null : isFailure ? failure(item, found) : dispute(item, found);
        if (call == null) {
            return false;
        }
        final String refusal = books.call(call.scope(found.scope()));
        final boolean isBooked = refusal == null && claim(item, orders.read(found.scope(), number));
        report.add(NightReport.Outcome.DONE, item.changed() + " " + channel.name() + ": the "
            + (isFailure ? "failed refund " + item.orderNo() : item.kind().text().replace('_', ' ')) + " of order " + number
            + (found.scope() == null ? "" : " of " + found.scope())
            + (isBooked ? " is booked" : " is not booked: " + Objects.toString(refusal, "the order has had that number")));
        return isBooked;
    }

    private boolean claim(final OpenItem item, final BillOrders.Found found) {
        final Stream<OrderEvent> steps = item.kind() == Kind.REFUND ? found.done(OrderEvent.Kind.REFUND_FAILED, item.orderNo())
            : found.done(item.kind() == Kind.CHARGEBACK ? OrderEvent.Kind.DISPUTE : OrderEvent.Kind.DISPUTE_WON);
        return steps
            .filter(step -> step.amount() == Math.abs(item.owed()) && step.bookDate() != null && !step.bookDate().isBefore(unreconciled))
            .anyMatch(step -> claimed.add(step.id()));
    }

    /** Null = a person must decide: the bill does not say which attempt has failed. */
    private static OrderCommand failure(final OpenItem item, final BillOrders.Found found) {
        final List<OrderEvent> made = found.done(OrderEvent.Kind.REFUND, item.orderNo()).toList();
        return made.size() == 1 && made.get(0).amount() == item.failedRefund()
            ? OrderCommand.failRefund(found.number(), item.orderNo()).attempt(made.get(0).attempt()) : null;
    }

    /** Null = a person must decide: a dispute with that amount can be the same one under another number. */
    private static OrderCommand dispute(final OpenItem item, final BillOrders.Found found) {
        final long amount = Math.abs(item.owed());
        final List<String> won = found.done(OrderEvent.Kind.DISPUTE_WON).map(OrderEvent::number).toList();
        final List<OrderEvent> standing = found.done(OrderEvent.Kind.DISPUTE).filter(step -> !won.contains(step.number())).toList();
        final List<String> same = standing.stream().filter(step -> step.amount() == amount).map(OrderEvent::number).toList();
        final String number = ReferenceFrames.isValid(item.lackingNo()) ? item.lackingNo() : item.id().toString();
        if (item.kind() == Kind.CHARGEBACK) {
            final OrderRecord order = found.order();
            final OrderCommand call = same.isEmpty() && amount != 0 ? OrderCommand.dispute(found.number(), number).amount(amount) : null;
            return call != null && amount > order.captured() - order.refunded() - order.disputed() - order.chargedBack()
                ? call.despiteRefunds() : call;
        }
        if (same.contains(number) || same.size() == 1) {
            return win(found, same.size() == 1 ? same.get(0) : number);
        }
        return amount > 0 && standing.stream().anyMatch(step -> step.number().equals(number) && step.amount() > amount)
            ? win(found, number).amount(amount) : null;
    }

    /** A dispute that was closed as lost needs its next round. */
    private static OrderCommand win(final BillOrders.Found found, final String number) {
        final int round = found.done(OrderEvent.Kind.DISPUTE_LOST, number).mapToInt(lost -> Math.max(1, lost.round())).max().orElse(0);
        final OrderCommand call = OrderCommand.winDispute(found.number(), number);
        return round == 0 ? call : call.round(round + 1);
    }
}
