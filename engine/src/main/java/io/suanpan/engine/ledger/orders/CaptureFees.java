package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.ids.OrderIds;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.OrderNotes;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.recall.NumberUse;
import io.suanpan.engine.ledger.rules.Idempotency;
import io.suanpan.engine.ledger.rules.Leg;
import io.suanpan.engine.ledger.rules.Legs;
import io.suanpan.engine.ledger.rules.SharedFees;

/**
 * Finds the order of a capture, and lets the rules of {@code refund_order} decide which fees go back with it. A key note leads to the
 * order. A capture of older rules has none, but its hold has the order's key if that is the first hold of attempt 1.
 */
final class CaptureFees implements SharedFees {
    private final Books books;
    private final Idempotency idempotency;
    private final Call call;
    private final StoredOrder order;
    private final PostingPlan plan;
    private final OrderReader reader;
    private final StepRules steps;

    private boolean hasYoungNote;

    CaptureFees(final Books books, final Idempotency idempotency, final Call call, final StoredOrder order, final PostingPlan plan,
        final OrderReader reader, final StepRules steps) {
        this.books = books;
        this.idempotency = idempotency;
        this.call = call;
        this.order = order;
        this.plan = plan;
        this.reader = reader;
        this.steps = steps;
    }

    @Override
    public Legs read(final int capture, final long now) {
        final long[] words = books.records.words;
        final long lo = words[capture + RecordTable.ID_LO];
        final long hi = words[capture + RecordTable.ID_HI];
        final int note = idempotency.known(OrderIds.keyNoteLo(hi, lo), OrderIds.keyNoteHi(hi, lo), now);
        final int at = books.records.at(note);
        if (note != IdIndex.NONE && OrderNotes.isKey(words[at + RecordTable.KIND], words[at + RecordTable.TERMS])) {
            hasYoungNote = !RecordTable.isAgain(words, at);
            call.ids.ofKey(words[at + OrderNotes.KEY_LO], words[at + OrderNotes.KEY_HI], words[at + OrderNotes.MADE_LO],
                words[at + OrderNotes.MADE_HI]);
        } else {
            final long holdLo = words[capture + RecordTable.REFERENCE_LO];
            final long holdHi = words[capture + RecordTable.REFERENCE_HI];
            hasYoungNote = false;
            call.ids.ofKey(holdLo, holdHi, holdLo, holdHi);
        }
        call.now = now;
        call.step.begin(OrderEvent.Kind.REFUND);
        reader.read(NumberUse.NONE, null);
        return order.isMade() && !order.hasOtherMoney && isFirstOfCapture(lo, hi) ? order.legs : null;
    }

    /** A standalone node finds the note only after its history has written it. */
    @Override
    public boolean awaitsHistory() {
        return hasYoungNote && books.retention.remembersAll();
    }

    /** The reversal that leaves nothing of the sale returns all fees, as a cancellation does. */
    @Override
    public void setDues(final boolean isReversal) {
        for (int i = 0; i < order.legs.count(); i++) {
            call.step.amount += order.legs.get(i).due;
        }
        if (!isReversal || call.step.amount < order.legs.left(Roles.SALE)) {
            plan.clear();
            steps.setFeeDues();
            return;
        }
        for (int i = 0; i < order.legs.count(); i++) {
            final Leg leg = order.legs.get(i);
            if (Roles.isFee(leg.role)) {
                leg.due = leg.left;
            }
        }
    }

    private boolean isFirstOfCapture(final long lo, final long hi) {
        for (int i = 0; i < order.stepCount; i++) {
            if (order.steps[i].idLo == lo && order.steps[i].idHi == hi) {
                return true;
            }
        }
        return false;
    }
}
