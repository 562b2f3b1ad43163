package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ids.OrderIds;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.ledger.books.OrderMarks;
import io.suanpan.engine.ledger.books.OrderNotes;
import io.suanpan.engine.ledger.books.RecordKeys;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.rules.Evaluation;
import io.suanpan.engine.ledger.rules.FeeAmounts;
import io.suanpan.engine.ledger.rules.Idempotency;
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.ledger.rules.Releases;
import io.suanpan.engine.ledger.rules.VelocityRules;
import io.suanpan.engine.wire.OrderFrames;
import java.util.Arrays;

/**
 * Writes what the rules have decided: changes of old records first, because a new record can overwrite one; then notes and postings.
 * The postings take the nanoseconds up to the time of their call, and its notes have the first of them.
 */
final class OrderWriter {
    private final Books books;
    private final RecordTable records;
    private final Idempotency idempotency;
    private final Releases releases;
    private final VelocityRules velocities;
    private final Call call;
    private final StoredOrder order;
    private final PostingPlan plan;

    /** True if, after the step that is written, more than its amount has gone back of a part. */
    private boolean hasExcess;

    OrderWriter(
        final Books books, final Idempotency idempotency, final Releases releases, final VelocityRules velocities, final Call call,
        final StoredOrder order, final PostingPlan plan) {
        this.books = books;
        this.records = books.records;
        this.idempotency = idempotency;
        this.releases = releases;
        this.velocities = velocities;
        this.call = call;
        this.order = order;
        this.plan = plan;
    }

    /** Gives the planned postings their ids. Returns false if a command has taken one. The tombstone of a single leg does not count. */
    boolean giveIds(final long idLo, final long idHi) {
        boolean areFree = true;
        for (int leg = 1; leg <= plan.count(); leg++) {
            final Move move = plan.get(leg - 1);
            move.idLo = LegIds.legLo(idHi, idLo, leg);
            move.idHi = LegIds.legHi(idHi, idLo, leg);
            move.idHash = Mixing.mix(move.idLo, move.idHi);
            move.hasNewId = !books.ids.mayHave(move.idHash);
            areFree &= move.hasNewId || isFree(move.idLo, move.idHi);
        }
        return areFree;
    }

    /** The same for the notes that the call would write. */
    boolean areNotesFree() {
        final OrderStep step = call.step;
        final boolean mayHaveTerms = step.isAttemptToPay() || step.hasTerms() || step.kind == OrderEvent.Kind.RAISE;
        final int ofEvent = (order.isFirstAttempt(step) ? 0 : 1 + OrderStep.NUMBER_WORDS / OrderNotes.TEXT_WORDS + (mayHaveTerms ? 1 : 0))
            + (step.channel == 0 ? 0 : 1);
        boolean areFree = true;
        for (int note = order.notes + ofEvent + (step.metadata[0] == 0 ? 0 : OrderStep.METADATA_WORDS / OrderNotes.TEXT_WORDS); note
            > order.notes; note--) {
            areFree &= isFree(call.ids.noteLo(note), call.ids.noteHi(note));
        }
        return areFree;
    }

    private boolean isFree(final long idLo, final long idHi) {
        final int record = idempotency.known(idLo, idHi, call.now);
        return record == IdIndex.NONE || (records.marks(records.at(record)) & RecordTable.TOMBSTONE) != 0;
    }

    /** Writes a payment or an authorization. */
    void pay() {
        follow(order.openPayments);
        plan.countDebits();
        postings();
        metadata();
    }

    /** Writes the metadata of a payment, after its postings. */
    void metadata() {
        text(call.step.metadata, OrderNotes.TEXT, call.now);
    }

    /** Records the decline of an attempt. That uses up its id, as for a {@code pay}. */
    void decline(final Evaluation figures) {
        final OrderStep step = call.step;
        follow(order.openPayments);
        final int kind = (step.kind == OrderEvent.Kind.PAYMENT ? Operation.TRANSFER : Operation.HOLD).number();
        final int marks = RecordTable.DECLINED | (step.kind == OrderEvent.Kind.PAYMENT ? 0 : RecordTable.OF_ORDER);
        final int at = begin(step.idLo, step.idHi, RecordTable.kindWord(books.bookDate(), kind, 0, marks, 0), call.now);
        records.words[at + RecordTable.AMOUNT] = step.amount;
        records.words[at + RecordTable.ASKED_DEBIT] = call.payers.accounts[0];
        records.words[at + RecordTable.ASKED_CREDIT] = call.payees.accounts[0];
        records.words[at + RecordTable.TERMS] = RecordTable.terms(order.ledger, call.code(), TransferFlags.HAS_REFERENCE);
        records.words[at + RecordTable.REASON] = step.result.number() | (keepsTerms() ? RecordRows.keptTerms(order.rule) : 0);
        OrderMarks.put(records, at, step.kind, call.scope);
        figures.store(records, records.rowAt(at));
        enter(at);
    }

    /** Returns true if the record of a decline can tell all that a later fact of the channel needs. */
    private boolean keepsTerms() {
        return call.step.result == ResultCode.CREDIT_ACCOUNT_FROZEN && call.payers.count == 1 && call.payees.count == 1
            && !call.hasOwnRules && books.rules().has(RuleChange.DECLINE_KEEPS_TERMS);
    }

    /** Writes a later event, with its postings if it was done. */
    void step() {
        final OrderStep step = call.step;
        final long firstNs = call.now - Math.max(0, plan.count() - 1);
        final boolean notesKeys = step.kind == OrderEvent.Kind.CAPTURE && tiesFeesToOrder()
            && books.rules().has(RuleChange.CAPTURE_CAN_BE_UNDONE);
        final boolean areEarlierUnmarked = notesKeys && !records.sharesFees(records.at(order.legs.get(0).record));
        changePostings();
        plan.countDebits();
        if (step.kind == OrderEvent.Kind.CANCELLATION) {
            closeNumber(firstNs);
        }
        final int at = beginNote(firstNs);
        step.write(records.words, at, plan.count(Move.Kind.TRANSFER) > 0);
        records.words[at + RecordTable.KIND] |= bitOfRepeats()
            | (books.rules().has(RuleChange.CANCELLATION_FAILS_BY_ITSELF) ? RecordTable.OWN_ATTEMPTS_BIT : 0);
        enter(at);
        text(step.number, OrderNotes.TEXT, firstNs);
        if (step.hasTerms()) {
            final int terms = beginNote(firstNs);
            step.writeTerms(records.words, terms);
            enter(terms);
        }
        text(step.metadata, OrderNotes.METADATA, firstNs);
        for (int i = 0; areEarlierUnmarked && i < order.stepCount; i++) {
            if (order.steps[i].kind == OrderEvent.Kind.CAPTURE && order.steps[i].isDone()) {
                noteKey(order.steps[i], firstNs);
            }
        }
        if (notesKeys) {
            noteKey(step, firstNs);
        }
        if (isFirstRefundOfNumber()) {
            guardParts(firstNs);
        }
        postings();
    }

    /** Notes that a repeat of an event has used up a higher attempt. */
    void repeat(final OrderStep event, final int attempt) {
        final int at = beginNote(call.now);
        records.words[at + OrderNotes.REPEATED_NS] = event.timestamp;
        records.words[at + RecordTable.TERMS] = RecordTable.terms(attempt, OrderNotes.REPEAT, 0);
        enter(at);
    }

    /** Lets the id of a capture lead to its order. */
    private void noteKey(final OrderStep capture, final long timestamp) {
        final long lo = OrderIds.keyNoteLo(capture.idHi, capture.idLo);
        final long hi = OrderIds.keyNoteHi(capture.idHi, capture.idLo);
        if (!isFree(lo, hi)) {
            return;
        }
        final OrderStep made = order.firstMade();
        final int at = beginNote(lo, hi, timestamp);
        records.words[at + OrderNotes.KEY_LO] = call.ids.lo(OrderIds.Form.ORDER, 1);
        records.words[at + OrderNotes.KEY_HI] = call.ids.hi(OrderIds.Form.ORDER, 1);
        records.words[at + OrderNotes.MADE_LO] = made.idLo;
        records.words[at + OrderNotes.MADE_HI] = made.idHi;
        records.words[at + RecordTable.TERMS] = RecordTable.terms(0, OrderNotes.KEY, 0);
        enter(at);
    }

    /** Stops a {@code refund} with this number of each posting that it takes from. For the order's first one, its own id does that. */
    private void guardParts(final long timestamp) {
        final long ofNumber = call.ids.lo(OrderIds.Form.REFUND, order.nextRefund);
        for (int i = 0; i < plan.count(); i++) {
            final Move move = plan.get(i);
            final long lo = OrderIds.refundLo(move.referenceHi, move.referenceLo, ofNumber);
            final long hi = OrderIds.refundHi(move.referenceHi, move.referenceLo, ofNumber);
            if (move.role == Roles.SALE && !move.leg.equals(order.legs.get(0)) && isFree(lo, hi)) {
                final int at = beginNote(lo, hi, timestamp);
                records.words[at + RecordTable.TERMS] = RecordTable.terms(0, OrderNotes.GUARD, 0);
                enter(at);
            }
        }
    }

    private void changePostings() {
        for (int i = 0; i < plan.count(); i++) {
            final Move move = plan.get(i);
            if (move.kind == Move.Kind.REFUND || move.kind == Move.Kind.REVERSAL || move.kind == Move.Kind.RESTITUTION) {
                books.recordBooks.refund(move.leg.record, move.kind == Move.Kind.RESTITUTION ? -move.amount : move.amount);
            }
        }
        final long taken = takenByCall();
        final boolean endsAll = taken < 0 && order.disputed + order.chargedBack + taken == 0;
        if (taken > 0 || endsAll) {
            markSale(RecordTable.DISPUTED_BIT, taken > 0);
        }
        if (tiesFeesToOrder()) {
            markSale(RecordTable.ORDER_FEES_BIT, true);
        }
        final boolean guards = isFirstRefundOfNumber();
        hasExcess = false;
        for (int i = 0; i < order.legs.count() && books.rules().has(RuleChange.REFUND_HEEDS_EXCESS); i++) {
            final Leg leg = order.legs.get(i);
            hasExcess |= leg.role == Roles.SALE && records.words[records.at(leg.record) + RecordTable.REFUNDED] > leg.amount + leg.undone;
        }
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            mark(leg, RecordTable.EXCESS_BIT, hasExcess);
            if (guards && i > 0 && !plan.changes(leg)) {
                mark(leg, RecordTable.UNGUARDED_BIT, true);
            }
        }
    }

    private boolean isFirstRefundOfNumber() {
        return call.step.isDone() && call.ids.hasRefund() && !order.hasRefunded(call.step.number)
            && books.rules().has(RuleChange.REFUND_GUARDS_ITS_PARTS);
    }

    private void mark(final Leg leg, final long bit, final boolean isSet) {
        if (leg.role == Roles.SALE && records.isPostingWith(records.at(leg.record), bit) != isSet) {
            books.recordBooks.mark(leg.record, bit, isSet);
        }
    }

    private long bitOfRepeats() {
        return books.rules().has(RuleChange.OLD_STEP_HAS_NO_COPY) ? RecordTable.NOTES_REPEATS_BIT : 0;
    }

    /** Bits that a posting of the sale has from the start, because earlier events have given them to the others. */
    private long bitsOfCapture() {
        final boolean isUnguarded = !call.ids.isScoped() && order.firstDone(OrderEvent.Kind.REFUND) >= 0
            && books.rules().has(RuleChange.REFUND_GUARDS_ITS_PARTS);
        return (tiesFeesToOrder() ? RecordTable.ORDER_FEES_BIT : 0) | (hasExcess ? RecordTable.EXCESS_BIT : 0)
            | (isUnguarded ? RecordTable.UNGUARDED_BIT : 0);
    }

    private void markSale(final long bit, final boolean isSet) {
        for (int i = 0; i < order.legs.count(); i++) {
            if (order.legs.get(i).role == Roles.SALE) {
                books.recordBooks.mark(order.legs.get(i).record, bit, isSet);
            }
        }
    }

    /** Returns true if, after this call, a command with an id would return wrong fees by the legs of one posting. */
    private boolean tiesFeesToOrder() {
        if (!call.step.isDone() || order.legs.count() == 0 || !books.rules().has(RuleChange.REFUND_HEEDS_ORDER)) {
            return false;
        }
        return switch (call.step.kind) {
            case CAPTURE -> order.rule != FeeRules.NONE && !FeeAmounts.hasOnlyRates(books.feeRules, order.rule);
            case REFUND -> call.has(OrderFrames.KEEP_FEES) && records.role(records.at(order.legs.get(0).record)) == Roles.NONE;
            default -> false;
        };
    }

    /** Amount by which the call changes what disputes have taken. */
    private long takenByCall() {
        final OrderStep step = call.step;
        if (!step.isOutcome()) {
            return step.isDone() && step.kind == OrderEvent.Kind.DISPUTE ? step.amount : 0;
        }
        final OrderStep before = order.find(OrderEvent.Kind.DISPUTE, step.number).end;
        return (before == null ? 0 : before.won()) - step.won();
    }

    /** Stops the commands with ids too: no decline can be followed, and the next payment and the next hold are reversed. */
    private void closeNumber(final long timestamp) {
        follow(order.openDeclineCount);
        if (order.nextPayment != 0) {
            entomb(OrderIds.Form.ORDER, order.nextPayment, timestamp);
        }
        if (order.nextHold != 0) {
            entomb(OrderIds.Form.HOLD, order.nextHold, timestamp);
        }
    }

    private void follow(final int declines) {
        for (int i = 0; i < declines; i++) {
            books.recordBooks.markFollowed(order.openDeclines[i]);
        }
    }

    private void entomb(final OrderIds.Form form, final int attempt, final long timestamp) {
        final int at = begin(call.ids.lo(form, attempt), call.ids.hi(form, attempt),
            RecordTable.kindWord(books.bookDate(), Operation.REVERSE.number(), 0, RecordTable.TOMBSTONE, 0), timestamp);
        records.words[at + RecordTable.REFERENCE_LO] = call.ids.noteLo(order.notes + 1);
        records.words[at + RecordTable.REFERENCE_HI] = call.ids.noteHi(order.notes + 1);
        enter(at);
    }

    private void text(final long[] words, final int code, final long timestamp) {
        for (int first = 0; first < words.length && words[first] != 0; first += OrderNotes.TEXT_WORDS) {
            final int at = beginNote(timestamp);
            System.arraycopy(words, first, records.words, at + OrderNotes.TEXT_AT, OrderNotes.TEXT_WORDS);
            records.words[at + RecordTable.TERMS] = RecordTable.terms(0, code, 0);
            enter(at);
        }
    }

    /** Money goes back with the last leg first, so that each account has again what it has passed on. */
    private void postings() {
        final int count = plan.count();
        final boolean isBack = call.step.kind == OrderEvent.Kind.REFUND || call.step.kind == OrderEvent.Kind.CANCELLATION
            || call.step.shrinksSale();
        if (count > 0) {
            books.feed.startCall(call.number, call.step.idLo, call.step.idHi);
        }
        for (int i = 1; i <= count; i++) {
            final int leg = isBack ? count + 1 - i : i;
            move(plan.get(leg - 1));
            record(plan.get(leg - 1), leg, call.now - count + i);
        }
    }

    private void move(final Move move) {
        switch (move.kind) {
            case HOLD -> post(move, move.amount, 0);
            case INCREMENT -> {
                post(move, move.amount, 0);
                books.holdBooks.raise(move.leg.slot, move.amount);
                if (call.timeoutS != 0) {
                    books.holdBooks.restart(move.leg.slot, call.timeoutS, call.now);
                }
            }
            case CAPTURE, LAST_CAPTURE -> capture(move, move.leg);
            case RELEASE -> release(move, move.leg);
            default -> transfer(move);
        }
    }

    /** A reversal lowers what was authorized. Only it can leave the hold open. */
    private void release(final Move move, final Leg hold) {
        if (call.step.kind != OrderEvent.Kind.REVERSAL) {
            releases.end(hold.slot, HoldStatus.RELEASED);
            return;
        }
        final boolean isUnused = !move.leavesHoldOpen() && books.holds.captured(hold.slot) == 0;
        post(move, -move.amount, 0);
        velocities.giveBack(move.debit, hold.slot, hold.bookDate, move.amount, isUnused ? 1 : 0);
        books.holdBooks.raise(hold.slot, -move.amount);
        if (!move.leavesHoldOpen()) {
            books.holdBooks.end(hold.slot, HoldStatus.RELEASED, books.rules());
        }
    }

    /** A capture transfers a fee on top only if no hold reserves it, so the limits have not counted that. */
    private void transfer(final Move move) {
        if (call.step.kind == OrderEvent.Kind.CAPTURE && call.step.isTakenByChannel() && move.kind == Move.Kind.TRANSFER
            && move.debit == order.holds.get(0).debit) {
            velocities.count(move.debit, move.amount, 0);
        }
        books.transfer(move.debit, move.credit, move.amount);
    }

    private void capture(final Move move, final Leg hold) {
        final long excess = Math.max(0, move.amount - hold.left);
        if (excess > 0) {
            velocities.count(move.debit, excess, 0);
        }
        if (move.kind == Move.Kind.CAPTURE) {
            post(move, excess - move.amount, move.amount);
            books.holdBooks.capture(hold.slot, move.amount, excess);
            return;
        }
        post(move, -hold.left, move.amount);
        if (hold.slot >= 0) {
            velocities.giveBack(move.debit, hold.slot, hold.bookDate, hold.left + excess - move.amount, 0);
            books.holdBooks.end(hold.slot, HoldStatus.CAPTURED, books.rules());
        }
    }

    private void post(final Move move, final long pending, final long posted) {
        books.post(move.debit, pending, posted, 0, 0);
        books.post(move.credit, 0, 0, pending, posted);
    }

    private void record(final Move move, final int leg, final long timestamp) {
        final boolean isHold = move.kind == Move.Kind.HOLD;
        final int slot = isHold ? books.holdBooks.take() : -1;
        if (!move.hasNewId) {
            claim(move.idLo, move.idHi);
        }
        final int at = beginClaimed(move.idLo, move.idHi,
            RecordTable.kindWord(books.bookDate(), move.kind.operation, move.kind.status, isHold ? RecordTable.OF_ORDER : 0, move.role),
            timestamp);
        final long[] words = records.words;
        words[at + RecordTable.ACCOUNTS] = RecordTable.pair(AccountTable.ordinal(move.debit), AccountTable.ordinal(move.credit));
        words[at + RecordTable.AMOUNT] = move.amount;
        words[at + RecordTable.REFERENCE_LO] = isHold ? order.ruleOf(move.payee) : move.referenceLo;
        words[at + RecordTable.REFERENCE_HI] = move.referenceHi;
        words[at + RecordTable.USER_DATA_32_TIMEOUT] = RecordTable.pair(move.payee,
            isHold || move.kind == Move.Kind.INCREMENT ? call.timeoutS : records.isPosting(at) ? ruleOf(move, leg) : FeeRules.NONE);
        words[at + RecordTable.TERMS] = RecordTable.terms(order.ledger, move.code, TransferFlags.HAS_REFERENCE
            | (leg < plan.count() ? TransferFlags.MORE_LEGS : 0) | (move.leavesHoldOpen() ? TransferFlags.NOT_FINAL : 0)
            | (call.step.isTakenByChannel() && move.kind != Move.Kind.REFUND ? OrderFrames.BY_CHANNEL : 0));
        if ((order.disputed | order.chargedBack) != 0 && move.role == Roles.SALE && records.isPosting(at)
            && books.rules().has(RuleChange.REFUND_HEEDS_ORDER)) {
            words[at + RecordTable.KIND] |= RecordTable.DISPUTED_BIT;
        }
        if (move.role == Roles.SALE && call.step.kind == OrderEvent.Kind.CAPTURE) {
            words[at + RecordTable.KIND] |= bitsOfCapture();
        }
        if (isHold) {
            words[at + RecordTable.KIND] |= bitOfRepeats();
        }
        final boolean isFeeOfOutcome = move.role == Roles.DISPUTE_FEE && call.step.isOutcome();
        OrderMarks.put(records, at, isFeeOfOutcome ? OrderEvent.Kind.DISPUTE_FEE : call.step.kind, call.scope);
        RecordKeys.sign(records, at, call.sequence, call.author);
        books.recordFilled(records.rowAt(at), move.idHash, move.debit, move.credit);
        if (isHold) {
            books.holdBooks.place(slot, records.rowAt(at), call.now);
            velocities.onHold(move.debit, call.sequence);
        }
    }

    /** The first posting of a call has the order's rule, and each part of a sale its payee's own. */
    private int ruleOf(final Move move, final int leg) {
        final boolean hasRule = order.hasOwnRules ? move.role == Roles.SALE : leg == 1;
        return hasRule ? order.ruleOf(move.payee) : FeeRules.NONE;
    }

    /** Begins the next note of the order. Returns the index of its first word. */
    int beginNote(final long timestamp) {
        order.notes++;
        return beginNote(call.ids.noteLo(order.notes), call.ids.noteHi(order.notes), timestamp);
    }

    int beginNote(final long idLo, final long idHi, final long timestamp) {
        return begin(idLo, idHi, RecordTable.kindWord(books.bookDate(), RecordTable.NOTE, 0, RecordTable.TOMBSTONE, 0), timestamp);
    }

    /** Begins a record whose other words are 0. Returns the index of its first word. */
    private int begin(final long idLo, final long idHi, final long kind, final long timestamp) {
        claim(idLo, idHi);
        return beginClaimed(idLo, idHi, kind, timestamp);
    }

    private void claim(final long idLo, final long idHi) {
        final int former = idempotency.claim(Mixing.mix(idLo, idHi), idLo, idHi, call.now);
        if (former != IdIndex.NONE) {
            books.recordBooks.releaseId(former);
        }
    }

    private int beginClaimed(final long idLo, final long idHi, final long kind, final long timestamp) {
        final int at = records.at(books.recordBooks.newRecord());
        Arrays.fill(records.words, at, at + RecordTable.ROW, 0);
        records.words[at + RecordTable.ID_LO] = idLo;
        records.words[at + RecordTable.ID_HI] = idHi;
        records.words[at + RecordTable.KIND] = kind;
        records.words[at + RecordTable.TIMESTAMP] = timestamp;
        return at;
    }

    void enter(final int at) {
        RecordKeys.sign(records, at, call.sequence, call.author);
        books.recordFilled(records.rowAt(at), records.hash(at));
    }
}
