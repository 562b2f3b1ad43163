package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCodec;
import io.suanpan.engine.command.OrderState;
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

/**
 * Applies and answers the calls on orders. It reads the order, asks {@link RepeatRules}, and gives a new call to {@link CallApplier}.
 * The order of the guard clauses is the precedence of the results.
 */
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
    private final FactRules facts;
    private final RepeatRules repeats;
    private final CallApplier applier;
    private final Confinement confinement;
    private final OrderWriter writer;
    private final OrderAnswers answers;
    private final ChannelNumbers channelNumbers;
    private final NumberRules numbers;
    private final SharedFees sharedFees;
    private final NewOrders newOrders;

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
        final PaymentRules payments = new PaymentRules(books, confinement, call, order, plan, planner, ownFees, facts);
        final StepRules steps = new StepRules(books, evaluation, call, order, plan, planner, ownFees, facts, surcharges);
        final ReversalRules reversals = new ReversalRules(books, walk, evaluation, call, order, plan, planner, surcharges);
        writer = new OrderWriter(books, idempotency, releases, velocities, call, order, plan);
        answers = new OrderAnswers(books, call, order);
        channelNumbers = new ChannelNumbers(books, idempotency, recalls, confinement, call, order, writer);
        repeats = new RepeatRules(books, call, order, payments, steps, facts, channelNumbers, writer);
        applier = new CallApplier(books, batch, lookahead, confinement, evaluation, call, order, plan, reader, payments, steps, facts,
            reversals, channelNumbers, writer);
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

    /** Pays a {@code pay_order} that is in no chain by the {@linkplain NewOrders fast path}. Returns false if nothing has changed. */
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
        repeats.clear();
        ResultCode code = checkKnown();
        if (code != null && code != ResultCode.EXISTS && code != ResultCode.ORDER_NEEDS_IDS && call.step.channel != 0) {
            repeats.numberUndoneEvent();
        }
        final boolean mayBeCopy = code == null && repeats.isLikeOldStep();
        if (mayBeCopy) {
            code = ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED;
        } else if (code == null) {
            code = applier.apply(endsChain);
            reader.read(NumberUse.NONE, null);
        }
        OrderStep repeated = repeats.repeated();
        final boolean usesAttempt = code == ResultCode.EXISTS && !endsChain && repeats.usesHigherAttempt();
        if (usesAttempt && order.hasNoRoomForNotes()) {
            repeated = null;
            code = ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED;
        }
        final boolean addsNumber = repeats.addsChannelNumber() && !endsChain;
        isAnswered = order.state() != null && !isGuessed();
        if (isAnswered) {
            final int ofRepeat = ResultFrame.REPLAYED | (usesAttempt || addsNumber ? ResultFrame.NOTED : 0);
            answers.write(results, result, code, repeated == null ? call.step : repeated)
                .marks((short) (repeated == null ? 0 : ofRepeat)).postings((short) plan.count())
                .nextAttempt(mayBeCopy ? 0 : repeats.nextAttempt(code))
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
        answers.write(results, result, ResultCode.OK, opening).nextAttempt(repeats.nextAttempt(ResultCode.OK))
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
        return repeats.check();
    }

    private boolean hasCapitals(final UnsafeBuffer commands, final int command) {
        return Scopes.hasCapitals(commands, command + OrderFrames.SCOPE) && books.rules().has(RuleChange.LOWERCASE_UUID_SCOPES);
    }

    private boolean isDecidedByOperator() {
        final OrderStep dispute = call.step.isOutcome() ? facts.subject() : null;
        return dispute != null && (dispute.isOfOperator || (dispute.end != null && dispute.end.isOfOperator));
    }

    private boolean isGuessed() {
        return order.isGuessed() && books.rules().has(RuleChange.TRUE_FIGURES);
    }
}
