package io.suanpan.backoffice.reconcile;

import io.suanpan.backoffice.reconcile.bill.Status;
import java.io.IOException;

/**
 * Compares two sorted sides and reports matches. If a side has a key more than once, it neither merges nor guesses:
 * only rows that agree in everything relevant match, and every row of the key is reported as a duplicate.
 */
final class Matcher {
    private final Side ours;
    private final Side theirs;
    private final Match.Listener listener;
    private long unsettled;
    private int place;

    Matcher(final Side ours, final Side theirs, final Match.Listener listener) {
        this.ours = ours;
        this.theirs = theirs;
        this.listener = listener;
    }

    /** Compares both sides to their end. */
    void run() throws IOException {
        while (ours.row() != null || theirs.row() != null) {
            final int order = order(ours.row(), theirs.row());
            place = 0;
            if ((order <= 0 && ours.repeats()) || (order >= 0 && theirs.repeats())) {
                matchDuplicates(order <= 0 ? ours.row().key() : theirs.row().key());
            } else if (order == 0) {
                tell(outcome(ours.row(), theirs.row()), true, true, false);
            } else {
                tellAlone(order < 0, false);
            }
        }
    }

    /** Number of our holds that ended without a payment and that the bill does not have either, as expected. */
    long unsettled() {
        return unsettled;
    }

    private void matchDuplicates(final String key) throws IOException {
        while (is(ours, key) || is(theirs, key)) {
            final int order = is(ours, key) && is(theirs, key) ? ours.row().state().compareTo(theirs.row().state())
                : is(ours, key) ? -1 : 1;
            if (order == 0) {
                tell(MatchOutcome.EQUAL, true, true, true);
            } else {
                tellAlone(order < 0, true);
            }
        }
    }

    private static boolean is(final Side side, final String key) {
        return side.row() != null && side.row().key().equals(key);
    }

    private void tellAlone(final boolean isOurs, final boolean duplicate) throws IOException {
        if (isOurs && ours.row().status() != Status.SUCCESS) {
            unsettled++;
            ours.advance();
        } else {
            tell(isOurs ? MatchOutcome.ONLY_OURS : MatchOutcome.ONLY_THEIRS, isOurs, !isOurs, duplicate);
        }
    }

    private void tell(final MatchOutcome outcome, final boolean takeOurs, final boolean takeTheirs, final boolean duplicate)
        throws IOException {
        listener.onMatch(new Match(outcome, takeOurs ? ours.row() : null, takeTheirs ? theirs.row() : null, duplicate, place++));
        if (takeOurs) {
            ours.advance();
        }
        if (takeTheirs) {
            theirs.advance();
        }
    }

    private static int order(final Row ours, final Row theirs) {
        if (ours == null || theirs == null) {
            return ours == null ? 1 : -1;
        }
        return ours.key().compareTo(theirs.key());
    }

    /** Compares the status first, because the amount means nothing if the money has not moved. */
    static MatchOutcome outcome(final Row ours, final Row theirs) {
        if (ours.status() != theirs.status()) {
            return MatchOutcome.STATUS_DIFFERS;
        }
        return ours.amount() == theirs.amount() ? MatchOutcome.EQUAL : MatchOutcome.AMOUNT_DIFFERS;
    }
}
