package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.rules.FeeAmounts;
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.OrderEventRowEncoder;
import io.suanpan.engine.sbe.OrderPartyRowEncoder;
import io.suanpan.engine.sbe.OrderResultEncoder;
import io.suanpan.engine.sbe.OrderStepRowEncoder;
import io.suanpan.engine.sbe.OrderTermsRowEncoder;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.engine.wire.Zeros;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes the state of an order as a result, and its timeline as rows. Writes every byte, because the memory is reused. */
final class OrderAnswers {
    private static final int MOST_EVENTS = 200;
    /** A result has only 40 bits for them. */
    private static final long MOST_OTHER_FEES = (1L << 40) - 1;
    private static final int MOST_PARTIES = 2 * OrderFrames.MOST_PARTIES;
    private static final int PART = ReferenceFrames.MAX_BYTES;

    private final Books books;
    private final Call call;
    private final Order order;
    private final FeeAmounts fees;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final OrderResultEncoder answer = new OrderResultEncoder();
    private final OrderEventRowEncoder event = new OrderEventRowEncoder();
    private final OrderPartyRowEncoder party = new OrderPartyRowEncoder();
    private final OrderTermsRowEncoder terms = new OrderTermsRowEncoder();

    private final OrderStepRowEncoder more = new OrderStepRowEncoder();

    /** Channels know the refund of a cancellation by the number of its order. */
    private final long[] orderNumber = new long[Step.NUMBER_WORDS];
    private int rowCount;

    OrderAnswers(final Books books, final Call call, final Order order, final FeeAmounts fees) {
        this.books = books;
        this.call = call;
        this.order = order;
        this.fees = fees;
    }

    /**
     * Writes the answer for an order that exists.
     *
     * @param step event that the answer is about
     * @return the answer, for its marks and the number of its postings
     */
    OrderResultEncoder write(final UnsafeBuffer results, final int result, final ResultCode code, final Step step) {
        final OrderState state = order.state();
        Zeros.put(results, result, ResultFrame.BYTES);
        answer.wrapAndApplyHeader(results, result, header).operation((short) call.operation.number()).resultCode(code.number())
            .sequence(call.sequence).timestamp(call.now).idLo(step.idLo).idHi(step.idHi).stepAmount(step.amount).available(step.available)
            .state((short) state.number()).reason(state == OrderState.DECLINED ? reason().number() : 0)
            .attempt(order.attempt()).ledger(Integer.toUnsignedLong(order.ledger)).code(order.code)
            .ruleVersion(rule() == FeeRules.NONE ? 0 : books.feeRules.version(rule()))
            .amount(order.amount()).reserved(order.holds.left(Roles.SALE)).captured(order.captured())
            .refunded(order.refunded()).disputed(order.disputed).chargedBack(order.chargedBack);
        if (order.payers.count > 0) {
            answer.payer(order.payers.accounts[0]).payee(order.payees.accounts[0]);
        }
        long fee = 0;
        long onTop = 0;
        long kept = 0;
        long otherFees = 0;
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            if (isFee(leg)) {
                fee += leg.amount;
                kept += leg.left;
                onTop += isOnTop(leg) ? leg.amount : 0;
                otherFees += isOnTop(leg) ? leg.amount - leg.left : 0;
            } else if (leg.role == Roles.DISPUTE_FEE) {
                otherFees += leg.left;
            }
        }
        otherFees = Math.min(otherFees, MOST_OTHER_FEES);
        answer.legPosition((int) otherFees);
        results.putByte(result + OrderFrames.OTHER_FEES_HI, (byte) (otherFees >>> Integer.SIZE));
        return answer.fee(fee).net(order.captured() - (fee - onTop)).feeRefunded(fee - kept);
    }

    /** Returns true if a payer or a payee pays a leg as a fee. */
    boolean isFee(final Leg leg) {
        return Roles.isFee(leg.role) ? fees.base(leg.role - Roles.SALE) == 0
            : leg.role == Roles.PASSED_ON && order.payees.indexOf(books.accounts.rows[leg.debit]) >= 0;
    }

    /** Returns true if there is room for the rows of the order. */
    boolean fits(final RowMemory rows) {
        return rows.free() > Math.min(MOST_EVENTS, eventRows()) + order.expiryCount + 2 * MOST_PARTIES + OrderFrames.METADATA_BYTES / PART;
    }

    /** Adds the rows of a lookup to the answer that was written last. */
    void addRows(final RowMemory rows) {
        rowCount = 0;
        Arrays.fill(orderNumber, 0);
        call.readOrderNumber(orderNumber);
        for (int at = 0; at == 0 || (at < OrderFrames.METADATA_BYTES && byteAt(order.metadata, at) != 0); at += PART) {
            final int body = terms.wrapAndApplyHeader(rows.buffer(), nextRow(rows), header).kept(kept()).offset();
            if (rule() != FeeRules.NONE) {
                books.feeRules.name(rule(), rows.buffer(), body + OrderTermsRowEncoder.ruleEncodingOffset());
            }
            putText(order.metadata, at, rows.buffer(), body + OrderTermsRowEncoder.textEncodingOffset());
        }
        addParties(OrderFrames.PAYER, order.payers, rows);
        addParties(OrderFrames.PAYEE, order.payees, rows);
        order.noteExpiry(books.rules().has(RuleChange.TRUE_FIGURES));
        int expiries = 0;
        int surplus = eventRows() - MOST_EVENTS;
        for (int i = 0; i <= order.stepCount; i++) {
            while (expiries < order.expiryCount
                && (i == order.stepCount || order.steps[i].timestamp >= order.expiries[expiries].timestamp)) {
                addEvent(order.expiries[expiries++], rows);
            }
            if (surplus > 0 && !isOfDispute(order.steps[i])) {
                surplus -= rowsOf(order.steps[i]);
            } else if (i < order.stepCount) {
                addEvent(order.steps[i], rows);
            }
        }
        answer.events(order.stepCount + order.expiryCount).legs((short) rowCount).legPosition((int) rows.next());
        rows.take(rowCount);
    }

    /** These are few, and only their numbers let a caller close a dispute. So a timeline has them all. */
    private static boolean isOfDispute(final Step step) {
        return step.kind == OrderEvent.Kind.DISPUTE || step.isOutcome();
    }

    private int rule() {
        return order.opening != null && order.opening.keptRule >= 0 ? order.opening.keptRule : order.rule;
    }

    private ResultCode reason() {
        if (!order.opening.isDone()) {
            return order.opening.result;
        }
        return order.isTakenBack() ? ResultCode.CAPTURE_FAILED : ResultCode.AUTHORIZATION_FAILED;
    }

    private boolean isOnTop(final Leg leg) {
        return Roles.isFee(leg.role) && fees.isOnTop(leg.role - Roles.SALE);
    }

    private long kept() {
        long kept = order.capturedByIds;
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            if (leg.role == Roles.SALE) {
                kept += leg.left;
            } else if (leg.role == Roles.DISPUTE_FEE || (isFee(leg) && !isOnTop(leg))) {
                kept -= leg.left;
            }
        }
        return kept;
    }

    private int eventRows() {
        int rows = 0;
        for (int i = 0; i < order.stepCount; i++) {
            rows += rowsOf(order.steps[i]);
        }
        return rows;
    }

    private static int rowsOf(final Step step) {
        int parts = 0;
        while (parts * PART < OrderFrames.METADATA_BYTES && byteAt(step.metadata, parts * PART) != 0) {
            parts++;
        }
        return 1 + Math.max(parts, step.timeoutS == 0 ? 0 : 1);
    }

    private void addParties(final int number, final Side side, final RowMemory rows) {
        for (int i = 0; i < Math.min(side.count, MOST_PARTIES); i++) {
            party.wrapAndApplyHeader(rows.buffer(), nextRow(rows), header).side(number).accountId(side.accounts[i])
                .amount(side.amounts[i] + raised(number, side.accounts[i]));
        }
    }

    private long raised(final int side, final long account) {
        long sum = 0;
        for (int i = 0; i < order.holds.count(); i++) {
            final Leg hold = order.holds.get(i);
            sum += hold.role == Roles.SALE && books.accounts.rows[side == OrderFrames.PAYER ? hold.debit : hold.credit] == account
                ? hold.raised : 0;
        }
        return sum;
    }

    private void addEvent(final Step step, final RowMemory rows) {
        event.wrapAndApplyHeader(rows.buffer(), nextRow(rows), header).kind((short) step.kind.number()).resultCode(step.result.number())
            .attempt(step.isOutcome() ? 1 : step.attempt).timestamp(step.timestamp).amount(step.amount).fee(step.fee).idLo(step.idLo)
            .idHi(step.idHi).bookDate(step.bookDate).byChannel((short) (step.isDone() && step.isTakenByChannel() ? 1 : 0));
        putText(step.givesBack ? orderNumber : step.number, 0, rows.buffer(), event.offset() + OrderEventRowEncoder.textEncodingOffset());
        if (step.isOutcome() && books.rules().has(RuleChange.CHANNEL_FACTS)) {
            event.round((short) step.attempt).feeReturned((short) ((step.flags & OrderFrames.RETURN_FEE) == 0 ? 0 : 1));
        } else if (!step.isAttemptToPay() || step.keptRule >= 0) {
            event.payer(step.payer).payee(step.payee);
        }
        for (int part = 0; part < rowsOf(step) - 1; part++) {
            more.wrapAndApplyHeader(rows.buffer(), nextRow(rows), header).timeoutS(Integer.toUnsignedLong(step.timeoutS));
            putText(step.metadata, part * PART, rows.buffer(), more.offset() + OrderStepRowEncoder.textEncodingOffset());
        }
    }

    private int nextRow(final RowMemory rows) {
        final int row = rows.offset(rows.next() + rowCount++);
        Zeros.put(rows.buffer(), row, RowMemory.ROW_BYTES);
        return row;
    }

    private static void putText(final long[] words, final int first, final UnsafeBuffer buffer, final int at) {
        for (int i = 0; i < PART && byteAt(words, first + i) != 0; i++) {
            buffer.putByte(at + i, byteAt(words, first + i));
        }
    }

    private static byte byteAt(final long[] words, final int index) {
        return (byte) (words[index / Long.BYTES] >>> (index % Long.BYTES * Byte.SIZE));
    }
}
