package io.suanpan.engine.model;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultDetails;
import io.suanpan.engine.command.TransferFlags;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Commands that make legs: each is written out as plain commands, which are all done or all undone. */
final class ModelOrders {
    private static final int MOST_LEGS_OF_A_BATCH = 16_384;

    private final ModelState state;
    private final ModelReturns returns;
    private final Function<Stamped, Result> plain;

    private int legsOfBatch;

    /**
     * Leg to make.
     *
     * @param number  number among the legs of its command
     * @param named   leg of the payment that a decline names
     * @param command creates the command, without id and flags, when the legs before it are done
     */
    private record Leg(int number, int named, Supplier<CommandBuilder> command) {}

    ModelOrders(final ModelState state, final ModelReturns returns, final Function<Stamped, Result> plain) {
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
        final boolean hasLegs = isOfOneCommand || (isOfEntry(first) && first.hasFlag(TransferFlags.LINKED));
        for (int number = 2; hasLegs && number <= Payment.MAX_LEGS; number++) {
            final ModelRecord leg = state.records().known(LegIds.leg(id, number), now);
            if (leg != null && !leg.isContentless()
                && (isOfOneCommand ? leg.sequence() == first.sequence()
                    : isOfEntry(leg) && leg.sequence() == first.sequence() + number - 1)) {
                legs.put(number, leg);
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

    /**
     * Judges a command with a new id, after its attempts.
     *
     * @param after command that it is linked to; null = none
     */
    Result judge(final Stamped stamped, final Command after) {
        final Command command = stamped.command();
        if (!command.rule().isEmpty()) {
            return withFees(stamped);
        }
        final SortedMap<Integer, ModelRecord> targets = state.rules() < 3 ? new TreeMap<>() : targets(stamped, after);
        if (targets.size() < 2) {
            return plain.apply(stamped);
        }
        final List<Leg> legs = new ArrayList<>();
        targets.forEach((named, target) -> legs.add(new Leg(legs.size() + 1, named, () -> named == 1 ? command.toBuilder()
            : command.toBuilder().reference(target.id()).debitAccountId(0).creditAccountId(0).ledger(0).code(0)
                .amount(command.operation() == Operation.REFUND ? share(command, targets.get(1), target) : command.amount()))));
        if (command.operation() == Operation.REFUND || command.operation() == Operation.REVERSE) {
            Collections.reverse(legs);
        }
        return make(stamped, legs, null);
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
            case REFUND -> leg -> first.isPosting() && command.amount() <= first.refundable() && leg.isPosting();
            default -> {
                final boolean isLegByLeg = after != null && after.operation() == Operation.REVERSE
                    && after.reference().equals(LegIds.leg(command.reference(), 2));
                final boolean isAnyOpen = legs.values().stream().anyMatch(leg -> leg.isPosting() || leg.status() == HoldStatus.HELD);
                yield leg -> isAnyOpen && !isLegByLeg;
            }
        };
        legs.values().removeIf(isTarget.negate());
        return legs;
    }

    private static long share(final Command refund, final ModelRecord first, final ModelRecord leg) {
        final long gross = first.content().amount();
        final long total = refund.amount() == CommandFrame.ALL ? gross : first.settled() + refund.amount();
        final long due = total == gross ? leg.content().amount()
            : BigInteger.valueOf(leg.content().amount()).multiply(BigInteger.valueOf(total)).divide(BigInteger.valueOf(gross))
                .longValueExact();
        return Math.max(0, due - leg.settled());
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
                    .debitAccountId(fee.of() == 0 ? first.creditAccountId() : rule.fees().get(fee.of() - 1).creditAccountId())
                    .creditAccountId(fee.creditAccountId()).amount(rule.amounts(first.amount()).get(number - 1));
            }));
        }
        return make(stamped, legs, rule);
    }

    private Result make(final Stamped stamped, final List<Leg> legs, final ModelFeeRules.Version rule) {
        if (legsOfBatch + legs.size() - 1 > MOST_LEGS_OF_A_BATCH) {
            return stamped.decline(ResultCode.LEGS_EXHAUSTED);
        }
        legsOfBatch += legs.size() - 1;
        final Command command = stamped.command();
        final int mark = state.mark();
        long timestamp = stamped.timestamp() - legs.size();
        Result first = null;
        for (final Leg leg : legs) {
            final int flags = (leg.number() == 1 ? command.flags() : command.flags() & TransferFlags.HAS_REFERENCE)
                | (leg.number() < legs.size() ? TransferFlags.MORE_LEGS : 0);
            final Result result = make(
                new Stamped(leg.command().get().id(LegIds.leg(command.id(), leg.number())).flags(flags).rule("").build(),
                    ++timestamp, stamped.sequence()));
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

    private Result make(final Stamped leg) {
        final Command command = leg.command();
        if (state.records().known(command.id(), leg.timestamp()) != null) {
            return leg.decline(ResultCode.EXISTS_WITH_DIFFERENT_FLAGS);
        }
        final ModelRecord original = state.records().known(command.reference(), leg.timestamp());
        if (command.operation() == Operation.REVERSE && original == null) {
            return leg.decline(ResultCode.ORIGINAL_NOT_FOUND);
        }
        return command.operation() == Operation.REVERSE
            && (original.status() == HoldStatus.RELEASED || original.status() == HoldStatus.EXPIRED)
                ? returns.reverseNothing(leg, original.content()) : plain.apply(leg);
    }
}
