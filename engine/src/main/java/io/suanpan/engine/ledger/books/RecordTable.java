package io.suanpan.engine.ledger.books;

import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.state.StateScalars;
import io.suanpan.engine.state.StateTable;
import io.suanpan.engine.wire.Extension;

/**
 * Table of the transfers that the ledger remembers, one row of 16 words each. The newest are in a ring that overwrites
 * the oldest. Behind the ring there is one row for each hold slot: the record of a live hold moves there when the ring
 * overwrites its row. A second table beside the ring has the balances of both accounts after each posting.
 *
 * <p>A record is named by its row number: below {@link #ringRows} it is in the ring, otherwise it belongs to a hold
 * slot.
 */
public final class RecordTable {
    /** Names of the tables in a snapshot. */
    public static final String NAME = "records";
    public static final String BALANCES_NAME = "records.balances";
    public static final String UNCONFIRMED_NAME = "records.unconfirmed";

    public static final int ROW = 16;
    public static final int ID_LO = 0;
    public static final int ID_HI = 1;
    /** Ordinals of the accounts, the debited in bits 0 to 31, the credited in 32 to 63; 0 is none. */
    public static final int ACCOUNTS = 2;
    public static final int AMOUNT = 3;
    public static final int REFERENCE_LO = 4;
    public static final int REFERENCE_HI = 5;
    /** Id of the debited account of a declined transfer or hold, which has no reference. The account may not exist. */
    public static final int ASKED_DEBIT = REFERENCE_LO;
    /** Id of the credited account of a declined transfer or hold. */
    public static final int ASKED_CREDIT = REFERENCE_HI;
    /** Fee rule of the hold of an order. */
    public static final int HELD_RULE = REFERENCE_LO;
    public static final int USER_DATA_128_LO = 6;
    public static final int USER_DATA_128_HI = 7;
    public static final int USER_DATA_64 = 8;
    /** user_data_32 in bits 0 to 31; in 32 to 63 the timeout of a hold, or the {@link FeeRules fee rule} of a posting. */
    public static final int USER_DATA_32_TIMEOUT = 9;
    /** Ledger in bits 0 to 31, code in 32 to 47, flags in 48 to 57, a part of its {@linkplain RecordKeys key} in 58 to 63. */
    public static final int TERMS = 10;
    /** Book date in bits 0 to 31, kind in 32 to 36, status in 37 to 39, marks in 40 to 47, overcapture_bps in 48 to 63. */
    public static final int KIND = 11;
    public static final int TIMESTAMP = 12;
    public static final int SEQUENCE = 13; // with the rest of its key: read it by RecordKeys
    /** Refunded amount of a transfer or capture. Disputes can raise it above the amount. */
    public static final int REFUNDED = 14;
    /** Slot of a live hold, which is no part of the digest. In the same word as {@link #REFUNDED}. */
    public static final int HOLD_SLOT = REFUNDED;
    /** Of an ended hold: see {@link #held} and {@link #expiryDate}. In the same word as {@link #REFUNDED}. */
    public static final int HELD = REFUNDED;
    /** Result code of a declined id, and from bit 32 on what {@link RecordRows} reads. In the same word as {@link #REFUNDED}. */
    public static final int REASON = REFUNDED;
    /**
     * Links to the debit before this one of the debited account (bits 0 to 31) and to the credit before this one of the credited
     * account (32 to 63), 0 is none: see {@link Postings}. No part of the digest.
     */
    public static final int LINKS = 15;

    /**
     * Words of a row of {@link #balances}: the four balances of the debited account after the posting, in the order of its own
     * row, then those of the credited account. A declined id has the figures of its decline there. No part of the digest.
     */
    public static final int BALANCES = 8;
    /**
     * Words of a row of {@link #unconfirmed}: the unconfirmed balance of the debited account after the posting and its change by the
     * posting, then both of the credited account. No part of the digest.
     */
    public static final int UNCONFIRMED = 4;

    /**
     * Bits of an ordinal: the number of an insertion into the ring modulo 2^39, and above it a bit that is always set, so that 0
     * is none. The ring is far smaller than that, so the distance to the youngest tells which insertion is meant.
     */
    public static final long ORDINALS = (1L << 40) - 1;

    private static final long PRESENT = 1L << 39;
    private static final long NUMBERS = PRESENT - 1;

    /** Mark of a <em>declined id</em>: an idempotency key that a transient decline has used up, so that a retry is declined too. */
    public static final int DECLINED = 1;
    /** Mark: the amount was all that the hold had left, or all that was left to refund. */
    public static final int TOOK_ALL = 2;
    /** The same mark on a hold: a call on an order has made it. */
    public static final int OF_ORDER = TOOK_ALL;
    /** Mark: user_data_128 is the hold's. */
    public static final int HAS_HOLDS_USER_DATA_128 = 4;
    /** The same mark on an ended hold with a reference: it had a capture that did not end it. */
    public static final int PARTLY_CAPTURED = HAS_HOLDS_USER_DATA_128;
    /** Mark: user_data_64 is the hold's. */
    public static final int HAS_HOLDS_USER_DATA_64 = 8;
    /** Mark: user_data_32 is the hold's. */
    public static final int HAS_HOLDS_USER_DATA_32 = 16;
    /** Mark: the id was reversed before its payment arrived. */
    public static final int TOMBSTONE = 32;

    /** Kind of a note of an order. It has the mark {@link #TOMBSTONE}, because no command may take its id. */
    public static final int NOTE = Extension.OPERATION;

    /** Bit of {@link #KIND} of a posting: a dispute of its order is open or lost. */
    public static final long DISPUTED_BIT = 1L << 56;
    /** Bit of {@link #KIND} of a posting: its legs alone do not tell its fees. See {@link #hasWithheldFees} and {@link #sharesFees}. */
    public static final long ORDER_FEES_BIT = 1L << 55;

    /** Bit of {@link #KIND} of a posting: disputes have taken more than was left of a part of its order. */
    public static final long EXCESS_BIT = 1L << 54;
    /** The same bit on a hold or an event of an order: its higher attempts are noted. Older rules have not done that. */
    public static final long NOTES_REPEATS_BIT = EXCESS_BIT;
    /** Bit of {@link #KIND} of a posting: its order has a refund that has left no {@linkplain OrderNotes#GUARD guard} for it. */
    public static final long UNGUARDED_BIT = 1L << 53;
    /** The same bit on an event of an order: its rules count the attempts of cancellations apart from those of refunds. */
    public static final long OWN_ATTEMPTS_BIT = UNGUARDED_BIT;

    /** Bit of {@link #KIND}: the record has changed since it was inserted. No part of the digest. */
    static final long CHANGED_BIT = 1L << 46;
    /** Bit of {@link #KIND}: the record was inserted again, and {@link #LINKS} has the time of that. No part of the digest. */
    static final long AGAIN_BIT = 1L << 47;

    private static final int TRANSFER = Operation.TRANSFER.number();
    private static final int HOLD = Operation.HOLD.number();
    private static final int CAPTURE = Operation.CAPTURE.number();
    private static final int CAPTURED = HoldStatus.CAPTURED.number();
    private static final int RELEASED = HoldStatus.RELEASED.number();
    private static final int CODE_SHIFT = 32;
    private static final int FLAGS_SHIFT = 48;
    private static final int KIND_SHIFT = 32;
    private static final int STATUS_SHIFT = 37;
    private static final int MARKS_SHIFT = 40;
    private static final int OVERCAPTURE_SHIFT = 48;
    /** Place in {@link #HELD} of the book date of an expiry. The bit above the date is set, and the increments stand below it. */
    private static final int DATE_SHIFT = 41;
    private static final int DATE_BITS = 22;
    private static final int KIND_MASK = 31;
    /** Set of the kinds that stand for an operation whose number is 32 higher. */
    private static final int HIGH_KINDS = 1 << (Operation.CONFIRM.number() & KIND_MASK) | 1 << (Operation.UNCONFIRM.number() & KIND_MASK);
    private static final int STATUS_MASK = 7;
    private static final int MARKS_MASK = 255;
    private static final long STATUS_BITS = (long) STATUS_MASK << STATUS_SHIFT;
    private static final long KIND_BITS = (long) KIND_MASK << KIND_SHIFT;
    private static final long LIVE_HOLD = (long) Operation.HOLD.number() << KIND_SHIFT | (long) HoldStatus.HELD.number() << STATUS_SHIFT;
    private static final int PADDING = 6;

    public long[] words;
    public StateTable state;
    public long[] balances;
    public StateTable balancesState;
    public long[] unconfirmed;
    StateTable unconfirmedState;
    private int ringRows;
    /** Rows of the ring that can hold a record. The others keep forgotten records until a history has written them. */
    private int window;
    private int head;
    private int size;
    /** Records ever put into the ring. */
    private long inserted;
    /** Last record that had left the ring when it was enlarged; 0 = none. */
    private long left;

    public RecordTable(final int ringRows, final int holds) {
        this.ringRows = ringRows;
        this.window = ringRows;
        this.words = new long[PADDING + (ringRows + holds) * ROW];
        this.state = new StateTable(NAME, words, PADDING);
        this.balances = new long[PADDING + ringRows * BALANCES];
        this.balancesState = new StateTable(BALANCES_NAME, balances, PADDING);
        this.unconfirmed = new long[PADDING + ringRows * UNCONFIRMED];
        this.unconfirmedState = new StateTable(UNCONFIRMED_NAME, unconfirmed, PADDING);
    }

    /** Continues with the rows of a larger table, which has all records. */
    void become(final RecordTable larger) {
        words = larger.words;
        state = larger.state;
        balances = larger.balances;
        balancesState = larger.balancesState;
        unconfirmed = larger.unconfirmed;
        unconfirmedState = larger.unconfirmedState;
        ringRows = larger.ringRows;
        head = larger.head;
        window(ringRows);
    }

    /** Sets how many records the ring holds, at least its size. */
    void window(final int rows) {
        window = rows;
        left = inserted - size;
    }

    public long ringBytes() {
        return (long) ringRows * (ROW + BALANCES + UNCONFIRMED) * Long.BYTES;
    }

    public long keptBytes() {
        return ((long) words.length - (long) ringRows * ROW) * Long.BYTES;
    }

    /** Rows of the ring that hold a record. */
    public int size() {
        return size;
    }

    /** The row that the next record takes. */
    public int head() {
        return head;
    }

    public int ringRows() {
        return ringRows;
    }

    public boolean isFull() {
        return size == window;
    }

    public void advance() {
        inserted++;
        head = wrapped(head + 1 - ringRows);
        size += (size - window) >>> (Integer.SIZE - 1);
    }

    public long inserted() {
        return inserted;
    }

    /** Restores an earlier number of inserted records. */
    public void restore(final long savedInserted, final int savedSize) {
        inserted = savedInserted;
        size = savedSize;
        head = (int) (savedInserted % ringRows);
    }

    public void note(final StateScalars scalars) {
        scalars.put("records.inserted", inserted);
        scalars.put("records.left", left);
    }

    public void restore(final StateScalars scalars) {
        final long savedInserted = scalars.get("records.inserted", Long.MAX_VALUE);
        left = scalars.getOrZero("records.left");
        restore(savedInserted, (int) Math.min(savedInserted - left, window));
    }

    /** Time at which the record was inserted after which there are a number of younger ones; 0 = there is none. */
    public long insertionTime(final int younger) {
        return younger < 0 ? 0 : insertionTime(words, at(rowOf(inserted - younger)));
    }

    /** Time at which a row, here or in a history, was inserted. */
    public static long insertionTime(final long[] words, final int at) {
        return words[at + (isAgain(words, at) ? LINKS : TIMESTAMP)];
    }

    /** Time at which the youngest record was inserted; 0 = there is none. */
    long youngestInsertion() {
        return insertionTime(size == 0 ? -1 : 0);
    }

    /** Number of records in the ring that are younger than one of them. */
    int younger(final int row) {
        return wrapped(head - 1 - row);
    }

    /** Ordinal of the record that was inserted last. */
    public long youngest() {
        return (inserted & NUMBERS) | PRESENT;
    }

    /** Returns true if the ring still has the record of an ordinal; 0 is none. */
    public boolean isRemembered(final long ordinal) {
        // Without the bit that says "present" the distance becomes larger than any ring.
        return (((inserted - ordinal) & NUMBERS) | (~ordinal & PRESENT)) < size;
    }

    /** Returns true if an ordinal is one of a number of records after another. */
    static boolean isAmong(final long ordinal, final long after, final int count) {
        return (((ordinal - after - 1) & NUMBERS) | (~ordinal & PRESENT)) < count;
    }

    /** Ordinal of a record that the ring still has. */
    public long ordinalOf(final int row) {
        return ((inserted - younger(row)) & NUMBERS) | PRESENT;
    }

    /** Row of a record that the ring still has. */
    public int rowOf(final long ordinal) {
        return wrapped(head - 1 - (int) ((inserted - ordinal) & NUMBERS));
    }

    private int wrapped(final int row) {
        return row + (row >> (Integer.SIZE - 1) & ringRows); // a branch would discard the compiled ledger when the ring first wraps
    }

    /** Returns true if a row exists and is in use, in the ring or behind it. */
    public boolean hasRow(final int record) {
        return isKept(record) ? at(record) < words.length : younger(record) < size;
    }

    /** Row for the record of a live hold whose place in the ring was overwritten. */
    public int keptRow(final int holdSlot) {
        return ringRows + holdSlot;
    }

    public boolean isKept(final int record) {
        return record >= ringRows;
    }

    /** Index of a record's first word. */
    public int at(final int record) {
        return PADDING + record * ROW;
    }

    /** Index in {@link #balances} of the first balance after a record in the ring. */
    public int balancesAt(final int record) {
        return PADDING + record * BALANCES;
    }

    /** The same in {@link #unconfirmed}. */
    public int unconfirmedAt(final int record) {
        return PADDING + record * UNCONFIRMED;
    }

    /** The record whose first word has an index. */
    public int rowAt(final int at) {
        return (at - PADDING) / ROW;
    }

    public boolean hasId(final int record, final long idLo, final long idHi) {
        final int at = at(record);
        return words[at + ID_LO] == idLo && words[at + ID_HI] == idHi;
    }

    /** Hash of a record's id, for the {@link IdIndex}. */
    public long hash(final int at) {
        return Mixing.mix(words[at + ID_LO], words[at + ID_HI]);
    }

    public int kind(final int at) {
        return kind(words, at);
    }

    private static int kind(final long[] words, final int at) {
        final int stored = (int) (words[at + KIND] >>> KIND_SHIFT) & KIND_MASK;
        return stored + (HIGH_KINDS >>> stored & 1) * (KIND_MASK + 1);
    }

    /** Amount of a row, here or in a history; 0 for a confirmation, whose amount is in no posted or pending balance. */
    static long money(final long[] words, final int at) {
        return kind(words, at) > KIND_MASK ? 0 : words[at + AMOUNT];
    }

    public int status(final int at) {
        return (int) (words[at + KIND] >>> STATUS_SHIFT) & STATUS_MASK;
    }

    public int marks(final int at) {
        return (int) (words[at + KIND] >>> MARKS_SHIFT) & MARKS_MASK;
    }

    public int overcaptureBps(final int at) {
        return kind(at) == HOLD && !isHoldOfOrder(at) ? (int) (words[at + KIND] >>> OVERCAPTURE_SHIFT) : 0;
    }

    /** Role of a posting that a call on an order has made, see {@link Roles}. It has the place of a plain hold's over-capture. */
    public int role(final int at) {
        return kind(at) == HOLD && !isHoldOfOrder(at) ? Roles.NONE : (int) (words[at + KIND] >>> OVERCAPTURE_SHIFT) & 0x1F;
    }

    public boolean isHoldOfOrder(final int at) {
        return kind(at) == HOLD && (marks(at) & OF_ORDER) != 0;
    }

    public boolean isDisputed(final int at) {
        return isPostingWith(at, DISPUTED_BIT);
    }

    /** Returns true for a posting that has a bit of {@link #KIND}. */
    public boolean isPostingWith(final int at, final long bit) {
        return isPosting(at) && (words[at + KIND] & bit) != 0;
    }

    /** Returns true if a command with an id has made a posting, and a call has given back some of its order without the fees. */
    public boolean hasWithheldFees(final int at) {
        return isPosting(at) && (words[at + KIND] & ORDER_FEES_BIT) != 0 && role(at) == Roles.NONE;
    }

    /** Returns true if a posting is one of several captures, among which the fees are not divided in proportion. */
    public boolean sharesFees(final int at) {
        return isPosting(at) && (words[at + KIND] & ORDER_FEES_BIT) != 0 && role(at) != Roles.NONE;
    }

    /** Low half of the id that a record refers to. */
    public long referenceLo(final int at) {
        return isHoldOfOrder(at) ? 0 : words[at + REFERENCE_LO];
    }

    public int bookDate(final int at) {
        return (int) words[at + KIND];
    }

    public boolean isLiveHold(final int at) {
        return (words[at + KIND] & (KIND_BITS | STATUS_BITS)) == LIVE_HOLD;
    }

    /** Initial amount of an ended hold, plus all increments. */
    public long held(final int at) {
        return words[at + HELD] >= 0 ? words[at + HELD] : words[at + AMOUNT] + (words[at + HELD] & ((1L << DATE_SHIFT) - 1));
    }

    /** Book date on which a hold has expired; 0 = it has none. */
    public int expiryDate(final int at) {
        return words[at + HELD] >= 0 ? 0 : (int) ((words[at + HELD] & Long.MAX_VALUE) >>> DATE_SHIFT);
    }

    /** Word {@link #HELD} of a hold that expires. A history lets only this word and {@link #KIND} change, so it has the date too. */
    long expiredWord(final int at, final long total, final int bookDate) {
        final long increments = total - words[at + AMOUNT];
        final boolean fits = bookDate != 0 && bookDate >>> DATE_BITS == 0 && increments >>> DATE_SHIFT == 0;
        return fits && (flags(at) & TransferFlags.HAS_REFERENCE) != 0 ? Long.MIN_VALUE | (long) bookDate << DATE_SHIFT | increments : total;
    }

    /** Result code for a hold that has ended. */
    public ResultCode ended(final int at) {
        final int status = status(at);
        return status == CAPTURED ? ResultCode.HOLD_ALREADY_CAPTURED
            : status == RELEASED ? ResultCode.HOLD_ALREADY_RELEASED
            : ResultCode.HOLD_EXPIRED;
    }

    public boolean isDeclined(final int at) {
        return (marks(at) & DECLINED) != 0;
    }

    /** Result code of a declined id; 0 = the record is of another kind. */
    public int reason(final int at) {
        return isDeclined(at) ? (int) words[at + REASON] : 0;
    }

    /** Returns true if a row, here or in a history, is of a record that was inserted again. Such a row is in no statement. */
    public static boolean isAgain(final long[] words, final int at) {
        return (words[at + KIND] & AGAIN_BIT) != 0;
    }

    /** True if a row of a history is a posting of an account, on this side. The account is given by its ordinal. */
    public static boolean isPosting(final long[] row, final int account, final int side) {
        return (int) (row[ACCOUNTS] >>> (side * Integer.SIZE)) == account && !isAgain(row, 0);
    }

    /** Returns true if a record only reserves an id and describes no transfer. */
    public boolean isBare(final int at) {
        return (marks(at) & (DECLINED | TOMBSTONE)) != 0;
    }

    /** Returns true if a record is a posting, which can be refunded. */
    public boolean isPosting(final int at) {
        final int kind = kind(at);
        return kind == TRANSFER || kind == CAPTURE;
    }

    public int debitOrdinal(final int at) {
        return (int) words[at + ACCOUNTS];
    }

    public int creditOrdinal(final int at) {
        return (int) (words[at + ACCOUNTS] >>> 32);
    }

    /** Row of the account that a record debits; it must have one. */
    public int debitRow(final int at) {
        return AccountTable.rowOf(debitOrdinal(at));
    }

    /** Row of the account that a record credits; it must have one. */
    public int creditRow(final int at) {
        return AccountTable.rowOf(creditOrdinal(at));
    }

    public int ledger(final int at) {
        return (int) words[at + TERMS];
    }

    public int code(final int at) {
        return (int) (words[at + TERMS] >>> CODE_SHIFT) & 0xFFFF;
    }

    public int flags(final int at) {
        return (int) (words[at + TERMS] >>> FLAGS_SHIFT) & RecordKeys.FLAGS;
    }

    public int userData32(final int at) {
        return (int) words[at + USER_DATA_32_TIMEOUT];
    }

    public int timeoutS(final int at) {
        return (int) (words[at + USER_DATA_32_TIMEOUT] >>> 32);
    }

    public static long terms(final int ledger, final int code, final int flags) {
        return (ledger & 0xFFFF_FFFFL) | (long) code << CODE_SHIFT | (long) flags << FLAGS_SHIFT;
    }

    public static long kindWord(final int bookDate, final int kind, final int status, final int marks, final int bps) {
        return (bookDate & 0xFFFF_FFFFL) | (long) (kind & KIND_MASK) << KIND_SHIFT | (long) status << STATUS_SHIFT
            | (long) marks << MARKS_SHIFT | (long) bps << OVERCAPTURE_SHIFT;
    }

    public static long withStatus(final long kindWord, final int status) {
        return (kindWord & ~STATUS_BITS) | (long) status << STATUS_SHIFT;
    }

    public static long pair(final int low, final int high) {
        return (low & 0xFFFF_FFFFL) | (long) high << 32;
    }
}
