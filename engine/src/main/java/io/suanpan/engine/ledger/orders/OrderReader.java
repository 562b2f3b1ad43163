package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ids.OrderIds;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.OrderMarks;
import io.suanpan.engine.ledger.books.OrderNotes;
import io.suanpan.engine.ledger.books.RecordKeys;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.recall.NamedRecords;
import io.suanpan.engine.ledger.recall.NumberUse;
import io.suanpan.engine.ledger.recall.OrderWalk;
import io.suanpan.engine.ledger.recall.Recalls;
import io.suanpan.engine.ledger.rules.Confinement;
import io.suanpan.engine.ledger.rules.Evaluation;
import io.suanpan.engine.ledger.rules.FeeAmounts;
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.ledger.rules.LegWalk;
import io.suanpan.engine.ledger.rules.Legs;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.wire.OrderFrames;
import java.util.Arrays;

/** Reads the records of an order into an {@link StoredOrder}, also those that {@code pay}, {@code entry} and {@code transfer} have made. */
final class OrderReader implements NamedRecords.Visitor {
    private static final int HOLD = Operation.HOLD.number();

    private final Books books;
    private final LegWalk finder;
    private final Recalls recalls;
    private final Confinement confinement;
    private final Call call;
    private final StoredOrder order;
    private final NamedParts parts;
    private final OrderWalk walk;
    private final FeeAmounts fees;
    private final Evaluation figures = new Evaluation();

    private RecordHistory history;
    private RecordTable records;
    private int at;
    /** Lead and sequence of the first leg of the payment that is read. */
    private int firstLead;
    private long firstSequence;
    /** Time of the last event. An older note belongs to an order of this number that the ledger has forgotten. */
    private long lastNs;
    /** Event of the last note; null = there was none. */
    private OrderStep event;
    /** Text that the next notes continue, and its words so far. */
    private long[] text;
    private int textWords;
    private int metadataWords;
    /** True if a declined attempt after one that was made is only an event of the timeline. */
    private boolean skipsLaterDeclines;
    private boolean isFollowed;
    private boolean isHoldFollowed;
    private boolean isPaidByCall;
    /** Id of the {@code hold} of this number; 0 = there is none. */
    private long holdLo;
    private long holdHi;
    /** Least amount of a capture that proves to be the only one of that hold. */
    private long onlyCaptureFrom;
    private long capturedOfOpenHolds;

    OrderReader(final Books books, final LegWalk finder, final Confinement confinement, final Call call, final StoredOrder order,
        final FeeAmounts fees, final Recalls recalls) {
        this.recalls = recalls;
        this.books = books;
        this.finder = finder;
        this.confinement = confinement;
        this.call = call;
        this.order = order;
        this.fees = fees;
        this.parts = new NamedParts(books.accounts, call.step, order);
        this.walk = new OrderWalk(call.ids, this, word -> records.words[at + word]);
    }

    /** Reads all of an order whose number has a {@linkplain RecordHistory#floor floor} in a history. */
    void read(final RecordHistory source, final long floor) {
        walk.begin(floor, 0);
        read(NumberUse.NONE, source);
    }

    /**
     * Reads the order of the call, and the terms of its fees.
     *
     * @param use    {@link NumberUse#NONE} = all of it
     * @param source finds records that have left the memory; null for commands, whose results must follow from the journal alone
     */
    void read(final NumberUse use, final RecordHistory source) {
        read(use, source, false);
        if (order.hidesAuthorization() && order.firstDone(OrderEvent.Kind.CAPTURE) >= 0) {
            read(use, source, true);
        }
    }

    /** Reads the order again, with the last attempt that was made as its present one. A capture by the channel belongs to that. */
    void resumeAuthorization() {
        read(NumberUse.NONE, null, true);
    }

    private void read(final NumberUse use, final RecordHistory source, final boolean withoutLaterDeclines) {
        skipsLaterDeclines = withoutLaterDeclines;
        history = source;
        lastNs = 0;
        event = null;
        text = order.metadata;
        textWords = 0;
        isFollowed = false;
        isHoldFollowed = false;
        isPaidByCall = false;
        holdLo = 0;
        holdHi = 0;
        capturedOfOpenHolds = 0;
        order.clear();
        use.walk(walk, books.hasOlderRecords());
        if (books.rules().has(RuleChange.ALL_FACTS) && call.ids.hasNumber()) {
            order.numberCancellations(call, oldCancellationOfFees());
        }
        order.tally(books.rules().has(RuleChange.CANCELLATION_FAILS_BY_ITSELF));
        if (order.isMade()) {
            complete();
        } else if (isFollowed && order.cancellation() == null) { // by an attempt with an id of its own
            onOtherMoney();
        } else if (books.rules().has(RuleChange.FORGOTTEN_SALE) && order.hasGivenBack()) { // a tombstone has replaced the payment
            onOtherMoney();
        }
    }

    /** Only the last event of older rules can get a number afterwards, because later ones have counted their attempts without it. */
    private OrderStep oldCancellationOfFees() {
        final OrderStep last = books.rules().has(RuleChange.REFUND_HAS_CHANNELS_AMOUNT) ? order.lastOldStep() : null;
        if (last == null || last.kind != OrderEvent.Kind.CANCELLATION || order.rule == FeeRules.NONE) {
            return null;
        }
        for (int fee = fees.calculate(order.rule, 0, 0, 0); fee >= 1; fee--) {
            if (fees.isOnTop(fee)) {
                return last;
            }
        }
        return null;
    }

    /** Counts the only capture of a {@code hold} as the postings of its order, for a read. Returns false if there is no such. */
    boolean adoptCapture() {
        boolean isLeg = (order.onlyCaptureLo | order.onlyCaptureHi) != 0
            && finder.start(order.onlyCaptureLo, order.onlyCaptureHi, call.now, history);
        if (!isLeg) {
            return false;
        }
        order.rule = RecordRows.rule(finder.records().words, finder.at());
        order.capturedByIds = 0;
        for (; isLeg; isLeg = order.rule != FeeRules.NONE && finder.next()) {
            order.legs.add(finder.records(), finder.record(), finder.leg());
        }
        takeTerms();
        return true;
    }

    @Override
    public int visit(final long idLo, final long idHi) {
        if (walk.leg() == 1 && order.isMade() && isBesidePayment() && givesBack()) {
            return RecordRows.UNKNOWN;
        }
        final boolean isFound = finder.start(idLo, idHi, call.now, history, walk.floor());
        records = finder.records();
        at = finder.at();
        if (history != null && isFound && !(records == books.records && recalls.isYoung(finder.record()))) {
            walk.onOld();
        }
        if (walk.leg() == 0) {
            return isFound ? onNote() : RecordRows.UNKNOWN;
        }
        if (walk.leg() == 1) {
            firstLead = isFound ? RecordRows.lead(records.words, at) : RecordRows.UNKNOWN;
            firstSequence = isFound ? RecordKeys.sequence(records, at) : 0;
        }
        if (walk.form() == OrderIds.Form.REFUND) {
            return onRefund(isFound);
        }
        if (!isFound || (walk.leg() > 1 && !isLeg())) {
            return onMissing();
        }
        if (walk.form() == null) {
            return records.isBare(at) ? onMissing() : onPostingOfNote();
        }
        return switch (walk.form()) {
            case HOLD -> onPlainHold();
            case CAPTURE -> onPlainCapture();
            default -> records.isBare(at) ? onUnpaid() : walk.leg() == 1 ? onPayment() : onLeg();
        };
    }

    /** Returns true if a command with an id can have taken money with the visited id, beside the payment that was read. */
    private boolean isBesidePayment() {
        final OrderIds.Form form = walk.form();
        return form == OrderIds.Form.HOLD || (isPaidByCall && (form == OrderIds.Form.ORDER || form == OrderIds.Form.TRANSFER));
    }

    /** Only calls give back what a call has taken. So such money beside an order stops only the calls that take more, or cancel. */
    private boolean givesBack() {
        return switch (call.step.kind) {
            case PAYMENT, AUTHORIZATION, RAISE, CAPTURE, CANCELLATION -> false;
            default -> books.rules().has(RuleChange.ORDERS_STAND_APART);
        };
    }

    private boolean isLeg() {
        final long later = RecordKeys.sequence(records, at) - firstSequence;
        if (firstLead == RecordRows.MADE) {
            return later == 0 && !records.isBare(at);
        }
        return later == walk.leg() - 1
            && (firstLead == RecordRows.CHAINED ? RecordRows.isOfEntry(records.words, at) : records.isDeclined(at));
    }

    private int onPostingOfNote() {
        if (event.isAttemptToPay() && walk.leg() == 1) {
            takeTermsOfAttempt();
            order.ledger = records.ledger(at);
        }
        if (event.kind == OrderEvent.Kind.REFUND || event.shrinksSale()) {
            order.refundPostings++;
        }
        if (event.kind == OrderEvent.Kind.DISPUTE && records.role(at) == Roles.SALE) {
            order.disputedParts.add(event, books.accounts.rows[records.debitRow(at)], records.words[at + RecordTable.AMOUNT]);
        }
        if ((records.isPosting(at) && records.role(at) != Roles.COVER) || records.kind(at) == HOLD) {
            return onLeg();
        }
        if (event.kind == OrderEvent.Kind.CAPTURE || event.shrinksSale()) {
            onUndone(order.legs.find(records.words[at + RecordTable.REFERENCE_LO], records.words[at + RecordTable.REFERENCE_HI]));
        }
        return RecordRows.link(records.words, at);
    }

    /** A capture has returned a fee, or the channel a posting. That counts as never paid. Null = the record has freed a hold. */
    private void onUndone(final Leg leg) {
        if (leg != null) {
            order.undo(leg, records.words[at + RecordTable.AMOUNT]);
        }
    }

    private int onMissing() {
        if (walk.form() == null || firstLead == RecordRows.MADE) { // the ledger has forgotten a part
            onOtherMoney();
        } else if (walk.form() == OrderIds.Form.HOLD && walk.leg() == 1) {
            order.nextHold = walk.attempt();
            if (isHoldFollowed) { // by an attempt with an id of its own
                onOtherMoney();
            }
        }
        return RecordRows.UNKNOWN;
    }

    private int onUnpaid() {
        if (!records.isDeclined(at)) {
            order.hasTombstone |= walk.attempt() <= order.attempt() + 1;
            order.nextPayment = order.hasTombstone ? 0 : order.nextPayment;
            return RecordRows.LAST;
        }
        order.nextPayment = order.nextPayment == 0 || walk.attempt() == OrderFrames.MOST_ATTEMPTS ? 0 : walk.attempt() + 1;
        isFollowed &= walk.attempt() == order.attempt();
        isFollowed |= !noteIfOpen();
        order.openPayments = order.openDeclineCount;
        if (walk.leg() == 1 && !order.isMade()) {
            figures.load(records, finder.record());
            open().available = figures.available;
            order.isVisible = confinement.sees(records, at);
            if (!Operations.isOnRecord(records.kind(at))) {
                order.payers.add(records.words[at + RecordTable.ASKED_DEBIT], order.opening.amount);
                order.notePayer(records.words[at + RecordTable.ASKED_DEBIT]);
                order.payees.add(records.words[at + RecordTable.ASKED_CREDIT], order.opening.amount);
            }
            order.opening.keptRule = RecordRows.keptRule(records.words, at);
            if (order.opening.keptRule >= 0) {
                order.opening.payer = order.payers.accounts[0];
                order.opening.payee = order.payees.accounts[0];
            }
        }
        return firstLead;
    }

    private boolean noteIfOpen() {
        final boolean isOpen = (records.words[at + RecordTable.REASON] & RecordRows.FOLLOWED) == 0;
        if (isOpen) {
            order.openDeclines[order.openDeclineCount++] = finder.record();
        }
        return isOpen;
    }

    /** Older rules can have paid a number twice, and any command can have taken its id. */
    private int onPayment() {
        order.nextPayment = walk.form() == OrderIds.Form.HOLD ? order.nextPayment : 0;
        if (order.isMade() || !(records.isPosting(at) || records.kind(at) == HOLD)) {
            onOtherMoney();
            return RecordRows.LAST;
        }
        open();
        order.isVisible = true;
        isPaidByCall = OrderMarks.step(records, at) != 0;
        takeTermsOfAttempt();
        if (records.kind(at) == Operation.CAPTURE.number()) {
            order.paidHoldLo = records.words[at + RecordTable.REFERENCE_LO];
            order.paidHoldHi = records.words[at + RecordTable.REFERENCE_HI];
        }
        return onLeg();
    }

    private void takeTermsOfAttempt() {
        order.hasOwnRules = OrderMarks.payee(records, at) != 0;
        order.rule = order.hasOwnRules ? FeeRules.NONE : ruleOfLeg();
        order.timeoutS = records.kind(at) == HOLD ? records.timeoutS(at) : 0;
    }

    private int ruleOfLeg() {
        return records.isHoldOfOrder(at) ? (int) records.words[at + RecordTable.HELD_RULE] : RecordRows.rule(records.words, at);
    }

    private OrderStep open() {
        order.opening = order.steps[order.stepCount++]
            .readPosting(records.kind(at) == HOLD ? OrderEvent.Kind.AUTHORIZATION : OrderEvent.Kind.PAYMENT, records, at);
        order.opening.attempt = walk.attempt();
        order.hasEventOfCall |= OrderMarks.step(records, at) != 0;
        order.opening.flags = OrderMarks.step(records, at) == 0 ? 0 : records.flags(at) & OrderFrames.BY_CHANNEL;
        order.opening.amount = Math.max(0, order.opening.amount);
        order.ledger = records.ledger(at);
        order.code = records.code(at);
        order.payers.count = 0;
        order.payees.count = 0;
        lastNs = order.opening.timestamp;
        return order.opening;
    }

    /** The legs of an {@code entry} get their roles when all are known. */
    private int onLeg() {
        final int role = records.role(at) != Roles.NONE ? records.role(at) : order.rule != FeeRules.NONE ? walk.leg() : Roles.NONE;
        if (!Roles.isFee(role) && role != Roles.DISPUTE_FEE) {
            order.isVisible &= confinement.sees(records, at);
            order.isChangeable &= confinement.actsOn(records, at);
        }
        if (role == Roles.SALE) {
            order.notePayer(books.accounts.rows[records.debitRow(at)]);
        }
        if (role == Roles.SALE && OrderMarks.payee(records, at) != 0) {
            order.ownRules[OrderMarks.payee(records, at) - 1] = ruleOfLeg();
        }
        if (records.ledger(at) != order.ledger || order.legs.isFull()) {
            onOtherMoney();
        } else if (records.kind(at) == HOLD) {
            onHold(order.holds.add(records, finder.record(), role));
        } else {
            order.legs.add(records, finder.record(), role);
        }
        return RecordRows.link(records.words, at);
    }

    private void onHold(final Leg hold) {
        hold.slot = slot();
        hold.left = hold.slot < 0 ? 0 : books.holds.remaining(hold.slot);
        order.hasOpenHold |= hold.slot >= 0;
        hold.hasExpired = records.status(at) == HoldStatus.EXPIRED.number();
        order.hasExpired |= hold.hasExpired;
        hold.wasReleased = hold.role == Roles.SALE && records.status(at) == HoldStatus.RELEASED.number();
        order.wasReleased |= hold.wasReleased;
        order.expiryDate = Math.max(order.expiryDate, records.expiryDate(at));
        if (hold.isOfOrder && (hold.slot >= 0 || !records.isLiveHold(at))) {
            hold.raised = (hold.slot >= 0 ? books.holds.total(hold.slot) : records.held(at)) - hold.amount;
        }
        if (!records.isHoldOfOrder(at)) {
            order.needsIds = true;
            order.isEntryWithHolds = walk.form() != OrderIds.Form.HOLD;
            order.hasOtherMoney |= capturedOfHold() != 0;
            order.capturedByIds = walk.leg() == 1 ? capturedOfHold() : order.capturedByIds;
        } else if (hold.role == Roles.SALE && hold.slot >= 0) {
            capturedOfOpenHolds += capturedOfHold();
        }
    }

    /** Only the ledger's own table has live holds. */
    private int slot() {
        return records == books.records && records.isLiveHold(at) ? (int) records.words[at + RecordTable.HOLD_SLOT] : -1;
    }

    /** The record of a hold that has ended says only whether it was captured. */
    private long capturedOfHold() {
        return slot() >= 0 ? books.holds.captured(slot())
            : records.status(at) == HoldStatus.CAPTURED.number() || isPartlyCaptured() ? records.held(at) : 0;
    }

    private boolean isPartlyCaptured() {
        return (records.marks(at) & RecordTable.PARTLY_CAPTURED) != 0;
    }

    private int onPlainHold() {
        if (records.isDeclined(at)) {
            isHoldFollowed = !noteIfOpen();
            return firstLead;
        }
        if (records.kind(at) == HOLD && !records.isBare(at)) {
            holdLo = records.words[at + RecordTable.ID_LO];
            holdHi = records.words[at + RecordTable.ID_HI];
            order.capturedPayer = capturedOfHold() == 0 ? AccountTable.NONE : records.debitRow(at);
            order.capturedPayee = records.creditRow(at);
            onlyCaptureFrom = order.isMade() || slot() >= 0 || isPartlyCaptured() ? -1 : books.hasOlderRecords() ? capturedOfHold() : 0;
            if (!order.isMade()) {
                onPayment();
            } else if (slot() >= 0 || isPartlyCaptured() || (capturedOfHold() != 0 && !order.isPaidByCaptureOf(holdLo, holdHi))) {
                onOtherMoney();
            }
        }
        return RecordRows.LAST;
    }

    private int onPlainCapture() {
        if (!records.isBare(at) && records.kind(at) == Operation.CAPTURE.number()
            && records.words[at + RecordTable.REFERENCE_LO] == holdLo && records.words[at + RecordTable.REFERENCE_HI] == holdHi) {
            order.capturedPayer = records.debitRow(at);
            order.capturedPayee = records.creditRow(at);
            if (order.legs.count() == 0 && !order.hasOpenHold) {
                order.capturedByIds = records.words[at + RecordTable.AMOUNT];
            }
            if (isOnlyCapture()) {
                order.onlyCaptureLo = records.words[at + RecordTable.ID_LO];
                order.onlyCaptureHi = records.words[at + RecordTable.ID_HI];
            }
            onOtherMoney();
        }
        return Math.min(firstLead, RecordRows.LAST);
    }

    /** Older rules left no mark of a capture before the final one. There was one if that took all, and less than was held. */
    private boolean isOnlyCapture() {
        final boolean hasFreedRest = (records.marks(at) & RecordTable.TOOK_ALL) == 0;
        return onlyCaptureFrom >= 0 && (records.flags(at) & TransferFlags.NOT_FINAL) == 0
            && (hasFreedRest || records.words[at + RecordTable.AMOUNT] >= onlyCaptureFrom);
    }

    private int onRefund(final boolean isFound) {
        order.nextRefund = walk.attempt();
        for (int i = 0; isFound && !records.isBare(at) && walk.leg() == 1 && i < order.legs.count(); i++) {
            if (order.legs.get(i).idLo == records.words[at + RecordTable.REFERENCE_LO]
                && order.legs.get(i).idHi == records.words[at + RecordTable.REFERENCE_HI]) {
                final OrderStep refund = order.plainRefund.readPosting(OrderEvent.Kind.REFUND, records, at);
                refund.asked = (records.marks(at) & RecordTable.TOOK_ALL) != 0 ? CommandFrame.ALL : refund.amount;
                refund.flags = call.step.flags;
                order.hasPlainRefund = true;
            }
        }
        return Math.min(firstLead, RecordRows.LAST);
    }

    private int onNote() {
        if (records.kind(at) != RecordTable.NOTE || records.words[at + RecordTable.TIMESTAMP] < lastNs) {
            order.needsIds |= (records.marks(at) & RecordTable.TOMBSTONE) == 0; // a command has taken the id
            return RecordRows.UNKNOWN;
        }
        order.notes++;
        lastNs = records.words[at + RecordTable.TIMESTAMP];
        switch (records.code(at)) {
            case OrderNotes.TEXT -> textWords = appendText(text, textWords);
            case OrderNotes.METADATA -> onMetadata();
            case OrderNotes.TERMS -> onTerms();
            case OrderNotes.REPEAT -> onRepeat();
            case OrderNotes.CHANNEL_NUMBER -> onChannelNumber();
            default -> onEvent();
        }
        return RecordRows.link(records.words, at);
    }

    private int appendText(final long[] target, final int words) {
        System.arraycopy(records.words, at + OrderNotes.TEXT_AT, target, words, OrderNotes.TEXT_WORDS);
        return words + OrderNotes.TEXT_WORDS;
    }

    private void onMetadata() {
        if (!event.isAttemptToPay() || beginsAttempt()) {
            metadataWords = appendText(event.isAttemptToPay() ? order.metadata : event.metadata, metadataWords);
        }
    }

    private boolean beginsAttempt() {
        return event.isAttemptToPay() && (event.isDone() || !skipsLaterDeclines);
    }

    private void onEvent() {
        event = order.steps[order.stepCount++];
        event.read(records, at);
        event.note = order.notes;
        order.hasEventOfCall |= event.kind != OrderEvent.Kind.CANCELLATION || (event.idLo | event.idHi) != 0;
        event.opening = order.opening == null ? event : order.opening; // a ledger without a history can have forgotten it
        text = event.number;
        textWords = 0;
        metadataWords = 0;
        order.hasReversal |= event.kind == OrderEvent.Kind.REVERSAL && (event.flags & OrderFrames.AUTHORIZE) != 0;
        if (beginsAttempt()) {
            beginAttempt();
        }
    }

    /** The attempt before has ended without a capture, and stays only in the timeline. */
    private void beginAttempt() {
        if (order.isMade()) {
            order.opening.amount = order.holds.amount(Roles.SALE);
            order.noteExpiry(true);
            compareOldAuthorization();
            order.noteReplaced(parts.termsOfHolds());
        }
        order.clearAttempt();
        order.opening = event;
        order.isRetried = true;
        isFollowed = false;
    }

    private void compareOldAuthorization() {
        order.hasOldAuthorization |= call.step.kind == OrderEvent.Kind.AUTHORIZATION && order.opening.isOld && order.holds.count() > 0
            && call.step.amount == order.opening.amount && call.payers.indexOf(books.accounts.rows[order.holds.get(0).debit]) >= 0
            && Arrays.equals(call.step.metadata, order.metadata);
    }

    private void onRepeat() {
        for (int i = 0; i < order.stepCount; i++) {
            if (order.steps[i].timestamp == records.words[at + OrderNotes.REPEATED_NS]) {
                order.steps[i].repeatedAs = records.ledger(at);
            }
        }
    }

    private void onChannelNumber() {
        for (int i = 0; i < order.stepCount; i++) {
            final OrderStep step = order.steps[i];
            if (step.note == records.ledger(at) && step.isDone()) {
                step.channel = records.words[at + OrderNotes.CHANNEL];
                System.arraycopy(records.words, at + OrderNotes.SHORT_TEXT_AT, step.channelNumber, 0, OrderNotes.SHORT_TEXT_WORDS);
            }
        }
    }

    private void onTerms() {
        event.readTerms(records.words, at);
        order.raisedDueNs = event.dueNs == 0 ? order.raisedDueNs : event.dueNs;
        if (event.isAttemptToPay()) {
            order.notePayer(event.payer);
        }
        if (beginsAttempt()) {
            order.ledger = event.ledger;
            order.code = event.code;
            order.payers.add(event.payer, event.amount);
            order.payees.add(event.payee, event.amount);
            order.isVisible &= confinement.seesBoth(event.payer, event.payee);
        }
    }

    private void onOtherMoney() {
        order.needsIds = true;
        order.hasOtherMoney = true;
    }

    private void complete() {
        giveRoles(order.legs);
        giveRoles(order.holds);
        final Legs ordered = order.opening.kind == OrderEvent.Kind.PAYMENT ? order.legs : order.holds;
        if (ordered.count() == 0) { // the ledger has forgotten the postings of a later attempt
            order.opening.result = ResultCode.ORDER_NEEDS_IDS;
            return;
        }
        order.opening.amount = ordered.amount(Roles.SALE) + (order.opening.kind == OrderEvent.Kind.PAYMENT ? order.undone : 0);
        order.code = ordered.first(Roles.SALE).code;
        compareOldAuthorization();
        for (int i = 0; i < ordered.count(); i++) {
            final Leg leg = ordered.get(i);
            if (leg.role == Roles.SALE) {
                order.payers.add(books.accounts.rows[leg.debit], leg.amount + leg.undone);
                order.payees.add(books.accounts.rows[leg.credit], leg.amount + leg.undone);
            }
        }
        if (order.rule != FeeRules.NONE && books.rules().has(RuleChange.FEES_HEED_COMMANDS)) {
            WithheldFees.find(order, fees);
        }
        takeTerms();
        if (order.opening.amount < 0 || capturedOfOpenHolds - order.undone > order.captured()) { // or the ledger has forgotten a capture
            onOtherMoney();
        }
    }

    private void takeTerms() {
        if (order.rule != FeeRules.NONE) {
            fees.calculate(order.rule, 0, 0, 0);
        }
        order.legs.takeTerms(fees);
        order.holds.takeTerms(fees);
        for (int payee = 1; order.hasOwnRules && payee <= order.payees.count; payee++) {
            if (order.ruleOf(payee) != FeeRules.NONE) {
                fees.calculate(order.ruleOf(payee), 0, 0, 0);
                order.legs.takeTerms(fees, payee);
            }
        }
    }

    /** A leg of an {@code entry} is passed on if another leg credits its payer. At least one is the sale. */
    private static void giveRoles(final Legs legs) {
        for (int i = 0; i < legs.count(); i++) {
            final Leg leg = legs.get(i);
            for (int other = 0; leg.role == Roles.NONE && other < legs.count(); other++) {
                final boolean isOfEntry = legs.get(other).role != Roles.DISPUTE_FEE;
                leg.role = isOfEntry && legs.get(other).credit == leg.debit ? Roles.PASSED_ON : Roles.NONE;
            }
            leg.role = leg.role == Roles.NONE ? Roles.SALE : leg.role;
        }
        if (legs.count() > 0 && legs.first(Roles.SALE) == null) {
            legs.get(0).role = Roles.SALE;
        }
    }
}
