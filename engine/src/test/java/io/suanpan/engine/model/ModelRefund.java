package io.suanpan.engine.model;

import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Amounts that one refund gives back of the postings of a sale. */
final class ModelRefund {
    private final IdentityHashMap<ModelMove, Long> due = new IdentityHashMap<>();
    /** Postings without the kept fees. */
    private final List<ModelMove> legs;
    private final ModelFeeRules.Version rule;
    private long withoutFees;

    /** Divides an amount among the postings from payers to payees. */
    ModelRefund(final List<ModelMove> postings, final ModelFeeRules.Version rule, final long amount) {
        this(postings, rule, amount, ModelMove::isSale);
    }

    ModelRefund(final List<ModelMove> postings, final ModelFeeRules.Version rule, final long amount, final Predicate<ModelMove> isNamed) {
        this.rule = rule;
        legs = postings.stream().filter(leg -> leg.isSale() || (leg.isFee() && (rule == null || !rule.keeps(leg.role() - ModelMove.SALE))))
            .toList();
        take(amount, isNamed, leg -> leg.target().refundable());
    }

    void take(final long amount, final Predicate<ModelMove> isNamed, final ToLongFunction<ModelMove> weight) {
        final List<ModelMove> sales = legs.stream().filter(isNamed).toList();
        final Iterator<Long> parts = ModelMove.divide(amount, sales.stream().map(weight::applyAsLong).toList()).iterator();
        sales.forEach(leg -> due.put(leg, parts.next()));
    }

    void add(final ModelMove leg, final long amount) {
        due.merge(leg, amount, Long::sum);
    }

    /** Part of the sale that an account gives back. */
    long dueOf(final long payee) {
        return legs.stream().filter(leg -> leg.isSale() && leg.credit() == payee).mapToLong(this::due).sum();
    }

    /** Returns an amount of one fee, first to the payees that refund. */
    void returnFee(final int role, final long amount, final long taken) {
        withoutFees = taken;
        long rest = amount;
        for (final boolean refunds : List.of(true, false)) {
            final List<ModelMove> some = fees().filter(leg -> leg.role() == role && (dueOf(leg.debit()) > 0) == refunds).toList();
            final long part = Math.min(rest, some.stream().mapToLong(ModelMove::left).sum());
            final Iterator<Long> parts = ModelMove.divide(part, some.stream().map(ModelMove::left).toList()).iterator();
            some.forEach(leg -> add(leg, parts.next()));
            rest -= part;
        }
    }

    void returnOnlyOwnShare(final long before, final long amount, final long gross) {
        fees().filter(leg -> share(leg, before, gross, RoundingMode.DOWN) > 0).forEach(leg -> due.merge(leg,
            share(leg, before + amount, gross, RoundingMode.DOWN) - share(leg, before, gross, RoundingMode.DOWN), Math::min));
    }

    long due(final ModelMove leg) {
        return due.getOrDefault(leg, 0L);
    }

    /**
     * Returns the fees in proportion.
     *
     * @param taken what the payees have lost without getting fees back
     */
    void returnFees(final long refunded, final long gross, final long taken, final RoundingMode ifLacking) {
        withoutFees = taken;
        fees().forEach(leg -> due.put(leg, share(leg, refunded, gross, RoundingMode.DOWN)));
        fees().forEach(leg -> raise(leg, share(leg, refunded, gross, ifLacking)));
    }

    /** Returns each fee by the part of the sale that it was paid for. */
    void returnFeesOfParts(final long taken) {
        withoutFees = taken;
        for (final ModelMove fee : fees().toList()) {
            final boolean isOfPayee = base(fee) == ModelMove.SALE && !rule.fees().get(fee.role() - ModelMove.SALE - 1).onTop();
            final List<ModelMove> part = legs.stream().filter(leg -> leg.isSale() && (!isOfPayee || leg.credit() == fee.debit())).toList();
            final long gross = part.stream().mapToLong(ModelMove::amount).sum();
            final long now = part.stream().mapToLong(this::due).sum();
            final long after = gross - Math.max(0, part.stream().mapToLong(leg -> leg.target().refundable()).sum() - now);
            final long before = after - now;
            due.put(fee, taken == 0 && after == gross && after > before ? fee.left() : Math.min(fee.left(),
                ModelMove.part(fee.amount(), after, gross, RoundingMode.DOWN)
                    - ModelMove.part(fee.amount(), before, gross, RoundingMode.DOWN)));
        }
    }

    void returnWhatLacks() {
        fees().sorted(Comparator.comparingInt(ModelMove::role)).forEach(leg -> raise(leg, leg.target().refundable()));
    }

    private Stream<ModelMove> fees() {
        return legs.stream().filter(ModelMove::isFee);
    }

    private static long share(final ModelMove leg, final long refunded, final long gross, final RoundingMode rounding) {
        return Math.max(0, ModelMove.part(leg.amount(), refunded, gross, rounding) - leg.given());
    }

    private void raise(final ModelMove fee, final long most) {
        raise(fee, most, legs);
        raise(fee, most,
            legs.stream().filter(leg -> leg.debit() == fee.debit() ? base(leg) == base(fee) : leg.role() == base(fee)).toList());
    }

    /** Raises a fee by what its payer would lack of some legs. */
    private void raise(final ModelMove fee, final long most, final List<ModelMove> counted) {
        final long account = fee.debit();
        final boolean isPayee = counted.stream().anyMatch(leg -> leg.isSale() && leg.credit() == account);
        final BigInteger keeps = sum(counted, account, leg -> leg.left() - due(leg))
            .add(ModelChecks.sum(isPayee ? withoutFees : 0));
        if (sum(counted, account, ModelMove::amount).signum() >= 0 && keeps.signum() < 0) {
            due.put(fee, ModelChecks.sum(due(fee)).subtract(keeps).min(ModelChecks.sum(most)).longValueExact());
        }
    }

    /** Role of the base of a fee; 0 = it is no fee of the rule. */
    private int base(final ModelMove leg) {
        return leg.isSale() || leg.role() == ModelMove.PASSED_ON ? 0
            : ModelMove.SALE + rule.fees().get(leg.role() - ModelMove.SALE - 1).of();
    }

    private static BigInteger sum(final List<ModelMove> legs, final long account, final ToLongFunction<ModelMove> amount) {
        return legs.stream().map(leg -> leg.gain(account, amount.applyAsLong(leg))).reduce(BigInteger.ZERO, BigInteger::add);
    }
}
