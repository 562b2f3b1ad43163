package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.backoffice.settle.Books;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.engine.wire.ReferenceFrames;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Chargebacks and reversals of a channel's bills, as disputes of their orders. A dispute is booked on the open date, so its item ends only
 * when that date is reconciled. Until then, the order's timeline shows that it is booked. For one review.
 */
final class Disputes {
    private final Books books;
    private final Channel channel;
    private final LocalDate unreconciled;
    private final NightReport report;
    /** Steps that stand for an item already. */
    private final Set<UUID> claimed = new HashSet<>();

    Disputes(final Books books, final ChannelNights nights, final NightReport report) {
        this.books = books;
        this.channel = nights.channel();
        this.unreconciled = nights.next();
        this.report = report;
    }

    /** Accounts that the channel has paid for the order of an item. */
    List<Long> merchants(final OpenItem item) {
        return payments(item).stream().map(Transfer::creditAccountId).distinct().toList();
    }

    /** Books an item if the plan says so, and if nothing is in doubt. Returns whether the books have it now. */
    boolean book(final OpenItem item) {
        final Found found = item.kind().isDispute() && item.lackingNo() != null ? order(item) : null;
        if (found == null) {
            return false;
        }
        if (claim(item, found.order())) {
            return true;
        }
        final OrderCommand call = channel.rules().disputes() && !item.since().isBefore(channel.rules().from()) ? call(item, found.order())
            : null;
        if (call == null) {
            return false;
        }
        final String refusal = books.call(call.scope(found.scope()));
        final boolean isBooked = refusal == null && claim(item, books.read(OrderRecord.read(found.scope(), item.orderNo())));
        report.add(NightReport.Outcome.DONE,
            item.since() + " " + channel.name() + ": the " + item.kind().text().replace('_', ' ') + " of order "
                + item.orderNo()
                + (isBooked ? " is booked" : " is not booked: " + Objects.toString(refusal, "the order has had that number")));
        return isBooked;
    }

    /** The one order with the item's number, which the channel alone has paid; null = there is no such. */
    private Found order(final OpenItem item) {
        final List<Transfer> payments = payments(item);
        final List<Found> found = payments.stream().map(Transfer::scope).distinct()
            .map(scope -> new Found(scope, books.order(scope, item.orderNo())))
            .filter(each -> each.order() != null && each.order().captured() > 0 && each.order().payers().containsKey(channel.account()))
            .toList();
        if (found.size() != 1 || found.get(0).order().payers().size() != 1) {
            return null;
        }
        final OrderRecord order = found.get(0).order(); // a payment with an id of its own can have the same number
        return payments.stream().allMatch(each -> each.code() != order.code() || order.payees().containsKey(each.creditAccountId()))
            ? found.get(0) : null;
    }

    private List<Transfer> payments(final OpenItem item) {
        return books.search(item.orderNo()).stream()
            .filter(payment -> payment.result() == Reason.OK && payment.debitAccountId() == channel.account()).toList();
    }

    private boolean claim(final OpenItem item, final OrderRecord order) {
        return done(order, item.kind() == Kind.CHARGEBACK ? OrderEvent.Kind.DISPUTE : OrderEvent.Kind.DISPUTE_WON)
            .filter(step -> step.amount() == Math.abs(item.owed()) && step.bookDate() != null && !step.bookDate().isBefore(unreconciled))
            .anyMatch(step -> claimed.add(step.id()));
    }

    /** Null = a person must decide: a dispute with that amount can be the same one under another number. */
    private static OrderCommand call(final OpenItem item, final OrderRecord order) {
        final List<String> won = done(order, OrderEvent.Kind.DISPUTE_WON).map(OrderEvent::number).toList();
        final List<String> standing = done(order, OrderEvent.Kind.DISPUTE).filter(step -> step.amount() == Math.abs(item.owed()))
            .map(OrderEvent::number)
            .filter(number -> !won.contains(number)).toList();
        final String number = ReferenceFrames.isValid(item.lackingNo()) ? item.lackingNo() : item.id().toString();
        if (item.kind() == Kind.CHARGEBACK) {
            return standing.isEmpty() && item.owed() != 0
                ? OrderCommand.dispute(item.orderNo(), number).amount(-item.owed()) : null;
        }
        return standing.contains(number) || standing.size() == 1
            ? OrderCommand.winDispute(item.orderNo(), standing.size() == 1 ? standing.get(0) : number) : null;
    }

    private static Stream<OrderEvent> done(final OrderRecord order, final OrderEvent.Kind kind) {
        return order.timeline().stream().filter(step -> step.kind() == kind && step.result() == Reason.OK);
    }

    /** Order, with its scope; null = it has none. */
    private record Found(String scope, OrderRecord order) {}
}
