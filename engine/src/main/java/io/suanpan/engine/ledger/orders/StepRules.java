package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.HoldTable;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.rules.Evaluation;
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.wire.OrderFrames;
import java.util.Arrays;

/**
 * Rules of our own decisions about a paid or authorized order: capture, raise, refund and cancel. They fill the plan, and change nothing.
 * The order of the guard clauses is the precedence of the results.
 */
final class StepRules {
    private final Books books;
    private final Evaluation evaluation;
    private final Call call;
    private final OrderStep step;
    private final StoredOrder order;
    private final PostingPlan plan;
    private final FeePlanner fees;
    private final OwnFees ownFees;
    private final FactRules facts;
    private final Surcharges surcharges;
    private final NamedParts parts;
    private final long[] orderNumber = new long[OrderStep.NUMBER_WORDS];
    /** Part of each share of a refund that its payee does not have. */
    private final long[] missing = new long[OrderFrames.MOST_PAYEES];

    StepRules(
        final Books books, final Evaluation evaluation, final Call call, final StoredOrder order, final PostingPlan plan,
        final FeePlanner fees, final OwnFees ownFees, final FactRules facts, final Surcharges surcharges) {
        this.ownFees = ownFees;
        this.surcharges = surcharges;
        this.books = books;
        this.evaluation = evaluation;
        this.call = call;
        this.step = call.step;
        this.order = order;
        this.plan = plan;
        this.fees = fees;
        this.facts = facts;
        this.parts = new NamedParts(books.accounts, step, order);
    }

    /** Compares the call with the event that has its number, and was done. A channel reports our own steps too. */
    ResultCode compare(final OrderStep first) {
        final int ignored = (isReported() ? OrderFrames.BY_CHANNEL | OrderFrames.INCLUDES_FEES : 0)
            | (step.isOutcome() ? 0 : OrderFrames.EXCLUDES_FEES);
        if (first.kind != step.kind || (first.flags | ignored) != (step.flags | ignored)
            || (step.kind == OrderEvent.Kind.REVERSAL && first.attempt != step.attempt)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_FLAGS;
        }
        if (!hasSameAmount(first) || step.shares != first.shares || call.cancelsOtherThan(first)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT;
        }
        if (payerOf(step) != payerOf(first)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_DEBIT_ACCOUNT_ID;
        }
        if (step.payee != first.payee || step.feeAccount != first.feeAccount) {
            return ResultCode.EXISTS_WITH_DIFFERENT_CREDIT_ACCOUNT_ID;
        }
        if (step.timeoutS != first.timeoutS) {
            return ResultCode.EXISTS_WITH_DIFFERENT_TIMEOUT;
        }
        return Arrays.equals(step.metadata, first.metadata) ? ResultCode.EXISTS : ResultCode.EXISTS_WITH_DIFFERENT_METADATA;
    }

    /** Returns true if the call has the number and the content of an {@linkplain OrderStep#isOld old} step that was done. */
    boolean repeatsOldStep() {
        for (int i = 0; i < order.stepCount; i++) {
            final OrderStep other = order.steps[i];
            if (other.isOld && other.isDone() && other.is(step.kind, step.number) && compare(other) == ResultCode.EXISTS) {
                return true;
            }
        }
        return false;
    }

    /** To name the only payer is to name none. */
    private long payerOf(final OrderStep event) {
        final boolean isOnly = order.payers.count == 1 && event.payer == order.payers.accounts[0];
        return isOnly && books.rules().has(RuleChange.FACTS_HAVE_ONE_MEANING) ? 0 : event.payer;
    }

    private boolean hasSameAmount(final OrderStep first) {
        if (step.kind == OrderEvent.Kind.REVERSAL && call.has(OrderFrames.INCLUDES_FEES)) {
            return step.asked == first.asked;
        }
        final boolean isSame = step.asked == first.amount || (step.asked == first.asked && !readsAmountOtherwise(first));
        if (isReported()) {
            return !call.has(OrderFrames.INCLUDES_FEES) ? isSame : step.asked == first.amount + facts.movedOnTop(first)
                || (step.asked == first.amount
                    && !(step.kind == OrderEvent.Kind.REFUND ? refundsFirstPayer() : parts.chargeFirstPayer(step)));
        }
        return isSame && (step.kind != OrderEvent.Kind.DISPUTE || step.fee == first.fee);
    }

    private boolean readsAmountOtherwise(final OrderStep first) {
        return (first.flags & OrderFrames.INCLUDES_FEES) != 0 && isReported() && call.has(OrderFrames.EXCLUDES_FEES);
    }

    private boolean isReported() {
        return step.kind == OrderEvent.Kind.CAPTURE || step.kind == OrderEvent.Kind.REFUND;
    }

    ResultCode capture() {
        if (step.isTakenByChannel()) {
            return captureByChannel();
        }
        final ResultCode code = checkReserving();
        if (code != ResultCode.OK) {
            return code;
        }
        final long reserved = parts.weighLeft(order.holds);
        step.amount = step.asked == CommandFrame.ALL ? reserved : step.asked;
        if (step.amount > reserved) {
            return evaluation.declined(ResultCode.EXCEEDS_HOLD_AMOUNT, step.amount, reserved, 0);
        }
        order.holds.divide(step.amount);
        return planCapture(reserved);
    }

    /** It takes what is reserved, then what was authorized and is no longer, and then more of each part. */
    private ResultCode captureByChannel() {
        if (!order.isMade() || order.holds.count() == 0) {
            return ResultCode.ORDER_NOT_AUTHORIZED;
        }
        if (!parts.exist()) {
            return order.hasOvertakenAuthorization() ? ResultCode.CAPTURE_NEEDS_NEW_ORDER : ResultCode.PARTY_NOT_FOUND;
        }
        if (books.rules().has(RuleChange.FACTS_HAVE_ONE_MEANING) && order.hasReplacedOtherThan(parts.termsOfHolds())) {
            return ResultCode.CAPTURE_NEEDS_NEW_ORDER;
        }
        final boolean isOpen = parts.firstOpenHold() != null;
        final long freed = parts.weighFreed();
        final long reserved = parts.weighLeft(order.holds);
        step.amount = step.asked != CommandFrame.ALL ? step.asked : isOpen ? reserved : freed;
        if (order.captured() + order.holds.left(Roles.SALE) + Math.max(0, step.amount - reserved) < 0) {
            return ResultCode.OVERFLOWS_DEBITS;
        }
        if (call.has(OrderFrames.INCLUDES_FEES) && parts.chargeFirstPayer(step)) {
            step.amount = surcharges.areFixed() ? surcharges.saleIn(step.amount) : fees.saleIn(order.holds.get(0).debit, step.amount);
        }
        order.holds.divide(Math.min(step.amount, reserved));
        final long excess = Math.max(0, step.amount - reserved);
        parts.weighFreed();
        order.holds.divide(Math.min(excess, freed));
        if (!parts.weighAuthorized() || (step.amount == 0 && !isOpen)) {
            return ResultCode.ORDER_NOT_AUTHORIZED;
        }
        order.holds.divide(Math.max(0, excess - freed));
        plan.recordFact();
        return planCapture(reserved);
    }

    /** Plans a capture whose dues are set. */
    private ResultCode planCapture(final long reserved) {
        final Move.Kind kind = call.has(TransferFlags.NOT_FINAL) && step.amount < reserved ? Move.Kind.CAPTURE : Move.Kind.LAST_CAPTURE;
        final int room = StoredOrder.MOST_LEGS - order.legs.count() - roomForHolds(kind == Move.Kind.CAPTURE && !step.isTakenByChannel());
        boolean areOthersOpen = false;
        for (int i = 0; i < order.holds.count(); i++) {
            final Leg hold = order.holds.get(i);
            if ((hold.slot >= 0 || hold.due > 0) && parts.has(hold)) {
                plan.add(kind, hold, hold.due);
            } else {
                areOthersOpen |= hold.slot >= 0 && hold.role == Roles.SALE;
            }
        }
        fees.capture(areOthersOpen ? Move.Kind.CAPTURE : kind, step.amount, step.isTakenByChannel(),
            call.has(OrderFrames.INCLUDES_FEES) && (surcharges.areFixed() || !followsOurCaptures())
                ? step.asked - step.amount : FeePlanner.BY_RULE);
        return order.isFull() || plan.count() > room ? ResultCode.STEPS_EXHAUSTED : ResultCode.OK;
    }

    /**
     * Postings that a capture must leave for the holds. A cancellation frees only the open ones.
     *
     * @param sparesLastCaptures true = each open part also keeps room for its last capture, so that no payee depends on the others
     */
    private int roomForHolds(final boolean sparesLastCaptures) {
        if (order.payees.count == 1 || !books.rules().has(RuleChange.CARTS)) {
            return order.holds.count();
        }
        int room = sparesLastCaptures ? 1 : 0;
        for (int i = 0; i < order.holds.count(); i++) {
            final Leg hold = order.holds.get(i);
            if (hold.slot >= 0) {
                room += sparesLastCaptures && hold.role == Roles.SALE ? 1 + ownFees.count(hold.payee) : 1;
            }
        }
        return room;
    }

    /** The capture of another payer takes the reserved fees on top, if their payer was charged, and the channel has not set its amount. */
    private boolean followsOurCaptures() {
        for (int i = 0; i < order.stepCount; i++) {
            final OrderStep other = order.steps[i];
            if (other.kind == OrderEvent.Kind.CAPTURE && other.isDone() && (other.flags & OrderFrames.INCLUDES_FEES) != 0
                && parts.chargeFirstPayer(other)) {
                return false;
            }
        }
        boolean wasCharged = false;
        for (int i = 0; i < order.legs.count(); i++) {
            wasCharged |= order.legs.get(i).role == Roles.SALE && order.legs.get(i).debit == order.holds.get(0).debit;
        }
        boolean isReserved = false;
        for (int i = 0; i < order.holds.count(); i++) {
            isReserved |= order.holds.get(i).role != Roles.SALE && order.holds.get(i).slot >= 0;
        }
        return wasCharged && isReserved && !parts.chargeFirstPayer(step);
    }

    ResultCode raise() {
        final ResultCode code = checkReserving();
        if (code != ResultCode.OK) {
            return code;
        }
        final boolean hasMovedSurcharge = surcharges.areFixed() && (order.legs.count() > 0 || order.hasReversal) && surcharges.exist();
        if (hasMovedSurcharge && step.amount > 0) {
            return ResultCode.SURCHARGE_IS_FIXED;
        }
        if (order.amount() + step.amount < 0) {
            return ResultCode.OVERFLOWS_DEBITS;
        }
        final Leg raised = parts.firstOpenHold();
        plan.add(Move.Kind.INCREMENT, raised, step.amount);
        if (!hasMovedSurcharge) {
            fees.raise(order.amount() + step.amount);
        }
        final int newHolds = plan.count(Move.Kind.HOLD);
        call.timeoutS = step.timeoutS == 0 && newHolds > 0 ? secondsLeft(raised) : step.timeoutS;
        step.dueNs = call.timeoutS == 0 ? 0 : StoredOrder.dueNs(call.now, call.timeoutS);
        if (step.dueNs < 0) {
            return ResultCode.OVERFLOWS_TIMEOUT;
        }
        for (int i = 0; i < order.holds.count() && call.timeoutS != 0; i++) {
            if (order.holds.get(i).slot >= 0 && !plan.changes(order.holds.get(i))) {
                plan.add(Move.Kind.INCREMENT, order.holds.get(i), 0);
            }
        }
        return order.isFull() || order.holds.count() + order.legs.count() + newHolds > StoredOrder.MOST_LEGS ? ResultCode.STEPS_EXHAUSTED
            : ResultCode.OK;
    }

    ResultCode refund() {
        final ResultCode code = parts.checkPaid();
        if (code != ResultCode.OK) {
            return code;
        }
        if (call.has(OrderFrames.HAS_PARTIES)) {
            return refundShares();
        }
        final long left = limit(parts.weighLeft(order.legs));
        step.amount = step.asked == CommandFrame.ALL ? left : step.asked;
        final boolean isFact = call.has(OrderFrames.BY_CHANNEL);
        final long most = isFact ? facts.weighUnrefunded() : left;
        final long onTop = call.has(OrderFrames.INCLUDES_FEES) ? facts.refundableOnTop() : 0;
        if (step.amount - most > onTop || step.amount == 0) {
            return evaluation.declined(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, step.amount, most + onTop, 0);
        }
        if (order.isFull()) {
            return ResultCode.STEPS_EXHAUSTED;
        }
        final long ofFees = onTop == 0 ? 0 : Math.max(step.amount - most, facts.partOnTop(step.amount));
        step.amount -= ofFees;
        limit(parts.weighLeft(order.legs));
        order.legs.divide(Math.min(step.amount, left));
        if (isFact) {
            facts.weighUnrefunded();
            order.legs.divide(Math.max(0, step.amount - left));
            plan.recordFact();
        }
        finishRefund(ofFees, Roles.SALE);
        return ResultCode.OK;
    }

    ResultCode cancel(final boolean returnsDisputeFees) {
        if ((order.disputed | order.chargedBack) != 0) {
            return ResultCode.ORDER_DISPUTED;
        }
        if (books.rules().has(RuleChange.CANCELLATION_FAILS_BY_ITSELF)) {
            step.attempt = call.attempt();
        } else if (books.rules().has(RuleChange.CANCELLATION_HAS_ATTEMPTS)) {
            Arrays.fill(orderNumber, 0);
            call.readOrderNumber(orderNumber);
            step.attempt = Math.max(call.attempt(), order.lastRepeatOfRefund(orderNumber) + 1); // a failure can name such a repeat
        }
        step.amount = order.legs.left(Roles.SALE) + order.holds.left(Roles.SALE);
        if (call.cancelsOtherThan(step)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT;
        }
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            leg.due = leg.role != Roles.DISPUTE_FEE || returnsDisputeFees ? leg.left : 0;
        }
        step.fee = books.rules().has(RuleChange.REFUND_HAS_CHANNELS_AMOUNT) ? order.legs.dueOnTop() : 0;
        plan.giveBack(Move.Kind.REVERSAL, order.legs);
        fees.cover();
        plan.release(order.holds);
        return ResultCode.OK;
    }

    /** The postings of the sale follow the order of the shares, as a chain of {@code refund} would. So such a chain can repeat them. */
    private ResultCode refundShares() {
        final Side shares = call.payees;
        final boolean takesDisputed = call.has(OrderFrames.BY_CHANNEL) && books.rules().has(RuleChange.REFUND_HAS_CHANNELS_AMOUNT);
        final long onTop = call.has(OrderFrames.INCLUDES_FEES) ? facts.refundableOnTop() : 0;
        parts.weighLeft(order.legs);
        long ofFees = 0;
        for (int i = 0; i < shares.count; i++) {
            if (order.payees.indexOf(shares.accounts[i]) < 0) {
                return ResultCode.PARTY_NOT_FOUND;
            }
            final long most = takesDisputed ? weighUnrefundedOf(shares.accounts[i]) : limit(parts.weighLeftOf(shares.accounts[i]));
            missing[i] = Math.max(0, shares.amounts[i] - most);
            final long room = parts.concernFirstPayer(shares.accounts[i]) ? onTop - ofFees : 0;
            if (missing[i] > room) {
                return evaluation.declined(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, step.amount, most + room, 0);
            }
            ofFees += missing[i];
        }
        for (int i = 0; i < shares.count; i++) {
            final long more = onTop == 0 || !parts.concernFirstPayer(shares.accounts[i]) ? 0
                : Math.max(0, Math.min(facts.shareOnTop(shares.amounts[i]) - missing[i], order.legs.weighOnTop(false) - ofFees));
            takeShare(shares.accounts[i], shares.amounts[i] - missing[i] - more);
            ofFees += more;
        }
        step.amount -= ofFees;
        if (call.has(OrderFrames.BY_CHANNEL)) {
            plan.recordFact();
        }
        finishRefund(ofFees, Roles.SALE + 1);
        return order.isFull() ? ResultCode.STEPS_EXHAUSTED : ResultCode.OK;
    }

    /** It takes what is left first, and then what disputes have. */
    private void takeShare(final long payee, final long amount) {
        final long left = limit(parts.weighLeftOf(payee));
        order.legs.divide(Math.min(amount, left));
        if (amount > left) {
            weighUnrefundedOf(payee);
            order.legs.divide(amount - left);
        }
        parts.giveBack(payee, plan);
    }

    /** Limits the weights of our own refund, which have a sum. Returns the new sum. */
    private long limit(final long left) {
        return call.has(OrderFrames.BY_CHANNEL) || !books.rules().has(RuleChange.REFUND_HEEDS_EXCESS) ? left : parts.limitToWhatIsCharged();
    }

    private boolean refundsFirstPayer() {
        if (!call.has(OrderFrames.HAS_PARTIES)) {
            return parts.concernFirstPayer(0);
        }
        boolean isAny = false;
        for (int i = 0; i < call.payees.count; i++) {
            isAny |= parts.concernFirstPayer(call.payees.accounts[i]);
        }
        return isAny;
    }

    /** The last refund of another payer returns the rest of the fees on top, unless the channel has set what their payer gets. */
    private boolean completesOurRefunds() {
        return order.refundedWithFees() + step.amount == order.captured() && !refundsFirstPayer() && !order.hasChannelReturnedOnTop();
    }

    private long weighUnrefundedOf(final long payee) {
        facts.weighUnrefunded();
        return parts.keepWeightsOf(payee);
    }

    /** An operator can have released all but the holds of fees. Under older rules, a dispute hides what an order reserves. */
    private ResultCode checkReserving() {
        final boolean hasFacts = books.rules().has(RuleChange.CHANNEL_FACTS);
        if (hasFacts ? !order.hasOpenHold : order.state() != OrderState.AUTHORIZED) {
            return ResultCode.ORDER_NOT_AUTHORIZED;
        }
        if (!parts.exist()) {
            return ResultCode.PARTY_NOT_FOUND;
        }
        final boolean isTooMuch = step.kind == OrderEvent.Kind.CAPTURE && step.asked > 0;
        return parts.firstOpenHold() != null || isTooMuch ? ResultCode.OK : ResultCode.ORDER_NOT_AUTHORIZED;
    }

    /** All holds of an order expire together, and a new one counts whole seconds. So the others wait for it. */
    private int secondsLeft(final Leg hold) {
        final long expiry = books.holds.words[books.holds.at(hold.slot) + HoldTable.EXPIRY];
        return expiry == 0 ? 0 : (int) Math.max(1, (expiry - call.now + StoredOrder.NS_A_SECOND - 1) / StoredOrder.NS_A_SECOND);
    }

    /**
     * Plans a refund whose dues of the sale are set.
     *
     * @param onTop     part of the channel's amount that the fees on top return
     * @param firstRole of the postings that are not planned yet
     */
    private void finishRefund(final long onTop, final int firstRole) {
        final boolean isByPayee = setFeeDues();
        if (call.has(OrderFrames.INCLUDES_FEES) && (surcharges.areFixed() || !completesOurRefunds())) {
            order.legs.returnOnTop(onTop);
        }
        if (surcharges.areFixed()) {
            surcharges.returnShares(false);
            leaveOutClosedAccounts();
        }
        step.fee = books.rules().has(RuleChange.REFUND_HAS_CHANNELS_AMOUNT) ? order.legs.dueOnTop() : 0;
        plan.giveBack(Move.Kind.REFUND, order.legs, firstRole);
        if (isByPayee) {
            fees.chargeArrears();
        }
        step.leadsToPostings = plan.count(Move.Kind.TRANSFER) > 0
            || (call.has(OrderFrames.KEEP_FEES) && step.payee == 0 && fees.mayBeByPayee());
        fees.cover();
    }

    /** Sets what a refund returns of the fees, after the dues of the sale. Returns true if they follow the sums of each payee. */
    boolean setFeeDues() {
        final boolean returnsFees = !call.has(OrderFrames.KEEP_FEES) && step.amount > 0;
        final boolean isByPayee = returnsFees && hasChangedSale() && fees.areByPayee();
        if (isByPayee) {
            fees.refundByPayee(step.amount);
        } else if (returnsFees && order.hasOwnRules) {
            ownFees.refund();
        } else if (returnsFees) {
            returnFees();
        }
        if (returnsFees && surcharges.areFixed()) {
            surcharges.refund();
        }
        if (books.rules().has(RuleChange.REFUND_HEEDS_EXCESS) && !(call.has(OrderFrames.BY_CHANNEL) && refundsFirstPayer())) {
            order.legs.keepExcessOnTop(books.accounts.find(order.payers.accounts[0]));
        }
        if (books.rules().has(RuleChange.CLOSED_ACCOUNTS_KEEP_FEES)) {
            leaveOutClosedAccounts();
        }
        return isByPayee;
    }

    /** The payer must get all that is due, so a fee on top is never left out. */
    private void leaveOutClosedAccounts() {
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            if ((plan.isShutOut(leg.debit) || plan.isShutOut(leg.credit)) && Roles.isFee(leg.role) && !leg.isOnTop) {
                leg.due = 0;
            }
        }
    }

    /** Returns true if the postings of the fees are no longer those of one payment. */
    private boolean hasChangedSale() {
        return books.rules().has(RuleChange.FEES_FOLLOW_SUMS) && (order.countStanding(OrderEvent.Kind.CAPTURE, 0) > 1 || order.undone > 0);
    }

    private void returnFees() {
        final long withoutFees = order.refundedWithoutFees + order.disputed + order.chargedBack;
        if (hasChangedSale()) {
            fees.refund(step.amount);
        } else if (order.hasNamedParty || step.namesParty() || order.withheldByIds > 0) {
            order.legs.returnFeesOfParts(withoutFees == 0);
        } else {
            final long total = order.refunded() - order.refundedWithoutFees + step.amount;
            order.legs.returnFees(total, order.captured());
            order.legs.roundUpWhereLacking(total, order.captured(), withoutFees);
        }
        order.legs.raiseWhereLacking(withoutFees);
    }
}
