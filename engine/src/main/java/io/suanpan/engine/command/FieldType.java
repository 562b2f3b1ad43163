package io.suanpan.engine.command;

import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;

/** Type of a {@link Field}: its bytes in a frame, and the values that the text format allows. */
public enum FieldType {
    /** Id of 128 bits. */
    ID(16, -1L, "must be 0 to 2^128-1 as an integer, a string of digits or a UUID"),
    /** Id of an account. The text format allows any id; the ledger refuses those from 2^63 on. */
    ACCOUNT(8, -1L, ID.rule),
    /** Id without an upper half. */
    SHORT_ID(8, -1L, ID.rule),
    /** Id in a frame of its own, see {@code Extension}. */
    DETAIL_ID(0, -1L, ID.rule),
    /** Number that is not negative. */
    U63(8, Long.MAX_VALUE),
    /** Unsigned number of 64 bits. */
    U64(8, -1L),
    /** Unsigned number of 32 bits. */
    U32(4, 0xFFFF_FFFFL),
    /** Unsigned number of 16 bits. */
    U16(2, 0xFFFF),
    /** Minor units. Left out, it is {@link CommandFrame#ALL}. */
    AMOUNT(8, Long.MAX_VALUE),
    /** Number of rows. Left out or too large, it is {@link RowMemory#MAX_PAGE}. */
    ROWS(4, Long.MAX_VALUE),
    /** Nanoseconds since 1970, with room for the timestamps that follow. */
    CLOCK(0, Long.MAX_VALUE - (1L << 32)),
    /** Epoch day; 0 = none. */
    DATE(4, 0, "must be a date from 0001-01-01 to 9999-12-31, as YYYY-MM-DD"),
    /** Boolean that sets its flag if it is true. */
    IF_TRUE(0, 0, "must be true or false"),
    /** Boolean that sets its flag if it is false. */
    IF_FALSE(0, 0, IF_TRUE.rule),
    /** Boolean that sets the higher of two flags if it is true, and the lower if it is false. Left out, it is neither. */
    TRUE_OR_FALSE(0, 0, IF_TRUE.rule),
    /** Boolean that selects one side of a statement. If both sides are left out, both are true. */
    PAGE_SIDE(0, 0, IF_TRUE.rule),
    /** One or both flags of a freeze. */
    SIDE(0, 0, "must be debit, credit or both"),
    /** Name of an operation. */
    OP(0, 0, "must be the name of an operation"),
    /** Names of {@link Flag}s. */
    FLAGS(0, 0, "must be an array of flag names"),
    /** Any text. */
    TEXT(0, 0, "must be a string"),
    /** Text in a frame of its own, see {@link ReferenceFrames}. */
    REFERENCE(0, 0, ReferenceFrames.RULE),
    /** Legs of a payment. */
    LEGS(0, 0, "must be an array of 1 to " + Payment.MAX_LEGS + " objects"),
    /** Name of a fee rule, see {@link RuleNames}. */
    RULE(0, 0, RuleNames.RULE),
    /** Fees of a rule, in frames of their own: see {@code Extension}. */
    FEES(0, 0, "must be an array of at most " + Fee.MAX_FEES + " objects"),
    /** Treatment of the fees in a refund; {@code proportional} sets its flag. */
    FEE_REFUND(0, 0, "must be proportional or none"),
    /** The same for an order, where {@code none} sets the flag. */
    FEE_KEEPING(0, 0, FEE_REFUND.rule),
    /** Scope of an order. */
    SCOPE(OrderFrames.SCOPE_BYTES, 0, OrderFrames.SCOPE_RULE),
    /** Accounts with their shares, in extensions. */
    PARTIES(0, 0, "must be an array of objects with account and amount: 1 to " + OrderFrames.MOST_PAYERS + " payers, or 1 to "
        + OrderFrames.MOST_PAYEES + " payees"),
    /** Number of a channel, in an extension. */
    CHANNEL_NUMBER(0, 0, OrderFrames.CHANNEL_NUMBER_RULE),
    /** Keys and values, in extensions. */
    METADATA(0, 0, "must be an object of strings without control characters, with at most " + OrderFrames.METADATA_BYTES
        + " bytes of UTF-8; each key and each value counts one more"),
    /** One of two flags. */
    OUTCOME(0, 0, "must be won or lost"),
    /** Name or owner, see {@link NameFrames}. */
    NAME(NameFrames.FIELD_BYTES, 0, NameFrames.RULE),
    /** Number of an {@code Act}. */
    ACT(8, 0, ""),
    /** See {@link TableRows}. */
    SIZES(LedgerTable.values().length * Integer.BYTES, 0, ""),
    /** Flag of a record's second frame. */
    HALF(0, 0, ""),
    /** See {@code RecordFrames}. */
    WORDS(CommandFrame.TIMESTAMP - CommandFrame.DEBIT_ACCOUNT_ID, 0, "");

    private final int bytes;
    private final long most;
    private final String rule;

    FieldType(final int bytes, final long most) {
        this(bytes, most, "must be an integer from 0 to " + Long.toUnsignedString(most));
    }

    FieldType(final int bytes, final long most, final String rule) {
        this.bytes = bytes;
        this.most = most;
        this.rule = rule;
    }

    /** Bytes in a frame; 0 = a flag, or not in the frame. */
    public int bytes() {
        return bytes;
    }

    /** Largest number, unsigned; for ids, of each half. 0 = the values are not numbers. */
    public long most() {
        return most;
    }

    /** Whether the text format allows 128 bits, also as a UUID. */
    public boolean isId() {
        return this == ID || this == ACCOUNT || this == SHORT_ID;
    }

    /** Allowed values, for error messages. */
    public String rule() {
        return rule;
    }
}
