package io.suanpan.engine.model;

import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Fees on top of an order and their shares, from version 8 on: fixed once, and then moved in proportion. Changes nothing. */
record ModelSurcharges(ModelOrder order) {
    static long part(final long amount, final long part, final long whole) {
        return whole <= 0 ? 0 : ModelMove.part(amount, Math.min(part, whole), whole, RoundingMode.DOWN);
    }

    boolean has(final int number) {
        final Fee root = fee(root(number));
        return order.number().state().rules() >= 8 && root.onTop() && root.creditAccountId() != payer();
    }

    long saleIn(final long total) {
        final long onTop = feeHolds().stream().mapToLong(this::untaken).sum();
        return uncaptured() <= 0 ? total : total - part(onTop, total, uncaptured() + onTop);
    }

    /** Postings of a capture with some parts of the sale. The channel may have named their sum, or else that is null. */
    List<ModelMove> capture(final List<ModelMove> sales, final Long named, final boolean isByChannel, final boolean isLast) {
        final List<ModelMove> moves = new ArrayList<>();
        final long sale = ofPayer(sales, ModelMove::amount);
        final Iterator<Long> ofNamed = ModelMove.divide(named == null ? 0 : named, feeHolds().stream().map(this::untaken).toList())
            .iterator();
        final Map<Integer, Long> taken = new HashMap<>();
        for (final int number : numbers()) {
            final ModelMove hold = feeHolds().stream().filter(leg -> leg.role() == ModelMove.SALE + number).findAny().orElse(null);
            if (hold != null) {
                final long wanted = named == null ? part(untaken(hold), sale, uncaptured()) : ofNamed.next();
                final long due = isByChannel ? wanted : Math.min(wanted, order.left(hold));
                taken.put(number, paid(number) + due);
                if (order.openHolds().contains(hold) && (due > 0 || isLast)) {
                    moves.add(hold.capture(due, isLast));
                } else if (due > 0) {
                    moves.add(new ModelMove(Operation.TRANSFER, hold.role(), hold.debit(), hold.credit(), due, hold.code(), null));
                }
            } else if (!fee(number).onTop()) {
                final List<Long> amounts = order.rule().amounts(order.amount());
                final long due = part(amounts.get(number), taken.getOrDefault(root(number), 0L), amounts.get(root(number))) - paid(number);
                final long from = fee(fee(number).of()).creditAccountId();
                if (due > 0 && from != fee(number).creditAccountId()) {
                    moves.add(new ModelMove(Operation.TRANSFER, ModelMove.SALE + number, from, fee(number).creditAccountId(), due,
                        fee(number).code(), null));
                }
            }
        }
        return moves;
    }

    /** Sets what a refund returns of each posting of a surcharge, by its id. */
    void refund(final ToLongFunction<ModelMove> dueOfSale, final Map<Id128, Long> set) {
        final long captured = ofPayer(order.postings(), ModelMove::amount);
        final long now = ofPayer(order.postings(), dueOfSale);
        final long after = captured - Math.max(0, ofPayer(order.postings(), leg -> Math.max(0, leg.left())) - now);
        final boolean endsOrder = order.postings().stream().filter(ModelMove::isSale).mapToLong(dueOfSale).sum() == order.left();
        final boolean isLast = ((now > 0 && after == captured) || endsOrder) && order.refundedWithoutFees() == 0
            && order.takenByDisputes() == 0;
        numbers().stream().filter(number -> fee(number).onTop() && !order.rule().keeps(number))
            .forEach(number -> ModelOrderMoves.spread(isLast ? Long.MAX_VALUE
                : part(paid(number), after, captured) - part(paid(number), Math.max(0, after - now), captured), postings(number), set));
    }

    /** The same for the shares. Each keeps the part that its surcharge keeps, rounded down. */
    void returnShares(final boolean alsoKept, final Map<Id128, Long> set) {
        for (final int number : numbers()) {
            if (!fee(number).onTop() && (alsoKept || !order.rule().keeps(number))) {
                final long left = postings(number).stream().mapToLong(ModelMove::left).sum();
                final long ofRoot = postings(root(number)).stream().mapToLong(ModelMove::left).sum();
                final long due = postings(root(number)).stream().mapToLong(leg -> set.getOrDefault(leg.target().id(), 0L)).sum();
                ModelOrderMoves.spread(due == 0 ? 0 : left - part(left, ofRoot - due, ofRoot), postings(number), set);
            }
        }
    }

    /** Sum over the parts of the sale that the first payer pays. */
    long ofPayer(final List<ModelMove> legs, final ToLongFunction<ModelMove> amount) {
        return legs.stream().filter(leg -> leg.isSale() && leg.debit() == payer()).mapToLong(amount).sum();
    }

    private List<Integer> numbers() {
        return IntStream.rangeClosed(1, order.rule() == null ? 0 : order.rule().fees().size()).filter(this::has).boxed().toList();
    }

    private List<ModelMove> feeHolds() {
        return order.holds().stream().filter(ModelMove::isFee).sorted(Comparator.comparingInt(ModelMove::role)).toList();
    }

    private long uncaptured() {
        return ofPayer(order.holds(), hold -> hold.amount() + order.raised(hold)) - ofPayer(order.postings(), ModelMove::amount);
    }

    private long untaken(final ModelMove hold) {
        return Math.max(0, hold.amount() + order.raised(hold) - paid(hold.role() - ModelMove.SALE));
    }

    private long paid(final int number) {
        return postings(number).stream().mapToLong(ModelMove::amount).sum();
    }

    private List<ModelMove> postings(final int number) {
        return order.postings().stream().filter(leg -> leg.role() == ModelMove.SALE + number).toList();
    }

    private long payer() {
        return order.ordered().get(0).debit();
    }

    private int root(final int number) {
        return fee(number).of() == 0 ? number : root(fee(number).of());
    }

    private Fee fee(final int number) {
        return order.rule().fees().get(number - 1);
    }
}
