package io.suanpan.backoffice.reconcile;

import io.suanpan.input.bill.KeyParts;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.bill.Status;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Set;

/**
 * Match of one of our movements with one of the channel's.
 *
 * @param outcome   result of the comparison
 * @param ours      our movement; null = none
 * @param theirs    the channel's movement; null = none
 * @param duplicate whether a side has the key more than once
 * @param place     index among the matches of the key, from 0
 */
record Match(MatchOutcome outcome, Row ours, Row theirs, boolean duplicate, int place) {
    /** Reads what {@link #line} has written. */
    static Match ofLine(final String line) {
        final String[] cells = line.split("\t", 5);
        final int length = Integer.parseInt(cells[3]);
        final Row ours = length == 0 ? null : Row.ofLine(cells[4].substring(0, length));
        final Row theirs = length == cells[4].length() ? null : Row.ofLine(cells[4].substring(length));
        return new Match(Matcher.outcome(ours, theirs), ours, theirs, Boolean.parseBoolean(cells[2]), HexFormat.fromHexDigits(cells[1]));
    }

    /** Line that sorts by kind, key and place. */
    String line() {
        final String own = ours == null ? "" : ours.line();
        return String.join("\t", either().key(), HexFormat.of().toHexDigits(place), Boolean.toString(duplicate),
            Integer.toString(own.length()), theirs == null ? own : own + theirs.line());
    }

    /** Returns true if it only needs to be counted. A failure can concern the item of an earlier date. */
    boolean isPlain() {
        return !isDifference() && !has(ours, Status.UNDONE) && !has(ours, Status.FAILED);
    }

    /** Returns true if only we have it, and it has left no money moved. No bill needs to have it. */
    boolean isUnsettled() {
        return theirs == null && (ours.status() == Status.FAILED || ours.status() == Status.PENDING);
    }

    /** Returns true if our side is a refund that was made and has failed on the same date. */
    boolean hasRefundWithFailure() {
        return has(ours, Status.FAILED) && kind() == Kind.REFUND && ours.isOfCall();
    }

    /** Our side alone. The place decides the id of its item. */
    Match onlyOurs(final int newPlace) {
        return new Match(MatchOutcome.ONLY_OURS, ours, null, duplicate, newPlace);
    }

    /** Step that its row of the bill names. Without such a row, that of our side among some that other rows name. */
    Row.StepKey step(final Set<Row.StepKey> named) {
        return theirs == null ? ours.stepAmong(named) : theirs.step();
    }

    Row either() {
        return ours == null ? theirs : ours;
    }

    /** Parts of the key, each from the side that knows it best. */
    KeyParts parts() {
        final KeyParts own = ours == null ? KeyParts.NONE : ours.parts();
        final KeyParts other = theirs == null ? KeyParts.NONE : theirs.parts();
        final KeyParts shop = own.scope().isEmpty() ? other : own;
        return new KeyParts(own.order().isEmpty() ? other.order() : own.order(), shop.scope(), shop.isGuess());
    }

    Kind kind() {
        return either().kind();
    }

    long ourAmount() {
        return ours == null ? 0 : ours.amount();
    }

    long theirAmount() {
        return theirs == null ? 0 : theirs.amount();
    }

    /** Returns true if a person should look at it. */
    boolean isDifference() {
        return (outcome != MatchOutcome.EQUAL || duplicate) && !isUnsettled();
    }

    /** Returns true if a side is pending. Pending movements end by waiting or by a capture, never by a correction. */
    boolean isPending() {
        return has(ours, Status.PENDING) || has(theirs, Status.PENDING);
    }

    /** Returns true if money has moved on a side. */
    boolean hasMoved() {
        return has(ours, Status.SUCCESS) || has(theirs, Status.SUCCESS) || has(ours, Status.UNDONE) || has(theirs, Status.UNDONE);
    }

    /** Amount by which the channel owes us more than our side says. The difference of two rows of one kind fits into a long. */
    long owed() {
        return moved(theirs) - moved(ours);
    }

    private static long moved(final Row row) {
        return row == null ? 0 : row.moved();
    }

    static boolean has(final Row row, final Status status) {
        return row != null && row.status() == status;
    }

    /** Receiver of matches, in the order of kinds and keys. */
    @FunctionalInterface
    interface Listener {
        void onMatch(Match match) throws IOException;

        /** Called after the last match. */
        default void flush() throws IOException {}
    }
}
