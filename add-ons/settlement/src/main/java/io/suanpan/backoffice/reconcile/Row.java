package io.suanpan.backoffice.reconcile;

import io.suanpan.engine.command.Id128;
import io.suanpan.input.bill.BillRow;
import io.suanpan.input.bill.KeyParts;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.bill.Status;
import java.util.Set;

/**
 * Movement of one side, and its form as a sorted line: kind and key, order and scope, status and amount, and further data, separated by
 * tabs. Lines with the same key are adjacent, in the order of their status.
 *
 * @param key       kind and key as in the line; two rows match only if these are equal
 * @param status    status of the movement
 * @param amount    minor units
 * @param number    number of the order or refund; empty = only its key is known
 * @param reference id of the transfer, or number of the channel
 * @param time      nanoseconds since 1970, or as the channel writes it
 * @param place     sequence in the journal, or line of the bill
 * @param parts     rest of its order's key
 * @param call      sequence of the call on an order that has made it, or of the capture that it fails. A row of the bill has it if the
 *                  books know its number, or else {@link #ANY_CALL} if its key tells the step. 0 = none
 * @param sale      the bill's number of its sale, if {@link ChannelNumbers} has found its order; otherwise empty
 */
record Row(String key, Status status, long amount, String number, String reference, String time, long place, KeyParts parts,
    long call, String sale) {
    static final String GUESS = "?";
    static final long ANY_CALL = -1;
    private static final char TAB = '\t';
    private static final int CELLS = 11;
    /** Prefix for postings without a key. No key of the other side begins with it. */
    private static final char NO_KEY = '-';
    /** Prefix for numbers that the chosen encoding cannot represent. */
    private static final char FOREIGN = '~';

    /** Step among those with one key. A row of the bill that names one is compared with the postings of that step alone. */
    record StepKey(KeyParts parts, long call) {
        static final StepKey NONE = new StepKey(KeyParts.NONE, 0);
    }

    /** Creates a row of which only the number is known. */
    Row(final String key, final Status status, final long amount, final String number, final String reference, final String time,
        final long place) {
        this(key, status, amount, number, reference, time, place, KeyParts.NONE, 0, "");
    }

    static Row of(final BillRow row, final String key) {
        return new Row(row.kind().letter() + key, row.status(), row.amount(), row.orderNo(), row.channelNo(), row.time(), row.line(),
            row.key(), 0, "");
    }

    /** Key of a posting without a number. It contains the version of the account, so that it matches nothing. */
    static String noKey(final long version) {
        return NO_KEY + Long.toString(version);
    }

    /** Key of a number that the chosen encoding cannot represent. It matches only the same number in the bill. */
    static String foreignKey(final String number) {
        return FOREIGN + number;
    }

    /** The postings of one call stand together. */
    String line() {
        return key + TAB + parts.order() + TAB + parts.scope() + TAB + (parts.isGuess() ? GUESS : "") + TAB + status.digit()
            + (isOfCall() ? "@" + call : "") + TAB + amount + TAB + number + TAB + reference + TAB + time + TAB + place + TAB + sale;
    }

    static Row ofLine(final String line) {
        final String[] cells = new String[CELLS];
        for (int cell = 0, at = 0; cell < CELLS; cell++) {
            final int end = cell == CELLS - 1 ? line.length() : line.indexOf(TAB, at);
            cells[cell] = at == end ? "" : line.substring(at, end);
            at = end + 1;
        }
        return new Row(cells[0], Status.ofDigit(cells[4].charAt(0)), Long.parseLong(cells[5]), cells[6], cells[7], cells[8],
            Long.parseLong(cells[9]), parts(cells[1], cells[2], cells[3]),
            cells[4].length() > 1 ? Long.parseLong(cells[4].substring(2)) : 0, cells[10]);
    }

    /** Reads the parts as lines have them. */
    static KeyParts parts(final String order, final String scope, final String guess) {
        return order.isEmpty() && scope.isEmpty() ? KeyParts.NONE : new KeyParts(order, scope, guess.equals(GUESS));
    }

    /** Returns true if it is that of a call on an order. The ledger knows that such a posting is no repeat. */
    boolean isOfCall() {
        return call != 0;
    }

    boolean isForeign() {
        return key.charAt(1) == FOREIGN;
    }

    /** Step that a row of the bill names. */
    StepKey step() {
        return isOfCall() ? new StepKey(parts, call) : StepKey.NONE;
    }

    /** Step of one of our rows, among those that rows of the bill name. */
    StepKey stepAmong(final Set<StepKey> named) {
        if (named.contains(step())) {
            return step();
        }
        return named.contains(new StepKey(parts, ANY_CALL)) ? new StepKey(parts, ANY_CALL) : StepKey.NONE;
    }

    /** Returns false if it is our failure of another capture than that of a row. */
    boolean mayUndo(final Row made) {
        return !isOfCall() || call == place || call == made.call;
    }

    /** Number of its sale, as the bill has it. */
    String billedSale() {
        if (!sale.isEmpty()) {
            return sale;
        }
        return parts.order().isEmpty() ? number : parts.order();
    }

    /** Amount by which it raises what the channel owes. */
    long moved() {
        return status == Status.SUCCESS ? kind().sign() * amount : status == Status.UNDONE ? -kind().sign() * amount : 0;
    }

    /** Returns true if its success lowers what the channel owes. */
    boolean takesMoney() {
        return Long.signum(amount) * kind().sign() < 0;
    }

    /** An amount times an odd number that follows from the key, modulo 2^64. Equal amounts of other keys do not make up for it. */
    long keyed(final long moved) {
        return moved * ((long) key.hashCode() << 1 | 1);
    }

    Kind kind() {
        return Kind.ofLetter(key.charAt(0));
    }

    /** Value that a posting carries, or would carry; zero = none. */
    Id128 carried() {
        return switch (key.charAt(1)) {
            case NO_KEY -> Id128.ZERO;
            case FOREIGN -> OrderNumber.hash(number);
            default -> OrderNumber.ofHex(key.substring(1));
        };
    }

    /** Status and amount, which two rows with the same key must share to match. Also the sort order of lines. */
    String state() {
        return status.digit() + Long.toString(amount);
    }

    Row withKey(final String newKey, final String newNumber) {
        return new Row(key.charAt(0) + newKey, status, amount, newNumber, reference, time, place, parts, call, sale);
    }

    Row withAmount(final long newAmount) {
        return new Row(key, status, newAmount, number, reference, time, place, parts, call, sale);
    }

    Row withStatus(final Status newStatus) {
        return new Row(key, newStatus, amount, number, reference, time, place, parts, call, sale);
    }

    Row withParts(final KeyParts newParts) {
        return new Row(key, status, amount, number, reference, time, place, newParts, call, sale);
    }
}
