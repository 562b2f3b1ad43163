package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.rules.FeeAmounts;
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.OrderEventRowEncoder;
import io.suanpan.engine.sbe.OrderPartyRowEncoder;
import io.suanpan.engine.sbe.OrderResultEncoder;
import io.suanpan.engine.sbe.OrderTermsRowEncoder;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.engine.wire.Zeros;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes the state of an order as a result, and its timeline as rows. Writes every byte, because the memory is reused. */
final class OrderAnswers {
    private static final int MOST_EVENTS = 200;
    private static final int MOST_PARTIES = 2 * OrderFrames.MOST_PARTIES;
    private static final int PART = ReferenceFrames.MAX_BYTES;
    private static final long NS_A_SECOND = 1_000_000_000L;

    private final Books books;
    private final Call call;
    private final Order order;
    private final FeeAmounts fees;
    private final Step expiry = new Step();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final OrderResultEncoder answer = new OrderResultEncoder();
    private final OrderEventRowEncoder event = new OrderEventRowEncoder();
    private final OrderPartyRowEncoder party = new OrderPartyRowEncoder();
    private final OrderTermsRowEncoder terms = new OrderTermsRowEncoder();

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
            .state((short) state.number()).reason(state == OrderState.DECLINED ? order.opening.result.number() : 0)
            .attempt(order.attempt()).ledger(Integer.toUnsignedLong(order.ledger)).code(order.code)
            .ruleVersion(order.rule == FeeRules.NONE ? 0 : books.feeRules.version(order.rule))
            .amount(order.opening == null ? 0 : order.opening.amount).reserved(order.holds.left(Roles.SALE)).captured(order.captured())
            .refunded(order.refunded()).disputed(order.disputed).chargedBack(order.chargedBack);
        if (order.payers.count > 0) {
            answer.payer(order.payers.accounts[0]).payee(order.payees.accounts[0]);
        }
        long fee = 0;
        long onTop = 0;
        long kept = 0;
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            if (isFee(leg)) {
                fee += leg.amount;
                kept += leg.left;
                onTop += Roles.isFee(leg.role) && fees.isOnTop(leg.role - Roles.SALE) ? leg.amount : 0;
            }
        }
        return answer.fee(fee).net(order.captured() - (fee - onTop)).feeRefunded(fee - kept);
    }

    /** Returns true if a payer or a payee pays a leg as a fee. */
    boolean isFee(final Leg leg) {
        return Roles.isFee(leg.role) ? fees.base(leg.role - Roles.SALE) == 0
            : leg.role == Roles.PASSED_ON && order.payees.indexOf(books.accounts.rows[leg.debit]) >= 0;
    }

    /** Returns true if there is room for the rows of the order. */
    boolean fits(final RowMemory rows) {
        return rows.free() > Math.min(MOST_EVENTS, order.stepCount) + 2 * MOST_PARTIES + OrderFrames.METADATA_BYTES / PART;
    }

    /** Adds the rows of a lookup to the answer that was written last. */
    void addRows(final RowMemory rows) {
        rowCount = 0;
        for (int at = 0; at == 0 || (at < OrderFrames.METADATA_BYTES && byteAt(order.metadata, at) != 0); at += PART) {
            final int body = terms.wrapAndApplyHeader(rows.buffer(), nextRow(rows), header).offset();
            if (order.rule != FeeRules.NONE) {
                books.feeRules.name(order.rule, rows.buffer(), body + OrderTermsRowEncoder.ruleEncodingOffset());
            }
            putText(order.metadata, at, rows.buffer(), body + OrderTermsRowEncoder.textEncodingOffset());
        }
        addParties(OrderFrames.PAYER, order.payers, rows);
        addParties(OrderFrames.PAYEE, order.payees, rows);
        boolean isExpiryLeft = order.hasExpired;
        if (isExpiryLeft) {
            expiry.begin(OrderEvent.Kind.EXPIRY).timestamp = order.opening.timestamp + order.holds.count() - 1
                + NS_A_SECOND * Integer.toUnsignedLong(order.timeoutS);
            expiry.amount = Math.max(0, order.opening.amount - order.captured());
        }
        int surplus = order.stepCount - MOST_EVENTS;
        for (int i = 0; i <= order.stepCount; i++) {
            if (isExpiryLeft && (i == order.stepCount || order.steps[i].timestamp >= expiry.timestamp)) {
                addEvent(expiry, rows);
                isExpiryLeft = false;
            }
            if (surplus > 0 && !isOfDispute(order.steps[i].kind)) {
                surplus--;
            } else if (i < order.stepCount) {
                addEvent(order.steps[i], rows);
            }
        }
        answer.events(order.stepCount + (order.hasExpired ? 1 : 0)).legs((short) rowCount).legPosition((int) rows.next());
        rows.take(rowCount);
    }

    /** These are few, and only their numbers let a caller close a dispute. So a timeline has them all. */
    private static boolean isOfDispute(final OrderEvent.Kind kind) {
        return kind == OrderEvent.Kind.DISPUTE || kind == OrderEvent.Kind.DISPUTE_WON || kind == OrderEvent.Kind.DISPUTE_LOST;
    }

    private void addParties(final int number, final Side side, final RowMemory rows) {
        for (int i = 0; i < Math.min(side.count, MOST_PARTIES); i++) {
            party.wrapAndApplyHeader(rows.buffer(), nextRow(rows), header).side(number).accountId(side.accounts[i]).amount(side.amounts[i]);
        }
    }

    private void addEvent(final Step step, final RowMemory rows) {
        event.wrapAndApplyHeader(rows.buffer(), nextRow(rows), header).kind((short) step.kind.number()).resultCode(step.result.number())
            .attempt(step.attempt).timestamp(step.timestamp).amount(step.amount).fee(step.fee).idLo(step.idLo).idHi(step.idHi)
            .bookDate(step.bookDate);
        putText(step.number, 0, rows.buffer(), event.offset() + OrderEventRowEncoder.textEncodingOffset());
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
