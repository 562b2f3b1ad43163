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

    /** Word of a repeat with the timestamp of its event. */
    public static final int REPEATED_NS = RecordTable.AMOUNT;

    private OrderNotes() {}

    /** Code in the word {@link RecordTable#TERMS} of a note. */
    public static int code(final long terms) {
        return (char) (terms >>> Integer.SIZE);
    }

    /** Flags in that word. */
    public static int flags(final long terms) {
        return (int) (terms >>> (Integer.SIZE + Character.SIZE));
    }
}
