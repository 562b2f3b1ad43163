package io.suanpan.engine.ledger.books;

import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.TransferFlags;

/** Reads what a row says about its payment. A row can be in a {@link RecordTable} or come from a history. */
public final class RecordRows {
    /** Link: the record is the last leg, or no leg. */
    public static final int LAST = 0;
    /** Link: the command of the record was linked. The next command was the next leg if it had the id for that. */
    public static final int CHAINED = 1;
    /** Link: the command of the record has made a further leg. */
    public static final int MADE = 2;
    /** Lead: there is no record, or neither it nor any younger one is of interest. */
    public static final int UNKNOWN = -1;
    /** Lead of a declined id, before the {@link #declinedLeg} is subtracted. */
    public static final int DECLINED = -2;
    /** Bit of {@link RecordTable#REASON}: the next attempt has left a record. */
    public static final long FOLLOWED = 1L << 40;

    /** Place in {@link RecordTable#REASON} of 1 + the fee rule of a declined order; 0 = it has not kept its terms. */
    private static final int TERMS_SHIFT = 41;
    private static final int TRANSFER = Operation.TRANSFER.number();
    private static final int HOLD = Operation.HOLD.number();
    private static final int CAPTURE = Operation.CAPTURE.number();
    private static final long KIND = RecordTable.kindWord(0, 31, 0, RecordTable.DECLINED | RecordTable.TOMBSTONE, 0);
    private static final long MORE_LEGS = RecordTable.terms(0, 0, TransferFlags.MORE_LEGS);
    private static final long LINKED = RecordTable.terms(0, 0, TransferFlags.LINKED);

    private RecordRows() {}

    /** Link from a record to the next leg. */
    public static int link(final long[] words, final int at) {
        final long terms = words[at + RecordTable.TERMS];
        if ((terms & MORE_LEGS) != 0) {
            return MADE;
        }
        return (terms & LINKED) != 0 && isOfEntry(words, at) ? CHAINED : LAST;
    }

    /** Lead from a record to those that belong to it: its {@link #link}, or at most {@link #DECLINED}. */
    public static int lead(final long[] words, final int at) {
        return isMarked(words, at, RecordTable.DECLINED) ? DECLINED - declinedLeg(words, at) : link(words, at);
    }

    /** Returns true if a record can be a leg of an {@code entry}: it is a hold, or a transfer without a fee rule. */
    public static boolean isOfEntry(final long[] words, final int at) {
        return isDone(words, at, HOLD) || (isDone(words, at, TRANSFER) && rule(words, at) == FeeRules.NONE);
    }

    /** Fee rule that a transfer or capture has used, or {@link FeeRules#NONE}. */
    public static int rule(final long[] words, final int at) {
        return isDone(words, at, TRANSFER) || isDone(words, at, CAPTURE)
            ? (int) (words[at + RecordTable.USER_DATA_32_TIMEOUT] >>> Integer.SIZE) : FeeRules.NONE;
    }

    /** Leg that caused the decline of a payment; 0 = it had only one. */
    public static int declinedLeg(final long[] words, final int at) {
        return (int) (words[at + RecordTable.REASON] >>> Integer.SIZE) & 0xFF;
    }

    /** Bits of {@link RecordTable#REASON} for a declined order that has only the two accounts of its record, and a fee rule or none. */
    public static long keptTerms(final int rule) {
        return (rule + 1L) << TERMS_SHIFT;
    }

    /** Fee rule in those bits of a declined id, or {@link FeeRules#NONE}; negative = it has not kept its terms. */
    public static int keptRule(final long[] words, final int at) {
        return (int) (words[at + RecordTable.REASON] >>> TERMS_SHIFT) - 1;
    }

    /** Returns true if a row has a mark, such as {@link RecordTable#DECLINED}. */
    public static boolean isMarked(final long[] words, final int at, final int mark) {
        return (words[at + RecordTable.KIND] & RecordTable.kindWord(0, 0, 0, mark, 0)) != 0;
    }

    private static boolean isDone(final long[] words, final int at, final int kind) {
        return (words[at + RecordTable.KIND] & KIND) == RecordTable.kindWord(0, kind, 0, 0, 0);
    }
}
