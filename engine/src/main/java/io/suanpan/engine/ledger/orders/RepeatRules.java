package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.wire.OrderFrames;

/**
 * Rules for the repeats and attempts of calls on orders. They compare a call with the earlier events of its order, and write nothing.
 * The order of the guard clauses is the precedence of the results.
 */
final class RepeatRules {
    private final Books books;
    private final Call call;
    private final StoredOrder order;
    private final PaymentRules payments;
    private final StepRules steps;
    private final FactRules facts;
    private final ChannelNumbers channelNumbers;
    private final OrderWriter writer;

    private OrderStep repeated;
    private boolean addsChannelNumber;

    RepeatRules(
        final Books books, final Call call, final StoredOrder order, final PaymentRules payments, final StepRules steps,
        final FactRules facts, final ChannelNumbers channelNumbers, final OrderWriter writer) {
        this.books = books;
        this.call = call;
        this.order = order;
        this.payments = payments;
        this.steps = steps;
        this.facts = facts;
        this.channelNumbers = channelNumbers;
        this.writer = writer;
    }

    /** Forgets the previous call. */
    void clear() {
        repeated = null;
        addsChannelNumber = false;
    }

    /** Event that the call repeats; null = none. */
    OrderStep repeated() {
        return repeated;
    }

    /** Returns true if the call is a repeat that gives its event a number of the channel. */
    boolean addsChannelNumber() {
        return addsChannelNumber;
    }

    /** Result that follows from the earlier events of the order; null = the call is new, and must be evaluated. */
    ResultCode check() {
        final OrderState state = order.state();
        final boolean isPayment = call.operation == Operation.PAY_ORDER;
        final boolean isCancellation = call.operation == Operation.CANCEL_ORDER;
        if (call.step.isFailure() ? facts.isAmbiguous()
            : call.operation == Operation.REVERSE_ORDER && call.namedAttempt == 0 && order.attempt() > 1) {
            return ResultCode.ATTEMPT_MUST_BE_NAMED;
        }
        final OrderStep last = last();
        if (last != null && isRepeat(last) && !(isPayment && (state == OrderState.CANCELLED || order.needsIds))) {
            return isOtherAttempt(last) ? refuseOtherAttempt(last) : checkRepeat(last);
        }
        if (call.step.isCaptureByChannel() && order.hasOvertakenAuthorization() && !order.wasAuthorized()) {
            return ResultCode.CAPTURE_NEEDS_NEW_ORDER;
        }
        if (state == OrderState.CANCELLED && !isCancellation && !mayReopen()) {
            return ResultCode.ORDER_CANCELLED;
        }
        if (order.needsIds || !writer.areNotesFree()) {
            return ResultCode.ORDER_NEEDS_IDS;
        }
        if (isCancellation) {
            return checkCancellation(call.attempt());
        }
        return call.step.hasAttempts() ? checkAttempt(last, call.step.attempt) : null;
    }

    /** An event that has failed, expired or was cancelled has happened all the same. So its repeat can still add the channel's number. */
    void numberUndoneEvent() {
        final OrderStep event = last();
        if (event != null && event.isDone() && event.attempt == call.attempt() && !order.needsIds && compare(event) == ResultCode.EXISTS
            && channelNumbers.checkRepeat(event) == ResultCode.OK) {
            repeated = event;
            addsChannelNumber = true;
        }
    }

    /** Returns true for a call that older rules may have answered with {@code exists}. They have done so for any attempt. */
    boolean isLikeOldStep() {
        final boolean isNewForm = call.step.isTakenByChannel() || call.has(OrderFrames.INCLUDES_FEES);
        if (isNewForm || !books.rules().has(RuleChange.OLD_STEP_HAS_NO_COPY)) {
            return false;
        }
        return switch (call.step.kind) {
            case AUTHORIZATION -> order.hasOldAuthorization;
            case RAISE, REFUND -> steps.repeatsOldStep();
            case CANCELLATION -> order.hasOldCancellation();
            default -> false;
        };
    }

    /** Returns true if a repeat has an attempt that would be evaluated as new after a failure or an expiry of its event. */
    boolean usesHigherAttempt() {
        if (call.attempt() <= repeated.lastOwnAttempt() || order.needsIds || !books.rules().has(RuleChange.REPEAT_USES_ITS_ATTEMPT)
            || books.rules().has(RuleChange.ATTEMPT_FOLLOWS_END)) {
            return false;
        }
        return switch (repeated.kind) {
            case AUTHORIZATION -> order.legs.count() == 0 || order.hasOpenHold;
            case RAISE -> order.legs.count() == 0;
            case REFUND -> order.legs.count() > 0 && !repeated.equals(order.plainRefund);
            case CANCELLATION -> order.legs.count() > 0 || order.wasAuthorized();
            default -> false;
        };
    }

    /** Next new attempt of the call's payment or step; 0 = none, or the first of a call that has not asked for another. */
    int nextAttempt(final ResultCode code) {
        final boolean reopens = call.step.hasAttempts() && mayReopen() && books.rules().has(RuleChange.FACTS_PASS_CLOSED_ACCOUNTS);
        if (!books.rules().has(RuleChange.TRUE_FIGURES) || order.needsIds || (order.state() == OrderState.CANCELLED && !reopens)
            || call.step.isOutcome()) {
            return 0;
        }
        final boolean isOfCancellation = call.step.kind == OrderEvent.Kind.CANCELLATION
            && (code == ResultCode.REFUND_FAILED || code == ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED);
        if (isOfCancellation && books.rules().has(RuleChange.CANCELLATION_HAS_ATTEMPTS)) {
            return order.nextCancellation() <= OrderFrames.MOST_ATTEMPTS && !order.hasOldCancellation() ? order.nextCancellation() : 0;
        }
        final OrderStep last = switch (call.step.kind) {
            case AUTHORIZATION_FAILED -> order.opening;
            case CANCELLATION -> isOfCancellation ? order.failedCancellation() : order.opening; // a read counts as a cancellation
            case REFUND_FAILED -> order.findRefund(call.step.number);
            case CAPTURE_FAILED -> order.find(OrderEvent.Kind.CAPTURE, call.step.number);
            default -> last();
        };
        if (last == null) {
            return code == ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED ? 1 : 0;
        }
        return hasEnded(last) && last.lastAttempt() < OrderFrames.MOST_ATTEMPTS ? last.lastAttempt() + 1 : 0;
    }

    /** Last event that the call asks for again; null = there is none. */
    private OrderStep last() {
        return switch (call.step.kind) {
            case PAYMENT, AUTHORIZATION -> order.opening;
            case CANCELLATION -> order.cancellation();
            case DISPUTE_WON, DISPUTE_LOST, REFUND_FAILED, AUTHORIZATION_FAILED, CAPTURE_FAILED -> {
                final OrderStep subject = facts.subject();
                yield subject == null ? null : subject.end;
            }
            case REFUND -> {
                final OrderStep own = order.findRefund(call.step.number);
                final boolean isMade = own != null && own.isDone() && own.kind == OrderEvent.Kind.REFUND;
                yield order.hasPlainRefund && !isMade ? order.plainRefund : own;
            }
            default -> order.find(call.step.kind, call.step.number);
        };
    }

    /** Returns true if an event was done, and the call is no later attempt or round that replaces it. */
    private boolean isRepeat(final OrderStep last) {
        if (last.isOutcome()) {
            return call.step.attempt <= last.attempt;
        }
        final boolean hasFailed = last.isAttemptToPay() ? order.hasFailed() : last.end != null;
        return last.isDone() && (!hasEnded(last) || (!hasFailed && call.step.attempt <= last.lastAttempt()));
    }

    /** Returns true if an attempt was declined, has failed or has expired. */
    private boolean hasEnded(final OrderStep attempt) {
        if (!attempt.isDone()) {
            return true;
        }
        return switch (attempt.kind) {
            case PAYMENT, AUTHORIZATION -> order.isVoid() && books.rules().has(RuleChange.CHANNEL_FACTS);
            case RAISE -> reportsEndedEffects() && (order.isVoid() || !attempt.opening.equals(order.opening));
            case CAPTURE, REFUND, CANCELLATION -> attempt.end != null;
            default -> false;
        };
    }

    /** Returns true if the call differs from the attempt in effect. Older rules can have given a first cancellation a higher one. */
    private boolean isOtherAttempt(final OrderStep last) {
        if (hasEnded(last) || !books.rules().has(RuleChange.ATTEMPT_FOLLOWS_END)) {
            return false;
        }
        if (call.step.kind == OrderEvent.Kind.CANCELLATION && order.count(OrderEvent.Kind.CANCELLATION) == 1) {
            return call.attempt() > last.attempt;
        }
        return (call.step.hasAttempts() || call.step.kind == OrderEvent.Kind.CANCELLATION) && call.attempt() != last.attempt;
    }

    private ResultCode refuseOtherAttempt(final OrderStep last) {
        return call.attempt() > last.attempt ? ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED : ResultCode.ATTEMPT_REPLACED;
    }

    private ResultCode checkRepeat(final OrderStep last) {
        if (last.isOutcome() && call.step.attempt < last.attempt) {
            return ResultCode.OUTCOME_CHANGED;
        }
        final ResultCode code = compare(last);
        repeated = code == ResultCode.EXISTS ? last : null;
        final ResultCode lapse = repeated != null && reportsEndedEffects() ? lapse(last) : null;
        if (lapse == null && repeated != null && asksForReturnedMoney(last)) {
            return ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED;
        }
        if (lapse != null) {
            return lapse;
        }
        return repeated == null ? code : checkChannelNumber();
    }

    private ResultCode compare(final OrderStep event) {
        return event.isAttemptToPay() ? payments.compare() : steps.compare(event);
    }

    private ResultCode checkChannelNumber() {
        final ResultCode code = channelNumbers.checkRepeat(repeated);
        addsChannelNumber = code == ResultCode.OK;
        if (addsChannelNumber || code == ResultCode.EXISTS) {
            return ResultCode.EXISTS;
        }
        repeated = null;
        return code;
    }

    private boolean reportsEndedEffects() {
        return books.rules().has(RuleChange.REPEATS_TELL_WHAT_HOLDS) && !order.needsIds;
    }

    /** Reason why an event that was done is no longer in effect; null = it is. */
    private ResultCode lapse(final OrderStep done) {
        final boolean isCancelled = order.state() == OrderState.CANCELLED;
        final boolean hasTaken = done.kind == OrderEvent.Kind.CAPTURE
            || ((done.isAttemptToPay() || done.kind == OrderEvent.Kind.RAISE) && !order.hasOpenHold);
        if (hasTaken && !isCancelled && order.isTakenBack()) {
            return ResultCode.CAPTURE_FAILED;
        }
        return switch (done.kind) {
            case CAPTURE -> isCancelled ? ResultCode.ORDER_CANCELLED : null;
            case RAISE -> isCancelled ? ResultCode.ORDER_CANCELLED : lapseOfRaise(done);
            case AUTHORIZATION -> {
                final boolean renews = call.step.attempt > done.attempt && !order.hasOpenHold && order.captured() < order.amount();
                yield renews && order.lapse(done) == null ? ResultCode.HOLD_ALREADY_CAPTURED : order.lapse(done);
            }
            default -> null;
        };
    }

    private ResultCode lapseOfRaise(final OrderStep raise) {
        return raise.payee != 0 && books.rules().has(RuleChange.CARTS) ? order.lapse(raise, books.accounts.find(raise.payee))
            : order.lapse(raise.opening);
    }

    /** Returns true for a higher attempt of an event whose money has partly gone back. A success would mislead its sender. */
    private boolean asksForReturnedMoney(final OrderStep done) {
        if (call.step.attempt <= done.attempt || !books.rules().has(RuleChange.SUCCESS_HAS_MONEY)) {
            return false;
        }
        return switch (done.kind) {
            case PAYMENT, AUTHORIZATION, RAISE -> order.legs.left(Roles.SALE) + order.holds.left(Roles.SALE) < order.amount();
            case CAPTURE -> order.legs.left(Roles.SALE) < order.legs.amount(Roles.SALE);
            case DISPUTE -> done.end != null && done.end.won() > 0;
            default -> false;
        };
    }

    /** Returns true if the call is a fact about money that a cancelled order has had. */
    private boolean mayReopen() {
        return switch (call.step.kind) {
            case PAYMENT -> call.step.isTakenByChannel() && (order.opening == null || hasEnded(order.opening))
                && books.rules().has(RuleChange.PAYMENT_AFTER_CANCELLATION);
            case CAPTURE -> call.step.isTakenByChannel() && order.wasAuthorized();
            case DISPUTE -> call.has(OrderFrames.DESPITE_REFUNDS) && order.captured() > 0;
            case DISPUTE_WON, DISPUTE_LOST, REFUND_FAILED -> facts.subject() != null;
            default -> false;
        };
    }

    /** A fact of the channel can open a cancelled order again. Then only the next attempt cancels it, and no late copy does. */
    private ResultCode checkCancellation(final int attempt) {
        final OrderStep last = order.lastCancellation();
        if (last == null || !books.rules().has(RuleChange.CANCELLATION_HAS_ATTEMPTS)) {
            return checkAttempt(order.failedCancellation(), attempt);
        }
        final int next = order.nextCancellation();
        if (attempt >= next) {
            return attempt == next ? null : ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED;
        }
        if (last.end == null && (order.disputed | order.chargedBack) != 0) {
            return ResultCode.ORDER_DISPUTED;
        }
        if (call.cancelsOtherThan(last)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT;
        }
        repeated = last;
        return last.end == null && order.isAllBack() ? checkChannelNumber() : ResultCode.REFUND_FAILED;
    }

    /** Checks an attempt against the last one, which has ended or is null. Returns null for the next attempt. */
    private ResultCode checkAttempt(final OrderStep last, final int attempt) {
        final int ended = last == null ? 0 : last.lastAttempt();
        if (attempt <= ended) {
            repeated = last;
            return !last.isDone() ? last.result : switch (last.kind) {
                case PAYMENT, AUTHORIZATION -> ResultCode.AUTHORIZATION_FAILED;
                case CAPTURE -> ResultCode.CAPTURE_FAILED;
                default -> ResultCode.REFUND_FAILED;
            };
        }
        return attempt > ended + 1 ? ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED : null;
    }
}
