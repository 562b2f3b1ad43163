package io.suanpan.engine.ledger.books;

/**
 * Words of the <em>notes</em> of an order: records without accounts, which never change. The code of an event's note is the number of
 * its kind. Its number, its terms and its metadata follow in further notes. Text before all events is the metadata of the order.
 */
public final class OrderNotes {
    // Codes of the further notes.
    public static final int TEXT = 0;
    public static final int TERMS = 256;
    public static final int METADATA = 257;
    /** A repeat has used up a higher attempt of an earlier event. The attempt stands where an event has its own. */
    public static final int REPEAT = 258;
    /** Leads from a capture that shares its fees to its order. Its id follows from the capture's, so it is none of the order's series. */
    public static final int KEY = 259;
    /** A refund has taken from a posting. Its id follows from that posting and the refund's number, so {@code refund} finds it. */
    public static final int GUARD = 260;
    /** An event has a number of its channel. The place of the event's note stands where an event has its attempt; 0 = it has none. */
    public static final int CHANNEL_NUMBER = 261;
    /** Part of the name of the order that has a number of a channel. Its id follows from that number. */
    public static final int ORDER_NAME = 262;
    /** Leads from a number of a channel to the first posting of its step, which stands where an event has it. */
    public static final int CHANNEL_STEP = 263;

    /** First word of the text in a note, and the number of its words. */
    public static final int TEXT_AT = RecordTable.AMOUNT;
    public static final int TEXT_WORDS = 7;

    // Words of an event.
    public static final int ASKED = RecordTable.REFERENCE_LO;
    public static final int FEE = RecordTable.REFERENCE_HI;
    public static final int FIRST_LO = RecordTable.USER_DATA_128_LO;
    public static final int FIRST_HI = RecordTable.USER_DATA_128_HI;
    public static final int AVAILABLE = RecordTable.USER_DATA_64;
    public static final int FEE_ACCOUNT = RecordTable.USER_DATA_32_TIMEOUT;

    // Words of its terms.
    public static final int PAYER = RecordTable.AMOUNT;
    public static final int PAYEE = RecordTable.REFERENCE_LO;
    public static final int TIMEOUT_S = RecordTable.REFERENCE_HI;
    public static final int DUE_NS = RecordTable.USER_DATA_128_LO;
    public static final int LEDGER = RecordTable.USER_DATA_128_HI;
    public static final int CODE = RecordTable.USER_DATA_64;
    public static final int SHARES = RecordTable.USER_DATA_32_TIMEOUT;

    /** Word of a channel's number with the account of the channel. */
    public static final int CHANNEL = RecordTable.AMOUNT;
    /** Word of a name with the ordinals of the first payer and the first payee. */
    public static final int PARTIES = RecordTable.AMOUNT;
    /** First word of the text in these two notes, and the number of its words. */
    public static final int SHORT_TEXT_AT = TEXT_AT + 1;
    public static final int SHORT_TEXT_WORDS = TEXT_WORDS - 1;
    /** Word of a repeat with the timestamp of its event. */
    public static final int REPEATED_NS = RecordTable.AMOUNT;

    // Words of a key note: the order's key, and the id of its first attempt that was made.
    public static final int KEY_LO = RecordTable.REFERENCE_LO;
    public static final int KEY_HI = RecordTable.REFERENCE_HI;
    public static final int MADE_LO = RecordTable.USER_DATA_128_LO;
    public static final int MADE_HI = RecordTable.USER_DATA_128_HI;

    private static final long KIND_BITS = RecordTable.kindWord(0, 31, 0, 0, 0);

    private OrderNotes() {}

    /** Returns true if the words {@link RecordTable#KIND} and {@link RecordTable#TERMS} are those of a key note. */
    public static boolean isKey(final long kind, final long terms) {
        return (kind & KIND_BITS) == RecordTable.kindWord(0, RecordTable.NOTE, 0, 0, 0) && code(terms) == KEY;
    }

    /** Code in the word {@link RecordTable#TERMS} of a note. */
    public static int code(final long terms) {
        return (char) (terms >>> Integer.SIZE);
    }

    /** Flags in that word. */
    public static int flags(final long terms) {
        return (int) (terms >>> (Integer.SIZE + Character.SIZE));
    }
}
