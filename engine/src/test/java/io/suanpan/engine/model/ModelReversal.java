package io.suanpan.engine.model;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandFrame;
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

    /** Most that the amount of a reversal can be. */
    long most() {
        return whole(order.holds()) + whole(order.postings());
    }

    /** Divides the amount of a reversal. */
    void reverse() {
        long rest = call.amount() == CommandFrame.ALL ? most() : call.amount();
        for (final List<ModelMove> legs : List.of(order.holds(), order.postings())) {
            final long part = Math.min(rest, whole(legs));
            final long onTop = ModelSurcharges.part(onTop(legs), part, whole(legs));
            spread(includesFees() ? part - onTop : part, named(legs));
            spread(onTop, legs.stream().filter(isOnTop).toList());
            rest -= part;
        }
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
        if (call.operation() == Operation.REVERSE_ORDER) {
            final Predicate<ModelMove> isEmptied = hold -> hold.isNamedBy(call) && due(hold) == order.left(hold);
            final boolean endsAll = order.openHolds().stream().filter(ModelMove::isSale).allMatch(isEmptied);
            order.openHolds().stream().filter(hold -> endsAll || isEmptied.test(hold) || due(hold) > 0)
                .forEach(hold -> moves.add(hold.again(Operation.RELEASE, endsAll ? order.left(hold) : due(hold))));
        }
        return moves;
    }

    private long whole(final List<ModelMove> legs) {
        return named(legs).stream().mapToLong(this::left).sum() + (includesFees() ? onTop(legs) : 0);
    }

    /** Surcharge for all that is left of the named parts: by what is reserved, or by what was paid. */
    private long onTop(final List<ModelMove> legs) {
        final ToLongFunction<ModelMove> size = leg -> leg.kind() == Operation.HOLD ? order.left(leg) : leg.amount();
        return Math.min(legs.stream().filter(isOnTop).mapToLong(this::left).sum(),
            ModelSurcharges.part(legs.stream().filter(isOnTop).mapToLong(size).sum(), surcharges.ofPayer(named(legs), this::left),
                surcharges.ofPayer(legs, size)));
    }

    private void spread(final long amount, final List<ModelMove> legs) {
        final Iterator<Long> parts = ModelMove.divide(amount, legs.stream().map(this::left).toList()).iterator();
        legs.forEach(leg -> dues.put(leg.target().id(), parts.next()));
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
