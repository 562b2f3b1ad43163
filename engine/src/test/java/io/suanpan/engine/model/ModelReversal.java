package io.suanpan.engine.model;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.wire.OrderFrames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Postings of one failed capture or reversal. It leaves its order as it will be after them. */
final class ModelReversal {
    private final ModelOrder order;
    private final Command call;
    private final ModelSurcharges surcharges;
    private final Predicate<ModelMove> isOnTop;
    /** Amount that goes back of each posting, or is freed of each hold. */
    private final Map<Id128, Long> dues = new HashMap<>();

    ModelReversal(final ModelOrder order, final Command call) {
        this.order = order;
        this.call = call;
        surcharges = new ModelSurcharges(order);
        isOnTop = new ModelFacts(order)::isOnTop;
    }

    /** Takes what a capture has paid, from its own postings first. Returns false if too little is left. */
    boolean fail(final ModelNote capture) {
        for (final ModelMove made : order.postingsOf(capture)) {
            final List<ModelMove> alike = new ArrayList<>(order.postings().stream()
                .filter(leg -> leg.role() == made.role() && leg.debit() == made.debit() && leg.credit() == made.credit()).toList());
            Collections.reverse(alike);
            alike.sort(Comparator.comparing(leg -> !leg.target().id().equals(made.target().id())));
            long rest = made.kind() != Operation.REFUND && (made.isSale() || isOnTop.test(made)) ? made.amount() : 0;
            for (final ModelMove leg : alike) {
                final long part = Math.max(0, Math.min(rest, leg.left() - due(leg)));
                dues.merge(leg.target().id(), part, Long::sum);
                rest -= part;
            }
            if (rest > 0) {
                return false;
            }
        }
        return true;
    }

    /** Part of the named sale that is paid, and has not gone back. */
    long paid() {
        return named(order.postings()).stream().mapToLong(this::left).sum();
    }

    /** Part of the sale that a reversal without an amount takes. */
    long all() {
        return named(legs()).stream().mapToLong(this::left).sum();
    }

    /** Most that the amount of a reversal can be. */
    long most() {
        return all() + (includesFees() ? onTop().stream().mapToLong(this::left).sum() : 0);
    }

    /** Divides the amount of a reversal. The surcharges give their share, and then what the sale lacks. */
    void reverse(final long amount) {
        final List<Long> byRule = onTop().stream().map(this::shareOfAll).toList();
        final long sum = byRule.stream().mapToLong(Long::longValue).sum();
        final long share = ModelSurcharges.part(sum, amount, all() + (includesFees() ? sum : 0));
        final long sale = Math.min(all(), includesFees() ? amount - share : amount);
        add(share, onTop(), byRule);
        add(includesFees() ? amount - share - sale : 0, onTop(), onTop().stream().map(leg -> left(leg) - due(leg)).toList());
        add(sale, named(legs()), named(legs()).stream().map(this::left).toList());
    }

    /** Sum of the dues of some holds and postings. */
    long due(final Predicate<ModelMove> counts) {
        return List.of(order.holds(), order.postings()).stream().flatMap(List::stream).filter(counts).mapToLong(this::due).sum();
    }

    /** Returns the postings, and takes their amounts out of the order. */
    List<ModelMove> moves() {
        surcharges.returnShares(true, dues);
        final List<ModelMove> moves = new ArrayList<>(order.postings().stream().filter(leg -> due(leg) > 0)
            .sorted(Comparator.comparingInt(ModelMove::role)).map(leg -> leg.back(Operation.REFUND, due(leg))).toList());
        final boolean isSmaller = moves.stream().anyMatch(ModelMove::isSale);
        moves.forEach(move -> order.takeBack(move.target().id(), move.amount()));
        if (isSmaller) {
            moves.addAll(new ModelOrderMoves(order.number().state(), order.rule(), true).followSale(order));
        }
        if (frees()) {
            final Predicate<ModelMove> isEmptied = hold -> hold.isNamedBy(call) && due(hold) == order.left(hold);
            final boolean endsAll = order.openHolds().stream().filter(ModelMove::isSale).allMatch(isEmptied);
            order.openHolds().stream().filter(hold -> endsAll || isEmptied.test(hold) || due(hold) > 0)
                .forEach(hold -> moves.add(hold.again(Operation.RELEASE, endsAll ? order.left(hold) : due(hold))));
        }
        return moves;
    }

    private boolean frees() {
        return (call.flags() & OrderFrames.AUTHORIZE) != 0;
    }

    private List<ModelMove> legs() {
        return frees() ? order.holds() : order.postings();
    }

    private List<ModelMove> onTop() {
        final boolean isFirstPayer = call.debitAccountId() == 0 || call.debitAccountId() == order.ordered().get(0).debit();
        return legs().stream().filter(leg -> isFirstPayer && isOnTop.test(leg)).toList();
    }

    /** Part of a surcharge for all that is left of the named parts: by what is reserved, or by what was paid. */
    private long shareOfAll(final ModelMove fee) {
        final ToLongFunction<ModelMove> size = frees() ? order::left : ModelMove::amount;
        final boolean takesRest = all() == surcharges.ofPayer(legs(), this::left) && !order.rule().keeps(fee.role() - ModelMove.SALE)
            && order.refundedWithoutFees() == 0 && order.takenByDisputes() == 0;
        return takesRest ? left(fee)
            : Math.min(left(fee), ModelSurcharges.part(size.applyAsLong(fee), all(), surcharges.ofPayer(legs(), size)));
    }

    private void add(final long amount, final List<ModelMove> legs, final List<Long> weights) {
        final Iterator<Long> parts = ModelMove.divide(amount, weights).iterator();
        legs.forEach(leg -> dues.merge(leg.target().id(), parts.next(), Long::sum));
    }

    private List<ModelMove> named(final List<ModelMove> legs) {
        return legs.stream().filter(leg -> leg.isNamedBy(call)).toList();
    }

    private long left(final ModelMove leg) {
        return Math.max(0, order.left(leg));
    }

    private long due(final ModelMove leg) {
        return dues.getOrDefault(leg.target().id(), 0L);
    }

    private boolean includesFees() {
        return (call.flags() & OrderFrames.INCLUDES_FEES) != 0;
    }
}
