package io.suanpan.engine.model;

import io.suanpan.engine.command.Fee;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Part of an order that commands with ids have refunded without fees, as what is left of one fee shows it. */
record ModelWithheld(ModelOrder order) {
    long amount() {
        if (!order.recorded().equals(order)) {
            return new ModelWithheld(order.recorded()).amount();
        }
        final long byIds = order.refunded() - order.standingRefunds().mapToLong(note -> note.event().amount()).sum();
        if (order.number().state().rules() < 7 || order.rule() == null || byIds <= 0 || witness() == 0) {
            return 0;
        }
        final long captured = order.captured();
        final long refunded = Math.max(0,
            Math.min(captured, order.refunded() - order.refundsWithoutFees().mapToLong(note -> note.event().amount()).sum()));
        final long fee = order.rule().amounts(captured).get(witness());
        final long returned = Math.max(0, fee - postings().stream().mapToLong(ModelMove::left).sum());
        final long most = Math.min(byIds, refunded);
        if (ModelMove.part(fee, refunded, captured, RoundingMode.DOWN) - returned <= postings().size()) {
            return 0;
        }
        return returned - ModelMove.part(fee, refunded - most, captured, RoundingMode.DOWN) <= postings().size() ? most
            : refunded - ModelMove.part(captured, returned, fee, RoundingMode.DOWN);
    }

    /** Part of a payee's captures that has gone back with its fees. */
    long refundedWithFees(final long payee) {
        final ModelFacts facts = new ModelFacts(order);
        final List<Long> payees = order.ordered().stream().map(ModelMove::credit).distinct().toList();
        final long all = amount() == 0 ? 0 : payees.stream().mapToLong(this::paid).sum();
        if (all == 0) {
            return facts.refundedWithFees(payee);
        }
        final long sold = amount()
            + payees.stream().mapToLong(each -> Math.max(0, captured(each) - Math.max(0, facts.refundedWithFees(each)))).sum();
        return Math.min(facts.refundedWithFees(payee),
            Math.max(0, captured(payee) - ModelMove.part(sold, paid(payee), all, RoundingMode.DOWN)));
    }

    private long captured(final long payee) {
        return order.postings().stream().filter(leg -> leg.isSale() && leg.credit() == payee).mapToLong(ModelMove::amount).sum();
    }

    private long paid(final long payee) {
        return postings().stream().filter(leg -> leg.debit() == payee).mapToLong(ModelMove::left).sum();
    }

    private List<ModelMove> postings() {
        final int role = ModelMove.SALE + witness();
        return order.postings().stream().filter(leg -> leg.role() == role).toList();
    }

    private int witness() {
        final List<Long> amounts = order.rule().amounts(order.recorded().captured());
        return IntStream.rangeClosed(1, order.rule().fees().size()).boxed()
            .filter(number -> amounts.get(number) > 0 && !order.rule().keeps(number) && fee(number).of() == 0)
            .filter(
                number -> fee(number).onTop() || order.ordered().stream().noneMatch(sale -> sale.credit() == fee(number).creditAccountId()))
            .min(Comparator.<Integer, Boolean>comparing(number -> fee(number).onTop()).thenComparing(number -> -amounts.get(number)))
            .orElse(0);
    }

    private Fee fee(final int number) {
        return order.rule().fees().get(number - 1);
    }
}
