package io.suanpan.engine.model;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent.Kind;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.wire.OrderFrames;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Postings that a fact of the channel needs. Changes nothing. */
final class ModelFacts {
    private final ModelOrder order;

    ModelFacts(final ModelOrder order) {
        this.order = order;
    }

    /** Most that a refund or a dispute can name. */
    long most(final Command call) {
        if (call.operation() == Operation.DISPUTE_ORDER) {
            return all(call) + onTop(call);
        }
        return (call.flags() & OrderFrames.BY_CHANNEL) == 0 ? all(call)
            : unrefunded(call) + returnable(call).stream().mapToLong(ModelMove::left).sum();
    }

    /** Returns true if the amount of a refund is what the payers get. */
    boolean isOfChannel(final Command call) {
        return (call.flags() & OrderFrames.INCLUDES_FEES) != 0;
    }

    /** Part of a refund's amount that the fees on top return. */
    long partOnTop(final Command call) {
        if (!call.order().payees().isEmpty()) {
            return call.amount() - sales(call).stream().mapToLong(Party::amount).sum();
        }
        final boolean isOwed = order.events().stream().anyMatch(note -> note.isDone(Kind.REFUND_FAILED) && note.event().fee() > 0);
        final long first = !isOwed || inProportion(call).isEmpty() ? 0
            : Math.min(call.amount(), new ModelOrderMoves(order.number().state(), order.rule(), true).overpaid(order, List.of(), 0));
        final long part = Math.min(first + shareOnTop(call, call.amount() - first),
            inProportion(call).stream().mapToLong(ModelMove::left).sum());
        return returnable(call).isEmpty() ? 0 : Math.max(part, call.amount() - unrefunded(call));
    }

    /** Shares of a refund, without what the fees on top give. */
    List<Party> sales(final Command call) {
        final List<Party> shares = call.order().payees();
        final List<Long> missing = shares.stream().map(share -> Math.max(0, share.amount() - mostOf(call, share.account()))).toList();
        long spare = inProportion(call).stream().mapToLong(ModelMove::left).sum() - missing.stream().mapToLong(Long::longValue).sum();
        final List<Party> sales = new ArrayList<>();
        for (int i = 0; i < shares.size(); i++) {
            final long more = !isPaidByFirstPayer(call, shares.get(i).account()) ? 0
                : Math.max(0, Math.min(spare, shareOnTop(call, shares.get(i).amount()) - missing.get(i)));
            final long sale = shares.get(i).amount() - missing.get(i) - more;
            spare -= more;
            if (sale > 0) {
                sales.add(new Party(shares.get(i).account(), sale));
            }
        }
        return sales;
    }

    boolean isPaidByFirstPayer(final Command call, final long payee) {
        return named(call).stream().anyMatch(sale -> sale.credit() == payee && sale.debit() == order.ordered().get(0).debit());
    }

    /** Most that a share of a refund can take from its payee. */
    long mostOf(final Command call, final long payee) {
        final boolean takesDisputed = (call.flags() & OrderFrames.BY_CHANNEL) != 0 && order.number().state().rules() >= 7;
        return named(call).stream().filter(sale -> sale.credit() == payee)
            .mapToLong(sale -> takesDisputed ? unrefunded(sale) : refundable(call, sale)).sum();
    }

    /** Fees on top that the payer has paid by a capture, or got by a refund. */
    long movedOnTop(final ModelNote step) {
        final long paid = order.postings().stream().filter(this::isOnTop).mapToLong(fee -> order.postingsOf(step).stream()
            .mapToLong(own -> own.target().id().equals(fee.target().id()) ? own.amount()
                : own.target().content().reference().equals(fee.target().id()) ? -own.amount() : 0)
            .sum()).sum();
        return step.isDone(Kind.CAPTURE) ? paid : -paid;
    }

    private List<ModelMove> inProportion(final Command call) {
        return returnable(call).stream()
            .filter(leg -> (call.flags() & OrderFrames.KEEP_FEES) == 0 && !order.rule().keeps(leg.role() - ModelMove.SALE)).toList();
    }

    private long shareOnTop(final Command call, final long amount) {
        final long paid = inProportion(call).stream().mapToLong(ModelMove::amount).sum();
        return paid == 0 ? 0 : Math.min(inProportion(call).stream().mapToLong(ModelMove::left).sum(),
            ModelMove.part(amount, paid, paid + (order.number().state().rules() < 8 ? order.captured()
                : new ModelSurcharges(order).ofPayer(order.postings(), ModelMove::amount)), RoundingMode.DOWN));
    }

    boolean isOnTop(final ModelMove leg) {
        return order.rule() != null && leg.isFee() && order.rule().fees().get(leg.role() - ModelMove.SALE - 1).onTop();
    }

    /** Part of a payee's captures that has gone back with its fees. */
    long refundedWithFees(final long payee) {
        final long withoutFees = order.refundsWithoutFees().mapToLong(note -> note.call().order().stepPayee() == 0
            ? order.postingsOf(note).stream().filter(leg -> leg.isSale() && leg.debit() == payee).mapToLong(ModelMove::amount).sum()
            : note.call().order().stepPayee() == payee ? note.event().amount() : 0).sum();
        return order.postings().stream().filter(leg -> leg.isSale() && leg.credit() == payee)
            .mapToLong(sale -> sale.amount() - unrefunded(sale)).sum() - withoutFees;
    }

    List<ModelMove> returnable(final Command call) {
        final boolean applies = isOfChannel(call) && named(call).stream().anyMatch(sale -> ofFirstPayer(sale) > 0);
        return order.postings().stream().filter(leg -> applies && isOnTop(leg)).toList();
    }

    private long unrefunded(final Command call) {
        return named(call).stream().mapToLong(this::unrefunded).sum();
    }

    long unrefunded(final ModelMove sale) {
        return sale.left() + (sale.amount() - lessDisputes(sale));
    }

    /** Amount of one that names none. */
    long all(final Command call) {
        final boolean isDespite = call.operation() == Operation.DISPUTE_ORDER && (call.flags() & OrderFrames.DESPITE_REFUNDS) != 0;
        return named(call).stream().mapToLong(sale -> isDespite ? undisputed(sale) : refundable(call, sale)).sum();
    }

    /** Part of a posting that a call can take. Our refunds give no payer more than it is charged, from its first parts on. */
    long refundable(final Command call, final ModelMove sale) {
        if (order.number().state().rules() < 7 || call.operation() != Operation.REFUND_ORDER
            || (call.flags() & OrderFrames.BY_CHANNEL) != 0) {
            return sale.target().refundable();
        }
        final long charged = order.postings().stream().filter(leg -> leg.debit() == sale.debit() && (leg.isSale() || isOnTop(leg)))
            .mapToLong(ModelMove::left).sum();
        final long earlier = named(call).stream().takeWhile(leg -> !leg.target().id().equals(sale.target().id()))
            .filter(leg -> leg.debit() == sale.debit()).mapToLong(leg -> leg.target().refundable()).sum();
        return Math.max(0, Math.min(sale.target().refundable(), charged - earlier));
    }

    boolean chargesFirstPayer(final Command capture) {
        return order.holds().stream().anyMatch(hold -> hold.isNamedBy(capture) && hold.debit() == order.holds().get(0).debit());
    }

    /** Returns true if the amount of a capture sets what the first payer pays on top, or a later one still can. */
    boolean setsFeesOnTop(final Command capture) {
        return isOfChannel(capture) && (order.number().state().rules() >= 8 || order.openHolds().stream().allMatch(ModelMove::isSale)
            || order.postings().stream().noneMatch(leg -> leg.isSale() && leg.debit() == order.holds().get(0).debit())
            || Stream.concat(Stream.of(capture), order.events().stream().filter(note -> note.isDone(Kind.CAPTURE)).map(ModelNote::call))
                .anyMatch(call -> isOfChannel(call) && chargesFirstPayer(call)));
    }

    boolean refundsFirstPayer(final Command call) {
        final List<Party> shares = call.order().payees();
        return shares.isEmpty() ? named(call).stream().anyMatch(sale -> sale.debit() == order.ordered().get(0).debit())
            : shares.stream().anyMatch(share -> isPaidByFirstPayer(call, share.account()));
    }

    /** Part of the fees on top that their payer has not got as an excess of the sale. */
    long owedOnTop() {
        return Math.max(0, order.postings().stream().mapToLong(leg -> isOnTop(leg) ? leg.left()
            : leg.isSale() && leg.debit() == order.ordered().get(0).debit() ? Math.min(0, leg.left()) : 0).sum());
    }

    /** Takes what is left first, then what was refunded, and then the fees on top. */
    List<ModelMove> dispute(final Command call, final long amount) {
        final List<ModelMove> sales = named(call);
        final List<Long> left = sales.stream().map(sale -> sale.target().refundable()).toList();
        final long ofLeft = Math.min(amount, left.stream().mapToLong(Long::longValue).sum());
        final List<Long> first = ModelMove.divide(ofLeft, left);
        final long ofSale = Math.min(amount, all(call));
        final List<Long> third = ModelMove.divide(amount - ofSale, sales.stream().map(this::ofFirstPayer).toList());
        final List<Long> second = ModelMove.divide(ofSale - ofLeft,
            IntStream.range(0, sales.size()).mapToObj(i -> Math.max(0, undisputed(sales.get(i)) - first.get(i))).toList());
        return IntStream.range(0, sales.size())
            .mapToObj(i -> sales.get(i).back(Operation.REFUND, first.get(i) + second.get(i) + third.get(i)))
            .filter(move -> move.amount() > 0).collect(Collectors.toCollection(ArrayList::new));
    }

    List<ModelMove> close(final ModelNote dispute, final long won, final boolean returnsFee) {
        final List<ModelMove> moves = new ArrayList<>();
        final Iterator<Long> before = wonParts(dispute, order.won(dispute)).iterator();
        final Iterator<Long> after = wonParts(dispute, won).iterator();
        final boolean wasReturned = order.end(dispute) != null && order.end(dispute).has(OrderFrames.RETURN_FEE);
        for (final ModelMove posting : order.postingsOf(dispute)) {
            if (posting.isSale()) {
                final long more = after.next() - before.next();
                moves.add(more > 0 ? posting.back(Operation.REFUND, more) : order.originalOf(posting).back(Operation.REFUND, -more));
            } else if (returnsFee != wasReturned) {
                moves.add(returnsFee ? posting.back(Operation.REFUND, posting.left()) : posting.again(Operation.REFUND, posting.given()));
            }
        }
        return moves.stream().filter(move -> move.amount() > 0).toList();
    }

    List<ModelMove> failRefund(final ModelNote refund) {
        return order.postingsOf(refund).stream()
            .filter(posting -> posting.role() != ModelMove.DISPUTE_FEE && posting.target().reversed() != Reversed.HOLD)
            .filter(posting -> posting.role() == ModelMove.COVER || posting.kind() != Operation.TRANSFER)
            .map(posting -> posting.back(Operation.REFUND, posting.left()))
            .filter(move -> move.amount() > 0).toList();
    }

    private List<ModelMove> named(final Command call) {
        return order.postings().stream().filter(leg -> leg.isNamedBy(call)).toList();
    }

    private long ofFirstPayer(final ModelMove sale) {
        return sale.debit() == order.ordered().get(0).debit() ? sale.amount() : 0;
    }

    private long onTop(final Command call) {
        final boolean isDespite = (call.flags() & OrderFrames.DESPITE_REFUNDS) != 0;
        if (order.number().state().rules() < 6 || order.rule() == null || named(call).stream().allMatch(sale -> ofFirstPayer(sale) == 0)
            || (!isDespite && order.state() == OrderState.REFUNDED)) {
            return 0;
        }
        final long fees = order.postings().stream()
            .filter(leg -> leg.isFee() && order.rule().fees().get(leg.role() - ModelMove.SALE - 1).onTop())
            .mapToLong(leg -> isDespite ? leg.amount() : leg.left()).sum();
        final long beyond = order.postings().stream().filter(ModelMove::isSale)
            .mapToLong(sale -> Math.max(0, isDespite ? -lessDisputes(sale) : -sale.left())).sum();
        return Math.max(0, fees - beyond);
    }

    private long undisputed(final ModelMove sale) {
        return Math.max(0, lessDisputes(sale));
    }

    private long lessDisputes(final ModelMove sale) {
        long rest = sale.amount();
        for (final ModelNote dispute : order.disputes().toList()) {
            final Iterator<Long> won = wonParts(dispute, order.won(dispute)).iterator();
            for (final ModelMove part : order.postingsOf(dispute).stream().filter(ModelMove::isSale).toList()) {
                final long taken = part.amount() - won.next();
                rest -= part.target().content().reference().equals(sale.target().id()) ? taken : 0;
            }
        }
        return rest;
    }

    private List<Long> wonParts(final ModelNote dispute, final long won) {
        return ModelMove.divide(won, order.postingsOf(dispute).stream().filter(ModelMove::isSale).map(ModelMove::amount).toList());
    }
}
