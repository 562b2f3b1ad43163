package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.ChannelStep;
import io.suanpan.backoffice.reconcile.Movement;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.settle.stored.BilledSteps;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Reason;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.input.bill.Kind;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Books rows of a channel's bills as steps of their orders, such as chargebacks and failed refunds. A step is booked on the current date,
 * so its item ends only when that date is reconciled. Until then, the order's timeline shows that it is booked. For one review.
 */
final class RowBookings {
    private final Books books;
    private final Channel channel;
    private final BillOrders orders;
    private final BookedNumbers numbers;
    private final Owners owners;
    private final ChannelPayments payments;
    private final ChannelReconciliation reconciliation;
    private final NightReport report;
    /** Steps that stand for an item already, each with the first date of that item. */
    private final Map<UUID, LocalDate> claimed = new HashMap<>();

    /** Kind of a fact. */
    private enum Fact {
        CHARGEBACK,
        CHARGEBACK_REVERSAL,
        REFUND,
        FAILED_REFUND,
        FAILED_SALE,
        CAPTURE;

        /** Null = the item is none. */
        static Fact of(final OpenItem item) {
            if (item.isRepeatedDispute()) {
                return null;
            }
            if (item.isFailedSale() || item.isUndoneSale()) {
                return FAILED_SALE;
            }
            if (item.isSaleBeyondOurs()) {
                return CAPTURE;
            }
            if (item.failedRefund() > 0) {
                return FAILED_REFUND;
            }
            return item.lackingNo() == null || Long.signum(item.owed()) != item.kind().sign() ? null : switch (item.kind()) {
                case CHARGEBACK -> CHARGEBACK;
                case CHARGEBACK_REVERSAL -> CHARGEBACK_REVERSAL;
                case REFUND -> REFUND;
                default -> null;
            };
        }
    }

    /** Step of an order, with the fact that it can stand for and the amount that it has moved. */
    private record Move(OrderEvent step, Fact fact, long amount) {}

    /** Call that books an item, with its order. */
    private record Booking(BillOrders.Found found, OrderCommand call) {}

    RowBookings(final Books books, final ChannelReconciliation reconciliation, final Owners owners, final NightReport report) {
        this.books = books;
        this.channel = reconciliation.channel();
        this.orders = reconciliation.orders();
        this.numbers = orders.numbers();
        this.owners = owners;
        this.payments = new ChannelPayments(books, reconciliation, report);
        this.reconciliation = reconciliation;
        this.report = report;
    }

    /** Returns true if the run books such an item unasked. A failure after a paid row can be another attempt, so it leaves that. */
    static boolean hasRule(final OpenItem item) {
        return Fact.of(item) != null && !item.isUndoneSale();
    }

    /** Returns true if the books have a step for an item already. Each step counts for one item. */
    boolean isBooked(final OpenItem item) {
        final Fact fact = Fact.of(item);
        final BillOrders.Found found = fact == null ? null : orders.order(item);
        return found != null && claim(item, fact, found);
    }

    /** Returns true if an item fits its order in only one way. */
    boolean canBook(final OpenItem item, final Set<UUID> unconfirmed) {
        return booking(item, unconfirmed) != null;
    }

    /**
     * Books an item on its order, if nothing is in doubt. Returns false if it is not booked.
     *
     * @param unconfirmed postings of the order that no bill has
     */
    boolean book(final OpenItem item, final Set<UUID> unconfirmed) {
        final Booking booking = booking(item, unconfirmed);
        if (booking == null) {
            return false;
        }
        final BillOrders.Found found = booking.found();
        final Fact fact = Fact.of(item);
        final boolean isNewStep = fact == Fact.REFUND || fact == Fact.CAPTURE
            || (fact == Fact.CHARGEBACK && found.done(OrderEvent.Kind.DISPUTE, item.channelNo()).findAny().isEmpty());
        final OrderCommand call = booking.call().scope(found.scope());
        final String refusal = books.call(isNewStep ? numbers.label(call, item, found) : call);
        final boolean isBooked = refusal == null && claim(item, fact, orders.read(found.scope(), found.number()));
        report.add(NightReport.Outcome.DONE, item.changed() + " " + channel.name() + ": the "
            + fact.name().toLowerCase(Locale.ROOT).replace('_', ' ') + (item.kind() == Kind.REFUND ? ' ' + item.orderNo() : "")
            + " of order " + found.number() + (found.scope() == null ? "" : " of " + found.scope())
            + (isBooked ? " is booked" : " is not booked: " + Objects.toString(refusal, "the order has had that number")));
        return isBooked;
    }

    /** Notes in the ledger which steps stand for rows. */
    void noteSteps() {
        BilledSteps.note(books, channel.money().ledger(), claimed);
    }

    /** Gives an operator the call for a payment that the run cannot book. */
    void advise(final OpenItem item) {
        if (Fact.of(item) == Fact.CAPTURE) {
            payments.advise(item);
        }
    }

    /** Null = an operator must decide. */
    private Booking booking(final OpenItem item, final Set<UUID> unconfirmed) {
        final Fact fact = Fact.of(item);
        final BillOrders.Found declined = fact == Fact.CAPTURE ? payments.declined(item) : null;
        final BillOrders.Found found = fact == null || declined != null ? declined
            : (fact == Fact.CAPTURE ? orders.withUnpaid() : orders).order(item);
        final OrderCommand call = found == null ? null : switch (fact) {
            case CHARGEBACK, CHARGEBACK_REVERSAL -> dispute(item, found, unconfirmed);
            case FAILED_REFUND -> failure(item, found);
            case REFUND -> refund(item, found, unconfirmed);
            case FAILED_SALE -> failedSale(item, found);
            case CAPTURE -> sale(item, found, declined != null);
        };
        return call == null ? null : new Booking(found, call);
    }

    private boolean claim(final OpenItem item, final Fact fact, final BillOrders.Found found) {
        final List<Move> moves = moves(found);
        final Predicate<OrderEvent> isAbout = moves.isEmpty() ? _ -> false : numbers.mayBeAbout(item, found);
        for (final Move move : moves) {
            final boolean hasNumber = item.kind() == Kind.REFUND ? item.orderNo().equals(found.numberOf(move.step))
                : isAbout.test(found.subject(move.step));
            if (move.fact == fact && move.amount == Math.abs(item.owed()) && hasNumber
                && claimed.putIfAbsent(move.step.id(), item.since()) == null) {
                return true;
            }
        }
        return false;
    }

    /** Steps of the dates that are not reconciled. An outcome moves the difference to the one before it. */
    private List<Move> moves(final BillOrders.Found found) {
        final Map<String, Long> won = new HashMap<>();
        final List<Move> moves = new ArrayList<>();
        for (final OrderEvent step : found.order().timeline().stream().filter(each -> each.result() == Reason.OK).toList()) {
            switch (step.kind()) {
                case DISPUTE -> moves.add(new Move(step, Fact.CHARGEBACK, step.amount()));
                case PAYMENT, CAPTURE -> moves.add(new Move(step, Fact.CAPTURE, step.isByChannel() ? step.amount() : 0));
                case REFUND_FAILED -> moves.add(new Move(step, Fact.FAILED_REFUND, step.amount()));
                case REFUND, CANCELLATION -> moves.add(new Move(step,
                    Movement.FAILED_SALE.equals(step.number()) ? Fact.FAILED_SALE : Fact.REFUND, step.amount() + step.fee()));
                case CAPTURE_FAILED, REVERSAL -> moves.add(new Move(step, Fact.FAILED_SALE, givenBack(step)));
                case DISPUTE_WON, DISPUTE_LOST -> {
                    final long more = won(step) - Objects.requireNonNullElse(won.put(step.number(), won(step)), 0L);
                    moves.add(new Move(step, more > 0 ? Fact.CHARGEBACK_REVERSAL : Fact.CHARGEBACK, Math.abs(more)));
                }
                default -> {
                    // The others move no money.
                }
            }
        }
        return moves.stream().filter(move -> move.amount > 0 && isNew(move.step.bookDate())).toList();
    }

    /** Amount that a step has credited to the channel. That of a reversal's event also has what it has only freed. */
    private long givenBack(final OrderEvent step) {
        return Weights.ofAll(books.legs(step.id()), Set.of(), Set.of()).getOrDefault(channel.account(), 0L);
    }

    private boolean hasShrunk(final BillOrders.Found found) {
        return found.failures().anyMatch(step -> givenBack(step) > 0);
    }

    private boolean isNew(final LocalDate bookDate) {
        return bookDate != null && !bookDate.isBefore(reconciliation.next());
    }

    /** Null = an operator must decide. A row that has the number of a capture confirms no other. */
    private OrderCommand sale(final OpenItem item, final BillOrders.Found found, final boolean isDeclined) {
        if (numbers.capture(item) != null) {
            return null;
        }
        return isDeclined ? payments.call(item, found) : ChannelCaptures.call(books, item, found);
    }

    /** Null = an operator must decide: the bill does not say which attempt has failed. */
    private static OrderCommand failure(final OpenItem item, final BillOrders.Found found) {
        final List<OrderEvent> made = found.refunds(item.orderNo());
        if (made.size() != 1 || made.get(0).amount() != item.failedRefund()) {
            return null;
        }
        return (made.get(0).kind() == OrderEvent.Kind.CANCELLATION ? OrderCommand.failCancellation(found.number())
            : OrderCommand.failRefund(found.number(), item.orderNo())).attempt(made.get(0).attempt());
    }

    /** Null = an operator must decide: the row can be our refund under another number or a reversal, or have a part of a surcharge. */
    private OrderCommand refund(final OpenItem item, final BillOrders.Found found, final Set<UUID> unconfirmed) {
        final OrderRecord order = found.order();
        final List<OrderEvent> made = found.done(OrderEvent.Kind.REFUND).toList();
        final boolean isInDoubt = made.stream().anyMatch(step -> step.amount() == -item.owed() || item.orderNo().equals(step.number()))
            || order.refunded() > made.stream().mapToLong(OrderEvent::amount).sum() || order.net() + order.fee() != order.captured()
            || hasShrunk(found) || numbers.step(item) != null;
        return isInDoubt || !ReferenceFrames.isValid(item.orderNo()) ? null
            : fromItsSellers(OrderCommand.refund(found.number(), item.orderNo()).amount(-item.owed()).byChannel().includesFees(), item,
                found, unconfirmed);
    }

    /** Null = an operator must decide: the row is not the whole sale, or some of it has gone back. */
    private OrderCommand failedSale(final OpenItem item, final BillOrders.Found found) {
        final OrderRecord order = found.order();
        if (-item.owed() != order.net() + order.fee() || order.refunded() + order.disputed() + order.chargedBack() != 0
            || hasShrunk(found)) {
            return null;
        }
        final List<OrderEvent> sales = found.sales().toList();
        if (sales.size() == 1 && sales.get(0).kind() == OrderEvent.Kind.CAPTURE) {
            return OrderCommand.failCapture(found.number(), sales.get(0).number()).attempt(sales.get(0).attempt());
        }
        return OrderCommand.reverse(found.number(), Movement.FAILED_SALE).attempt(order.attempt()).amount(-item.owed()).includesFees()
            .payer(channel.account());
    }

    /** Null = an operator must decide: a dispute with that amount can be the same one under another number, and so can a failure. */
    private OrderCommand dispute(final OpenItem item, final BillOrders.Found found, final Set<UUID> unconfirmed) {
        final long amount = Math.abs(item.owed());
        final Map<String, Long> taken = found.done(OrderEvent.Kind.DISPUTE)
            .collect(Collectors.toMap(OrderEvent::number, step -> step.amount() - won(outcome(found, step.number()))));
        final List<String> same = taken.keySet().stream().filter(each -> taken.get(each) == amount).toList();
        final ChannelStep own = numbers.step(item);
        if (own != null && found.done(OrderEvent.Kind.DISPUTE).noneMatch(step -> step.id().equals(own.posting()))) {
            return null;
        }
        final String ofRow = ReferenceFrames.isValid(item.lackingNo()) ? item.lackingNo() : item.id().toString();
        final String number = own == null ? ofRow : own.number();
        if (item.kind() == Kind.CHARGEBACK_REVERSAL) {
            final boolean tellsByAmount = same.size() == 1 && !item.isNamed()
                && found.done(OrderEvent.Kind.DISPUTE, same.getFirst()).allMatch(numbers.mayBeAbout(item, found));
            final String ended = tellsByAmount ? same.getFirst() : number;
            return taken.getOrDefault(ended, 0L) < amount ? null : nextOutcome(found, ended, amount, taken.get(ended) == amount);
        }
        if (!same.isEmpty() || found.failures().anyMatch(step -> givenBack(step) == amount)) {
            return null;
        }
        if (won(outcome(found, number)) >= amount) { // a second chargeback of the case
            return nextOutcome(found, number, -amount, false);
        }
        if (own != null) {
            return null;
        }
        final OrderRecord order = found.order();
        final OrderCommand call = OrderCommand.dispute(found.number(), number).amount(amount);
        final boolean isBeyond = amount > order.captured() - order.refunded() - order.disputed() - order.chargedBack();
        return fromItsSellers(isBeyond ? call.despiteRefunds() : call, item, found, unconfirmed);
    }

    /** A call takes from all captures of a cart, or from one seller. Null = its sellers are several, or not certain. */
    private OrderCommand fromItsSellers(final OrderCommand call, final OpenItem item, final BillOrders.Found found,
        final Set<UUID> unconfirmed) {
        call.payer(channel.account());
        if (!numbers.isCertain(item, found)) {
            return null;
        }
        final List<UUID> likely = owners.captures(item, found, unconfirmed);
        if (found.order().payees().size() == 1 || (!item.isNamed() && (!found.isCart() || likely.size() == found.sales().count()))) {
            return call;
        }
        final Set<Long> sellers = owners.gross(found, likely).keySet();
        return sellers.size() == 1 ? call.payee(sellers.iterator().next()) : null;
    }

    /** Outcome that wins an amount more than the last one. */
    private static OrderCommand nextOutcome(final BillOrders.Found found, final String number, final long more, final boolean winsAll) {
        final OrderEvent last = outcome(found, number);
        final long won = won(last) + more;
        final OrderCommand call = won == 0 ? OrderCommand.loseDispute(found.number(), number)
            : OrderCommand.winDispute(found.number(), number);
        if (won > 0 && !winsAll) {
            call.amount(won);
        }
        if (last != null && last.isFeeReturned()) { // no row of the bill charges it again
            call.returnFee();
        }
        return last == null ? call : call.round(Math.max(1, last.round()) + 1);
    }

    /** Newest outcome of a dispute; null = it has none. */
    private static OrderEvent outcome(final BillOrders.Found found, final String number) {
        return Stream.of(OrderEvent.Kind.DISPUTE_WON, OrderEvent.Kind.DISPUTE_LOST).flatMap(kind -> found.done(kind, number))
            .max(Comparator.comparingInt(OrderEvent::round)).orElse(null);
    }

    private static long won(final OrderEvent outcome) {
        return outcome != null && outcome.kind() == OrderEvent.Kind.DISPUTE_WON ? outcome.amount() : 0;
    }
}
