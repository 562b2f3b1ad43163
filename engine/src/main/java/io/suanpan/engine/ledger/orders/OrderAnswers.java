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
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.OrderChannelRowEncoder;
import io.suanpan.engine.sbe.OrderEventRowEncoder;
import io.suanpan.engine.sbe.OrderPartyRowEncoder;
import io.suanpan.engine.sbe.OrderResultEncoder;
import io.suanpan.engine.sbe.OrderStepRowEncoder;
import io.suanpan.engine.sbe.OrderTermsRowEncoder;
import io.suanpan.engine.wire.FrameMemory;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.engine.wire.Zeros;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes the state of an order as a result, and its timeline as rows. Writes every byte, because the memory is reused. */
final class OrderAnswers {
    private static final int MOST_EVENTS = 200;
    /** Rows of parties that take no room from the events. A result counts its rows in one byte. */
    private static final int FREE_PARTIES = 20;
    /** A result has only 40 bits for them. */
    private static final long MOST_OTHER_FEES = (1L << 40) - 1;
    private static final int PART = ReferenceFrames.MAX_BYTES;

    private final Books books;
    private final Call call;
    private final StoredOrder order;
    private final PayeeRows payees;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final OrderResultEncoder answer = new OrderResultEncoder();
    private final OrderEventRowEncoder event = new OrderEventRowEncoder();
    private final OrderPartyRowEncoder party = new OrderPartyRowEncoder();
    private final OrderTermsRowEncoder terms = new OrderTermsRowEncoder();

    private final OrderStepRowEncoder more = new OrderStepRowEncoder();

    private final OrderChannelRowEncoder channel = new OrderChannelRowEncoder();
    /** Channels know the refund of a cancellation by the number of its order. */
    private final long[] orderNumber = new long[OrderStep.NUMBER_WORDS];
    private int rowCount;
    private long otherFees;

    OrderAnswers(final Books books, final Call call, final StoredOrder order) {
        this.books = books;
        this.call = call;
        this.order = order;
        this.payees = new PayeeRows(books, order);
    }

    /**
     * Writes the answer for an order that exists.
     *
     * @param step event that the answer is about
     * @return the answer, for its marks and the number of its postings
     */
    OrderResultEncoder write(final UnsafeBuffer results, final int result, final ResultCode code, final OrderStep step) {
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
        otherFees = 0;
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            if (isFee(leg)) {
                fee += leg.amount;
                kept += leg.left;
                onTop += leg.isOnTop ? leg.amount : 0;
                otherFees += leg.isOnTop ? leg.amount - leg.left : 0;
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
        return Roles.isFee(leg.role) ? leg.base == Roles.SALE
            : leg.role == Roles.PASSED_ON && order.payees.indexOf(books.accounts.rows[leg.debit]) >= 0;
    }

    /** Returns true if there is room for the rows of the order. */
    boolean fits(final RowMemory rows) {
        return rows.free() > Math.min(MOST_EVENTS, eventRows()) + order.expiryCount + partyRows() + OrderFrames.METADATA_BYTES / PART;
    }

    /** Adds the figures of the payees to the answer that was written last, or marks that there is no room for them. */
    void addPayees(final RowMemory rows) {
        if (rows.free() <= payeeRows()) {
            ResultFrame.mark((UnsafeBuffer) answer.buffer(), answer.offset() - FrameMemory.HEADER, ResultFrame.LEGS_OMITTED);
            return;
        }
        rowCount = 0;
        addTerms(rows);
        addPayeeRows(rows);
        take(rows);
    }

    /** Adds the rows of a lookup to the answer that was written last. */
    void addRows(final RowMemory rows) {
        rowCount = 0;
        Arrays.fill(orderNumber, 0);
        call.readOrderNumber(orderNumber);
        for (int at = 0; at == 0 || (at < OrderFrames.METADATA_BYTES && byteAt(order.metadata, at) != 0); at += PART) {
            putText(order.metadata, at, rows.buffer(), addTerms(rows) + OrderTermsRowEncoder.textEncodingOffset());
        }
        for (int i = 0; i < partyRows() - payeeRows(); i++) {
            party.wrapAndApplyHeader(rows.buffer(), nextRow(rows), header).side(OrderFrames.PAYER).accountId(order.payers.accounts[i])
                .amount(order.payers.amounts[i] + raised(order.payers.accounts[i]));
        }
        addPayeeRows(rows);
        order.noteExpiry(books.rules().has(RuleChange.TRUE_FIGURES));
        addTimeline(rows);
        answer.events(order.stepCount + order.expiryCount);
        take(rows);
    }

    /** Leaves out the oldest events. Outcomes go only if that is not enough, and disputes never. */
    private void addTimeline(final RowMemory rows) {
        int expiries = 0;
        int surplus = eventRows() - MOST_EVENTS + Math.max(0, partyRows() - FREE_PARTIES);
        int ofOutcomes = surplus;
        for (int i = 0; i < order.stepCount; i++) {
            ofOutcomes -= isOfDispute(order.steps[i]) ? 0 : rowsOf(order.steps[i]);
        }
        for (int i = 0; i < order.stepCount; i++) {
            final OrderStep step = order.steps[i];
            while (expiries < order.expiryCount && step.timestamp >= order.expiries[expiries].timestamp) {
                addEvent(order.expiries[expiries++], rows);
            }
            if (surplus > 0 && !isOfDispute(step)) {
                surplus -= rowsOf(step);
            } else if (ofOutcomes > 0 && step.isOutcome()) {
                ofOutcomes -= rowsOf(step);
            } else {
                addEvent(step, rows);
            }
        }
        while (expiries < order.expiryCount) {
            addEvent(order.expiries[expiries++], rows);
        }
    }

    /** Returns the offset of the row's body. */
    private int addTerms(final RowMemory rows) {
        final int body = terms.wrapAndApplyHeader(rows.buffer(), nextRow(rows), header).kept(kept()).otherFees(otherFees).offset();
        if (rule() != FeeRules.NONE) {
            books.feeRules.name(rule(), rows.buffer(), body + OrderTermsRowEncoder.ruleEncodingOffset());
        }
        return body;
    }

    private void addPayeeRows(final RowMemory rows) {
        payees.sum();
        for (int i = 0; i < payeeRows(); i++) {
            payees.write(i, party.wrapAndApplyHeader(rows.buffer(), nextRow(rows), header));
        }
    }

    private void take(final RowMemory rows) {
        answer.legs((short) rowCount).legPosition((int) rows.next());
        rows.take(rowCount);
    }

    /** An {@code entry} can have more parties than a call. */
    private int partyRows() {
        return Math.min(order.payers.count, FREE_PARTIES) + payeeRows();
    }

    private int payeeRows() {
        return Math.min(order.payees.count, OrderFrames.MOST_PAYEES);
    }

    /** These are few, and only their numbers let a caller close a dispute. */
    private static boolean isOfDispute(final OrderStep step) {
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

    private long kept() {
        long kept = order.capturedByIds;
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            if (leg.role == Roles.SALE) {
                kept += leg.left;
            } else if (leg.role == Roles.DISPUTE_FEE || (isFee(leg) && !leg.isOnTop)) {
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

    private static int rowsOf(final OrderStep step) {
        return 1 + furtherRows(step) + (step.channel == 0 ? 0 : 1);
    }

    private static int furtherRows(final OrderStep step) {
        int parts = 0;
        while (parts * PART < OrderFrames.METADATA_BYTES && byteAt(step.metadata, parts * PART) != 0) {
            parts++;
        }
        return Math.max(parts, step.timeoutS == 0 ? 0 : 1);
    }

    private long raised(final long payer) {
        long sum = 0;
        for (int i = 0; i < order.holds.count(); i++) {
            final Leg hold = order.holds.get(i);
            sum += hold.role == Roles.SALE && books.accounts.rows[hold.debit] == payer ? hold.raised : 0;
        }
        return sum;
    }

    private void addEvent(final OrderStep step, final RowMemory rows) {
        event.wrapAndApplyHeader(rows.buffer(), nextRow(rows), header).kind((short) step.kind.number()).resultCode(step.result.number())
            .attempt(step.isOutcome() ? 1 : step.attempt).timestamp(step.timestamp).amount(step.amount).fee(step.fee).idLo(step.idLo)
            .idHi(step.idHi).bookDate(step.bookDate).byChannel((short) (step.isDone() && step.isTakenByChannel() ? 1 : 0));
        putText(step.givesBack ? orderNumber : step.number, 0, rows.buffer(), event.offset() + OrderEventRowEncoder.textEncodingOffset());
        if (step.isOutcome() && books.rules().has(RuleChange.CHANNEL_FACTS)) {
            event.round((short) step.attempt).feeReturned((short) ((step.flags & OrderFrames.RETURN_FEE) == 0 ? 0 : 1));
        } else if (!step.isAttemptToPay() || step.keptRule >= 0) {
            event.payer(step.payer).payee(step.payee);
        }
        for (int part = 0; part < furtherRows(step); part++) {
            more.wrapAndApplyHeader(rows.buffer(), nextRow(rows), header).timeoutS(Integer.toUnsignedLong(step.timeoutS));
            putText(step.metadata, part * PART, rows.buffer(), more.offset() + OrderStepRowEncoder.textEncodingOffset());
        }
        if (step.channel != 0) {
            final int body = channel.wrapAndApplyHeader(rows.buffer(), nextRow(rows), header).channel(step.channel).offset();
            putText(step.channelNumber, 0, rows.buffer(), body + OrderChannelRowEncoder.textEncodingOffset());
        }
    }

    private int nextRow(final RowMemory rows) {
        final int row = rows.offset(rows.next() + rowCount++);
        Zeros.put(rows.buffer(), row, RowMemory.ROW_BYTES);
        return row;
    }

    private static void putText(final long[] words, final int first, final UnsafeBuffer buffer, final int at) {
        for (int i = 0; i < Math.min(PART, words.length * Long.BYTES - first) && byteAt(words, first + i) != 0; i++) {
            buffer.putByte(at + i, byteAt(words, first + i));
        }
    }

    private static byte byteAt(final long[] words, final int index) {
        return (byte) (words[index / Long.BYTES] >>> (index % Long.BYTES * Byte.SIZE));
    }
}
