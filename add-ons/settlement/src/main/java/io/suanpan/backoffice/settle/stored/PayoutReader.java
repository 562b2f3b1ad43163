package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Reads the state of payouts from their notes and their money. */
public record PayoutReader(Records books) {
    /** {@code user_data_32} of a release that does not blame a bank account: the payout was withdrawn, or its whole file rejected. */
    static final int OF_FILE = 1;

    /** Reads the notes and the money of payouts that have only their holds. */
    public List<Payout> complete(final List<Payout> payouts) {
        readNotes(payouts);
        final List<Payout> ended = payouts.stream().filter(payout -> payout.money != Payout.Money.HELD).toList();
        final List<Transfer> undoings = books
            .records(ended.stream()
                .map(payout -> payout.id(payout.isCaptured() ? SettlementStep.RETURN : SettlementStep.LATE, 0)).toList());
        for (int i = 0; i < ended.size(); i++) {
            readMoney(ended.get(i), undoings.get(i).result() != Reason.NOT_FOUND);
        }
        return payouts;
    }

    void readNotes(final List<Payout> payouts) {
        for (List<Payout> left = payouts; !left.isEmpty();) {
            left = readNextNotes(left);
        }
    }

    /** Records of all attempts of a step that have succeeded. */
    List<Transfer> done(final Payout payout, final SettlementStep step) {
        final List<Transfer> records = new ArrayList<>();
        for (Transfer record = next(payout, step, records).record(); record != null; record = next(payout, step, records).record()) {
            records.add(record);
        }
        return records;
    }

    Records.Attempt next(final Payout payout, final SettlementStep step, final List<Transfer> earlier) {
        return books.attempt(step, payout.number.bookDate(), payout.number.account(),
            earlier.isEmpty() ? 0 : SettlementStep.attempt(earlier.get(earlier.size() - 1).id()) + 1);
    }

    /** Returns the payouts that can have more notes. */
    private List<Payout> readNextNotes(final List<Payout> payouts) {
        final Iterator<Transfer> notes = books
            .records(payouts.stream().map(payout -> payout.id(SettlementStep.NOTE, payout.nextNote)).toList())
            .iterator();
        final List<Payout> more = new ArrayList<>();
        for (final Payout payout : payouts) {
            final Transfer note = notes.next();
            if (note.result() == Reason.OK) {
                payout.onNote(note);
            }
            if (note.result() != Reason.NOT_FOUND && ++payout.nextNote < SettlementStep.ATTEMPTS) {
                more.add(payout);
            }
        }
        return more;
    }

    private void readMoney(final Payout payout, final boolean mayBeUndone) {
        final int proceeds = (payout.isCaptured() ? 1 : 0) + (mayBeUndone ? done(payout, SettlementStep.LATE).size() : 0);
        if (mayBeUndone) {
            payout.money = proceeds > done(payout, SettlementStep.RETURN).size() ? Payout.Money.AT_BANK : Payout.Money.WITH_MERCHANT;
        }
        if (payout.isAheadOfNotes()) {
            final boolean isOfFile = !payout.isCaptured()
                && done(payout, SettlementStep.GIVE_BACK).stream().allMatch(release -> release.userData32() == OF_FILE);
            payout.catchUp(proceeds > 0, isOfFile ? Payout.Reach.WHOLE_FILE : Payout.Reach.EXCEPTION);
        }
        payout.isFeeBooked = payout.fee() > 0 && !done(payout, SettlementStep.RETURN_FEE).isEmpty();
        if (payout.state() == PayoutState.RETURNED && payout.money == Payout.Money.WITH_MERCHANT && proceeds > 0) {
            payout.byHand = HandTransfers.noted(books, payout, done(payout, SettlementStep.RETURN).getLast().timestampNs());
        }
    }
}
