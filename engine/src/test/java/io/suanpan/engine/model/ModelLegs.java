package io.suanpan.engine.model;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderTerms;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultDetails;
import io.suanpan.engine.command.TransferFlags;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Commands that make legs: each is written out as plain commands, which are all done or all undone. */
final class ModelLegs {
    private static final int MOST_LEGS_OF_A_BATCH = 16_384;

    private final ModelState state;
    private final ModelReturns returns;
    /** Evaluates a plain command, and is told whether it is a fee that is passed on. */
    private final BiFunction<Stamped, Boolean, Result> plain;

    private int legsOfBatch;

    /**
     * Leg to make.
     *
     * @param number  number among the legs of its command
     * @param named   leg of the payment that a decline names
     * @param command creates the command, without id and flags, when the legs before it are done
     */
    private record Leg(int number, int named, Supplier<CommandBuilder> command) {}

    ModelLegs(final ModelState state, final ModelReturns returns, final BiFunction<Stamped, Boolean, Result> plain) {
        this.state = state;
        this.returns = returns;
        this.plain = plain;
    }

    static ResultDetails atLeg(final int leg) {
        return new ResultDetails(leg, List.of(), false, "", 0, List.of(), false);
    }

    /** Remembered legs of a payment by their numbers; empty = the id has no transfer. */
    static SortedMap<Integer, ModelRecord> legs(final ModelState state, final Id128 id, final long now) {
        final SortedMap<Integer, ModelRecord> legs = new TreeMap<>();
        final ModelRecord first = state.records().known(id, now);
        if (first == null || first.isContentless()) {
            return legs;
        }
        legs.put(1, first);
        final boolean isOfOneCommand = first.hasFlag(TransferFlags.MORE_LEGS);
        boolean hasLegs = isOfOneCommand || (isOfEntry(first) && first.hasFlag(TransferFlags.LINKED));
        for (int number = 2; hasLegs && number <= Payment.MAX_LEGS; number++) {
            final ModelRecord leg = state.records().known(LegIds.leg(id, number), now);
            if (leg != null && !leg.isContentless()
                && (isOfOneCommand ? leg.sequence() == first.sequence()
                    : isOfEntry(leg) && leg.sequence() == first.sequence() + number - 1)) {
                legs.put(number, leg);
                hasLegs = leg.hasFlag(TransferFlags.MORE_LEGS | TransferFlags.LINKED);
            } else if (first.kind() != Operation.HOLD) {
                break;
            }
        }
        return legs;
    }

    private static boolean isOfEntry(final ModelRecord record) {
        return Payment.isLeg(record.kind()) && record.rule() == 0;
    }

    void beginBatch() {
        legsOfBatch = 0;
    }

    /** Counts the legs of a command; false = its batch has no room for them. */
    boolean take(final int legs) {
        final boolean fits = legsOfBatch + legs - 1 <= MOST_LEGS_OF_A_BATCH;
        legsOfBatch += fits ? legs - 1 : 0;
        return fits;
    }

    /**
     * Evaluates a command with a new id, after its attempts.
     *
     * @param after command that it is linked to; null = none
     */
    Result evaluate(final Stamped stamped, final Command after) {
        final Command command = stamped.command();
        if (!command.rule().isEmpty()) {
            return withFees(stamped);
        }
        final SortedMap<Integer, ModelRecord> targets = state.rules() < 3 ? new TreeMap<>() : targets(stamped, after);
        final ModelOrder order = targets.isEmpty() ? null : orderToUndo(stamped, targets.get(1));
        if (targets.size() < 2 && order == null) {
            return plain.apply(stamped, false);
        }
        final List<Leg> legs = new ArrayList<>();
        final Map<Integer, Long> shares = command.operation() == Operation.REFUND ? shares(command, targets) : Map.of();
        targets.values().removeIf(target -> order != null && target.role() != ModelMove.SALE);
        targets.forEach((named, target) -> legs.add(new Leg(legs.size() + 1, named, () -> named == 1 ? command.toBuilder()
            : command.toBuilder().reference(target.id()).debitAccountId(0).creditAccountId(0).ledger(0).code(0)
                .amount(shares.getOrDefault(named, command.amount())))));
        if (order != null) {
            final Map<Long, Long> ofPayees = new LinkedHashMap<>();
            targets.forEach((named, sale) -> ofPayees.merge(sale.content().creditAccountId(), shares.getOrDefault(named, sale.refundable()),
                Long::sum));
            feesOf(order, command, ofPayees).forEach(fee -> legs.add(new Leg(legs.size() + 1, legs.size() + 1,
                () -> command.as(Operation.REFUND).reference(fee.target().id()).amount(fee.amount()))));
        }
        if (command.operation() == Operation.REFUND || command.operation() == Operation.REVERSE) {
            Collections.reverse(legs);
        }
        return legs.size() == 1 ? plain.apply(stamped, false) : make(stamped, legs, null);
    }

    /** Order of a capture that shares its fees, if a command undoes all that is left of it, and its records lead there; else null. */
    private ModelOrder orderToUndo(final Stamped stamped, final ModelRecord capture) {
        final Command command = stamped.command();
        if (state.rules() < 7 || !capture.sharesFees() || (command.operation() == Operation.REVERSE ? capture.has(ModelRecord.DISPUTED)
            : command.amount() != CommandFrame.ALL && command.amount() != capture.refundable())) {
            return null;
        }
        final ModelRecord note = state.records().known(LegIds.leg(capture.id(), -1), stamped.timestamp());
        final OrderTerms terms = capture.content().order();
        final ModelNumber number = new ModelNumber(state, terms.scope(), terms.number(), stamped.timestamp());
        final ModelRecord made = number.known(note == null ? capture.content().reference() : note.content().userData128());
        if (made == null || (note == null && !made.id().equals(number.id(ModelNumber.ENTRY, 1)))) {
            return null;
        }
        final ModelOrder order = new ModelOrder(number, false, made);
        return !order.hasOtherMoney() && order.events().stream().anyMatch(event -> event.event().id().equals(capture.id())) ? order : null;
    }

    /** Fees that go back with the shares of some payees: those of {@code refund_order}, or all with the last reversal. */
    private List<ModelMove> feesOf(final ModelOrder order, final Command command, final Map<Long, Long> ofPayees) {
        final List<Party> shares = ofPayees.entrySet().stream().filter(share -> share.getValue() > 0)
            .map(share -> new Party(share.getKey(), share.getValue())).toList();
        final long amount = shares.stream().mapToLong(Party::amount).sum();
        final ModelOrderMoves moves = new ModelOrderMoves(state, order.rule(), false);
        final List<ModelMove> all = command.operation() == Operation.REVERSE && amount >= order.left() ? moves.cancel(order)
            : amount == 0 ? List.of()
            : moves.refundById(order, OrderCall.refund(order.number().text(), "R").payees(shares).build(), amount);
        return all.stream().filter(move -> move.isFee() && (move.kind() == Operation.REFUND || move.kind() == Operation.REVERSE)).toList();
    }

    /** Legs on which a command acts; none = it acts only on the record that it names. */
    private SortedMap<Integer, ModelRecord> targets(final Stamped stamped, final Command after) {
        final Command command = stamped.command();
        final boolean namesLegs = command.operation() == Operation.REVERSE || stamped.has(TransferFlags.WHOLE | TransferFlags.PROPORTIONAL);
        final SortedMap<Integer, ModelRecord> legs = legs(state, namesLegs ? command.reference() : Id128.ZERO, stamped.timestamp());
        final ModelRecord first = legs.get(1);
        final Predicate<ModelRecord> isTarget = switch (command.operation()) {
            case CAPTURE -> leg -> first.status() == HoldStatus.HELD && leg.kind() == Operation.HOLD;
            case RELEASE ->
                leg -> first.status() == HoldStatus.HELD && (leg.status() == HoldStatus.HELD || leg.status() == HoldStatus.CAPTURED);
            case REFUND ->
                leg -> first.isPosting() && command.amount() <= first.refundable() && leg.isPosting() && !returns.isTakenByDisputes(first);
            default -> {
                final boolean isLegByLeg = after != null && after.operation() == Operation.REVERSE
                    && after.reference().equals(LegIds.leg(command.reference(), 2));
                final boolean isAnyOpen = legs.values().stream().anyMatch(leg -> leg.isPosting() || leg.status() == HoldStatus.HELD);
                yield leg -> isAnyOpen && !isLegByLeg && (first.isPosting() || first.kind() == Operation.HOLD)
                    && (leg.kind() != Operation.REFUND || state.rules() < 7);
            }
        };
        legs.values().removeIf(isTarget.negate());
        return legs;
    }

    /** Amounts of a proportional refund, by the numbers of the legs. All but the first follow it like fees. */
    private Map<Integer, Long> shares(final Command command, final SortedMap<Integer, ModelRecord> targets) {
        final ModelRecord first = targets.get(1);
        final long amount = command.amount() == CommandFrame.ALL ? first.refundable() : command.amount();
        final SortedMap<Integer, ModelMove> legs = new TreeMap<>();
        targets.forEach((number, leg) -> {
            final boolean isOfRule = first.rule() != 0 && leg.role() != ModelMove.SALE;
            legs.put(number,
                ModelMove.of(leg, number == 1 ? ModelMove.SALE : !isOfRule ? ModelMove.PASSED_ON : leg.role() == 0 ? number : leg.role()));
        });
        final ModelRefund refund = new ModelRefund(List.copyOf(legs.values()), state.feeRules().at(first.rule()), amount);
        refund.returnFees(first.content().amount() - first.refundable() + amount, first.content().amount(), 0,
            state.rules() < 4 ? RoundingMode.DOWN : RoundingMode.UP);
        if (state.rules() >= 6 && first.refundable() < first.content().amount()
            && (first.role() != 0 || first.has(ModelRecord.DISPUTED) || first.has(ModelRecord.ORDER_FEES))) {
            refund.returnOnlyOwnShare(first.content().amount() - first.refundable(), amount, first.content().amount());
        }
        return legs.keySet().stream().collect(Collectors.toMap(number -> number, number -> refund.due(legs.get(number))));
    }

    private Result withFees(final Stamped stamped) {
        final Command command = stamped.command();
        final boolean isPay = command.operation() == Operation.PAY;
        final ModelFeeRules.Version rule = state.feeRules().find(command.rule(), 0);
        final ResultCode wrong = ModelChecks.first(isPay ? ModelPostings.shape(command) : null,
            rule == null ? ResultCode.RULE_NOT_FOUND : null);
        if (wrong != null) {
            return stamped.decline(wrong);
        }
        final List<Leg> legs = new ArrayList<>(List.of(new Leg(1, 1, () -> command.as(isPay ? Operation.TRANSFER : Operation.CAPTURE))));
        for (final Fee fee : rule.fees()) {
            final int number = legs.size() + 1;
            legs.add(new Leg(number, number, () -> {
                final Command first = state.records().known(command.id(), stamped.timestamp()).content();
                return first.as(Operation.TRANSFER).reference(Id128.ZERO).previousId(Id128.ZERO).timeoutS(0).code(fee.code())
                    .debitAccountId(fee.onTop() ? first.debitAccountId()
                        : fee.of() == 0 ? first.creditAccountId() : rule.fees().get(fee.of() - 1).creditAccountId())
                    .creditAccountId(fee.creditAccountId()).amount(rule.amounts(first.amount()).get(number - 1));
            }));
        }
        return make(stamped, legs, rule);
    }

    private Result make(final Stamped stamped, final List<Leg> legs, final ModelFeeRules.Version rule) {
        if (!take(legs.size())) {
            return stamped.decline(ResultCode.LEGS_EXHAUSTED);
        }

        final Command command = stamped.command();
        final int mark = state.mark();
        long timestamp = stamped.timestamp() - legs.size();
        Result first = null;
        for (final Leg leg : legs) {
            final int flags = (leg.number() == 1 ? command.flags() : command.flags() & TransferFlags.HAS_REFERENCE)
                | (leg.number() < legs.size() ? TransferFlags.MORE_LEGS : 0);
            final Result result = make(
                new Stamped(leg.command().get().id(LegIds.leg(command.id(), leg.number())).flags(flags).rule("").build(),
                    ++timestamp, stamped.sequence()),
                state.rules() >= 4 && rule != null && leg.number() > 1 && !rule.fees().get(leg.number() - 2).onTop());
            if (result.code() != ResultCode.OK) {
                state.rollback(mark);
                return stamped.decline(result.code(), result.amount(), result.figures()).with(atLeg(legs.size() == 1 ? 0 : leg.named()));
            }
            first = leg.number() == 1 ? result : first;
            if (leg.number() == 1 && rule != null) {
                state.records().replace(state.records().known(command.id(), timestamp).byRule(rule.row()));
            }
        }
        return new Stamped(command, first.timestamp(), stamped.sequence()).reversed(first.reversed(), first.amount(),
            state.account(first.debit().accountId()), state.account(first.credit().accountId()));
    }

    private Result make(final Stamped leg, final boolean isPassedOn) {
        final Command command = leg.command();
        if (state.records().known(command.id(), leg.timestamp()) != null) {
            return leg.decline(ResultCode.EXISTS_WITH_DIFFERENT_FLAGS);
        }
        final ModelRecord original = state.records().known(command.reference(), leg.timestamp());
        if (command.operation() == Operation.REVERSE && original == null) {
            return leg.decline(ResultCode.ORIGINAL_NOT_FOUND);
        }
        return command.operation() == Operation.REVERSE && original.role() == 0
            && (original.status() == HoldStatus.RELEASED || original.status() == HoldStatus.EXPIRED)
                ? returns.reverseNothing(leg, original.content()) : plain.apply(leg, isPassedOn);
    }
}
