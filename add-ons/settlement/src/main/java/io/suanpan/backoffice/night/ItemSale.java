package io.suanpan.backoffice.night;

import io.suanpan.backoffice.postings.OrderName;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.OrderSteps;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Reason;
import io.suanpan.client.Rule;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sale to which an item belongs, with the accounts that have received its money. The amounts in the maps are weights.
 *
 * @param sale    text that all items of the sale share
 * @param posting id of its first posting
 * @param date    book date on which the money at risk came
 * @param shares  parts of the payees, before fees
 * @param parts   parts that the accounts are charged, after fees
 * @param fees    parts of {@code gross} that other accounts can lose, if a booking returns the fees; null = all lose exactly their parts
 * @param left    amounts that payees still hold, if nothing tells which of them the item concerns
 * @param order   null = the sale is no order
 */
record ItemSale(String sale, UUID posting, LocalDate date, Map<Long, Long> shares, Map<Long, Long> parts, Map<Long, Long> fees,
    Map<Long, Long> left, long gross, BillOrders.Found order) {
    /** From a failure to its refund and its capture. */
    private static final int LONGEST_CHAIN = 3;

    /**
     * Part of one account in an amount.
     *
     * @param withheld most that the account can lose, however the item is booked
     * @param charged    what it gives or gets by a transfer. The rest of the amount is ours
     * @param gross    its part before fees
     */
    record Share(long withheld, long charged, long gross) {
        static final Share NONE = new Share(0, 0, 0);

        Share plus(final Share other) {
            return new Share(withheld + other.withheld, charged + other.charged, gross + other.gross);
        }
    }

    /** Finds the sale by our own posting, or else by the bill's number. Null = there is none, or several can be meant. */
    static ItemSale of(final Books books, final BillOrders orders, final RowCaptures captures, final long channel, final OpenItem item) {
        if (!item.kind().isOfOrder() && (item.kind() != Kind.OTHER || item.parts().order().isEmpty())) {
            return null;
        }
        if (item.posting() != null) {
            return ofOurs(books, orders, captures, channel, item, Corrections.uuid(item.posting()));
        }
        final BillOrders.Found found = orders.only(item.parts(), item.saleNo());
        if (found != null) {
            return ofOrder(books, found, null).ofRow(books, captures, item);
        }
        final List<Transfer> payments = orders.payments(item.parts(), item.saleNo());
        if (payments.isEmpty() && (item.isUndoneSale() || item.failedRefund() > 0)) {
            final List<Transfer> keyed = orders.keyed().find(item.key()).stream()
                .filter(each -> (each.debitAccountId() == channel) == item.isUndoneSale()).toList();
            return keyed.stream().map(each -> other(each, channel)).distinct().count() == 1
                ? ofOurs(books, orders, captures, channel, item, keyed.get(0).id()) : null;
        }
        return payments.stream().map(Transfer::creditAccountId).distinct().count() == 1 ? ofPosting(payments.get(0), channel) : null;
    }

    /** The same sale, weighted by what a step of its order has moved. */
    ItemSale of(final Books books, final OrderEvent step) {
        final boolean withFees = EnumSet.of(OrderEvent.Kind.REFUND, OrderEvent.Kind.CANCELLATION, OrderEvent.Kind.CAPTURE_FAILED,
            OrderEvent.Kind.REVERSAL).contains(step.kind());
        return ofLegs(books.legs(step.id()), order.order().payers().keySet(), withFees);
    }

    /** Returns true if a loss is the whole sale. Of an order with several captures, a refund can be of money that a bill confirms. */
    boolean isWhollyLost(final OpenItem loss) {
        if (loss.isUndoneSale()) {
            return -loss.owed() == gross;
        }
        return -loss.owed() == loss.ourAmount() && (order == null || order.sales().count() <= 1);
    }

    /** Amounts that the steps of the order have left each account. Money in counts only if its date is compared. */
    Map<Long, Long> holdings(final Books books, final Predicate<LocalDate> isCompared) {
        final Map<Long, Long> held = new LinkedHashMap<>();
        for (final OrderEvent step : Stream.concat(order.sales(), returns()).toList()) {
            final boolean isKnown = isCompared.test(date(step.bookDate()));
            Weights.ofAll(books.legs(step.id()), order.order().payers().keySet(), Set.of())
                .forEach((account, moved) -> held.merge(account, isKnown ? moved : Math.min(0, moved), Long::sum));
        }
        return held;
    }

    /** Divides an amount among all who hold money of the sale, the payees first. */
    Map<Long, Share> divide(final long amount) {
        final Map<Long, Long> before = Weights.divide(amount, shares);
        final Map<Long, Long> after = Weights.divide(amount, parts);
        final Map<Long, Share> all = new LinkedHashMap<>();
        Stream.of(shares, parts, left, Objects.requireNonNullElse(fees, parts)).flatMap(map -> map.keySet().stream()).forEach(account -> {
            final long own = before.getOrDefault(account, 0L);
            final long charged = after.getOrDefault(account, 0L);
            final long most = fees == null ? 0 : Math.max(own, Math.min(amount, left.getOrDefault(account, 0L)))
                + Weights.part(Math.min(amount, gross), fees.getOrDefault(account, 0L), gross);
            all.put(account, new Share(Math.max(most, charged), charged, shares.containsKey(account) ? own : charged));
        });
        return all;
    }

    private static ItemSale ofOurs(final Books books, final BillOrders orders, final RowCaptures captures, final long channel,
        final OpenItem item, final UUID id) {
        final Transfer own = named(books, id);
        Transfer sale = own;
        for (int i = 0; i < LONGEST_CHAIN && sale.result() == Reason.OK && List.of("refund", "reverse").contains(sale.kind()); i++) {
            sale = named(books, sale.otherId());
        }
        if (sale.result() != Reason.OK) {
            return own.result() == Reason.OK ? ofPosting(own, channel) : null;
        }
        final OrderName name = OrderSteps.orders(books, List.of(sale)).getOrDefault(sale.id(),
            new OrderName("", Objects.toString(sale.reference(), "")));
        final BillOrders.Found found = orders.read(name.scope().isEmpty() ? null : name.scope(), name.number());
        final boolean isPayee = found != null && found.order().payees().containsKey(other(own, channel));
        final boolean isOrder = found != null && (sale.step() != null || isPayee);
        final ItemSale whole = isOrder ? ofOrder(books, found, own.debitAccountId() == channel ? date(own.bookDate()) : null)
            : ofPosting(sale, channel);
        final boolean isOneLeg = isPayee && own.amount() == item.ourAmount();
        if (own.id().equals(sale.id()) && item.kind() == Kind.PAYMENT) {
            final ItemSale part = isOrder && found.isCart() ? whole.ofCapture(captures, own.id()) : whole;
            return isOneLeg ? part.among(Map.of(other(own, channel), own.amount())) : part;
        }
        final UUID call = !isOrder ? id
            : found.order().timeline().stream().filter(step -> step.kind() == own.step() && OrderSteps.hasMade(step, own))
                .map(OrderEvent::id).findAny().orElse(id);
        final ItemSale ofCall = whole.ofLegs(Stream.of(books.legs(call)).filter(legs -> !legs.isEmpty()).findAny().orElse(List.of(own)),
            isOrder ? found.order().payers().keySet() : Set.of(channel), !item.kind().isDispute());
        return isOneLeg && ofCall.shares.size() > 1 ? ofCall.among(Map.of(other(own, channel), own.amount())) : ofCall;
    }

    /** Of a sale, each gives back what its postings have given it. The sale is as it was made: a failure counts like a refund. */
    private static ItemSale ofOrder(final Books books, final BillOrders.Found found, final LocalDate date) {
        final OrderRecord order = found.order();
        final Optional<OrderEvent> first = Stream.of(OrderEvent.Kind.PAYMENT, OrderEvent.Kind.AUTHORIZATION).flatMap(found::done)
            .findFirst();
        final List<Transfer> failed = found.failures().flatMap(step -> books.legs(step.id()).stream()).toList();
        final List<Transfer> legs = order.fee() == 0 && order.payees().size() == 1 && failed.isEmpty() ? List.of()
            : found.sales().flatMap(step -> books.legs(step.id()).stream()).toList();
        final Map<Long, Long> shares = Weights.ofPayees(legs, order.payers().keySet(), order.payees().keySet());
        final Map<Long, Long> parts = Weights.ofAll(legs, order.payers().keySet(), order.payees().keySet());
        final long gross = order.net() + order.fee() - Weights.sum(Weights.ofAll(failed, order.payers().keySet(), Set.of()));
        // Without all postings, the payees can lose all.
        final boolean isWhole = Weights.sum(parts) == gross && Weights.sum(shares) > 0;
        return new ItemSale(Objects.toString(found.scope(), "") + '\t' + found.number(), first.map(OrderEvent::id).orElse(new UUID(0, 0)),
            date != null ? date : date(first.map(OrderEvent::bookDate).orElse(null)), isWhole ? shares : order.payees(),
            isWhole ? parts : order.payees(), isWhole ? null : receivers(parts, order.payees()), Map.of(), gross, found);
    }

    private static ItemSale ofPosting(final Transfer posting, final long channel) {
        final Map<Long, Long> shares = new LinkedHashMap<>();
        posting.legs().stream().filter(leg -> leg.debitAccountId() == channel)
            .forEach(leg -> shares.merge(leg.creditAccountId(), leg.amount(), Long::sum));
        shares.putIfAbsent(other(posting, channel), posting.amount());
        final long gross = Weights.sum(shares);
        final Map<Long, Long> passedOn = new LinkedHashMap<>();
        posting.legs().stream().filter(leg -> gross > 0 && leg.debitAccountId() != channel && leg.creditAccountId() != channel)
            .forEach(leg -> passedOn.merge(leg.creditAccountId(), leg.amount(), Long::sum));
        // No refund has to undo the other legs, so the payees can lose all.
        return new ItemSale(posting.reference() == null ? posting.id().toString() : '\t' + posting.reference(), posting.id(),
            date(posting.bookDate()), shares, shares, passedOn, Map.of(), gross, null);
    }

    /** The part of a cart that the capture with a posting has paid. */
    private ItemSale ofCapture(final RowCaptures captures, final UUID leg) {
        final List<RowCaptures.Capture> all = fees == null ? captures.all(order) : List.of();
        return ofCaptures(all.stream().filter(each -> each.legs().stream().anyMatch(own -> own.id().equals(leg))).toList(), all);
    }

    /** If a row can be that of captures with different sellers, each of them can lose all. */
    private ItemSale ofSaleRow(final List<RowCaptures.Capture> likely, final List<RowCaptures.Capture> all, final long amount) {
        final ItemSale part = ofCaptures(likely, all);
        final boolean isCertain = likely.size() == 1 && likely.get(0).paid() == amount;
        return isCertain || part.shares.size() == 1 ? part : with(part.shares, part.parts, part.shares);
    }

    /** The part of a cart that some captures have paid, with their own fees. If a later one has shared a fee, all pay in proportion. */
    private ItemSale ofCaptures(final List<RowCaptures.Capture> some, final List<RowCaptures.Capture> all) {
        final Map<Long, Long> own = RowCaptures.shares(some);
        if (Weights.sum(own) <= 0) {
            return with(shares, parts, shares);
        }
        final int rounding = order.order().timeline().size(); // a unit for each step
        if (all.stream().flatMap(each -> each.legs().stream()).anyMatch(leg -> leg.kind().equals("refund") && leg.amount() > rounding)) {
            return among(own);
        }
        return new ItemSale(sale, posting, date, own, Weights.ofAll(some.stream().flatMap(each -> each.legs().stream()).toList(),
            order.order().payers().keySet(), own.keySet()), fees, left, gross, order);
    }

    /**
     * A row that only the bill has follows the step with its number. Otherwise it takes what the payees have left, as its booking would.
     * Only a refund returns fees.
     */
    private ItemSale ofRow(final Books books, final RowCaptures captures, final OpenItem item) {
        final List<RowCaptures.Capture> all = order.isCart() && fees == null ? captures.all(order) : List.of();
        if (item.kind() == Kind.PAYMENT) {
            return order.isCart() ? ofSaleRow(captures.likely(all, item), all, -item.atRisk()) : this;
        }
        final Optional<OrderEvent> step = (item.kind() == Kind.REFUND ? order.refunds(item.orderNo()).stream()
            : order.done(OrderEvent.Kind.DISPUTE).filter(each -> item.kind() == Kind.CHARGEBACK_REVERSAL
                && (each.number().equals(item.lackingNo()) || order.done(OrderEvent.Kind.DISPUTE).count() == 1)))
            .reduce((older, newer) -> newer);
        if (step.isPresent()) {
            return of(books, step.get());
        }
        final Map<Long, Long> sold = all.isEmpty() ? shares : RowCaptures.shares(captures.likely(all, item));
        final Map<Long, Long> held = shares.size() == 1 ? shares : left(books, sold, item.changed());
        final Map<Long, Long> gone = new LinkedHashMap<>(sold);
        gone.replaceAll((account, share) -> Math.max(0, share - held.get(account)));
        final Map<Long, Long> weights = new LinkedHashMap<>(held);
        Weights.divide(Math.max(0, Math.abs(item.atRisk()) - Weights.sum(held)), gone)
            .forEach((account, part) -> weights.merge(account, part, Long::sum));
        return with(weights, item.kind() == Kind.REFUND ? refundable(books).among(weights).parts : weights,
            all.isEmpty() ? held : left(books, RowCaptures.shares(RowCaptures.upTo(all, item)), item.changed()));
    }

    /** The sale without the fees that its rule keeps. If the rule is not known, it keeps all. */
    private ItemSale refundable(final Books books) {
        final OrderRecord sold = order.order();
        if (sold.fee() == 0 || sold.rule() == null) {
            return this;
        }
        final Rule rule = books.read(Rule.read(sold.rule(), sold.ruleVersion()));
        if (rule != null && rule.fees().stream().noneMatch(Fee::isKept)) {
            return this;
        }
        final List<Transfer> legs = rule == null || fees != null ? List.of()
            : order.sales().flatMap(step -> books.legs(step.id()).stream()).filter(leg -> rule.fees().stream()
                .noneMatch(fee -> fee.isKept() && fee.creditAccountId() == leg.creditAccountId() && fee.code() == leg.code())).toList();
        return new ItemSale(sale, posting, date, shares,
            legs.isEmpty() ? shares : Weights.ofAll(legs, sold.payers().keySet(), shares.keySet()),
            fees, left, gross, order);
    }

    /** Amounts that the payees had left of some sales at the end of a date, before fees. */
    private Map<Long, Long> left(final Books books, final Map<Long, Long> sold, final LocalDate last) {
        final Map<Long, Long> held = new LinkedHashMap<>(sold);
        final List<Transfer> legs = returns().filter(step -> !date(step.bookDate()).isAfter(last))
            .flatMap(step -> books.legs(step.id()).stream()).toList();
        final Map<Long, Long> moved = Weights.ofPayees(legs, order.order().payers().keySet(), shares.keySet());
        held.replaceAll((account, share) -> Math.max(0, share + moved.getOrDefault(account, 0L)));
        return held;
    }

    /** Steps that have moved money of the sale back, or have undone that. */
    private Stream<OrderEvent> returns() {
        return Stream.of(OrderEvent.Kind.REFUND, OrderEvent.Kind.CANCELLATION, OrderEvent.Kind.REFUND_FAILED, OrderEvent.Kind.DISPUTE,
            OrderEvent.Kind.CAPTURE_FAILED, OrderEvent.Kind.REVERSAL, OrderEvent.Kind.DISPUTE_WON, OrderEvent.Kind.DISPUTE_LOST)
            .flatMap(order::done)
            .filter(step -> !step.id().equals(new UUID(0, 0)));
    }

    /**
     * The same sale, weighted by what some postings have moved to or from the payers. Postings that tell nothing leave the sale's parts.
     */
    private ItemSale ofLegs(final List<Transfer> legs, final Set<Long> payers, final boolean withFees) {
        final Map<Long, Long> before = Weights.ofPayees(legs, payers, shares.keySet());
        final Map<Long, Long> after = withFees ? Weights.ofAll(legs, payers, shares.keySet()) : before;
        return Weights.sum(before) == 0 || Weights.sum(after) == 0 ? with(shares, withFees ? parts : shares, Map.of())
            : with(Weights.positive(before), Weights.positive(after), Map.of());
    }

    /** The sale of a part that concerns the payees by other weights. Each has paid its fees in proportion. */
    private ItemSale among(final Map<Long, Long> weights) {
        if (shares.size() == 1 || !shares.keySet().containsAll(weights.keySet())) {
            return this;
        }
        final Map<Long, Long> own = new LinkedHashMap<>();
        weights.forEach((account, weight) -> own.put(account,
            Weights.part(weight, Math.min(shares.get(account), parts.getOrDefault(account, 0L)), shares.get(account))));
        final Map<Long, Long> receivers = new LinkedHashMap<>(parts);
        receivers.replaceAll((account, part) -> Math.max(0, part - shares.getOrDefault(account, 0L)));
        Weights.divide(Weights.sum(weights) - Weights.sum(own), receivers).forEach((account, fee) -> own.merge(account, fee, Long::sum));
        return new ItemSale(sale, posting, date, weights, own, fees, left, gross, order);
    }

    private ItemSale with(final Map<Long, Long> before, final Map<Long, Long> after, final Map<Long, Long> held) {
        return new ItemSale(sale, posting, date, before, after, fees != null ? fees : receivers(parts, shares), held, gross, order);
    }

    /** Amounts that accounts have got beyond their parts of the sale. */
    private static Map<Long, Long> receivers(final Map<Long, Long> parts, final Map<Long, Long> shares) {
        final Map<Long, Long> fees = new LinkedHashMap<>(parts);
        fees.replaceAll((account, part) -> part - shares.getOrDefault(account, 0L));
        fees.values().removeIf(fee -> fee <= 0);
        return fees;
    }

    private static Transfer named(final Books books, final UUID id) {
        return books.read(Transfer.readAllNamed(List.of(id))).get(0);
    }

    private static long other(final Transfer posting, final long channel) {
        return posting.debitAccountId() == channel ? posting.creditAccountId() : posting.debitAccountId();
    }

    private static LocalDate date(final LocalDate bookDate) {
        return bookDate == null ? LocalDate.EPOCH : bookDate;
    }
}
