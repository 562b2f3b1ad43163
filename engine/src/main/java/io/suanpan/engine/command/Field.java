package io.suanpan.engine.command;

import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.RecordFrames;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Field of a command: its name in the text format, its type, and its place in a frame. Each {@link Operation} lists its fields.
 * If several members of a JSON object are missing or foreign, the error names the first in this order. The clients and OpenAPI show
 * the Javadoc of each constant to users.
 */
public enum Field {
    /** Name of the operation. */
    OP(FieldType.OP),
    /** Id of the command. The same id is applied only once. */
    ID(FieldType.ID, CommandFrame.ID_LO),
    /** Id of the account that is opened or read. */
    OWN_ACCOUNT_ID(ID, FieldType.ACCOUNT),
    /** Account to debit. */
    DEBIT_ACCOUNT_ID(FieldType.ACCOUNT, CommandFrame.DEBIT_ACCOUNT_ID),
    /** Account to credit. */
    CREDIT_ACCOUNT_ID(FieldType.ACCOUNT, CommandFrame.CREDIT_ACCOUNT_ID),
    /** Account that a command is about. */
    ACCOUNT_ID(FieldType.ACCOUNT, CommandFrame.ID_LO),
    /** In the smallest unit of the currency. Where it can be left out, it is then all that remains. */
    AMOUNT(FieldType.AMOUNT, CommandFrame.AMOUNT),
    /** Hold to capture, release or increase. */
    HOLD_ID(FieldType.ID, CommandFrame.REFERENCE_LO),
    /** Payment to refund or reverse. */
    ORIGINAL_ID(FieldType.ID, CommandFrame.REFERENCE_LO),
    /** With ids of your own: the attempt before. No money moves unless it was declined for good. */
    PREVIOUS_ID(FieldType.ID, CommandFrame.REFERENCE_LO),
    /** With ids of your own: the attempt before. No money moves unless it was declined for good. */
    PREVIOUS_DETAIL(PREVIOUS_ID, FieldType.DETAIL_ID, 0), // for a command whose frame names its hold or its original
    /** False = the rest stays reserved. */
    FINAL(FieldType.IF_FALSE, TransferFlags.NOT_FINAL),
    /** Number for your own use. */
    USER_DATA_128(FieldType.ID, CommandFrame.USER_DATA_128_LO),
    /** Number for your own use. */
    USER_DATA_64(FieldType.U64, CommandFrame.USER_DATA_64),
    /** Number for your own use. */
    USER_DATA_32(FieldType.U32, CommandFrame.USER_DATA_32),
    /** Seconds after which a hold or an authorization expires; 0 = never. */
    TIMEOUT_S(FieldType.U32, CommandFrame.TIMEOUT_S),
    /** Share that captures may take on top of a hold, in hundredths of a percent. */
    OVERCAPTURE_BPS(FieldType.U16, CommandFrame.OVERCAPTURE_BPS),
    /** Currency, such as 156 for CNY. */
    LEDGER(FieldType.U32, CommandFrame.LEDGER),
    /** Kind of account or transfer. */
    CODE(FieldType.U16, CommandFrame.CODE),
    /** Amount by which an account may exceed its overdraft constraint. */
    CREDIT_LIMIT(FieldType.U63, CommandFrame.CREDIT_LIMIT),
    /** Largest sum of debits in one book date; 0 = no limit. */
    MAX_DEBIT_AMOUNT(FieldType.U63, CommandFrame.MAX_DEBIT_AMOUNT),
    /** Most debits in one book date; 0 = no limit. */
    MAX_DEBIT_COUNT(FieldType.U32, CommandFrame.MAX_DEBIT_COUNT),
    /** Sides of a freeze. */
    SIDE(FieldType.SIDE, AccountFlags.DEBIT_FROZEN | AccountFlags.CREDIT_FROZEN),
    /** Book date to begin or to read, as YYYY-MM-DD. */
    BOOK_DATE(FieldType.DATE, CommandFrame.BOOK_DATE),
    /** First nanosecond of a statement; 0 = no limit. */
    FROM(FieldType.U63, CommandFrame.FROM_TIMESTAMP),
    /** Last nanosecond of a statement; 0 = no limit. */
    TO(FieldType.U63, CommandFrame.TO_TIMESTAMP),
    /** Most rows of a page. */
    LIMIT(FieldType.ROWS, CommandFrame.ROW_LIMIT),
    /** The newest row comes first. */
    REVERSED(FieldType.IF_TRUE, PageFlags.REVERSED),
    /** The page has debits. Without debits and credits it has both. */
    DEBITS(FieldType.PAGE_SIDE, PageFlags.DEBITS),
    /** The page has credits. */
    CREDITS(FieldType.PAGE_SIDE, PageFlags.CREDITS),
    /** Cursor of the next page. */
    NEXT(FieldType.TEXT),
    /** Legs of a payment. */
    LEGS(FieldType.LEGS),
    /** Names of flags, each at most once. */
    FLAGS(FieldType.FLAGS),
    /** Your number of the order or refund. Without an id, the id follows from it. */
    REFERENCE(FieldType.REFERENCE, TransferFlags.HAS_REFERENCE),
    /** 2 after the first attempt was declined, and so on. Only beside a reference without an id. */
    ATTEMPT(FieldType.U32),
    /** Name of a fee rule. */
    RULE(FieldType.RULE),
    /** Version of a fee rule; 0 = the newest. */
    VERSION(FieldType.U32, CommandFrame.TIMEOUT_S),
    /** Fees of a rule. */
    FEES(FieldType.FEES),
    /** With proportional, the same share of each fee goes back too. The default is none. */
    REFUNDED_FEES(FEES, FieldType.FEE_REFUND, TransferFlags.PROPORTIONAL),
    /** True = all holds of the payment whose id is the hold_id. Not beside amount or rule. */
    WHOLE(FieldType.IF_TRUE, TransferFlags.WHOLE),
    /** True = only ask what would happen. Nothing changes, whatever the answer says. */
    DRY_RUN(FieldType.IF_TRUE, TransferFlags.DRY_RUN),
    /** Code of accounts, as the subject of a name. */
    ACCOUNT_CODE(FieldType.U16, CommandFrame.CODE),
    /** Code of transfers, as the subject of a name. */
    TRANSFER_CODE(FieldType.U16, CommandFrame.OVERCAPTURE_BPS),
    /** Name of an account, a ledger or a code. */
    NAME(FieldType.NAME, CommandFrame.DEBIT_ACCOUNT_ID),
    /** Owner of an account. */
    OWNER(FieldType.NAME, CommandFrame.DEBIT_ACCOUNT_ID),
    /** Number of the order that a step belongs to. */
    ORDER_NUMBER(FieldType.REFERENCE),
    /** Number of an order, or of a step within its order. */
    NUMBER(FieldType.REFERENCE),
    /** Owner of a series of order numbers, such as a shop. */
    SCOPE(FieldType.SCOPE, OrderFrames.SCOPE),
    /** 2 after the first attempt was declined, has failed or has expired, and so on. */
    ORDER_ATTEMPT(ATTEMPT, FieldType.U16, OrderFrames.ATTEMPT),
    /** Account that pays an order. */
    PAYER(FieldType.U63, CommandFrame.DEBIT_ACCOUNT_ID),
    /** Account that an order pays. */
    PAYEE(FieldType.U63, CommandFrame.CREDIT_ACCOUNT_ID),
    /** In place of payer. Their amounts add up to the amount. */
    PAYERS(FieldType.PARTIES, OrderFrames.HAS_PARTIES),
    /** In place of payee. Their amounts add up to the amount. In pay_order, each can have its own rule. */
    PAYEES(FieldType.PARTIES, OrderFrames.HAS_PARTIES),
    /** False = the money is only reserved. */
    CAPTURE(FieldType.IF_FALSE, OrderFrames.AUTHORIZE),
    /** Texts of the caller about an order or a step. */
    METADATA(FieldType.METADATA),
    /** With none, no fees go back. The default is proportional. */
    KEPT_FEES(FEES, FieldType.FEE_KEEPING, OrderFrames.KEEP_FEES),
    /** Fee of a dispute. */
    FEE(FieldType.U63, OrderFrames.FEE),
    /** Account that receives the fee. The default is that of the first fee of the order's rule. */
    FEE_ACCOUNT(FieldType.U63, CommandFrame.CREDIT_ACCOUNT_ID),
    /** End of a dispute. */
    OUTCOME(FieldType.OUTCOME, OrderFrames.WON | OrderFrames.LOST),
    /** The only payer that the step concerns. The default is all, but a fact must name one of several. */
    STEP_PAYER(PAYER, FieldType.U63),
    /** The only payee that the step concerns. The default is all. */
    STEP_PAYEE(PAYEE, FieldType.U63, OrderFrames.STEP_PAYEE),
    /** True = the channel has taken the amount, even if it was refunded. */
    DESPITE_REFUNDS(FieldType.IF_TRUE, OrderFrames.DESPITE_REFUNDS),
    /** True = the amount of a fact is the payer's, with the surcharge; false = the payee's. An order with a surcharge needs it. */
    INCLUDES_FEES(FieldType.TRUE_OR_FALSE, OrderFrames.INCLUDES_FEES | OrderFrames.EXCLUDES_FEES),
    /** Part of the dispute that is won. The default is all of it. */
    WON_AMOUNT(AMOUNT, FieldType.U63),
    /** True = the fee of the dispute comes back. */
    RETURN_FEE(FieldType.IF_TRUE, OrderFrames.RETURN_FEE),
    /** 2 if the first outcome has changed, and so on. */
    ROUND(FieldType.U16, OrderFrames.ATTEMPT),
    /** Attempt that has failed. It is needed if several were made. */
    FAILED_ATTEMPT(ATTEMPT, FieldType.U16, OrderFrames.ATTEMPT),
    /** Attempt to pay that the channel has reversed. It is needed if the order has had several. */
    REVERSED_ATTEMPT(ATTEMPT, FieldType.U16, OrderFrames.ATTEMPT),
    /** False = the channel has freed reserved money. By default it has taken back paid money. */
    REVERSES_PAID(CAPTURE, FieldType.IF_FALSE),
    /** Amount to reserve in addition, in the smallest unit. */
    ADDED_AMOUNT(AMOUNT, FieldType.U63),
    /** Sum that the cancellation must give back and free. If the order has another, nothing is cancelled. */
    CANCELLED_AMOUNT(AMOUNT, FieldType.U63),
    /** Seconds from now until the order expires. By default, its time stays. */
    NEW_TIMEOUT_S(TIMEOUT_S, FieldType.U32),
    /** True = the channel has already moved the money, so the call can overdraw. */
    BY_CHANNEL(FieldType.IF_TRUE, OrderFrames.BY_CHANNEL),
    /** Needed only after the channel has failed a cancellation: the next_attempt of the answer. */
    CANCEL_ATTEMPT(ATTEMPT, FieldType.U16, OrderFrames.ATTEMPT),
    /** Account of the channel that has given the channel_number. It is a payer or a payee of the order. */
    CHANNEL(FieldType.U63, OrderFrames.CHANNEL),
    /** Number that the channel has given to this movement. It is booked only once. A repeat of the call can add it. */
    CHANNEL_NUMBER(FieldType.CHANNEL_NUMBER),
    /** True = the answer is the id of the first posting of the step that has the number, instead of its order. */
    POSTING(FieldType.IF_TRUE, OrderFrames.FINDS_POSTING),
    /** Time of a script's clock. */
    AT_NS(FieldType.CLOCK),
    /** Last record up to which the history was read. */
    LAST_RECORD(ID, FieldType.SHORT_ID),
    /** Half of a record. This field and all later ones belong to the node's own operations. */
    WORDS(FieldType.WORDS, CommandFrame.DEBIT_ACCOUNT_ID),
    /** This is the second half of a record. */
    SECOND_HALF(FieldType.HALF, RecordFrames.SECOND),
    /** New sizes of the tables. */
    SIZES(FieldType.SIZES, CommandFrame.DEBIT_ACCOUNT_ID),
    /** Act of an operator. */
    ACT(FieldType.ACT, CommandFrame.ID_LO),
    /** Number of the key that has asked for an act. */
    KEY(FieldType.U64, CommandFrame.ID_HI),
    /** Number of a {@link RulesVersion}. */
    RULES(FieldType.U64, CommandFrame.ID_LO);

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    /** Slot of each field, by its ordinal. */
    private static final int[] SLOTS = slots();

    private final FieldType type;
    private final int place;
    private final String text;

    /** Creates a field that only the text format has. */
    Field(final FieldType type) {
        this(type, 0);
    }

    /** Creates a field. Its place is the offset in a frame or, if its type has no bytes, its bits in the frame's flags. */
    Field(final FieldType type, final int place) {
        this.type = type;
        this.place = place;
        this.text = name().toLowerCase(Locale.ROOT);
    }

    /** Creates a field with the name and place of another, and a narrower type. */
    Field(final Field other, final FieldType type) {
        this(other, type, other.place);
    }

    /** Creates a field with the name of another. */
    Field(final Field other, final FieldType type, final int place) {
        this.type = type;
        this.place = place;
        this.text = other.text;
    }

    /** Type of the values. */
    public FieldType type() {
        return type;
    }

    /** Name in the text format. */
    public String text() {
        return text;
    }

    /** Number of the name: 0 to 63. */
    public int slot() {
        return SLOTS[ordinal()];
    }

    /** First field whose name has a number. Allocates. */
    public static Field ofSlot(final int slot) {
        return Stream.of(values()).filter(field -> field.slot() == slot).findFirst().orElseThrow();
    }

    /** Bit of the name in a set of fields. */
    public long bit() {
        return 1L << slot();
    }

    /** Offset in a frame; 0 = the field has no bytes there. */
    public int offset() {
        return type.bytes() == 0 ? 0 : place;
    }

    /** Bits that the field uses in the flags of a frame. */
    public int flags() {
        return type.bytes() == 0 ? place : 0;
    }

    /** Reads the unsigned value from the frame at an offset: of an id the lower half, of a flag its bits. */
    public long lo(final UnsafeBuffer buffer, final int frame) {
        return switch (offset() == 0 ? 0 : type.bytes()) {
            case 0 -> CommandFrame.flags(buffer, frame) & flags();
            case Short.BYTES -> buffer.getShort(frame + place, ORDER) & 0xFFFF;
            case Integer.BYTES -> buffer.getInt(frame + place, ORDER) & 0xFFFF_FFFFL;
            default -> buffer.getLong(frame + place, ORDER);
        };
    }

    /** Reads the upper half of an id; 0 for other types. */
    public long hi(final UnsafeBuffer buffer, final int frame) {
        return type == FieldType.ID ? buffer.getLong(frame + place + Long.BYTES, ORDER) : 0;
    }

    /** Writes the value into the frame at an offset. Only ids have an upper half; a flag adds its bits. */
    public void put(final UnsafeBuffer buffer, final int frame, final long hi, final long lo) {
        switch (offset() == 0 ? 0 : type.bytes()) {
            case 0 -> CommandFrame.addFlags(buffer, frame, (int) lo & flags());
            case Short.BYTES -> buffer.putShort(frame + place, (short) lo, ORDER);
            case Integer.BYTES -> buffer.putInt(frame + place, (int) lo, ORDER);
            default -> buffer.putLong(frame + place, lo, ORDER);
        }
        if (type == FieldType.ID) {
            buffer.putLong(frame + place + Long.BYTES, hi, ORDER);
        }
    }

    /** No parser reads the fields that only nodes use, so these share a number. */
    private String slotName() {
        return ordinal() >= WORDS.ordinal() ? "" : text;
    }

    private static int[] slots() {
        final List<String> names = Stream.of(values()).map(Field::slotName).distinct().toList();
        return Stream.of(values()).mapToInt(field -> Objects.checkIndex(names.indexOf(field.slotName()), Long.SIZE)).toArray();
    }
}
