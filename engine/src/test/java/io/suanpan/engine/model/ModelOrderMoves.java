package io.suanpan.engine.model;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent.Kind;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.wire.OrderFrames;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Postings that one call on an order needs, with their fees. Changes nothing. */
final class ModelOrderMoves {
    private final ModelState state;
    private final ModelFeeRules.Version rule;
    private final List<Fee> fees;
    private final List<ModelMove> moves = new ArrayList<>();
    private final Map<Long, Long> leftOfPayees = new LinkedHashMap<>();

    /** Amounts that a failure gives again, by the ids of the postings. */
    private final Map<Id128, Long> restored = new HashMap<>();
    /** Amount that the call adds to the refunds of each payee. */
    private final Map<Long, Long> moreRefundedOf = new HashMap<>();
    /** For each fee that follows the sums of the payees: what each payer must pay in addition. */
    private final Map<Integer, Map<Long, Long>> changesOfPayees = new TreeMap<>();
    private final boolean isFact;
    private boolean isByChannel;
    private boolean isById;
    /** Part of a capture that the channel has taken for the fees on top; null = it has named none. */
    private Long takenOnTop;

    ModelOrderMoves(final ModelState state, final ModelFeeRules.Version rule, final boolean isFact) {
        this.isFact = isFact;
        this.state = state;
        this.rule = rule;
        this.fees = rule == null ? List.of() : rule.fees();
    }

    /** Transfers or holds of a new order. Lay the shares of each side end to end: a pair has what their stretches have in common. */
    List<ModelMove> pay(final Operation kind, final List<Party> payers, final List<Party> payees, final int code, final Long onTop) {
        long paid = 0;
        for (final Party payer : payers) {
            long got = 0;
            for (final Party payee : payees) {
                final long common = Math.min(paid + payer.amount(), got + payee.amount()) - Math.max(paid, got);
                if (common > 0 || payer.amount() == 0) {
                    moves.add(new ModelMove(kind, ModelMove.SALE, payer.account(), payee.account(), common, code, null));
                }
                got += payee.amount();
            }
            paid += payer.amount();
        }
        final List<Integer> surcharges = onTop == null ? List.of() : onTop(payers.get(0).account());
        final List<Long> leftOfBases = new ArrayList<>(List.of(paid));
        long rest = onTop == null ? 0 : onTop;
        for (int number = 1; number <= fees.size(); number++) {
            long amount = rule.amounts(paid).get(number);
            if (surcharges.contains(number)) {
                amount = surcharges.get(surcharges.size() - 1) == number ? rest : Math.min(rest, amount);
                rest -= amount;
            } else if (!fee(number).onTop()) {
                amount = Math.min(amount, leftOfBases.get(fee(number).of()));
                leftOfBases.set(fee(number).of(), leftOfBases.get(fee(number).of()) - amount);
            }
            leftOfBases.add(amount);
            if (fee(number).onTop()) {
                addFee(kind, number, payers.get(0).account(), amount);
            } else if (kind == Operation.TRANSFER) {
                takeFee(number, amount);
            }
        }
        return moves;
    }

    List<ModelMove> capture(final ModelOrder order, final Command call, final long amount, final boolean endsNamed) {
        final List<ModelMove> holds = order.openHolds().stream().filter(hold -> hold.isNamedBy(call)).toList();
        final List<ModelMove> named = order.holds().stream().filter(hold -> hold.isNamedBy(call)).toList();
        final long reserved = Math.min(amount, holds.stream().mapToLong(order::left).sum());
        final long freed = Math.min(amount - reserved, named.stream().mapToLong(order::freed).sum());
        final List<Long> first = ModelMove.divide(reserved, named.stream().map(order::left).toList());
        final List<Long> second = ModelMove.divide(freed, named.stream().map(order::freed).toList());
        final List<Long> third = ModelMove.divide(amount - reserved - freed,
            named.stream().map(hold -> Math.max(1, hold.amount() + order.raised(hold))).toList());
        for (int i = 0; i < named.size(); i++) {
            final long part = first.get(i) + second.get(i) + third.get(i);
            if (part > 0 || holds.contains(named.get(i))) {
                moves.add(named.get(i).capture(part, endsNamed));
            }
        }
        isByChannel = (call.flags() & OrderFrames.BY_CHANNEL) != 0;
        takenOnTop = new ModelFacts(order).setsFeesOnTop(call) ? call.amount() - amount : null;
        final boolean isLast = endsNamed && order.openHolds().stream().filter(ModelMove::isSale).count() == holds.size();
        if (state.rules() >= 5) {
            payWholeFees(order, amount, isLast);
            moves.addAll(new ModelSurcharges(order).capture(moves, takenOnTop, isByChannel, isLast));
            return moves;
        }
        final List<Long> leftOfBases = new ArrayList<>(List.of(amount));
        for (int number = 1; number <= fees.size(); number++) {
            final int role = ModelMove.SALE + number;
            final long paid = Math.max(rule.amounts(order.captured()).get(number),
                order.postings().stream().filter(leg -> leg.role() == role).mapToLong(ModelMove::amount).sum());
            final long due = Math.max(0, rule.amounts(order.captured() + amount).get(number) - paid);
            final int of = fee(number).of();
            if (fee(number).onTop()) {
                final Optional<ModelMove> hold = order.openHolds().stream().filter(leg -> leg.role() == role).findFirst();
                final long taken = Math.min(due, hold.map(order::left).orElse(0L));
                hold.filter(leg -> isLast || taken > 0).ifPresent(leg -> moves.add(leg.capture(taken, isLast)));
                leftOfBases.add(taken);
            } else {
                final long taken = Math.min(due, leftOfBases.get(of));
                leftOfBases.set(of, leftOfBases.get(of) - taken);
                leftOfBases.add(taken);
                takeFee(number, taken);
            }
        }
        return moves;
    }

    /** Bisects for the largest sale that leaves room for its fees on top. */
    long saleIn(final ModelOrder order, final long payer, final long total) {
        long fits = Math.min(1, total);
        long most = total;
        while (fits < most) {
            final long sale = fits + (most - fits + 1) / 2;
            final BigInteger onTop = onTop(payer).stream().map(number -> BigInteger.valueOf(Math.max(0, unpaid(order, number, sale))))
                .reduce(BigInteger.ZERO, BigInteger::add);
            if (onTop.compareTo(BigInteger.valueOf(total - sale)) <= 0) {
                fits = sale;
            } else {
                most = sale - 1;
            }
        }
        return fits;
    }

    private List<Integer> onTop(final long payer) {
        return IntStream.rangeClosed(1, fees.size()).filter(number -> fee(number).onTop() && fee(number).creditAccountId() != payer).boxed()
            .toList();
    }

    private long unpaid(final ModelOrder order, final int number, final long moreCaptured) {
        return rule.amounts(order.captured() + moreCaptured).get(number)
            - postingsOf(order, number).stream().mapToLong(ModelMove::amount).sum();
    }

    /** What a capture adds to a fee on top, if refunds do not count; null = they do. */
    private Long changeOnTop(final ModelOrder order, final int number, final long amount, final List<Long> earlier) {
        final List<Integer> onTop = onTop(order.ordered().get(0).debit());
        if (!onTop.contains(number) || !(isByChannel || order.events().stream()
            .anyMatch(note -> note.isDone(Kind.REFUND) && note.has(OrderFrames.INCLUDES_FEES) && !order.hasEnded(note)))) {
            return null;
        }
        if (takenOnTop == null) {
            return unpaid(order, number, amount);
        }
        final long rest = takenOnTop - onTop.stream().filter(other -> other < number).mapToLong(other -> earlier.get(other - 1)).sum();
        return number == onTop.get(onTop.size() - 1) ? rest : Math.min(rest, Math.max(0, unpaid(order, number, amount)));
    }

    List<ModelMove> raise(final ModelOrder order, final ModelMove raised, final long amount) {
        moves.add(raised.again(Operation.INCREMENT, amount));
        for (int number = 1; number <= fees.size(); number++) {
            final int role = ModelMove.SALE + number;
            final long needed = rule.amounts(order.amount() + amount).get(number);
            if (fee(number).onTop() && order.holds().stream().noneMatch(hold -> hold.role() == role)) {
                addFee(Operation.HOLD, number, order.holds().get(0).debit(), needed);
            }
            order.openHolds().stream().filter(hold -> hold.role() == role && needed > hold.amount() + order.raised(hold))
                .forEach(hold -> moves.add(hold.again(Operation.INCREMENT, needed - hold.amount() - order.raised(hold))));
        }
        return moves;
    }

    /** The same for a command with an id, which sets the parts of the sale itself. */
    List<ModelMove> refundById(final ModelOrder order, final Command call, final long amount) {
        isById = true;
        return refund(order, call, amount, 0);
    }

    List<ModelMove> refund(final ModelOrder order, final Command call, final long amount, final long onTop) {
        final ModelFacts facts = new ModelFacts(order);
        final List<Party> shares = call.order().payees();
        final ModelRefund refund = new ModelRefund(order.postings(), rule, 0);
        final ToLongFunction<ModelMove> weight = leg -> isById ? leg.target().refundable() : facts.refundable(call, leg);
        if (shares.isEmpty()) {
            take(order, refund, amount, leg -> leg.isNamedBy(call), weight);
        }
        (isById ? shares : facts.sales(call))
            .forEach(share -> take(order, refund, share.amount(), leg -> leg.isNamedBy(call) && leg.credit() == share.account(), weight));
        final boolean withFees = (call.flags() & OrderFrames.KEEP_FEES) == 0 && amount > 0;
        final Map<Id128, Long> set = new HashMap<>();
        final boolean hasParts = Stream
            .concat(Stream.of(call), order.events().stream().filter(note -> note.isDone() && !note.isAttemptToPay()).map(ModelNote::call))
            .anyMatch(step -> step.debitAccountId() != 0 || step.order().stepPayee() != 0 || !step.order().payees().isEmpty());
        final boolean isInParts = state.rules() >= 6 && order.hasChangedSale();
        if (withFees && isInParts && order.knowsFeesByPayee()) {
            order.parties(ModelMove::credit, false).forEach(payee -> moreRefundedOf.put(payee.account(), refund.dueOf(payee.account())));
            returnByPayee(order, amount, set);
        } else if (withFees && isInParts) {
            final List<Long> changes = changes(order, 0, amount);
            for (int number = 1; number <= fees.size(); number++) {
                final long own = fee(number).of() == 0 && !fee(number).onTop() ? refund.dueOf(fee(number).creditAccountId()) : 0;
                refund.returnFee(ModelMove.SALE + number, refunded(order) + amount == order.captured() ? Long.MAX_VALUE
                    : ModelMove.part(Math.max(0, -changes.get(number - 1)), amount - own, amount, RoundingMode.DOWN),
                    order.refundedWithoutFees() + order.takenByDisputes());
            }
            refund.returnWhatLacks();
        } else if (withFees && (hasParts || new ModelWithheld(order).amount() > 0)) {
            refund.returnFeesOfParts(order.refundedWithoutFees() + order.takenByDisputes());
            refund.returnWhatLacks();
        } else if (withFees) {
            refund.returnFees(order.refunded() - order.refundedWithoutFees() + amount, order.captured(),
                order.refundedWithoutFees() + order.takenByDisputes(), RoundingMode.UP);
            refund.returnWhatLacks();
        }
        if (withFees) {
            new ModelSurcharges(order).refund(refund::due, set);
        }
        if (state.rules() >= 7 && !((call.flags() & OrderFrames.BY_CHANNEL) != 0 && facts.refundsFirstPayer(call))) {
            long rest = facts.owedOnTop();
            for (final ModelMove leg : order.postings().stream().filter(facts::isOnTop).toList()) {
                set.put(leg.target().id(), Math.min(rest, set.getOrDefault(leg.target().id(), refund.due(leg))));
                rest -= set.get(leg.target().id());
            }
        }
        final boolean completes = state.rules() < 8 && Math.min(order.captured(), refunded(order)) + amount == order.captured()
            && !facts.refundsFirstPayer(call)
            && order.standingRefunds().noneMatch(note -> note.has(OrderFrames.INCLUDES_FEES) && note.event().fee() > 0);
        if (facts.isOfChannel(call) && !completes) {
            long rest = onTop;
            for (final boolean isKept : List.of(false, true)) {
                rest -= spread(rest, order.postings().stream()
                    .filter(leg -> facts.isOnTop(leg) && rule.keeps(leg.role() - ModelMove.SALE) == isKept).toList(), set);
            }
        }
        new ModelSurcharges(order).returnShares(false, set);
        order.postings().stream().map(leg -> leg.back(Operation.REFUND, set.getOrDefault(leg.target().id(), refund.due(leg))))
            .filter(move -> move.amount() > 0).forEach(moves::add);
        moves.removeIf(move -> state.rules() >= 7 && move.isFee() && move.role() != ModelMove.PASSED_ON && !facts.isOnTop(move)
            && (isClosed(move.debit()) || isClosed(move.credit())));
        final List<Long> named = shares.stream().map(Party::account).toList();
        moves.sort(Comparator.comparingInt(move -> move.isSale() ? named.indexOf(move.debit()) : 0));
        moves.sort(Comparator.comparingInt(ModelMove::role));
        changesOfPayees.forEach((number, changes) -> changes.forEach((payer, change) -> addFee(Operation.TRANSFER, number, payer,
            order.holds().size() + order.postings().size() + moves.size() < 220 && !isClosed(payer)
                && !isClosed(fee(number).creditAccountId()) ? change : 0)));
        cover();
        return moves;
    }

    /** Takes what is left of some parts, and then what disputes have of them. */
    private static void take(final ModelOrder order, final ModelRefund refund, final long amount, final Predicate<ModelMove> isNamed,
        final ToLongFunction<ModelMove> weight) {
        final long ofLeft = Math.min(amount, order.postings().stream().filter(isNamed).mapToLong(weight).sum());
        refund.take(ofLeft, isNamed, weight);
        final List<ModelMove> sales = order.postings().stream().filter(leg -> amount > ofLeft && isNamed.test(leg)).toList();
        final Iterator<Long> beyond = ModelMove
            .divide(amount - ofLeft, sales.stream().map(leg -> new ModelFacts(order).unrefunded(leg) - refund.due(leg)).toList())
            .iterator();
        sales.forEach(leg -> refund.add(leg, beyond.next()));
    }

    /** Sets what a refund returns of each posting of a fee, by its id. */
    private void returnByPayee(final ModelOrder order, final long amount, final Map<Id128, Long> set) {
        final List<Long> changes = changes(order, 0, amount);
        for (int number = 1; number <= fees.size(); number++) {
            if (changesOfPayees.containsKey(number)) {
                returnFall(order, number, 0);
            } else if (!rule.keeps(number)) {
                spread(Math.max(0, -changes.get(number - 1)), postingsOf(order, number), set);
            }
            if (fee(number).of() != 0) {
                changesOfPayees.put(number, Map.of(fee(fee(number).of()).creditAccountId(), changes.get(number - 1)));
            }
        }
        moves.forEach(move -> set.put(move.target().id(), move.amount()));
        moves.clear();
    }

    /** Divides at most what is left of some postings among them. Returns that amount. */
    static long spread(final long amount, final List<ModelMove> postings, final Map<Id128, Long> set) {
        final long part = Math.min(amount, postings.stream().mapToLong(ModelMove::left).sum());
        final Iterator<Long> parts = ModelMove.divide(part, postings.stream().map(ModelMove::left).toList()).iterator();
        postings.forEach(leg -> set.put(leg.target().id(), parts.next()));
        return part;
    }

    /** Fills {@link #changesOfPayees}. Returns what the order keeps of each of those fees. */
    private Map<Integer, Long> keepByPayee(final ModelOrder order, final long allCaptured) {
        final List<Long> payees = order.parties(ModelMove::credit, false).stream().map(Party::account).toList();
        final List<Long> captured = payees.stream().map(payee -> Stream.concat(order.postings().stream(), moves.stream())
            .filter(leg -> leg.isSale() && leg.credit() == payee).mapToLong(ModelMove::amount).sum()).toList();
        final List<Long> gross = new ArrayList<>(captured);
        final List<Long> sold = IntStream.range(0, payees.size()).mapToObj(i -> Math.max(0, captured.get(i)
            - Math.max(0, new ModelWithheld(order).refundedWithFees(payees.get(i)) + moreRefundedOf.getOrDefault(payees.get(i), 0L))))
            .toList();
        final List<Long> net = new ArrayList<>(sold);
        final Map<Integer, Long> kept = new HashMap<>();
        IntStream.rangeClosed(1, fees.size()).filter(number -> fee(number).of() == 0 && !fee(number).onTop()).forEach(number -> {
            final List<Long> shares = ModelMove.divide(rule.amounts(allCaptured).get(number), gross);
            for (int i = 0; i < payees.size(); i++) {
                final long payee = payees.get(i);
                final long wanted = rule.keeps(number) ? shares.get(i)
                    : Math.min(net.get(i), ModelMove.part(shares.get(i), sold.get(i), captured.get(i), RoundingMode.UP));
                gross.set(i, gross.get(i) - shares.get(i));
                net.set(i, net.get(i) - (rule.keeps(number) ? 0 : wanted));
                final List<ModelMove> own = postingsOf(order, number).stream().filter(leg -> leg.debit() == payee).toList();
                final long once = staysReturned(order, number) ? Math.min(wanted, own.stream().mapToLong(ModelMove::amount).sum()) : 0;
                final long paid = payee == fee(number).creditAccountId() ? wanted
                    : Math.max(once, own.stream().mapToLong(this::left).sum());
                final long change = isClosed(payee) ? 0 : wanted - paid;
                changesOfPayees.computeIfAbsent(number, any -> new LinkedHashMap<>()).put(payee, change);
                kept.merge(number, paid + change, Long::sum);
            }
        });
        return kept;
    }

    private void returnFall(final ModelOrder order, final int number, final long change) {
        giveBack(postingsOf(order, number), -change);
        changesOfPayees.getOrDefault(number, Map.of()).forEach((payee, own) -> giveBack(
            postingsOf(order, number).stream().filter(leg -> leg.debit() == payee).toList(), -own));
    }

    private void chargePayees(final int number) {
        changesOfPayees.get(number).forEach((payee, change) -> addFee(Operation.TRANSFER, number, payee, change));
    }

    List<ModelMove> cancel(final ModelOrder order) {
        order.postings().stream().filter(leg -> order.left(leg) > 0)
            .forEach(leg -> moves.add(leg.back(Operation.REVERSE, order.left(leg))));
        moves.sort(Comparator.comparingInt(ModelMove::role));
        cover();
        order.openHolds().forEach(hold -> moves.add(hold.again(Operation.RELEASE, order.left(hold))));
        return moves;
    }

    /** Sum that the fees on top have beyond what the order keeps, after some postings have undone an amount of its refunds. */
    long overpaid(final ModelOrder order, final List<ModelMove> opposite, final long undone) {
        return IntStream.rangeClosed(1, fees.size()).mapToLong(number -> overpaid(order, number, opposite, undone)).sum();
    }

    private long overpaid(final ModelOrder order, final int number, final List<ModelMove> opposite, final long undone) {
        if (state.rules() < 7 || !fee(number).onTop() || rule.keeps(number)
            || order.events().stream().filter(note -> note.isDone(Kind.CAPTURE)).count() < 2) {
            return 0;
        }
        final long has = postingsOf(order, number).stream().mapToLong(ModelMove::left).sum()
            + opposite.stream().filter(move -> move.role() == ModelMove.SALE + number).mapToLong(ModelMove::amount).sum();
        final long over = has - keeps(number, order.captured(), Math.max(0, Math.min(order.captured(), refunded(order)) - undone));
        return over < 2 ? 0 : over;
    }

    /** The opposite of a refund, and the correction of the fees behind it. */
    List<ModelMove> failRefund(final ModelOrder order, final List<ModelMove> opposite, final long amount) {
        opposite.forEach(move -> restored.put(move.target().content().reference(), move.amount()));
        opposite.stream().filter(ModelMove::isSale).forEach(move -> moreRefundedOf.merge(move.credit(), -move.amount(), Long::sum));
        final List<Long> changes = changes(order, 0, -amount);
        final List<Integer> corrected = IntStream.rangeClosed(1, fees.size())
            .filter(number -> changesOfPayees.containsKey(number)
                || (!fee(number).onTop() && !rule.keeps(number) && !isToPayer(order, fee(number))))
            .boxed().toList();
        correct(order, corrected, changes);
        return Stream.concat(opposite.stream(), moves.stream()).toList();
    }

    /** Brings the fees to those of an order whose sale has become smaller. */
    List<ModelMove> followSale(final ModelOrder order) {
        correct(order, IntStream.rangeClosed(1, fees.size()).filter(number -> !fee(number).onTop()).boxed().toList(), changes(order, 0, 0));
        return moves;
    }

    private void correct(final ModelOrder order, final List<Integer> corrected, final List<Long> changes) {
        corrected.forEach(number -> returnFall(order, number, changes.get(number - 1)));
        for (final int number : corrected) {
            if (changesOfPayees.containsKey(number)) {
                chargePayees(number);
            } else if (fee(number).of() != 0) {
                takeFee(number, changes.get(number - 1));
            } else {
                takeFromEarlier(order, number, Math.max(0, changes.get(number - 1)));
            }
        }
    }

    /** Of each fee, what the order must keep after a call, less what it has. */
    private List<Long> changes(final ModelOrder order, final long moreCaptured, final long moreRefunded) {
        final long captured = order.captured() + moreCaptured;
        final long refunded = refunded(order) + moreRefunded;
        final List<Long> leftOfBases = new ArrayList<>(List.of(captured - refunded));
        final List<Long> changes = new ArrayList<>();
        final Map<Integer, Long> ofPayees = order.knowsFeesByPayee() ? keepByPayee(order, captured) : Map.of();
        for (int number = 1; number <= fees.size(); number++) {
            if (ofPayees.containsKey(number) || new ModelSurcharges(order).has(number)) {
                leftOfBases.add(ofPayees.getOrDefault(number, 0L));
                changes.add(0L);
                continue;
            }
            final Fee fee = fee(number);
            final int role = ModelMove.SALE + number;
            final long paid = isToPayer(order, fee) ? keeps(number, order.captured(), refunded(order))
                : postingsOf(order, number).stream().mapToLong(staysReturned(order, number) ? ModelMove::amount : this::paid).sum();
            final long reserved = order.openHolds().stream().filter(leg -> leg.role() == role && moreRefunded == 0).mapToLong(order::left)
                .sum();
            final boolean isOfBase = !fee.onTop() && (refunded == 0 || !fee.kept() || (fee.of() != 0 && rule.keeps(fee.of())));
            final Long change = moreRefunded == 0 ? changeOnTop(order, number, moreCaptured, changes) : null;
            final boolean takesAgain = state.rules() >= 7 && change == null && order.hasMoreThanRates() && moreRefunded == 0
                && order.openHolds().stream().anyMatch(leg -> leg.role() == role)
                && keeps(number, captured, refunded) - paid - reserved > 1;
            final long authorized = order.openHolds().stream().filter(leg -> leg.role() == role)
                .mapToLong(hold -> hold.amount() + order.raised(hold)).sum();
            final long again = !takesAgain ? 0 : Math.max(Math.max(0, authorized - paid - reserved),
                postingsOf(order, number).stream().mapToLong(ModelMove::amount).sum() - paid);
            final long most = isOfBase ? leftOfBases.get(fee.of())
                : fee.onTop() && !isToPayer(order, fee) && !isByChannel ? paid + reserved + again : Long.MAX_VALUE;
            final long bySums = keeps(number, captured, refunded);
            final long total = Math.min(most, change == null ? bySums : Math.max(Math.min(paid, bySums), paid + change));
            leftOfBases.set(fee.of(), leftOfBases.get(fee.of()) - (isOfBase ? total : 0));
            leftOfBases.add(total);
            changes.add(total - paid);
        }
        return changes;
    }

    private boolean staysReturned(final ModelOrder order, final int number) {
        return state.rules() >= 7 && rule.keeps(number)
            && (!order.hasMoreThanRates()
                || order.events().stream().anyMatch(note -> note.isDone(Kind.CANCELLATION) && !order.hasEnded(note)));
    }

    private long refunded(final ModelOrder order) {
        return state.rules() < 6 ? 0 : order.refunded() - order.refundedWithoutFees();
    }

    private long keeps(final int number, final long captured, final long refunded) {
        return ModelMove.part(rule.amounts(captured).get(number), captured - (rule.keeps(number) ? 0 : refunded), captured,
            RoundingMode.UP);
    }

    private long paid(final ModelMove fee) {
        return state.rules() < 6 ? fee.amount() : left(fee);
    }

    private long left(final ModelMove fee) {
        return fee.left() + restored.getOrDefault(fee.target().id(), 0L);
    }

    private boolean isToPayer(final ModelOrder order, final Fee fee) {
        return fee.onTop() ? order.ordered().get(0).debit() == fee.creditAccountId()
            : fee.of() == 0 ? order.ordered().stream().anyMatch(sale -> sale.credit() == fee.creditAccountId())
            : fee(fee.of()).creditAccountId() == fee.creditAccountId();
    }

    private static List<ModelMove> postingsOf(final ModelOrder order, final int number) {
        return order.postings().stream().filter(leg -> leg.role() == ModelMove.SALE + number).toList();
    }

    /** Each fee goes to what it is for all captures together. */
    private void payWholeFees(final ModelOrder order, final long amount, final boolean isLast) {
        final List<Long> changes = changes(order, amount, 0);
        IntStream.rangeClosed(1, fees.size()).forEach(number -> returnFall(order, number, changes.get(number - 1)));
        long arriving = amount;
        for (int number = 1; number <= fees.size(); number++) {
            final int role = ModelMove.SALE + number;
            final long rise = Math.max(0, changes.get(number - 1));
            final Optional<ModelMove> hold = order.openHolds().stream()
                .filter(leg -> leg.role() == role && (isLast || rise > 0) && state.rules() < 8)
                .findFirst();
            hold.ifPresent(leg -> moves.add(leg.capture(rise, isLast)));
            if (hold.isEmpty() && isByChannel && fee(number).onTop()) {
                addFee(Operation.TRANSFER, number, order.holds().get(0).debit(), rise);
            }
            if (changesOfPayees.containsKey(number)) {
                chargePayees(number);
            } else if (fee(number).of() != 0) {
                takeFee(number, rise);
            } else if (!fee(number).onTop()) {
                final long now = Math.min(arriving, rise);
                takeFee(number, now);
                takeFromEarlier(order, number, rise - now);
                arriving -= now;
            }
        }
    }

    private void giveBack(final List<ModelMove> postings, final long amount) {
        long rest = amount;
        for (int i = postings.size() - 1; i >= 0; i--) {
            final long part = Math.min(rest, left(postings.get(i)));
            if (part > 0) {
                moves.add(postings.get(i).back(Operation.REFUND, part));
            }
            rest -= part;
        }
    }

    private void takeFromEarlier(final ModelOrder order, final int number, final long amount) {
        final Map<Long, Long> got = new LinkedHashMap<>();
        Stream.concat(order.postings().stream().map(leg -> leg.isSale() ? leg : leg.again(leg.kind(), paid(leg))), moves.stream())
            .forEach(move -> {
                final int of = move.role() - ModelMove.SALE;
                if (move.isSale()) {
                    got.merge(move.credit(), move.amount(), Long::sum);
                } else if (of <= fees.size() && fee(of).of() == 0 && !fee(of).onTop()) {
                    final boolean isBack = move.kind() == Operation.REFUND;
                    got.merge(isBack ? move.credit() : move.debit(), isBack ? move.amount() : -move.amount(), Long::sum);
                }
            });
        got.replaceAll((payee, left) -> Math.max(0, left));
        final long all = got.values().stream().mapToLong(Long::longValue).sum();
        final Iterator<Long> parts = ModelMove.divide(Math.min(amount, all), List.copyOf(got.values())).iterator();
        got.keySet().forEach(payee -> addFee(Operation.TRANSFER, number, payee, parts.next()));
    }

    private void cover() {
        for (int number = fees.size(); number >= 1; number--) {
            final Fee fee = fee(number);
            final int role = ModelMove.SALE + number;
            final ModelAccount receiver = state.account(fee.creditAccountId());
            final long returned = moves.stream().filter(move -> move.role() == role && move.kind() != Operation.TRANSFER)
                .mapToLong(ModelMove::amount).sum();
            final long allowed = receiver.has(AccountFlags.DEBIT_FROZEN) ? 0
                : receiver.has(AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS) ? Math.max(0, receiver.allowed()) : Long.MAX_VALUE;
            final BigInteger lack = new ModelNetChecks(state, moves).loss(receiver).subtract(BigInteger.valueOf(allowed))
                .min(BigInteger.valueOf(returned));
            if (fee.coveredBy() != 0 && lack.signum() > 0) {
                moves.add(new ModelMove(Operation.TRANSFER, ModelMove.COVER, fee.coveredBy(), receiver.id(), lack.longValueExact(),
                    fee.code(), null));
            }
        }
    }

    /** Takes a fee out of its base. */
    private void takeFee(final int number, final long amount) {
        if (fee(number).of() != 0) {
            addFee(Operation.TRANSFER, number, fee(fee(number).of()).creditAccountId(), amount);
            return;
        }
        if (leftOfPayees.isEmpty()) {
            moves.stream().filter(ModelMove::isSale).forEach(sale -> leftOfPayees.merge(sale.credit(), sale.amount(), Math::addExact));
        }
        final Iterator<Long> parts = ModelMove.divide(amount, List.copyOf(leftOfPayees.values())).iterator();
        for (final Map.Entry<Long, Long> payee : leftOfPayees.entrySet()) {
            final long part = parts.next();
            payee.setValue(payee.getValue() - part);
            addFee(Operation.TRANSFER, number, payee.getKey(), part);
        }
    }

    private void addFee(final Operation kind, final int number, final long payer, final long amount) {
        if (amount > 0 && payer != fee(number).creditAccountId()) {
            moves.add(new ModelMove(kind, ModelMove.SALE + number, payer, fee(number).creditAccountId(), amount, fee(number).code(), null));
        }
    }

    private boolean isClosed(final long account) {
        return !isFact && state.account(account).has(AccountFlags.CLOSED);
    }

    private Fee fee(final int number) {
        return fees.get(number - 1);
    }
}
