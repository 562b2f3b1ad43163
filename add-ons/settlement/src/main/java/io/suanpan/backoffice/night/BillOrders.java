package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.Movement;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.input.bill.KeyParts;
import io.suanpan.input.bill.Kind;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Orders that the rows of a channel's bill name. A row that can mean several names none.
 *
 * @param keyed postings without a reference that carry a key
 */
record BillOrders(Books books, Channel channel, long payer, Merchants merchants, boolean needsCapture, KeyedPostings keyed,
    BookedNumbers numbers, boolean hasUniqueNumbers) {
    /** Order, with its scope; null = it has none. */
    record Found(String scope, String number, OrderRecord order) {
        Stream<OrderEvent> done(final OrderEvent.Kind kind) {
            return order.timeline().stream().filter(step -> step.kind() == kind && step.result() == Reason.OK);
        }

        Stream<OrderEvent> done(final OrderEvent.Kind kind, final String step) {
            return done(kind).filter(event -> step.equals(numberOf(event)));
        }

        /** Number by which a bill knows a step. A cancellation and its failure have that of the order. */
        String numberOf(final OrderEvent step) {
            return Objects.toString(step.number(), number);
        }

        Stream<OrderEvent> sales() {
            return Stream.of(OrderEvent.Kind.PAYMENT, OrderEvent.Kind.CAPTURE).flatMap(this::done);
        }

        /** Failed captures, and the reversals that can have taken back paid money. */
        Stream<OrderEvent> failures() {
            return Stream.of(OrderEvent.Kind.CAPTURE_FAILED, OrderEvent.Kind.REVERSAL).flatMap(this::done).filter(this::followsSale);
        }

        /** A long timeline can lack the sale. */
        private boolean followsSale(final OrderEvent step) {
            return order.eventsOmitted() > 0 || sales().anyMatch(sale -> sale.timestampNs() < step.timestampNs());
        }

        /** Returns true if its captures can have paid different sellers. */
        boolean isCart() {
            return order.payees().size() > 1 && sales().count() > 1;
        }

        /** Capture or dispute that a failure or an outcome is about. Any other step is about itself. */
        OrderEvent subject(final OrderEvent step) {
            final Stream<OrderEvent> subjects = switch (step.kind()) {
                case CAPTURE_FAILED -> done(OrderEvent.Kind.CAPTURE, step.number()).filter(each -> each.attempt() == step.attempt());
                case DISPUTE_WON, DISPUTE_LOST -> done(OrderEvent.Kind.DISPUTE, step.number());
                default -> Stream.empty();
            };
            return subjects.findFirst().orElse(step);
        }

        /** Attempts of a refund, and the cancellations that have given money back under its number. */
        List<OrderEvent> refunds(final String step) {
            return Stream.concat(done(OrderEvent.Kind.REFUND, step),
                done(OrderEvent.Kind.CANCELLATION, step).filter(event -> event.amount() + event.fee() > 0 && followsSale(event))).toList();
        }
    }

    BillOrders(final Books books, final Channel channel, final Merchants merchants) {
        this(books, channel, channel.account(), merchants, true, new KeyedPostings(books, channel), new BookedNumbers(books, channel),
            channel.format().bill(channel.money().currency()).hasUniqueNumbers());
    }

    /** The same search, which also finds orders that have captured nothing. */
    BillOrders withUnpaid() {
        return new BillOrders(books, channel, payer, merchants, false, keyed, numbers, hasUniqueNumbers);
    }

    /** The same search among the orders that another account has paid. */
    BillOrders paidBy(final long other) {
        return new BillOrders(books, channel, other, merchants, needsCapture, keyed, numbers, hasUniqueNumbers);
    }

    /** Other accounts than the channel's that have paid a merchant under a number. */
    List<Long> otherPayers(final String number) {
        return books.search(number).stream()
            .filter(each -> each.result() == Reason.OK && !each.kind().equals("refund") && merchants.has(each.creditAccountId()))
            .map(Transfer::debitAccountId).filter(account -> account != payer && !merchants.has(account)).distinct().toList();
    }

    /**
     * The order on which a row can be booked; null = there is no such. The channel alone must have paid it. A row without a scope can
     * also be that of another shop, whose order is older than the books.
     */
    private Found order(final KeyParts parts, final String number) {
        final Found one = only(parts, number);
        return one != null && one.order().payers().size() == 1 && (one.scope() == null || one.scope().equals(parts.scope())
            || hasUniqueNumbers || (channel.shops() == null && merchants.areOneShop(one.scope(), one.order().payees().keySet()))) ? one
                : null;
    }

    /** The same for an item. A number of the channel leaves no choice. */
    Found order(final OpenItem item) {
        final Found found = item.isNamed() ? only(item) : order(item.parts(), item.saleNo());
        return found != null && found.order().payers().size() == 1 ? found : null;
    }

    /** The only order in the books that an item can mean; null = there is no such. */
    Found only(final OpenItem item) {
        final String scope = item.parts().scope();
        return item.isNamed() ? read(scope.isEmpty() ? null : scope, item.saleNo()) : only(item.parts(), item.saleNo());
    }

    /** The only order in the books that a row can mean; null = there is no such. */
    private Found only(final KeyParts parts, final String number) {
        final Found ofScope = inScope(parts, number);
        final List<Transfer> payments = payments(parts, number);
        final List<Found> found = ofScope != null ? List.of(ofScope)
            : payments.stream().map(Transfer::scope).distinct().map(scope -> read(scope, number)).filter(Objects::nonNull).toList();
        if (found.size() != 1) {
            return null;
        }
        final Found one = found.get(0); // a payment with an id of its own can have the same number
        return payments.stream().allMatch(each -> (ofScope != null && each.step() != null) || each.code() != one.order().code()
            || one.order().payees().containsKey(each.creditAccountId())) ? one : null;
    }

    /** Reads an order that the channel has paid; null = there is no such. */
    Found read(final String scope, final String number) {
        final OrderRecord order = ReferenceFrames.isValid(number) && (scope == null || OrderFrames.isScope(scope))
            ? books.order(scope, number) : null;
        final Found found = order != null && order.payers().containsKey(payer) ? new Found(scope, number, order) : null;
        return found != null && (order.captured() > 0 || !needsCapture || found.failures().findAny().isPresent()) ? found : null;
    }

    /** Counts the movements of a row that the dates before one have made, less their failures. */
    int standing(final Kind kind, final KeyParts parts, final String number, final Id128 key, final long amount, final LocalDate date) {
        final Predicate<LocalDate> isEarlier = day -> day == null || day.isBefore(date);
        if (kind == Kind.OTHER) {
            return 0;
        }
        if (kind.isDispute()) { // only an order shows that the books lack one
            final Found disputed = only(parts, number);
            return disputed == null ? 1
                : (int) disputed.done(kind == Kind.CHARGEBACK ? OrderEvent.Kind.DISPUTE : OrderEvent.Kind.DISPUTE_WON)
                    .filter(step -> isEarlier.test(step.bookDate())).count();
        }
        final Found found = kind == Kind.PAYMENT ? only(parts, number) : order(parts, parts.order().isEmpty() ? number : parts.order());
        if (found != null && (kind == Kind.PAYMENT || !found.refunds(number).isEmpty())) {
            final Predicate<OrderEvent> counts = step -> stands(step.bookDate(), found.order().code(), date)
                && (kind == Kind.PAYMENT || step.amount() == amount || step.amount() + step.fee() == amount);
            final Stream<OrderEvent> made = kind == Kind.PAYMENT ? found.sales() : found.refunds(number).stream();
            if (kind == Kind.PAYMENT && found.order().captured() == 0 && found.failures().allMatch(counts)) {
                return 0;
            }
            // A partial reversal leaves its sale standing.
            final Stream<OrderEvent> failed = kind == Kind.PAYMENT
                ? Stream.concat(found.done(OrderEvent.Kind.CAPTURE_FAILED), found.done(OrderEvent.Kind.REFUND, Movement.FAILED_SALE))
                : found.done(OrderEvent.Kind.REFUND_FAILED, number);
            return (int) Math.max(0, made.filter(counts).count() - failed.filter(counts).count());
        }
        final Predicate<Transfer> counts = posting -> stands(posting.bookDate(), posting.code(), date) && posting.amount() > 0
            && (kind == Kind.PAYMENT ? isSale(posting) : isRefund(posting) && posting.amount() == amount);
        return (kind == Kind.PAYMENT ? payments(parts, number) : books.search(number)).stream().anyMatch(counts)
            || keyed.find(key).stream().anyMatch(counts) ? 1 : 0;
    }

    /** A posting with a code that is not compared meets no row of its own date, so it counts like an earlier one. */
    private boolean stands(final LocalDate booked, final int code, final LocalDate date) {
        return booked == null || booked.isBefore(date)
            || (booked.equals(date) && !channel.codes().isEmpty() && !channel.codes().contains(code));
    }

    private boolean isSale(final Transfer posting) {
        return posting.debitAccountId() == payer && (posting.kind().equals("hold") ? posting.status().equals("captured")
            : List.of("transfer", "capture").contains(posting.kind()));
    }

    private boolean isRefund(final Transfer posting) {
        return posting.result() == Reason.OK && posting.creditAccountId() == payer && posting.kind().equals("refund")
            && posting.step() == null;
    }

    private Found inScope(final KeyParts parts, final String number) {
        return parts.scope().isEmpty() ? null : read(parts.scope(), number);
    }

    /** Payments of a number. A row that states its scope is none of another scope. */
    List<Transfer> payments(final KeyParts parts, final String number) {
        final boolean isStated = !parts.scope().isEmpty() && !parts.isGuess();
        return books.search(number).stream()
            .filter(payment -> payment.result() == Reason.OK && payment.debitAccountId() == payer
                && !payment.kind().equals("refund"))
            .filter(payment -> !isStated || payment.step() == null).toList();
    }
}
