package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCodec;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ids.OrderIds;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.cache.Lookahead;
import io.suanpan.engine.ledger.cache.OpenBatch;
import io.suanpan.engine.ledger.recall.NumberFloors;
import io.suanpan.engine.ledger.recall.NumberUse;
import io.suanpan.engine.ledger.recall.Recalls;
import io.suanpan.engine.ledger.rules.Confinement;
import io.suanpan.engine.ledger.rules.Evaluation;
import io.suanpan.engine.ledger.rules.FeeAmounts;
import io.suanpan.engine.ledger.rules.Idempotency;
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.ledger.rules.LegWalk;
import io.suanpan.engine.ledger.rules.Legs;
import io.suanpan.engine.ledger.rules.PostingChecks;
import io.suanpan.engine.ledger.rules.Releases;
import io.suanpan.engine.ledger.rules.SharedFees;
import io.suanpan.engine.ledger.rules.VelocityRules;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.Scopes;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/** Applies the calls on orders: read the order, decide, write, answer. The order of the guard clauses is the precedence of the results. */
public final class Orders {
    private final Books books;
    private final OpenBatch batch;
    private final Recalls recalls;
    private final Lookahead lookahead;
    private final Evaluation evaluation;
    private final Call call = new Call();
    private final StoredOrder order = new StoredOrder();
    private final PostingPlan plan;
    private final OrderReader reader;
    private final PaymentRules payments;
    private final StepRules steps;
    private final FactRules facts;
    private final ReversalRules reversals;
    private final AmountSearch search;
    private final Confinement confinement;
    private final OrderWriter writer;
    private final OrderAnswers answers;
    private final ChannelNumbers channelNumbers;
    private final NumberRules numbers;
    private final SharedFees sharedFees;
    private final NewOrders newOrders;

    /** Event that the call repeats; null = none. */
    private OrderStep repeated;
    /** True if the call is refused because it can be a late copy. */
    private boolean mayBeCopy;
    /** True if the call is a repeat that gives its event a number of the channel. */
    private boolean addsChannelNumber;
    private boolean isAnswered;
    private long paidQuickly;

    public Orders(
        final Books books, final Idempotency idempotency, final Confinement confinement, final PostingChecks checks,
        final VelocityRules velocities, final Releases releases, final OpenBatch batch, final Recalls recalls,
        final Lookahead lookahead, final Evaluation evaluation) {
        this.lookahead = lookahead;
        this.books = books;
        this.batch = batch;
        this.recalls = recalls;
        this.evaluation = evaluation;
        this.confinement = confinement;
        final FeeAmounts fees = new FeeAmounts(books.feeRules);
        final LegWalk walk = new LegWalk(books, idempotency);
        plan = new PostingPlan(books, checks, velocities, confinement);
        final Surcharges surcharges = new Surcharges(books, order, plan, fees);
        final PayeeFees payeeFees = new PayeeFees(books, walk, call, order, plan, fees);
        final OwnFees ownFees = new OwnFees(books, order, plan, fees, payeeFees);
        final FeePlanner planner = new FeePlanner(books, order, plan, fees, payeeFees, ownFees, surcharges);
        reader = new OrderReader(books, walk, confinement, call, order, fees, recalls);
        facts = new FactRules(books, walk, evaluation, call, order, plan, planner, surcharges);
        payments = new PaymentRules(books, confinement, call, order, plan, planner, ownFees, facts);
        steps = new StepRules(books, evaluation, call, order, plan, planner, ownFees, facts, surcharges);
        reversals = new ReversalRules(books, walk, evaluation, call, order, plan, planner, surcharges);
        search = new AmountSearch(call, plan, evaluation, this::evaluate);
        writer = new OrderWriter(books, idempotency, releases, velocities, call, order, plan);
        answers = new OrderAnswers(books, call, order);
        channelNumbers = new ChannelNumbers(books, idempotency, recalls, confinement, call, order, writer);
        numbers = new NumberRules(books, idempotency, batch, recalls, call, order, plan, reader, writer);
        sharedFees = new CaptureFees(books, idempotency, call, order, plan, reader, steps);
        newOrders = new NewOrders(books, lookahead, batch, confinement, checks, velocities);
    }

    /** Rules for the commands with ids whose reference is the number of an order. */
    public NumberRules numbers() {
        return numbers;
    }

    /** Fees for the commands with ids that undo a capture. */
    public SharedFees sharedFees() {
        return sharedFees;
    }

    /** Returns true if the last call has written its result. It does not if there is no order to show. */
    public boolean isAnswered() {
        return isAnswered;
    }

    /** Number of orders that {@link #payNew} has paid. */
    public long paidQuickly() {
        return paidQuickly;
    }

    /** Pays a {@code pay_order} that is in no chain by the {@linkplain NewOrders quick path}. Returns false if nothing has changed. */
    public boolean payNew(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        final int number = batch.orderNumber(command);
        if (CommandFrame.flags(commands, command) != 0 || recalls.areLegsMissing() || hasCapitals(commands, command)
            || !newOrders.plan(commands, command, number)) {
            return false;
        }
        final boolean hasNotes = OrderCodec.extendsSame(batch.entry(), number + 1, batch.index(command));
        if (hasNotes) {
            read(number);
            order.clear();
        }
        if ((hasNotes && !(writer.areNotesFree() && channelNumbers.check() == ResultCode.OK))
            || !newOrders.pay(commands, command, number, results, result)) {
            return false;
        }
        if (hasNotes) {
            writer.metadata();
            channelNumbers.write(call.step, 0);
        }
        paidQuickly++;
        return true;
    }

    /** Shows the order that {@link #payNew} has paid with the last command, in a replay. Allocates. */
    public OrderView showNew(final long sequence) {
        return newOrders.view(books.feed.terms(), sequence);
    }

    /** Checks a call of the open batch that changes an order, and applies it if all checks pass. */
    public ResultCode apply(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final RowMemory rows) {
        isAnswered = false;
        final boolean endsChain = batch.linkedTo(command) != OpenBatch.NONE;
        if ((CommandFrame.flags(commands, command) & TransferFlags.LINKED) != 0
            || (endsChain && !books.rules().has(RuleChange.CALL_ENDS_CHAIN))) {
            return ResultCode.ORDER_MUST_NOT_BE_LINKED;
        }
        if (recalls.areLegsMissing()) {
            return ResultCode.LEGS_EXHAUSTED;
        }
        read(batch.orderNumber(command));
        reader.read(NumberUse.NONE, null);
        if (!order.isVisible || !order.isChangeable || (isDecidedByOperator() && !confinement.decidesForOperators())) {
            return ResultCode.OUT_OF_BOUNDS;
        }
        evaluation.begin();
        plan.clear();
        repeated = null;
        addsChannelNumber = false;
        ResultCode code = checkKnown();
        if (code != null && code != ResultCode.EXISTS && code != ResultCode.ORDER_NEEDS_IDS && call.step.channel != 0) {
            numberUndoneEvent();
        }
        mayBeCopy = code == null && isLikeOldStep();
        if (mayBeCopy) {
            code = ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED;
        } else if (code == null) {
            code = applyNew(endsChain);
            reader.read(NumberUse.NONE, null);
        }
        final boolean usesAttempt = code == ResultCode.EXISTS && !endsChain && usesHigherAttempt();
        if (usesAttempt && order.hasNoRoomForNotes()) {
            repeated = null;
            code = ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED;
        }
        final boolean addsNumber = addsChannelNumber && !endsChain;
        isAnswered = order.state() != null && !isGuessed();
        if (isAnswered) {
            final int ofRepeat = ResultFrame.REPLAYED | (usesAttempt || addsNumber ? ResultFrame.NOTED : 0);
            answers.write(results, result, code, repeated == null ? call.step : repeated)
                .marks((short) (repeated == null ? 0 : ofRepeat)).postings((short) plan.count())
                .nextAttempt(mayBeCopy ? 0 : nextAttempt(code))
                .bound((short) (code == ResultCode.OUT_OF_BOUNDS ? confinement.passed() : 0));
        }
        if (isAnswered && isCart() && (!endsChain || code == ResultCode.OK)) { // a broken chain gives its rows back
            answers.addPayees(rows);
        }
        if (addsNumber) {
            channelNumbers.write(repeated, repeated.note);
        }
        if (usesAttempt && repeated != null) {
            writer.repeat(repeated, call.attempt());
        }
        return code;
    }

    /** Answers {@code lookup_order} or {@code find_order} of the open batch. Writes a result only if that is ok. */
    public ResultCode lookup(final int command, final UnsafeBuffer results, final int result, final RowMemory rows) {
        return lookup(batch.entry(), batch.orderNumber(command), results, result, rows, null);
    }

    /**
     * The same for any frames.
     *
     * @param number  index of the read's extension
     * @param history finds records of any age; null for commands
     */
    public ResultCode lookup(
        final FrameWindow frames, final int number, final UnsafeBuffer results, final int result, final RowMemory rows,
        final RecordHistory history) {
        if (history == null && recalls.areLegsMissing()) {
            return ResultCode.LEGS_EXHAUSTED;
        }
        if (Extension.CHANNEL_NUMBER.isAt(frames.buffer(), frames.offset(number))) {
            return channelNumbers.find(frames, number, results, result, history);
        }
        call.read(frames, number);
        reader.read(history, history == null ? 0 : NumberFloors.ofNumber(history, frames, number));
        if (order.state() == null) {
            return confinement.unseen(ResultCode.NOT_FOUND);
        }
        if (!order.isVisible || (order.payers.count == 0 && confinement.hasNoNumbers())) {
            return confinement.unseen(ResultCode.OUT_OF_BOUNDS);
        }
        if (isGuessed() && !reader.adoptCapture()) {
            return ResultCode.ORDER_NEEDS_IDS;
        }
        if (!answers.fits(rows)) {
            return ResultCode.PAGES_EXHAUSTED;
        }
        final OrderStep opening = order.opening == null ? call.step : order.opening;
        answers.write(results, result, ResultCode.OK, opening).nextAttempt(nextAttempt(ResultCode.OK))
            .available(confinement.hasNoNumbers() ? ResultFrame.NONE : opening.available); // it can be that of any party or fee
        answers.addRows(rows);
        return ResultCode.OK;
    }

    /**
     * Answers a lone {@code lookup_order} from memory, without bounds and with only the rows of its payees, for a replay. Allocates.
     *
     * @param fees receives the ids of the postings that count as its fee, and of the holds for fees
     * @return false = the order is unknown, has holds of commands with ids, or has a dispute that has left the memory
     */
    public boolean show(final FrameWindow lookup, final UnsafeBuffer result, final RowMemory rows, final Map<Id128, Integer> fees) {
        call.read(lookup, 1);
        reader.read(NumberUse.NONE, null);
        final Leg sale = order.legs.first(Roles.SALE);
        if (order.state() == null || (order.needsIds && order.holds.count() > 0)
            || (sale != null && books.records.isDisputed(books.records.at(sale.record)) && (order.disputed | order.chargedBack) == 0)) {
            return false;
        }
        answers.write(result, 0, ResultCode.OK, order.opening == null ? call.step : order.opening);
        answers.addPayees(rows);
        for (final Legs legs : List.of(order.legs, order.holds)) {
            for (int i = 0; i < legs.count(); i++) {
                if (answers.isFee(legs.get(i))) {
                    fees.put(new Id128(legs.get(i).idHi, legs.get(i).idLo), OrderView.feeRole(legs.get(i).role, legs.get(i).payee));
                }
            }
        }
        return true;
    }

    private boolean isCart() {
        return (order.payees.count > 1 || order.hasOwnRules) && books.rules().has(RuleChange.CARTS);
    }

    private void read(final int number) {
        call.read(batch.entry(), number);
        lookahead.numbers().giveTo(lookahead.place(), number, call.ids);
    }

    /** Result that follows from the state and the earlier events alone; null = the call must be evaluated. */
    private ResultCode checkKnown() {
        final OrderState state = order.state();
        final boolean isPayment = call.operation == Operation.PAY_ORDER;
        final boolean isCancellation = call.operation == Operation.CANCEL_ORDER;
        if (state == null && hasCapitals(batch.entry().buffer(), call.offset)) {
            return ResultCode.SCOPE_MUST_BE_LOWERCASE;
        }
        if (state == null && !isPayment && !isCancellation) {
            return ResultCode.ORDER_NOT_FOUND;
        }
        if (state == null && books.retention.isExpired(call.ids.hi(OrderIds.Form.ORDER, 1), call.now)) {
            return ResultCode.ID_EXPIRED;
        }
        if (numbers.isPaidByIds()) {
            return ResultCode.ORDER_NEEDS_IDS;
        }
        if (isFailure() ? facts.isAmbiguous()
            : call.operation == Operation.REVERSE_ORDER && call.namedAttempt == 0 && order.attempt() > 1) {
            return ResultCode.ATTEMPT_MUST_BE_NAMED;
        }
        final OrderStep last = last();
        if (last != null && isRepeat(last) && !(isPayment && (state == OrderState.CANCELLED || order.needsIds))) {
            return isOtherAttempt(last) ? refuseOtherAttempt(last) : checkRepeat(last);
        }
        if (isCaptureByChannel() && order.hasOvertakenAuthorization() && !order.wasAuthorized()) {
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
        return hasAttempts() ? checkAttempt(last, call.step.attempt) : null;
    }

    private boolean hasCapitals(final UnsafeBuffer commands, final int command) {
        return Scopes.hasCapitals(commands, command + OrderFrames.SCOPE) && books.rules().has(RuleChange.LOWERCASE_UUID_SCOPES);
    }

    /** Returns true if an attempt stands, and the call is another one. Older rules can have given a first cancellation a higher one. */
    private boolean isOtherAttempt(final OrderStep last) {
        if (hasEnded(last) || !books.rules().has(RuleChange.ATTEMPT_FOLLOWS_END)) {
            return false;
        }
        if (call.step.kind == OrderEvent.Kind.CANCELLATION && order.count(OrderEvent.Kind.CANCELLATION) == 1) {
            return call.attempt() > last.attempt;
        }
        return (hasAttempts() || call.step.kind == OrderEvent.Kind.CANCELLATION) && call.attempt() != last.attempt;
    }

    private ResultCode refuseOtherAttempt(final OrderStep last) {
        return call.attempt() > last.attempt ? ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED : ResultCode.ATTEMPT_REPLACED;
    }

    /** Returns true for a call that older rules may have answered with {@code exists}. They have done so for any attempt. */
    private boolean isLikeOldStep() {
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

    /** Null = an attempt follows the last one, which has ended or is null. */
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
            case RAISE -> tellsWhatHolds() && (order.isVoid() || !attempt.opening.equals(order.opening));
            case CAPTURE, REFUND, CANCELLATION -> attempt.end != null;
            default -> false;
        };
    }

    private ResultCode checkRepeat(final OrderStep last) {
        if (last.isOutcome() && call.step.attempt < last.attempt) {
            return ResultCode.OUTCOME_CHANGED;
        }
        final ResultCode code = compare(last);
        repeated = code == ResultCode.EXISTS ? last : null;
        final ResultCode lapse = repeated != null && tellsWhatHolds() ? lapse(last) : null;
        if (lapse == null && repeated != null && asksForReturnedMoney(last)) {
            return ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED;
        }
        if (lapse != null) {
            return lapse;
        }
        return repeated == null ? code : checkChannelNumber();
    }

    /** An event that has failed, expired or was cancelled has happened all the same. So its repeat can still add the channel's number. */
    private void numberUndoneEvent() {
        final OrderStep event = last();
        if (event != null && event.isDone() && event.attempt == call.attempt() && !order.needsIds && compare(event) == ResultCode.EXISTS
            && channelNumbers.checkRepeat(event) == ResultCode.OK) {
            repeated = event;
            addsChannelNumber = true;
        }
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

    /** Returns true if the call is a higher attempt of an event whose money is no longer all in place. Its sender would act on a yes. */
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

    /** Returns true if a repeat has an attempt that would be evaluated as new after a failure or an expiry of its event. */
    private boolean usesHigherAttempt() {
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

    private boolean tellsWhatHolds() {
        return books.rules().has(RuleChange.REPEATS_TELL_WHAT_HOLDS) && !order.needsIds;
    }

    /** Reason why an event that was done holds no longer; null = it holds. */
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

    private boolean isCaptureByChannel() {
        return call.step.kind == OrderEvent.Kind.CAPTURE && call.step.isTakenByChannel();
    }

    private boolean isFailure() {
        return switch (call.step.kind) {
            case AUTHORIZATION_FAILED, CAPTURE_FAILED, REFUND_FAILED -> true;
            default -> false;
        };
    }

    private boolean hasAttempts() {
        return !isFailure() && !call.step.isOutcome() && call.step.kind != OrderEvent.Kind.CANCELLATION
            && call.step.kind != OrderEvent.Kind.REVERSAL;
    }

    private boolean isDecidedByOperator() {
        final OrderStep dispute = call.step.isOutcome() ? facts.subject() : null;
        return dispute != null && (dispute.isOfOperator || (dispute.end != null && dispute.end.isOfOperator));
    }

    private boolean isGuessed() {
        return order.isGuessed() && books.rules().has(RuleChange.TRUE_FIGURES);
    }

    /** Next new attempt of the call's payment or step; 0 = none, or the first of a call that has not asked for another. */
    private int nextAttempt(final ResultCode code) {
        final boolean reopens = hasAttempts() && mayReopen() && books.rules().has(RuleChange.FACTS_PASS_CLOSED_ACCOUNTS);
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

    /** A decline for a reason that can pass is written too, if the call has attempts and is in no chain. So its repeat moves no money. */
    private ResultCode applyNew(final boolean endsChain) {
        final OrderStep step = call.step;
        final boolean isFirstAttempt = order.isFirstAttempt(step);
        final boolean isCancelled = order.state() == OrderState.CANCELLED;
        if (isCaptureByChannel() && order.hidesAuthorization()) {
            reader.resumeAuthorization();
        }
        final ResultCode ofNumber = channelNumbers.check();
        step.result = ofNumber == ResultCode.OK ? evaluate() : ofNumber;
        if (books.rules().has(RuleChange.TRUE_FIGURES)) {
            search.correct(step.result);
        }
        step.available = evaluation.available;
        if (step.isDone() ? plan.count() > 0 : isFirstAttempt && step.result.isTransient() && !endsChain) {
            giveId(step, isFirstAttempt);
            step.result = step.isDone() ? checkRoom(step) : step.result;
        }
        if (!step.isDone()) {
            dropPlan(step);
        }
        if (endsChain && !step.isDone()) {
            return step.result;
        }
        final int note = isFirstAttempt ? 0 : order.notes + 1;
        if (isFirstAttempt && step.isDone()) {
            writer.pay();
            if (call.has(OrderFrames.HAS_PARTIES)) {
                lookahead.cartLegs(plan.count());
            }
        } else if (isFirstAttempt && step.result.isTransient()) {
            writer.decline(evaluation);
        } else if (step.isDone() || (step.result.isTransient() && hasAttempts() && !isCancelled)) {
            writer.step();
        }
        if (step.isDone()) {
            channelNumbers.write(step, note);
        }
        return step.result;
    }

    /** Evaluates a call that is no repeat, and fills the plan. */
    private ResultCode evaluate() {
        if (call.step.isAttemptToPay()) {
            return payments.evaluate();
        }
        final ResultCode meaning = facts.checkMeaning();
        final ResultCode planned = meaning != ResultCode.OK ? meaning : switch (call.step.kind) {
            case CAPTURE -> steps.capture();
            case RAISE -> steps.raise();
            case REFUND -> steps.refund();
            case DISPUTE -> facts.dispute();
            case DISPUTE_WON, DISPUTE_LOST -> facts.close(confinement.mayOverdraw());
            case REFUND_FAILED -> facts.failRefund();
            case AUTHORIZATION_FAILED -> facts.failOrder();
            case CAPTURE_FAILED -> reversals.failCapture(facts.subject());
            case REVERSAL -> reversals.reverse();
            default -> steps.cancel(confinement.returnsDisputeFees());
        };
        return planned == ResultCode.OK ? plan.check(call.step.kind, order) : planned;
    }

    /** The note of a declined attempt has the terms that no posting shows. */
    private void dropPlan(final OrderStep step) {
        plan.clear();
        step.dueNs = 0;
        if (step.kind != OrderEvent.Kind.DISPUTE) {
            step.fee = 0;
        }
        if (!step.result.isTransient()) {
            step.idLo = 0;
            step.idHi = 0;
        } else if (step.isAttemptToPay()) {
            step.payer = call.payers.accounts[0];
            step.payee = call.payees.accounts[0];
            step.ledger = order.ledger;
            step.code = call.code();
        }
    }

    private ResultCode checkRoom(final OrderStep step) {
        if (plan.count() > Payment.MAX_LEGS && books.rules().has(RuleChange.CARTS)) {
            return ResultCode.STEPS_EXHAUSTED;
        }
        if (plan.count() > Payment.MAX_LEGS || !writer.giveIds(step.idLo, step.idHi)) {
            return ResultCode.ORDER_NEEDS_IDS;
        }
        return batch.take(call.offset, plan.count() - 1) ? ResultCode.OK : ResultCode.LEGS_EXHAUSTED;
    }

    private void giveId(final OrderStep step, final boolean isFirstAttempt) {
        final OrderIds ids = call.ids;
        if (isFirstAttempt) {
            step.idLo = ids.lo(OrderIds.Form.ORDER, step.attempt);
            step.idHi = ids.hi(OrderIds.Form.ORDER, step.attempt);
        } else if (ids.hasRefund() && !order.hasRefunded(step.number)) {
            final Leg first = order.legs.get(0);
            step.idLo = OrderIds.refundLo(first.idHi, first.idLo, ids.lo(OrderIds.Form.REFUND, order.nextRefund));
            step.idHi = OrderIds.refundHi(first.idHi, first.idLo, ids.lo(OrderIds.Form.REFUND, order.nextRefund));
        } else {
            step.idLo = OrderIds.postingLo(ids.noteHi(order.notes + 1), ids.noteLo(order.notes + 1));
            step.idHi = OrderIds.postingHi(ids.noteHi(order.notes + 1), ids.noteLo(order.notes + 1));
        }
    }
}
