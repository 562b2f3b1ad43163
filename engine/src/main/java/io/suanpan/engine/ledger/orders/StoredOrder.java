package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.ledger.rules.Legs;
import io.suanpan.engine.wire.OrderFrames;
import java.util.Arrays;

/**
 * One order, as its records describe it. The postings say where its money is, whichever command has moved it; the notes add the
 * rest. {@link OrderReader} fills it for each call.
 */
final class StoredOrder {
    /** Most captures, raises, refunds and reversals, declined ones included. */
    static final int MOST_STEPS = 1_000;
    /** Most disputes, declined ones included. */
    static final int MOST_DISPUTES = 16;
    /** Most holds and postings of the sale, so that a cancellation has room for them, the fees of disputes, and covers. */
    static final int MOST_LEGS = 220;

    /** Most outcomes that replace an earlier one. */
    static final int MOST_CHANGES = 16;
    /** Most notes before a capture, raise or refund. One batch must be able to recall them, with those of all facts. */
    static final int MOST_NOTES = 3_200;
    static final long NS_A_SECOND = 1_000_000_000L;

    private static final int MOST_DECLINES = 6 * OrderFrames.MOST_ATTEMPTS;

    final Legs holds = new Legs();
    final Legs legs = new Legs();
    final Side payers = new Side();
    final Side payees = new Side();
    final long[] metadata = new long[OrderStep.METADATA_WORDS];
    /** A failure or an outcome can follow each step, and a cancellation each of those. */
    final OrderStep[] steps = new OrderStep[MOST_DECLINES
        + 3 * (2 * OrderFrames.MOST_ATTEMPTS + MOST_STEPS + MOST_DISPUTES + MOST_CHANGES)];
    /** Expiries of its attempts, which have no notes. */
    final OrderStep[] expiries = new OrderStep[OrderFrames.MOST_ATTEMPTS];
    /** Records of declines that have no next attempt: first those of payments, then those of plain holds. */
    final int[] openDeclines = new int[MOST_DECLINES];
    /** Refund with the call's number that {@code refund} has made, if {@link #hasPlainRefund}. */
    final OrderStep plainRefund = new OrderStep();
    /** Rule of each payee, if it {@link #hasOwnRules}. */
    final int[] ownRules = new int[OrderFrames.MOST_PAYEES];
    final DisputedParts disputedParts = new DisputedParts();

    int stepCount;
    int expiryCount;
    int notes;
    /** Postings that the notes of refunds, failed captures and reversals lead to. They are recalled like notes. */
    int refundPostings;
    int openPayments;
    int openDeclineCount;
    /** The attempt that was made, or else the last declined one; null = none has arrived. */
    OrderStep opening;
    int ledger;
    int code;
    int rule;
    /** True if each payee pays the fees of its own part, by its own rule. The order has no {@link #rule} then. */
    boolean hasOwnRules;
    int timeoutS;
    /** Time at which its holds expire, if a raise has set one; otherwise 0. */
    long raisedDueNs;
    /** Outcomes that have replaced an earlier one. */
    int changes;
    /** True if a step that was done has named a party. */
    boolean hasNamedParty;
    /** True if an attempt has followed one that was made. Such attempts have notes. */
    boolean isRetried;
    /** True if the call is like an {@linkplain OrderStep#isOld old} authorization, in its amount, its metadata and its first payer. */
    boolean hasOldAuthorization;
    /** Id of the payer that was read last; 0 = none. */
    long lastPayer;
    /** True if it, or one of its attempts, has another payer too. */
    boolean hasSeveralPayers;
    /** {@linkplain NamedParts#termsOfHolds Terms} of the replaced authorizations that the call can mean; 0 = there is none. */
    long replacedTerms;
    /** True if those have had different terms. */
    boolean hasReplacedSeveralTerms;
    /** True if a reversal has freed a part of what its last attempt has reserved. */
    boolean hasReversal;
    /** Part of the sale that was paid, and that the channel has failed or reversed. */
    long undone;
    long disputed;
    long chargedBack;
    long refundedWithoutFees;
    /** Part of that which commands with ids have refunded, and the fee that shows it. See {@link WithheldFees}. */
    long withheldByIds;
    int withheldFee;
    boolean hasOpenHold;
    boolean hasExpired;
    /** Book date of that expiry; 0 = it is not known. */
    int expiryDate;
    /** True if a hold of the sale was freed without a capture or an expiry. */
    boolean wasReleased;
    /** Hold of the {@code capture} that has the id of its payment; 0 = there is none. */
    long paidHoldLo;
    long paidHoldHi;
    /** True if its next attempt was reversed before it came. */
    boolean hasTombstone;
    /** True if commands with ids have done something with the number that no call can continue. */
    boolean needsIds;
    /** True if a call has made one of its events. A cancellation without postings does not count: {@code reverse} notes one too. */
    boolean hasEventOfCall;
    /** True if an {@code entry} has made holds. Its program may try again with ids of its own, so it is never undone. */
    boolean isEntryWithHolds;
    /** True if they may have moved or reserved money that is in none of the lists. */
    boolean hasOtherMoney;
    /** Part of that which captures have taken, as far as the records tell. */
    long capturedByIds;
    /** Id of the only capture of the {@code hold} that is this order; 0 = the records do not tell. */
    long onlyCaptureLo;
    long onlyCaptureHi;
    /** Row of the account that a captured {@code hold} of this number has debited, or {@link AccountTable#NONE}. */
    int capturedPayer;
    /** Row of the account that it has credited. */
    int capturedPayee;
    /** First attempt to pay that has no record in either form; 0 = there can be none. */
    int nextPayment;
    /** First attempt of a {@code hold} with this number that has no record; 0 = there can be none. */
    int nextHold;
    /** The same for a {@code refund} with the call's number, or the attempt that was made. */
    int nextRefund;
    boolean hasPlainRefund;
    /** True if the API key of the call may read the order. */
    boolean isVisible;
    /** True if that key may change the order. */
    boolean isChangeable;

    StoredOrder() {
        Arrays.setAll(steps, index -> new OrderStep());
        Arrays.setAll(expiries, index -> new OrderStep());
    }

    /** Time a number of unsigned seconds after another; negative = it passes 2^63-1. */
    static long dueNs(final long fromNs, final int seconds) {
        return fromNs + NS_A_SECOND * Integer.toUnsignedLong(seconds);
    }

    void clear() {
        clearAttempt();
        legs.clear();
        disputedParts.clear();
        stepCount = 0;
        expiryCount = 0;
        notes = 0;
        refundPostings = 0;
        openPayments = 0;
        openDeclineCount = 0;
        opening = null;
        changes = 0;
        hasNamedParty = false;
        isRetried = false;
        hasOldAuthorization = false;
        lastPayer = 0;
        hasSeveralPayers = false;
        replacedTerms = 0;
        hasReplacedSeveralTerms = false;
        undone = 0;
        disputed = 0;
        chargedBack = 0;
        refundedWithoutFees = 0;
        withheldByIds = 0;
        paidHoldLo = 0;
        paidHoldHi = 0;
        needsIds = false;
        hasEventOfCall = false;
        isEntryWithHolds = false;
        hasOtherMoney = false;
        capturedByIds = 0;
        onlyCaptureLo = 0;
        onlyCaptureHi = 0;
        capturedPayer = AccountTable.NONE;
        nextPayment = 1;
        nextHold = 0;
        nextRefund = 1;
        hasPlainRefund = false;
        isVisible = true;
        isChangeable = true;
    }

    /** Forgets what belongs to one attempt. */
    void clearAttempt() {
        holds.clear();
        payers.count = 0;
        payees.count = 0;
        if (metadata[0] != 0) {
            Arrays.fill(metadata, 0);
        }
        ledger = 0;
        code = 0;
        rule = FeeRules.NONE;
        hasOwnRules = false;
        timeoutS = 0;
        raisedDueNs = 0;
        hasOpenHold = false;
        hasExpired = false;
        expiryDate = 0;
        wasReleased = false;
        hasReversal = false;
        hasTombstone = false;
    }

    /**
     * At the channel, the cancellation of a paid order is a refund. Older rules made it the next attempt of that with the order's number.
     *
     * @param ofFees cancellation that may have returned fees on top, although its note does not say so; null = there is none
     */
    void numberCancellations(final Call call, final OrderStep ofFees) {
        for (int i = Math.max(0, firstDone(OrderEvent.Kind.CAPTURE)); i < stepCount && legs.count() > 0; i++) {
            final OrderStep step = steps[i];
            final boolean hasAmount = step.amount > 0 || step.fee > 0 || step.equals(ofFees);
            step.givesBack = step.kind == OrderEvent.Kind.CANCELLATION && hasAmount && (step.idLo | step.idHi) != 0;
            if (step.givesBack && !step.hasOwnAttempts) {
                call.readOrderNumber(step.number);
                final OrderStep before = findBefore(i, OrderEvent.Kind.REFUND, step.number);
                step.attempt = Math.max(step.attempt, before == null ? 1 : before.attempt + 1);
                step.usedBefore = before == null ? 0 : Math.max(before.repeatedAs, before.usedBefore);
            }
        }
    }

    /**
     * Links each outcome and each failure to its event, and adds up what the postings do not tell.
     *
     * @param areApart whether cancellations lose the order's number. One that has failed by it keeps it, for late copies of that failure
     */
    void tally(final boolean areApart) {
        int i = 0;
        for (; i < stepCount && !steps[i].hasOwnAttempts; i++) {
            tally(steps[i]);
        }
        for (int old = 0; old < i && areApart; old++) {
            if (steps[old].givesBack && steps[old].end == null) {
                Arrays.fill(steps[old].number, 0);
            }
        }
        for (; i < stepCount; i++) {
            tally(steps[i]);
        }
    }

    /** Rule of the legs of a {@linkplain Leg#payee payee}. */
    int ruleOf(final int payee) {
        return payee == 0 ? rule : ownRules[payee - 1];
    }

    /** Row of the account that pays the surcharges. An attempt must be made. */
    int firstPayer() {
        return (holds.count() > 0 ? holds : legs).get(0).debit;
    }

    void notePayer(final long account) {
        hasSeveralPayers |= lastPayer != 0 && lastPayer != account;
        lastPayer = account;
    }

    void noteReplaced(final long terms) {
        if (terms != 0) {
            hasReplacedSeveralTerms |= replacedTerms != 0 && replacedTerms != terms;
            replacedTerms = terms;
        }
    }

    /** Returns true if the call can mean a replaced authorization that has other terms than these. */
    boolean hasReplacedOtherThan(final long terms) {
        return hasReplacedSeveralTerms || (replacedTerms != 0 && replacedTerms != terms);
    }

    /** Lets a part of a posting count as never paid. */
    void undo(final Leg leg, final long amount) {
        leg.amount -= amount;
        leg.undone += amount;
        undone += leg.role == Roles.SALE ? amount : 0;
    }

    /** Returns true if the channel has failed or reversed all that was paid. */
    boolean isTakenBack() {
        return undone > 0 && captured() == 0;
    }

    /** Returns true if a step is an attempt to pay that gets the order's own ids, and no note. */
    boolean isFirstAttempt(final OrderStep step) {
        return step.isAttemptToPay() && !isMade() && !isRetried && state() != OrderState.CANCELLED;
    }

    /** Notes the expiry of the last attempt, if it has one. Older rules took all that was not captured as its amount. */
    void noteExpiry(final boolean isExact) {
        if (!hasExpired) {
            return;
        }
        final OrderStep expiry = expiries[expiryCount++].begin(OrderEvent.Kind.EXPIRY);
        expiry.timestamp = raisedDueNs != 0 ? raisedDueNs : dueNs(opening.timestamp + holds.count() - 1, timeoutS);
        expiry.bookDate = expiryDate;
        expiry.attempt = isExact ? opening.attempt : 1;
        expiry.amount = isExact && !needsIds ? expired() : Math.max(0, opening.amount - captured());
    }

    boolean isMade() {
        return opening != null && opening.isDone();
    }

    /** Returns true if its last attempt was declined, but an earlier one was made. */
    boolean hidesAuthorization() {
        return isRetried && !isMade() && firstDone(OrderEvent.Kind.AUTHORIZATION) >= 0;
    }

    /** Returns true if the channel can capture money for it, whatever has ended its holds. */
    boolean wasAuthorized() {
        return !needsIds && (holds.count() > 0 || hidesAuthorization());
    }

    /** Returns true if a later attempt that was made has replaced an authorization. */
    boolean hasOvertakenAuthorization() {
        return !needsIds && isMade() && !firstMade().equals(opening);
    }

    /** Index of its first event of a kind that was done; -1 = there is none. */
    int firstDone(final OrderEvent.Kind kind) {
        for (int i = 0; i < stepCount; i++) {
            if (steps[i].kind == kind && steps[i].isDone()) {
                return i;
            }
        }
        return -1;
    }

    /** First attempt that was made. There must be one. */
    OrderStep firstMade() {
        int first = 0;
        while (!steps[first].isDone() || !steps[first].isAttemptToPay()) {
            first++;
        }
        return steps[first];
    }

    boolean isPaidByCaptureOf(final long holdLo, final long holdHi) {
        return paidHoldLo == holdLo && paidHoldHi == holdHi;
    }

    /** Number of the last attempt; 0 = none has arrived. */
    int attempt() {
        return opening == null ? 0 : opening.attempt;
    }

    /** Its cancellation, if that is the last event. Only a fact of the channel can follow one, and opens the order again. */
    OrderStep cancellation() {
        return stepCount > 0 && steps[stepCount - 1].kind == OrderEvent.Kind.CANCELLATION ? steps[stepCount - 1] : null;
    }

    /** Last cancellation whose refund the channel has failed; null = there is none. */
    OrderStep failedCancellation() {
        for (int i = stepCount - 1; i >= 0; i--) {
            if (steps[i].kind == OrderEvent.Kind.CANCELLATION && steps[i].end != null) {
                return steps[i];
            }
        }
        return null;
    }

    /** Last cancellation, in effect or not; null = there is none. */
    OrderStep lastCancellation() {
        for (int i = stepCount - 1; i >= 0; i--) {
            if (steps[i].kind == OrderEvent.Kind.CANCELLATION) {
                return steps[i];
            }
        }
        return null;
    }

    /** Last {@linkplain OrderStep#isOld old} event that is no attempt to pay; null = there is none. */
    OrderStep lastOldStep() {
        for (int i = stepCount - 1; i >= 0; i--) {
            if (steps[i].isOld && !steps[i].isAttemptToPay()) {
                return steps[i];
            }
        }
        return null;
    }

    /**
     * Returns true if it has an {@linkplain OrderStep#isOld old} cancellation. A cancellation that a payment has followed is old too,
     * if its rules knew no such payment, and so noted no higher attempt.
     */
    boolean hasOldCancellation() {
        final int first = firstDone(OrderEvent.Kind.CANCELLATION);
        return first >= 0 && (steps[first].isOld || (!steps[first].hasOwnAttempts && firstDone(OrderEvent.Kind.PAYMENT) > first));
    }

    /** Attempt that no cancellation has had. The notes of older rules, and those of {@code reverse}, do not tell theirs. */
    int nextCancellation() {
        int next = 1;
        for (int i = 0; i < stepCount; i++) {
            if (steps[i].kind == OrderEvent.Kind.CANCELLATION) {
                next = Math.max(next, steps[i].lastAttempt()) + 1;
            }
        }
        return next;
    }

    /** Returns true if nothing is left of its postings, except of the fees of disputes. */
    boolean isAllBack() {
        for (int i = 0; i < legs.count(); i++) {
            if (legs.get(i).role != Roles.DISPUTE_FEE && legs.get(i).left != 0) {
                return false;
            }
        }
        return true;
    }

    /** Amount of the last attempt, with its raises. */
    long amount() {
        long amount = opening == null ? 0 : opening.amount;
        for (int i = 0; i < holds.count(); i++) {
            amount += holds.get(i).role == Roles.SALE ? holds.get(i).raised : 0;
        }
        return amount;
    }

    /** Returns true if the channel has failed its last attempt, or reversed all that this has reserved. */
    boolean hasFailed() {
        return opening.end != null || (hasReversal && amount() == 0);
    }

    /** Returns true if its last attempt was made, and has ended without a capture. */
    boolean isVoid() {
        return isMade() && !needsIds && !hasOpenHold && legs.count() == 0 && (hasExpired || hasFailed());
    }

    /** Returns true if commands with ids have moved an amount for it that its records do not tell. */
    boolean isGuessed() {
        return hasOtherMoney && (!isMade() || (opening.kind == OrderEvent.Kind.AUTHORIZATION && !holds.get(0).isOfOrder));
    }

    long captured() {
        return legs.amount(Roles.SALE) + capturedByIds;
    }

    long refunded() {
        return legs.amount(Roles.SALE) - legs.left(Roles.SALE) - disputed - chargedBack;
    }

    /** Returns true if all that has gone back of the sale has taken its fees along. */
    boolean hasOnlyRefundsWithFees() {
        return (refundedWithoutFees | disputed | chargedBack) == 0;
    }

    /** Part of what is captured that has gone back with its fees. */
    long refundedWithFees() {
        return Math.max(0, Math.min(captured(), refunded() - refundedWithoutFees));
    }

    /** Number of the events of a kind that were done after a time, and have not failed. */
    int countStanding(final OrderEvent.Kind kind, final long afterNs) {
        int count = 0;
        for (int i = 0; i < stepCount; i++) {
            count += steps[i].kind == kind && steps[i].isDone() && steps[i].end == null && steps[i].timestamp > afterNs ? 1 : 0;
        }
        return count;
    }

    /** Reason why an authorization has lost money that was not captured; null = it has not, or a final capture has freed it. */
    ResultCode lapse(final OrderStep authorization) {
        if (authorization.end != null || (authorization.equals(opening) && hasFailed())) {
            return ResultCode.AUTHORIZATION_FAILED;
        }
        if (hasExpired || !authorization.equals(opening)) {
            return ResultCode.HOLD_EXPIRED;
        }
        return wasReleased || hasReversal ? ResultCode.HOLD_ALREADY_RELEASED : null;
    }

    /** The same for an increment that concerns one payee. What is freed of the others leaves it in effect. */
    ResultCode lapse(final OrderStep raise, final int payee) {
        final ResultCode ofAll = lapse(raise.opening);
        boolean isFreed = isReversedAfter(raise.opening, raise.payee, true);
        for (int i = 0; i < holds.count(); i++) {
            isFreed |= holds.get(i).wasReleased && holds.get(i).credit == payee;
        }
        return ofAll == ResultCode.HOLD_ALREADY_RELEASED && !isFreed ? null : ofAll;
    }

    /**
     * Returns true if a reversal after an event can have taken from a payee.
     *
     * @param payee its account; 0 = any
     * @param frees true = reserved money; false = paid money
     */
    boolean isReversedAfter(final OrderStep event, final long payee, final boolean frees) {
        for (int i = 0; i < stepCount; i++) {
            final OrderStep step = steps[i];
            if (step.kind == OrderEvent.Kind.REVERSAL && step.isDone() && step.timestamp > event.timestamp
                && ((step.flags & OrderFrames.AUTHORIZE) != 0) == frees && (payee == 0 || step.payee == 0 || step.payee == payee)) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if a payer is charged, or can be charged without another attempt. */
    boolean hasMoney() {
        return legs.isSaleLeft() || hasOpenHold || hasOtherMoney || disputed != 0;
    }

    /** Returns true if a refund or a dispute of it was done. */
    boolean hasGivenBack() {
        for (int i = 0; i < stepCount; i++) {
            if (steps[i].isDone() && (steps[i].kind == OrderEvent.Kind.REFUND || steps[i].kind == OrderEvent.Kind.DISPUTE)) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if nothing of it has stayed moved, not even a fee. */
    boolean isUndone() {
        long left = chargedBack;
        for (int i = 0; i < legs.count(); i++) {
            left |= legs.get(i).left;
        }
        return left == 0 && !hasMoney() && !isEntryWithHolds;
    }

    /** Present state; null = the order does not exist. */
    OrderState state() {
        if (cancellation() != null || (hasTombstone && !isMade())) {
            return OrderState.CANCELLED;
        }
        if (!isMade()) {
            return opening == null ? null : OrderState.DECLINED;
        }
        if ((disputed | chargedBack) != 0) {
            return disputed != 0 ? OrderState.DISPUTED : OrderState.CHARGED_BACK;
        }
        if (hasOpenHold) {
            return OrderState.AUTHORIZED;
        }
        if (isTakenBack() || (legs.count() == 0 && hasFailed())) {
            return OrderState.DECLINED;
        }
        if (legs.count() == 0 && !hasOtherMoney) {
            return hasExpired || needsIds ? OrderState.EXPIRED : OrderState.CANCELLED;
        }
        return refunded() == 0 ? OrderState.PAID : refunded() < captured() ? OrderState.PARTLY_REFUNDED : OrderState.REFUNDED;
    }

    /** Last event of a kind with a number; null = there is none. */
    OrderStep find(final OrderEvent.Kind kind, final long[] number) {
        for (int i = stepCount - 1; i >= 0; i--) {
            if (steps[i].kind == kind && Arrays.equals(steps[i].number, number)) {
                return steps[i];
            }
        }
        return null;
    }

    /** Refund with a number that stands, or else its last attempt, which can be a cancellation; null = there is none. */
    OrderStep findRefund(final long[] number) {
        final OrderStep own = find(OrderEvent.Kind.REFUND, number);
        final boolean stands = own != null && own.isDone() && own.end == null;
        return stands || cancellation() != null ? own : findBefore(stepCount, OrderEvent.Kind.REFUND, number);
    }

    /** Returns true if {@code refund_order} has made an attempt with a number. */
    boolean hasRefunded(final long[] number) {
        for (int i = 0; i < stepCount; i++) {
            if (steps[i].kind == OrderEvent.Kind.REFUND && steps[i].isDone() && Arrays.equals(steps[i].number, number)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Attempt that was made; null = there is none.
     *
     * @param attempt 0 = the first that was made, if {@code isLast} is false
     */
    OrderStep findMade(final OrderEvent.Kind kind, final long[] number, final int attempt, final boolean isLast) {
        for (int i = 0; i < stepCount; i++) {
            final OrderStep step = steps[isLast ? stepCount - 1 - i : i];
            if (step.is(kind, number) && step.isDone() && (attempt == 0 || step.attempt == attempt)) {
                return step;
            }
        }
        return null;
    }

    /** The only event that was made, and has used up a higher attempt; null = there is none, or several have. */
    OrderStep findUsing(final OrderEvent.Kind kind, final long[] number, final int attempt) {
        OrderStep found = null;
        int count = 0;
        for (int i = 0; i < stepCount; i++) {
            if (steps[i].is(kind, number) && steps[i].isDone() && steps[i].attempt < attempt && attempt <= steps[i].repeatedAs) {
                found = steps[i];
                count++;
            }
        }
        return count == 1 ? found : null;
    }

    /** Returns true if a later cancellation answers to an attempt of a refund too, unless both have failed. */
    boolean isSharedWithCancellation(final OrderStep refund, final int attempt) {
        for (int i = stepCount - 1; i >= 0 && refund.kind == OrderEvent.Kind.REFUND && !steps[i].equals(refund); i--) {
            final OrderStep later = steps[i];
            if (later.kind == OrderEvent.Kind.CANCELLATION && later.is(refund.kind, refund.number) && attempt <= later.lastOwnAttempt()
                && (refund.end == null || later.end == null)) {
                return true;
            }
        }
        return false;
    }

    /** Highest attempt that a repeat of a refund with a number has used up; 0 = none has. */
    int lastRepeatOfRefund(final long[] number) {
        int last = 0;
        for (int i = 0; i < stepCount; i++) {
            last = Math.max(last, steps[i].is(OrderEvent.Kind.REFUND, number) ? steps[i].repeatedAs : 0);
        }
        return last;
    }

    /** Returns true if the channel has set the amount of a refund that has not failed. */
    boolean hasRefundOfChannelsAmount() {
        for (int i = 0; i < stepCount; i++) {
            if (steps[i].isStandingRefund() && (steps[i].flags & OrderFrames.INCLUDES_FEES) != 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if such a refund has returned fees on top. */
    boolean hasChannelReturnedOnTop() {
        for (int i = 0; i < stepCount; i++) {
            if (steps[i].isStandingRefund() && (steps[i].flags & OrderFrames.INCLUDES_FEES) != 0 && steps[i].fee > 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if the failure of a refund has left its payer with too high a fee on top. */
    boolean wasOverpaid() {
        for (int i = 0; i < stepCount; i++) {
            if (steps[i].kind == OrderEvent.Kind.REFUND_FAILED && steps[i].fee > 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if it has room for no further capture, raise, refund or reversal. */
    boolean isFull() {
        return count(OrderEvent.Kind.CAPTURE) + count(OrderEvent.Kind.RAISE) + count(OrderEvent.Kind.REFUND)
            + count(OrderEvent.Kind.REVERSAL) >= MOST_STEPS || hasNoRoomForNotes();
    }

    /** Returns true if only facts and cancellations may add notes. */
    boolean hasNoRoomForNotes() {
        return notes + refundPostings >= MOST_NOTES;
    }

    int count(final OrderEvent.Kind kind) {
        int count = 0;
        for (int i = 0; i < stepCount; i++) {
            count += steps[i].kind == kind ? 1 : 0;
        }
        return count;
    }

    private OrderStep findBefore(final int end, final OrderEvent.Kind kind, final long[] number) {
        for (int i = end - 1; i >= 0; i--) {
            if (steps[i].is(kind, number)) {
                return steps[i];
            }
        }
        return null;
    }

    private void tally(final OrderStep step) {
        if (!step.isDone()) {
            return;
        }
        hasNamedParty |= step.namesParty();
        switch (step.kind) {
            case REFUND -> refundedWithoutFees += withoutFees(step);
            case REFUND_FAILED -> refundedWithoutFees -= withoutFees(fail(OrderEvent.Kind.REFUND, step));
            case AUTHORIZATION_FAILED -> fail(OrderEvent.Kind.AUTHORIZATION, step);
            case CAPTURE_FAILED -> fail(OrderEvent.Kind.CAPTURE, step);
            case DISPUTE -> disputed += step.amount;
            case DISPUTE_WON, DISPUTE_LOST -> decide(find(OrderEvent.Kind.DISPUTE, step.number), step);
            default -> { // its postings say all
            }
        }
    }

    private static long withoutFees(final OrderStep refund) {
        return refund == null || (refund.flags & OrderFrames.KEEP_FEES) == 0 ? 0 : refund.amount;
    }

    /** A ledger without a history can have forgotten the event that has failed. */
    private OrderStep fail(final OrderEvent.Kind kind, final OrderStep failure) {
        final OrderStep failed = findMade(kind, failure.number, failure.attempt, false);
        if (failed != null) {
            failed.end = failure;
        }
        return failed;
    }

    private void decide(final OrderStep dispute, final OrderStep outcome) {
        final long whole = dispute == null ? outcome.amount : dispute.amount;
        final OrderStep before = dispute == null ? null : dispute.end;
        disputed -= before == null ? whole : 0;
        chargedBack += (before == null ? whole : before.won()) - outcome.won();
        changes += before == null ? 0 : 1;
        if (dispute != null) {
            dispute.end = outcome;
        }
    }

    /** Amount that its holds still reserved when they expired. One attempt has one hold for each payer and payee. */
    private long expired() {
        long amount = 0;
        for (int i = 0; i < holds.count(); i++) {
            final Leg hold = holds.get(i);
            if (hold.role == Roles.SALE && hold.hasExpired) {
                amount += hold.amount + hold.raised - capturedWhileOpen(hold);
            }
        }
        return amount;
    }

    /** The final captures of an expired hold are those that the channel has made afterwards. */
    private long capturedWhileOpen(final Leg hold) {
        long sum = 0;
        for (int i = 0; i < legs.count(); i++) {
            final Leg leg = legs.get(i);
            sum += leg.role == Roles.SALE && leg.isNotFinal && leg.debit == hold.debit && leg.credit == hold.credit
                ? leg.amount + leg.undone : 0;
        }
        return sum;
    }
}
