package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ids.OrderIds;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.OrderNotes;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.cache.OpenBatch;
import io.suanpan.engine.ledger.recall.NumberUse;
import io.suanpan.engine.ledger.recall.Recalls;
import io.suanpan.engine.ledger.rules.Attempts;
import io.suanpan.engine.ledger.rules.Idempotency;
import io.suanpan.engine.ledger.rules.RefundRules;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Rules that keep orders and commands with ids apart. Only calls change what a call has made, and only commands with ids change a number
 * that they have paid. Older rules let both use one number, so a command also heeds the order of its reference, see {@link NumberUse}.
 */
public final class NumberRules {
    private static final int HOLD = Operation.HOLD.number();
    private static final int RELEASE = Operation.RELEASE.number();

    private final Books books;
    private final RecordTable records;
    private final Idempotency idempotency;
    private final OpenBatch batch;
    private final Recalls recalls;
    private final Call call;
    private final StoredOrder order;
    private final PostingPlan plan;
    private final OrderReader reader;
    private final OrderWriter writer;

    /** True if the command that was checked last cancels its order if it is done. */
    private boolean cancels;

    NumberRules(
        final Books books, final Idempotency idempotency, final OpenBatch batch, final Recalls recalls, final Call call,
        final StoredOrder order, final PostingPlan plan, final OrderReader reader, final OrderWriter writer) {
        this.books = books;
        this.records = books.records;
        this.idempotency = idempotency;
        this.batch = batch;
        this.recalls = recalls;
        this.call = call;
        this.order = order;
        this.plan = plan;
        this.reader = reader;
        this.writer = writer;
    }

    /** Checks a command with a new id, right after the rules of attempts have let it pass. */
    public ResultCode check(final UnsafeBuffer buffer, final int offset, final Attempts attempts) {
        cancels = false;
        final ResultCode ofWall = standApart() ? checkSeparation(buffer, offset) : ResultCode.OK;
        if (ofWall != ResultCode.OK) {
            return ofWall;
        }
        if (attempts.isAlone() || !books.rules().has(RuleChange.NUMBERS_ARE_ORDERS) || batch.reference(offset) == OpenBatch.NONE) {
            return ResultCode.OK;
        }
        final NumberUse use = NumberUse.of(buffer, offset);
        if (use == NumberUse.NONE || (use == NumberUse.PAYMENT && !attempts.isPaymentOfNumber())) {
            return ResultCode.OK;
        }
        if (use == NumberUse.REFUND) {
            return checkRefund(buffer, offset);
        }
        call.read(batch.entry(), batch.reference(offset));
        reader.read(attempts.isPaymentOfNumber() ? NumberUse.PAYMENT : use, null);
        if (recalls.areLegsMissing() && (use != NumberUse.PAYMENT || order.nextHold != 1)) {
            return ResultCode.LEGS_EXHAUSTED;
        }
        if (use == NumberUse.PAYMENT) {
            return refuseIf(isCaptured(CommandFrame.debitAccountId(buffer, offset), CommandFrame.creditAccountId(buffer, offset)));
        }
        final long lo = CommandFrame.referenceLo(buffer, offset);
        final long hi = CommandFrame.referenceHi(buffer, offset);
        final int named = idempotency.known(lo, hi, call.now);
        if (use == NumberUse.CAPTURE && attempts.isPaymentOfNumber()) {
            return refuseIf(
                isDone(named) && isCaptured(payer(named), payee(named)) && !isOf(OrderIds.Form.HOLD, lo, hi));
        }
        if (use == NumberUse.CAPTURE) {
            return refuseIf(
                order.isMade() && order.hasMoney() && !order.isPaidByCaptureOf(lo, hi) && isDone(named) && isOf(OrderIds.Form.HOLD, lo, hi)
                    && order.payers.indexOf(payer(named)) >= 0 && order.payees.indexOf(payee(named)) >= 0);
        }
        return checkReversal(buffer, offset, named);
    }

    /** Completes the command that was checked last, after it was done. */
    public void onDone() {
        if (!cancels) {
            return;
        }
        reader.read(NumberUse.REVERSAL, null);
        if (order.cancellation() == null && order.isUndone() && writer.areNotesFree()) {
            plan.clear();
            writer.step();
        }
    }

    /** Returns true if no call may change the order that was read. One that a call has already changed stays open to calls. */
    boolean isPaidByIds() {
        return order.isMade() && !order.hasEventOfCall && standApart();
    }

    private boolean standApart() {
        return books.rules().has(RuleChange.ORDERS_STAND_APART);
    }

    private ResultCode checkSeparation(final UnsafeBuffer buffer, final int offset) {
        final int operation = CommandFrame.operation(buffer, offset);
        if (operation == HOLD) {
            return checkHold(buffer, offset);
        }
        if (!Operations.isOnRecord(operation)) {
            return ResultCode.OK;
        }
        final long now = CommandFrame.timestamp(buffer, offset);
        final int named = idempotency.known(CommandFrame.referenceLo(buffer, offset), CommandFrame.referenceHi(buffer, offset), now);
        if (!idempotency.belongsToOrder(named)) {
            return ResultCode.OK;
        }
        // No call can free the hold of an order that the ledger has forgotten.
        return operation == RELEASE && books.retention.outlastsMemory(named, now) ? ResultCode.OK : ResultCode.BELONGS_TO_ORDER;
    }

    /** The other payments share their ids with the attempts of an order, so the rules of ids and attempts stop them. */
    private ResultCode checkHold(final UnsafeBuffer buffer, final int offset) {
        if (NumberUse.of(buffer, offset) == NumberUse.NONE || batch.reference(offset) == OpenBatch.NONE) {
            return ResultCode.OK;
        }
        call.read(batch.entry(), batch.reference(offset));
        reader.read(NumberUse.CAPTURE, null);
        if ((!order.hasEventOfCall && !recalls.areLegsMissing())
            || !isOf(OrderIds.Form.HOLD, CommandFrame.idLo(buffer, offset), CommandFrame.idHi(buffer, offset))) {
            return ResultCode.OK;
        }
        if (recalls.areLegsMissing()) {
            return ResultCode.LEGS_EXHAUSTED;
        }
        return order.isVisible ? ResultCode.BELONGS_TO_ORDER : ResultCode.OUT_OF_BOUNDS;
    }

    private ResultCode checkRefund(final UnsafeBuffer buffer, final int offset) {
        final long now = CommandFrame.timestamp(buffer, offset);
        final int made = idempotency.known(NumberUse.refundLo(buffer, offset), NumberUse.refundHi(buffer, offset), now);
        if (isDone(made) || isGuard(made)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_FLAGS;
        }
        final int original = idempotency.known(CommandFrame.referenceLo(buffer, offset), CommandFrame.referenceHi(buffer, offset), now);
        final boolean mayRepeat = original != IdIndex.NONE && records.isPostingWith(records.at(original), RecordTable.UNGUARDED_BIT);
        return mayRepeat ? ResultCode.BELONGS_TO_ORDER : ResultCode.OK;
    }

    /** A reversal that undoes something else than the payment of its number has that text only as a label. */
    private ResultCode checkReversal(final UnsafeBuffer buffer, final int offset, final int original) {
        final long lo = CommandFrame.referenceLo(buffer, offset);
        final long hi = CommandFrame.referenceHi(buffer, offset);
        if (original != IdIndex.NONE && !records.isBare(records.at(original))) {
            cancels = order.isMade() && order.opening.idLo == lo && order.opening.idHi == hi && !order.hasOtherMoney;
            call.step.amount = order.legs.left(Roles.SALE) + order.holds.left(Roles.SALE);
            return ResultCode.OK;
        }
        cancels = RefundRules.checkOriginalId(buffer, offset) == ResultCode.OK
            && (isOf(OrderIds.Form.REVERSE, CommandFrame.idLo(buffer, offset), CommandFrame.idHi(buffer, offset))
                || isOf(OrderIds.Form.ORDER, lo, hi) || isOf(OrderIds.Form.TRANSFER, lo, hi) || isOf(OrderIds.Form.HOLD, lo, hi));
        if (cancels && !order.isVisible) {
            return ResultCode.OUT_OF_BOUNDS;
        }
        if (cancels && order.hasEventOfCall && standApart()) {
            return ResultCode.BELONGS_TO_ORDER;
        }
        return cancels && order.hasMoney() ? ResultCode.ORDER_STILL_PAID : ResultCode.OK;
    }

    /** Returns true if an id follows from the number. */
    private boolean isOf(final OrderIds.Form form, final long lo, final long hi) {
        for (int attempt = 1; attempt <= ReferenceIds.FOUND_ATTEMPTS && ReferenceIds.mayBeDerived(hi, lo); attempt++) {
            if (call.ids.lo(form, attempt) == lo && call.ids.hi(form, attempt) == hi) {
                return true;
            }
        }
        return false;
    }

    /** Between other accounts, a hold is another job with the same number, such as a deposit or a payout. */
    private boolean isCaptured(final long payer, final long payee) {
        return order.capturedPayer != AccountTable.NONE && books.accounts.rows[order.capturedPayer] == payer
            && books.accounts.rows[order.capturedPayee] == payee;
    }

    private long payer(final int record) {
        return books.accounts.rows[records.debitRow(records.at(record))];
    }

    private long payee(final int record) {
        return books.accounts.rows[records.creditRow(records.at(record))];
    }

    private boolean isDone(final int record) {
        return record != IdIndex.NONE && records.debitOrdinal(records.at(record)) != 0;
    }

    private boolean isGuard(final int record) {
        return record != IdIndex.NONE && records.kind(records.at(record)) == RecordTable.NOTE
            && records.code(records.at(record)) == OrderNotes.GUARD;
    }

    private static ResultCode refuseIf(final boolean isTwice) {
        return isTwice ? ResultCode.EXISTS_WITH_DIFFERENT_FLAGS : ResultCode.OK;
    }
}
