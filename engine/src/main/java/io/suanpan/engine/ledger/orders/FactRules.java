package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.rules.Evaluation;
import io.suanpan.engine.ledger.rules.FeeAmounts;
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.ledger.rules.LegWalk;
import io.suanpan.engine.ledger.rules.Legs;
import io.suanpan.engine.wire.OrderFrames;

/**
 * Rules of what the channel has already done: disputes, their outcomes, and failures. They fill the plan, and change nothing. The order of
 * the guard clauses is the precedence of the results.
 */
final class FactRules {
    private final Books books;
    private final Evaluation evaluation;
    private final Call call;
    private final OrderStep step;
    private final StoredOrder order;
    private final PostingPlan plan;
    private final FeePlanner fees;
    private final Surcharges surcharges;
    private final NamedParts parts;
    /** Postings of one dispute or refund. */
    private final Legs taken;
    private final SaleDeductions deductions;
    /** Payees that share the fee of a dispute, by the rows of their accounts, with what it takes from each. */
    private final Side sharers = new Side();

    FactRules(
        final Books books, final LegWalk walk, final Evaluation evaluation, final Call call, final StoredOrder order,
        final PostingPlan plan, final FeePlanner fees, final Surcharges surcharges) {
        this.surcharges = surcharges;
        this.books = books;
        this.evaluation = evaluation;
        this.call = call;
        this.step = call.step;
        this.order = order;
        this.plan = plan;
        this.fees = fees;
        this.parts = new NamedParts(books.accounts, step, order);
        this.deductions = new SaleDeductions(books, walk, call, order);
        this.taken = deductions.postings;
    }

    /** Dispute that an outcome names, or the attempt that a failure names; null = none was made. */
    OrderStep subject() {
        final OrderStep made = order.findMade(subjectKind(), step.number, step.isOutcome() ? 0 : call.namedAttempt, false);
        return made != null ? made : order.findUsing(subjectKind(), step.number, call.namedAttempt);
    }

    /** Returns true if a failure names no attempt although several were made, or one that a cancellation has had too. */
    boolean isAmbiguous() {
        final OrderStep first = subject();
        if (first == null || call.namedAttempt == 0) {
            return first != null && !first.equals(order.findMade(subjectKind(), step.number, 0, true));
        }
        return books.rules().has(RuleChange.CANCELLATION_HAS_ATTEMPTS) && !books.rules().has(RuleChange.CANCELLATION_FAILS_BY_ITSELF)
            && order.isSharedWithCancellation(first, call.namedAttempt);
    }

    /** Refuses a new fact that could mean the money of several payers, or an amount with or without the surcharge. */
    ResultCode checkMeaning() {
        final boolean isDispute = step.kind == OrderEvent.Kind.DISPUTE;
        final boolean hasAmount = isDispute || call.operation == Operation.REVERSE_ORDER || step.isTakenByChannel()
            || (step.kind == OrderEvent.Kind.REFUND && call.has(OrderFrames.BY_CHANNEL));
        if (!hasAmount || !books.rules().has(RuleChange.FACTS_HAVE_ONE_MEANING)) {
            return ResultCode.OK;
        }
        if (step.isAttemptToPay() ? call.payers.count > 1 : step.payer == 0 && (order.hasSeveralPayers || order.payers.count > 1)) {
            return ResultCode.PAYER_MUST_BE_NAMED;
        }
        final boolean isClear = isDispute ? step.asked != CommandFrame.ALL
            : step.asked == CommandFrame.ALL || call.has(OrderFrames.INCLUDES_FEES | OrderFrames.EXCLUDES_FEES);
        return isClear || !surcharges.exist() ? ResultCode.OK : ResultCode.AMOUNT_IS_AMBIGUOUS;
    }

    ResultCode dispute() {
        final ResultCode code = parts.checkPaid();
        if (code != ResultCode.OK) {
            return code;
        }
        final long left = parts.weighLeft(order.legs);
        final long most = call.has(OrderFrames.DESPITE_REFUNDS) ? weighUndisputed() : left;
        step.amount = step.asked == CommandFrame.ALL ? most : step.asked;
        final long onTop = books.rules().has(RuleChange.ALL_FACTS) ? disputableOnTop() : 0;
        if (step.amount - most > onTop || step.amount == 0) {
            return evaluation.declined(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, step.amount, most + onTop, 0);
        }
        if (order.count(OrderEvent.Kind.DISPUTE) == StoredOrder.MOST_DISPUTES || order.legs.isFull()) {
            return ResultCode.STEPS_EXHAUSTED;
        }
        parts.weighLeft(order.legs);
        order.legs.divide(Math.min(step.amount, left));
        if (step.amount > left) {
            weighUndisputed();
            order.legs.divide(Math.min(step.amount, most) - left);
        }
        if (step.amount > most) {
            weighPartsOfFirstPayer();
            order.legs.divide(step.amount - most);
        }
        plan.giveBack(Move.Kind.REFUND, order.legs);
        plan.recordFact();
        return step.fee == 0 ? ResultCode.OK : chargeFee();
    }

    /** An outcome says how the dispute stands, so it moves only the difference to the outcome before. */
    ResultCode close(final boolean mayOverdraw) {
        final OrderStep dispute = subject();
        if (dispute == null) {
            return ResultCode.DISPUTE_NOT_FOUND;
        }
        step.amount = step.asked == 0 ? dispute.amount : step.asked;
        if (step.amount > dispute.amount) {
            return evaluation.declined(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, step.amount, dispute.amount, 0);
        }
        if (dispute.end != null && order.changes == StoredOrder.MOST_CHANGES) {
            return ResultCode.STEPS_EXHAUSTED;
        }
        deductions.read(dispute);
        deductions.divide(dispute.end == null ? 0 : dispute.end.won(), dispute.amount, -1);
        deductions.divide(step.won(), dispute.amount, 1);
        final boolean wasReturned = dispute.end != null && (dispute.end.flags & OrderFrames.RETURN_FEE) != 0;
        for (int i = 0; i < taken.count(); i++) {
            if (taken.get(i).role == Roles.SALE) {
                restitute(taken.get(i), taken.get(i).due);
            } else if (wasReturned != call.has(OrderFrames.RETURN_FEE)) {
                moveFee(order.legs.find(taken.get(i).idLo, taken.get(i).idHi), wasReturned);
            }
        }
        if ((mayOverdraw && books.rules().has(RuleChange.ALL_FACTS)) || (dispute.end != null && step.won() <= dispute.end.won())) {
            plan.recordFact();
        }
        return ResultCode.OK;
    }

    ResultCode failRefund() {
        final OrderStep refund = subject();
        if (refund == null) {
            return ResultCode.REFUND_NOT_FOUND;
        }
        step.attempt = refund.attempt;
        step.amount = refund.amount;
        deductions.read(refund);
        if (taken.amount(Roles.SALE) != refund.amount) { // the ledger has forgotten some
            return ResultCode.ORDER_NEEDS_IDS;
        }
        undo();
        if (books.rules().has(RuleChange.FEE_ON_TOP_FOLLOWS_SUMS) && !surcharges.areFixed()
            && order.countStanding(OrderEvent.Kind.CAPTURE, 0) > 1) {
            step.fee = fees.overpaid((refund.flags & OrderFrames.KEEP_FEES) == 0 ? step.amount : 0);
        }
        if (books.rules().has(RuleChange.FEES_FOLLOW_SUMS) && (refund.flags & OrderFrames.KEEP_FEES) == 0
            && (order.countStanding(OrderEvent.Kind.CAPTURE, refund.timestamp) > 0 || order.undone > 0 || order.hasOwnRules
                || (order.countStanding(OrderEvent.Kind.CAPTURE, 0) > 1 && fees.areByPayee()))
            && order.countStanding(OrderEvent.Kind.CANCELLATION, 0) == 0) {
            fees.failRefund(step.amount);
            if (order.holds.count() + order.legs.count() + plan.count() > StoredOrder.MOST_LEGS) { // the fact counts more than its fees
                undo();
            }
        }
        return step.amount == 0 && !chargesFeeOnTop() ? ResultCode.REFUND_NOT_FOUND : ResultCode.OK;
    }

    private boolean chargesFeeOnTop() {
        boolean charges = false;
        for (int i = 0; i < plan.count(); i++) {
            charges |= plan.get(i).kind == Move.Kind.RESTITUTION && plan.get(i).leg.isOnTop;
        }
        return charges && books.rules().has(RuleChange.REFUND_HAS_CHANNELS_AMOUNT);
    }

    /** Fees on top that a refund by the channel can return: all that are left, if it concerns the payer who has paid them. */
    long refundableOnTop() {
        return weighPartsOfFirstPayer() == 0 ? 0 : order.legs.weighOnTop(false) + order.legs.weighOnTop(true);
    }

    /** Fees on top that a capture has taken, or a refund has returned. Only its postings tell that under all rules. */
    long movedOnTop(final OrderStep event) {
        deductions.read(event);
        long sum = 0;
        for (int i = 0; i < taken.count(); i++) {
            final Leg paid = order.legs.find(taken.get(i).idLo, taken.get(i).idHi);
            final Leg fee = paid != null ? paid : deductions.originalOf(taken.get(i));
            sum += fee == null || !fee.isOnTop ? 0 : paid != null ? taken.get(i).amount : -taken.get(i).amount;
        }
        return event.kind == OrderEvent.Kind.CAPTURE ? sum : -sum;
    }

    /** As {@link #shareOnTop}, but what a failure has left overpaid comes first. */
    long partOnTop(final long amount) {
        final long overpaid = order.wasOverpaid() && !call.has(OrderFrames.KEEP_FEES) ? Math.min(amount, fees.overpaid(0)) : 0;
        return Math.min(order.legs.weighOnTop(false), overpaid + shareOnTop(amount - overpaid));
    }

    /** Part of an amount of the channel that is the share of the fees on top, without those that stay. */
    long shareOnTop(final long amount) {
        long paid = 0;
        for (int i = 0; i < order.legs.count() && !call.has(OrderFrames.KEEP_FEES); i++) {
            paid += order.legs.get(i).isOnTop && !order.legs.get(i).isKept ? order.legs.get(i).amount : 0;
        }
        final long whole = paid + (surcharges.areFixed() ? order.legs.amountFrom(order.firstPayer()) : order.captured());
        return whole <= 0 ? 0 : Math.min(order.legs.weighOnTop(false), FeeAmounts.proportion(amount, paid, whole));
    }

    /** Gives each part the weight of what no refund has taken, and is not due. Returns the sum. */
    long weighUnrefunded() {
        deductions.subtractDisputes();
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            leg.weight = leg.left + (leg.amount - leg.weight);
        }
        return weighWhatIsNotDue();
    }

    /** An attempt that has expired has nothing to free, and its failure is only noted. */
    ResultCode failOrder() {
        final OrderStep authorization = subject();
        final boolean isLast = authorization != null && authorization.equals(order.opening);
        if (authorization == null || (isLast && !order.hasOpenHold && !order.isVoid())) {
            return ResultCode.ORDER_NOT_AUTHORIZED;
        }
        step.attempt = authorization.attempt;
        if (isLast) {
            step.amount = order.holds.left(Roles.SALE);
            plan.release(order.holds);
        }
        return ResultCode.OK;
    }

    private OrderEvent.Kind subjectKind() {
        return switch (step.kind) {
            case REFUND_FAILED -> OrderEvent.Kind.REFUND;
            case AUTHORIZATION_FAILED -> OrderEvent.Kind.AUTHORIZATION;
            case CAPTURE_FAILED -> OrderEvent.Kind.CAPTURE;
            default -> OrderEvent.Kind.DISPUTE;
        };
    }

    /** Plans the opposite of the postings that were read. Freed holds stay free, and only an outcome charges a dispute's fee again. */
    private void undo() {
        plan.clear();
        plan.recordFact();
        step.amount = 0;
        for (int i = 0; i < taken.count(); i++) {
            final Leg posting = taken.get(i);
            if (posting.role == Roles.COVER && posting.left > 0) {
                plan.add(Move.Kind.REFUND, posting, posting.left);
            } else if (posting.role < Roles.DISPUTE_FEE && order.holds.find(posting.referenceLo, posting.referenceHi) == null) {
                restitute(posting, posting.amount);
                step.amount += posting.role == Roles.SALE ? posting.amount : 0;
            }
        }
    }

    /** Fees on top that the dispute can take from the payees, less what has already been taken beyond the sale. */
    private long disputableOnTop() {
        final boolean isDespite = call.has(OrderFrames.DESPITE_REFUNDS);
        if (weighPartsOfFirstPayer() == 0 || (!isDespite && order.state() == OrderState.REFUNDED)) {
            return 0;
        }
        deductions.subtractDisputes();
        long sum = 0;
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            final long rest = isDespite ? leg.weight : leg.left;
            sum += leg.isOnTop ? rest : Math.min(0, rest);
        }
        return Math.max(0, sum);
    }

    private long weighPartsOfFirstPayer() {
        long sum = 0;
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            leg.weight = parts.has(leg) && books.accounts.rows[leg.debit] == order.payers.accounts[0] ? leg.amount : 0;
            sum += leg.weight;
        }
        return sum;
    }

    /** Gives each part the weight of what no dispute has taken, and is not due. Returns the sum. */
    private long weighUndisputed() {
        deductions.subtractDisputes();
        return weighWhatIsNotDue();
    }

    private long weighWhatIsNotDue() {
        long sum = 0;
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            leg.weight = parts.has(leg) ? Math.max(0, leg.weight - leg.due) : 0;
            sum += leg.weight;
        }
        return sum;
    }

    private ResultCode chargeFee() {
        final long account = step.feeAccount != 0 ? step.feeAccount : fees.firstReceiver();
        final int payee = parts.firstPosting().credit;
        final int receiver = account == 0 ? AccountTable.NONE : books.accounts.find(account);
        if (receiver == AccountTable.NONE) {
            return ResultCode.ACCOUNT_NOT_FOUND;
        }
        long whole = findSharers(receiver);
        if (order.legs.count() + sharers.count > Payment.MAX_LEGS && books.rules().has(RuleChange.CARTS)) {
            return ResultCode.STEPS_EXHAUSTED;
        }
        if (whole == 0 && receiver == payee) {
            return ResultCode.ACCOUNTS_MUST_BE_DIFFERENT;
        }
        if (whole == 0) {
            chargeFee(payee, receiver, step.fee);
        }
        long rest = step.fee;
        for (int i = 0; i < sharers.count && whole > 0; i++) {
            final long share = FeeAmounts.proportion(rest, sharers.amounts[i], whole);
            if (share > 0) {
                chargeFee((int) sharers.accounts[i], receiver, share);
            }
            rest -= share;
            whole -= sharers.amounts[i];
        }
        return books.ledger(receiver) == order.ledger ? ResultCode.OK : ResultCode.ACCOUNTS_MUST_HAVE_THE_SAME_LEDGER;
    }

    private void chargeFee(final int row, final int receiver, final long amount) {
        final int payee = order.hasOwnRules ? order.payees.indexOf(books.accounts.rows[row]) + 1 : 0;
        plan.add(Move.Kind.TRANSFER, row, receiver, amount, Roles.DISPUTE_FEE, fees.firstCode(payee)).payee = payee;
    }

    /** Fills {@link #sharers} from the plan. Returns their sum; 0 = the first payee pays alone, as older rules have no room for more. */
    private long findSharers(final int receiver) {
        sharers.count = 0;
        long sum = 0;
        for (int i = 0; i < plan.count(); i++) {
            if (plan.get(i).debit != receiver) {
                sharers.add(plan.get(i).debit, plan.get(i).amount);
                sum += plan.get(i).amount;
            }
        }
        final boolean hasRoom = sharers.count == 1 || books.rules().has(RuleChange.CARTS)
            || order.holds.count() + order.legs.count() + sharers.count <= StoredOrder.MOST_LEGS;
        return hasRoom && books.rules().has(RuleChange.PAYEES_SHARE_DISPUTE_FEE) ? sum : 0;
    }

    /** A cancellation or a refund by id can have given the fee back. */
    private void moveFee(final Leg fee, final boolean isCharged) {
        final long amount = fee == null ? 0 : isCharged ? fee.amount - fee.left : fee.left;
        if (amount > 0) {
            plan.add(isCharged ? Move.Kind.RESTITUTION : Move.Kind.REFUND, fee, amount);
        }
    }

    /** Gives the receiver of a posting again what another has taken. A negative amount takes it once more. */
    private void restitute(final Leg deduction, final long amount) {
        final Leg original = deductions.originalOf(deduction);
        if (original != null && amount > 0) {
            plan.restitute(original, amount, deduction);
        } else if (original != null && amount < 0) {
            plan.add(Move.Kind.REFUND, original, -amount);
        }
    }
}
