package io.suanpan.backoffice.night;

import io.suanpan.backoffice.postings.OrderName;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.OrderSteps;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Sale to which an item belongs, with the accounts that have got its money.
 *
 * @param sale    text that all items of the sale share
 * @param posting id of its first posting
 * @param date    book date on which the money at risk came
 * @param shares  amounts by account
 * @param fees    amounts of the accounts that have got its fees, or other legs that follow it
 * @param net     part of {@code gross} that the accounts have after fees
 * @param order   null = the sale is no order
 */
record Owner(String sale, UUID posting, LocalDate date, Map<Long, Long> shares, Map<Long, Long> fees, long gross, long net,
    BillOrders.Found order) {
    /** From a failure to its refund and its capture. */
    private static final int LONGEST_CHAIN = 3;

    /**
     * Part of one account in an amount.
     *
     * @param withheld most that the account can lose, however the item is booked
     * @param borne    what it gives or gets by a transfer. The rest of the amount is ours
     * @param gross    its part before fees
     */
    record Share(long withheld, long borne, long gross) {
        Share plus(final Share other) {
            return new Share(withheld + other.withheld, borne + other.borne, gross + other.gross);
        }
    }

    /** Finds the owner by our own posting, or else by the bill's number. Null = there is none, or several can be meant. */
    static Owner of(final Books books, final BillOrders orders, final long channel, final OpenItem item) {
        if (!item.kind().isOfOrder() && (item.kind() != Kind.OTHER || item.parts().order().isEmpty())) {
            return null;
        }
        if (item.posting() == null) {
            final BillOrders.Found found = orders.only(item.parts(), item.saleNo());
            if (found != null) {
                return ofOrder(books, found, null, found.order().payees());
            }
            final List<Transfer> payments = orders.payments(item.parts(), item.saleNo());
            return payments.stream().map(Transfer::creditAccountId).distinct().count() == 1 ? ofPosting(payments.get(0), channel) : null;
        }
        final Transfer own = named(books, Corrections.uuid(item.posting()));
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
        if (found == null || (sale.step() == null && !isPayee)) {
            return ofPosting(sale, channel);
        }
        return ofOrder(books, found, own.debitAccountId() == channel ? date(own.bookDate()) : null,
            isPayee && own.amount() == item.ourAmount() ? Map.of(other(own, channel), 1L) : found.order().payees());
    }

    /**
     * Divides an amount among all who have received money of the sale, the payees first. Of the sale itself, each gives back what it has
     * got. Other money that leaves is the payees' loss, but its booking can return the fees too.
     */
    Map<Long, Share> divide(final long amount, final boolean isSale) {
        final Map<Long, Share> all = new LinkedHashMap<>();
        amongPayees(amount).forEach((account, part) -> {
            final long own = isSale ? afterFees(part) : part;
            all.put(account, new Share(own, own, part));
        });
        fees.forEach((account, fee) -> {
            final long part = part(Math.min(amount, gross), fee, gross);
            final long borne = isSale && order != null ? part : 0;
            all.merge(account, new Share(part, borne, borne), Share::plus);
        });
        return all;
    }

    private Map<Long, Long> amongPayees(final long amount) {
        final Map<Long, Long> parts = new LinkedHashMap<>();
        long rest = amount;
        long weights = shares.values().stream().mapToLong(Long::longValue).sum();
        for (final Map.Entry<Long, Long> share : shares.entrySet()) {
            final long part = part(rest, share.getValue(), weights);
            parts.put(share.getKey(), part);
            rest -= part;
            weights -= share.getValue();
        }
        return parts;
    }

    /** Part of the sale's amount that is left after fees, rounded up. */
    private long afterFees(final long amount) {
        return net >= gross ? amount : amount - part(amount, gross - Math.max(0, net), gross);
    }

    private static Owner ofOrder(final Books books, final BillOrders.Found found, final LocalDate date, final Map<Long, Long> shares) {
        final OrderRecord order = found.order();
        final Optional<OrderEvent> first = Stream.of(OrderEvent.Kind.PAYMENT, OrderEvent.Kind.AUTHORIZATION).flatMap(found::done)
            .findFirst();
        return new Owner(Objects.toString(found.scope(), "") + '\t' + found.number(), first.map(OrderEvent::id).orElse(new UUID(0, 0)),
            date != null ? date : date(first.map(OrderEvent::bookDate).orElse(null)), shares, fees(books, found), order.net() + order.fee(),
            order.net(), found);
    }

    /** Reads who has got the fees of an order. Each posting of a payment or capture is a part of the sale, or a fee. */
    private static Map<Long, Long> fees(final Books books, final BillOrders.Found found) {
        final Map<Long, Long> fees = new LinkedHashMap<>();
        final OrderRecord order = found.order();
        final List<UUID> calls = order.fee() == 0 ? List.of()
            : Stream.of(OrderEvent.Kind.PAYMENT, OrderEvent.Kind.CAPTURE).flatMap(found::done).map(OrderEvent::id).toList();
        for (final UUID call : calls) {
            for (final Transfer leg : books.legs(call)) {
                if (leg.kind().equals("refund")) {
                    fees.merge(leg.debitAccountId(), -leg.amount(), Long::sum);
                } else if (List.of("transfer", "capture").contains(leg.kind())
                    && !(order.payers().containsKey(leg.debitAccountId()) && order.payees().containsKey(leg.creditAccountId())
                        && leg.code() == order.code())) {
                    fees.merge(leg.creditAccountId(), leg.amount(), Long::sum);
                }
            }
        }
        fees.values().removeIf(fee -> fee <= 0);
        return fees;
    }

    private static Owner ofPosting(final Transfer posting, final long channel) {
        final Map<Long, Long> shares = new LinkedHashMap<>();
        posting.legs().stream().filter(leg -> leg.debitAccountId() == channel)
            .forEach(leg -> shares.merge(leg.creditAccountId(), leg.amount(), Long::sum));
        shares.putIfAbsent(other(posting, channel), posting.amount());
        final long gross = shares.values().stream().mapToLong(Long::longValue).sum();
        final Map<Long, Long> passedOn = new LinkedHashMap<>();
        posting.legs().stream().filter(leg -> gross > 0 && leg.debitAccountId() != channel && leg.creditAccountId() != channel)
            .forEach(leg -> passedOn.merge(leg.creditAccountId(), leg.amount(), Long::sum));
        // No refund has to undo the other legs, so the payees can lose all.
        return new Owner(posting.reference() == null ? posting.id().toString() : '\t' + posting.reference(), posting.id(),
            date(posting.bookDate()), shares, passedOn, gross, gross, null);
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

    private static long part(final long amount, final long weight, final long weights) {
        return weight == weights ? amount
            : BigInteger.valueOf(amount).multiply(BigInteger.valueOf(weight)).divide(BigInteger.valueOf(weights)).longValueExact();
    }
}
