package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.OrderNotes;
import io.suanpan.engine.ledger.books.RecordKeys;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.wire.OrderFrames;
import java.util.Arrays;

/** Event of an order. The first attempts to pay are read from their own records, and all later events from {@link OrderNotes}. Reused. */
final class OrderStep {
    static final int NUMBER_WORDS = 2 * OrderNotes.TEXT_WORDS;
    static final int METADATA_WORDS = 6 * OrderNotes.TEXT_WORDS;

    /** Its number, in little-endian words. */
    final long[] number = new long[NUMBER_WORDS];
    final long[] metadata = new long[METADATA_WORDS];
    /** Number that its channel has given to it, if {@link #channel} is not 0. */
    final long[] channelNumber = new long[OrderNotes.SHORT_TEXT_WORDS];
    /** Account of that channel; 0 = it has no such number. */
    long channel;
    /** Place of its note among those of the order, from 1; 0 = it has none. */
    int note;

    OrderEvent.Kind kind;
    ResultCode result;
    /** Of an outcome, its round. */
    int attempt;
    /** Highest attempt with which a repeat has answered {@code exists}; 0 = none is noted. */
    int repeatedAs;
    /** Of a cancellation, the same for the earlier attempts of its refund. */
    int usedBefore;
    int flags;
    long amount;
    /** Amount that the call has named, or {@code CommandFrame.ALL}. */
    long asked;
    /** Fee of a dispute; fees on top that have gone back, or that older rules have left overpaid after a failure. */
    long fee;
    long feeAccount;
    /** Most that would have been accepted, or {@link ResultFrame#NONE}. */
    long available;
    /** Id of the first posting, or of a declined payment; 0 = there is none. */
    long idLo;
    long idHi;
    long timestamp;
    int bookDate;
    /** The only payer and payee that a step concerns, or the first ones of a declined attempt; 0 = none. */
    long payer;
    long payee;
    /** Hash of the shares that a refund has named, for the comparison of a repeat; 0 = none. */
    long shares;
    /** Timeout that a raise has named, and the time at which its order expires because of the raise; 0 = none. */
    int timeoutS;
    long dueNs;
    /** Terms of a declined attempt. */
    int ledger;
    int code;
    /** See {@link RecordRows#keptRule}. */
    int keptRule;
    boolean isOfOperator;
    /** Of an authorization or a note: true if it is from rules that answered a higher attempt with {@code exists}, and kept no note. */
    boolean isOld;
    /** True if it is from rules that count the attempts of cancellations apart from those of refunds. */
    boolean hasOwnAttempts;
    /** Of a cancellation: whether it has given money back, so that it can fail. */
    boolean givesBack;
    /** Of a refund: whether its note leads to its postings. */
    boolean leadsToPostings;
    /** Failure of the event, or the last outcome of a dispute; null = there is none. */
    OrderStep end;
    /** Last attempt to pay before it. */
    OrderStep opening;

    /** Makes this an event that was done, and has nothing else. */
    OrderStep begin(final OrderEvent.Kind of) {
        Arrays.fill(number, 0);
        kind = of;
        result = ResultCode.OK;
        channel = 0;
        note = 0;
        attempt = 1;
        repeatedAs = 0;
        usedBefore = 0;
        flags = 0;
        amount = 0;
        asked = 0;
        fee = 0;
        feeAccount = 0;
        available = ResultFrame.NONE;
        idLo = 0;
        idHi = 0;
        timestamp = 0;
        bookDate = 0;
        payer = 0;
        payee = 0;
        shares = 0;
        timeoutS = 0;
        dueNs = 0;
        ledger = 0;
        code = 0;
        keptRule = -1;
        isOfOperator = false;
        isOld = false;
        hasOwnAttempts = false;
        givesBack = false;
        leadsToPostings = false;
        end = null;
        opening = null;
        if (metadata[0] != 0) {
            Arrays.fill(metadata, 0);
        }
        return this;
    }

    boolean isDone() {
        return result == ResultCode.OK;
    }

    /** Returns true for a refund that was done, and has not failed. */
    boolean isStandingRefund() {
        return kind == OrderEvent.Kind.REFUND && isDone() && end == null;
    }

    /** Returns true for a capture whose rules have answered each attempt with {@code exists}, and kept no note. So none is new. */
    boolean hasUsedAllAttempts() {
        return kind == OrderEvent.Kind.CAPTURE && isDone() && !hasOwnAttempts;
    }

    /** Highest attempt that it has used up. */
    int lastAttempt() {
        return hasUsedAllAttempts() ? OrderFrames.MOST_ATTEMPTS : Math.max(lastOwnAttempt(), usedBefore);
    }

    /** Highest attempt with which it has answered itself. */
    int lastOwnAttempt() {
        return Math.max(attempt, repeatedAs);
    }

    boolean isAttemptToPay() {
        return kind == OrderEvent.Kind.PAYMENT || kind == OrderEvent.Kind.AUTHORIZATION;
    }

    /** Returns true if it has a kind and a number. A cancellation that gives money back counts as a refund. */
    boolean is(final OrderEvent.Kind of, final long[] named) {
        return (kind == of || (givesBack && of == OrderEvent.Kind.REFUND)) && Arrays.equals(number, named);
    }

    /** Returns true if it records money that the channel has taken. */
    boolean isTakenByChannel() {
        return (isAttemptToPay() || kind == OrderEvent.Kind.CAPTURE) && (flags & OrderFrames.BY_CHANNEL) != 0;
    }

    /** Returns true if it makes the sale smaller. */
    boolean shrinksSale() {
        return kind == OrderEvent.Kind.CAPTURE_FAILED || kind == OrderEvent.Kind.REVERSAL;
    }

    boolean isCaptureByChannel() {
        return kind == OrderEvent.Kind.CAPTURE && isTakenByChannel();
    }

    boolean isFailure() {
        return switch (kind) {
            case AUTHORIZATION_FAILED, CAPTURE_FAILED, REFUND_FAILED -> true;
            default -> false;
        };
    }

    /** Returns true for a kind of event whose transient decline is recorded, and needs a next attempt. */
    boolean hasAttempts() {
        return !isFailure() && !isOutcome() && kind != OrderEvent.Kind.CANCELLATION && kind != OrderEvent.Kind.REVERSAL;
    }

    boolean isOutcome() {
        return kind == OrderEvent.Kind.DISPUTE_WON || kind == OrderEvent.Kind.DISPUTE_LOST;
    }

    /** Part of a dispute that this outcome gives to the payees. */
    long won() {
        return kind == OrderEvent.Kind.DISPUTE_WON ? amount : 0;
    }

    boolean hasChannelNumberOf(final OrderStep other) {
        return channel == other.channel && Arrays.equals(channelNumber, other.channelNumber);
    }

    boolean namesParty() {
        return (payer | payee | shares) != 0;
    }

    /** Returns true if it needs a note with terms. */
    boolean hasTerms() {
        return (payer | payee | shares | timeoutS | dueNs) != 0;
    }

    /** Reads the record of a payment, a hold or a refund. */
    OrderStep readPosting(final OrderEvent.Kind of, final RecordTable records, final int at) {
        begin(of);
        result = records.isDeclined(at) && records.reason(at) == 0 ? ResultCode.ID_ALREADY_FAILED : ResultCode.ofNumber(records.reason(at));
        amount = records.words[at + RecordTable.AMOUNT];
        idLo = records.words[at + RecordTable.ID_LO];
        idHi = records.words[at + RecordTable.ID_HI];
        timestamp = records.words[at + RecordTable.TIMESTAMP];
        bookDate = records.bookDate(at);
        isOld = (records.words[at + RecordTable.KIND] & RecordTable.NOTES_REPEATS_BIT) == 0;
        return this;
    }

    /** Reads a note. */
    void read(final RecordTable records, final int at) {
        final long[] words = records.words;
        readPosting(OrderEvent.Kind.ofNumber(records.code(at)), records, at);
        result = ResultCode.ofNumber((int) words[at + RecordTable.REASON]);
        attempt = records.ledger(at);
        flags = records.flags(at) & ~TransferFlags.MORE_LEGS;
        asked = words[at + OrderNotes.ASKED];
        fee = words[at + OrderNotes.FEE];
        feeAccount = words[at + OrderNotes.FEE_ACCOUNT];
        available = words[at + OrderNotes.AVAILABLE];
        idLo = words[at + OrderNotes.FIRST_LO];
        idHi = words[at + OrderNotes.FIRST_HI];
        isOfOperator = RecordKeys.isOfOperator(records, at);
        hasOwnAttempts = (words[at + RecordTable.KIND] & RecordTable.OWN_ATTEMPTS_BIT) != 0;
        leadsToPostings = (records.flags(at) & TransferFlags.MORE_LEGS) != 0;
    }

    void readTerms(final long[] words, final int at) {
        payer = words[at + OrderNotes.PAYER];
        payee = words[at + OrderNotes.PAYEE];
        shares = words[at + OrderNotes.SHARES];
        timeoutS = (int) words[at + OrderNotes.TIMEOUT_S];
        dueNs = words[at + OrderNotes.DUE_NS];
        ledger = (int) words[at + OrderNotes.LEDGER];
        code = (int) words[at + OrderNotes.CODE];
    }

    /** Writes a note. It leads to the postings that later calls need. */
    void write(final long[] words, final int at, final boolean paysFees) {
        final boolean leads = isDone()
            && (kind == OrderEvent.Kind.CAPTURE || kind == OrderEvent.Kind.DISPUTE || kind == OrderEvent.Kind.RAISE || isAttemptToPay()
                || (kind == OrderEvent.Kind.REFUND_FAILED && paysFees) || leadsToPostings || (shrinksSale() && (idLo | idHi) != 0));
        words[at + RecordTable.TERMS] = RecordTable.terms(attempt, kind.number(), flags | (leads ? TransferFlags.MORE_LEGS : 0));
        words[at + RecordTable.AMOUNT] = amount;
        words[at + RecordTable.REASON] = result.number();
        words[at + OrderNotes.ASKED] = asked;
        words[at + OrderNotes.FEE] = fee;
        words[at + OrderNotes.FEE_ACCOUNT] = feeAccount;
        words[at + OrderNotes.AVAILABLE] = available;
        words[at + OrderNotes.FIRST_LO] = idLo;
        words[at + OrderNotes.FIRST_HI] = idHi;
    }

    void writeTerms(final long[] words, final int at) {
        words[at + RecordTable.TERMS] = RecordTable.terms(0, OrderNotes.TERMS, 0);
        words[at + OrderNotes.PAYER] = payer;
        words[at + OrderNotes.PAYEE] = payee;
        words[at + OrderNotes.SHARES] = shares;
        words[at + OrderNotes.TIMEOUT_S] = Integer.toUnsignedLong(timeoutS);
        words[at + OrderNotes.DUE_NS] = dueNs;
        words[at + OrderNotes.LEDGER] = Integer.toUnsignedLong(ledger);
        words[at + OrderNotes.CODE] = code;
    }
}
