package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ids.OrderIds;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.cache.Lookahead;
import io.suanpan.engine.ledger.cache.OpenBatch;
import io.suanpan.engine.ledger.rules.Confinement;
import io.suanpan.engine.ledger.rules.Evaluation;
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.wire.OrderFrames;

/** Evaluates a call on an order that is no repeat, and writes its postings and notes. {@link RepeatRules} has let the call pass. */
final class CallApplier {
    private final Books books;
    private final OpenBatch batch;
    private final Lookahead lookahead;
    private final Confinement confinement;
    private final Evaluation evaluation;
    private final Call call;
    private final StoredOrder order;
    private final PostingPlan plan;
    private final OrderReader reader;
    private final PaymentRules payments;
    private final StepRules steps;
    private final FactRules facts;
    private final ReversalRules reversals;
    private final ChannelNumbers channelNumbers;
    private final OrderWriter writer;
    private final AmountSearch search;

    CallApplier(
        final Books books, final OpenBatch batch, final Lookahead lookahead, final Confinement confinement, final Evaluation evaluation,
        final Call call, final StoredOrder order, final PostingPlan plan, final OrderReader reader, final PaymentRules payments,
        final StepRules steps, final FactRules facts, final ReversalRules reversals, final ChannelNumbers channelNumbers,
        final OrderWriter writer) {
        this.books = books;
        this.batch = batch;
        this.lookahead = lookahead;
        this.confinement = confinement;
        this.evaluation = evaluation;
        this.call = call;
        this.order = order;
        this.plan = plan;
        this.reader = reader;
        this.payments = payments;
        this.steps = steps;
        this.facts = facts;
        this.reversals = reversals;
        this.channelNumbers = channelNumbers;
        this.writer = writer;
        search = new AmountSearch(call, plan, evaluation, this::evaluate);
    }

    /** Records a transient decline too, if the call has attempts and is in no chain, so that its repeat moves no money. */
    ResultCode apply(final boolean endsChain) {
        final OrderStep step = call.step;
        final boolean isFirstAttempt = order.isFirstAttempt(step);
        final boolean isCancelled = order.state() == OrderState.CANCELLED;
        if (step.isCaptureByChannel() && order.hidesAuthorization()) {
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
        } else if (step.isDone() || (step.result.isTransient() && step.hasAttempts() && !isCancelled)) {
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

    private ResultCode checkRoom(final OrderStep step) {
        if (plan.count() > Payment.MAX_LEGS && books.rules().has(RuleChange.CARTS)) {
            return ResultCode.STEPS_EXHAUSTED;
        }
        if (plan.count() > Payment.MAX_LEGS || !writer.giveIds(step.idLo, step.idHi)) {
            return ResultCode.ORDER_NEEDS_IDS;
        }
        return batch.take(call.offset, plan.count() - 1) ? ResultCode.OK : ResultCode.LEGS_EXHAUSTED;
    }

    /** Discards the postings of a declined call. The note of a declined attempt gets the terms that they would have shown. */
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
}
