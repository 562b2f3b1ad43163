package io.suanpan.engine.check;

import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.NameFrames;
import io.suanpan.engine.command.Operation.Layout;
import io.suanpan.engine.command.RuleNames;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import java.util.List;

/**
 * Reason why the engine refuses a command frame. The text names the field and the rule. Of several faults of a frame's fields, the
 * first in this order wins. A foreign field that no fault names counts as reserved.
 */
public enum FrameFault {
    /** There are fewer bytes than a frame has, or the length is not a whole number of frames. */
    TRUNCATED("length: a command frame has exactly 128 bytes"),
    /** The message belongs to another schema. */
    UNKNOWN_SCHEMA("schemaId: must be 8711"),
    /** This build does not know the version of the schema. */
    UNKNOWN_VERSION("version: must be 1, the schema version of this build"),
    /** The length of the block does not fit the version. */
    WRONG_BLOCK_LENGTH("blockLength: must be 120"),
    /** No operation has that number. */
    UNKNOWN_OPERATION("operation: no operation has that number"),
    /** Another message carries this operation. */
    WRONG_TEMPLATE("templateId: this operation has another message"),
    /** Only the ring sets control bits. */
    CONTROL_NOT_ZERO("control: must be 0, because the engine sets it"),
    /** The operation does not have one of the flags. */
    UNKNOWN_FLAG("flags: the operation has no such flag"),
    /** A freeze must name the sides to stop. */
    SIDE_MISSING("flags: freeze and unfreeze need debit_frozen, credit_frozen or both"),
    /** A rule has a name, and a payment by rule has its key. */
    RULE_MISSING("rule: " + RuleNames.RULE),
    /** A capture or release of a whole payment takes all of each hold. */
    WHOLE_WITH_PART("whole: cannot be combined with an amount, a rule or final:false"),
    /** A line of a rule has the ranges of a {@code Fee}, and a previous attempt has an id. */
    DETAIL_OUT_OF_RANGE("detail: a fee, a band or a previous id is out of range"),
    /** A name belongs to one thing. */
    NAME_SUBJECT("accountId, ledger, accountCode, transferCode: exactly one must not be 0"),
    /** {@code set_name} sets one text. */
    NAME_TEXT("text: must be a name, or the owner of an account, and " + NameFrames.RULE),
    /** A scope is a short text, or only zeros. */
    SCOPE_TEXT("scope: " + OrderFrames.SCOPE_RULE),
    /** Orders and their steps have texts as numbers. */
    NUMBER_TEXT("number: " + ReferenceFrames.RULE),
    /** A part of the metadata is not empty. */
    METADATA_TEXT("metadata: must be text, with the byte 31 behind each key and value, and zeros behind the last"),
    /** The ledger reads all attempts of an order. */
    ATTEMPT_OUT_OF_RANGE("attempt: must be 1 to " + OrderFrames.MOST_ATTEMPTS),
    /** A refund, dispute or reversal takes something back. */
    ORDER_AMOUNT("amount, fee: must be 0 to 2^63-1, and the amount of a refund, dispute or reversal at least 1"),
    /** A dispute ends in one of two ways. */
    OUTCOME_MISSING("outcome: must be won or lost"),
    /** Only a win can be partial. */
    LOST_WITH_AMOUNT("amount: is the part that is won, so the outcome must be won"),
    /** Only the amount of a fact is with or without the surcharge. */
    FEES_INCLUDED_ALONE("includes_fees: needs an amount, and by_channel or a reversal; it has one value"),
    /** The shares of a payment add up to its sale. */
    FEES_INCLUDED_IN_SHARES("includes_fees: must be false beside payers or payees, whose shares are without the surcharge"),
    /** A raise changes something. */
    NOTHING_RAISED("amount, timeoutS: one of them must not be 0"),
    /** An order has its accounts in its frame, or in extensions. */
    PARTY_OUT_OF_RANGE("payer, payee: accounts and shares must be 1 to 2^63-1, and stand either in the command or in extensions"),
    /** A number of a channel is a short text, beside the account of that channel. */
    CHANNEL_NUMBER_TEXT("channel, channelNumber: must be 1 to 2^63-1; and " + OrderFrames.CHANNEL_NUMBER_RULE),
    /** Arrays limit the sizes of tables. */
    SIZE_OUT_OF_RANGE("sizes: must be 0 to 60,000,000, those of groups 0 to 8,190"),
    /** Amounts are 0 to 2^63-1. Some operations also accept the value for everything that remains. */
    AMOUNT_OUT_OF_RANGE("amount: must be 0 to 2^63-1", Layout.TRANSFER, Field.AMOUNT),
    /** Limits are 0 to 2^63-1. */
    CREDIT_LIMIT_OUT_OF_RANGE("creditLimit: must be 0 to 2^63-1", Layout.ACCOUNT, Field.CREDIT_LIMIT),
    /** Limits are 0 to 2^63-1. */
    MAX_DEBIT_AMOUNT_OUT_OF_RANGE("maxDebitAmount: must be 0 to 2^63-1", Layout.ACCOUNT, Field.MAX_DEBIT_AMOUNT),
    /** Times are 0 to 2^63-1. This is the last fault of a range. */
    TIME_OUT_OF_RANGE("fromTimestamp, toTimestamp: must be 0 to 2^63-1", Layout.BOOK, Field.FROM, Field.TO),
    /** Account ids have 64 bits. */
    ID_HI_NOT_OF_OPERATION("idHi: must be 0, because the operation has the id of an account", Layout.LOOKUP, Field.ID),
    /** Only a hold has a limit for captures above it. */
    OVERCAPTURE_NOT_OF_OPERATION("overcaptureBps: must be 0, because only a hold has it", Layout.TRANSFER, Field.OVERCAPTURE_BPS),
    /** Only holds can expire. */
    TIMEOUT_NOT_OF_OPERATION("timeoutS: must be 0, because the operation has no timeout", Layout.TRANSFER, Field.TIMEOUT_S),
    /** A reverse always undoes the whole original. */
    AMOUNT_NOT_OF_OPERATION("amount: must be 0, because a reverse undoes the whole amount", Layout.TRANSFER, Field.AMOUNT),
    /** A refund, release or reverse takes these from the original. */
    ACCOUNTS_NOT_OF_OPERATION("debitAccountId, creditAccountId, ledger, code: must be 0, because the original command has them",
        Layout.TRANSFER, Field.DEBIT_ACCOUNT_ID, Field.CREDIT_ACCOUNT_ID, Field.LEDGER, Field.CODE),
    /** Only {@code open_account} has these fields. */
    CONTENT_NOT_OF_OPERATION("ledger, code, userData: must be 0, because only open_account has them",
        Layout.ACCOUNT, Field.LEDGER, Field.CODE, Field.USER_DATA_128, Field.USER_DATA_64, Field.USER_DATA_32),
    /** Only {@code open_account} and {@code set_limit} have a credit limit. */
    CREDIT_LIMIT_NOT_OF_OPERATION("creditLimit: must be 0, because the operation sets no limit", Layout.ACCOUNT, Field.CREDIT_LIMIT),
    /** Only {@code set_velocity} has these limits. */
    VELOCITY_NOT_OF_OPERATION("maxDebitAmount, maxDebitCount: must be 0, because only set_velocity has them",
        Layout.ACCOUNT, Field.MAX_DEBIT_AMOUNT, Field.MAX_DEBIT_COUNT),
    /** Statements have times instead of a book date. */
    BOOK_DATE_NOT_OF_OPERATION("bookDate: must be 0, because a statement selects by time", Layout.BOOK, Field.BOOK_DATE),
    /** Only statements have pages. */
    PAGE_NOT_OF_OPERATION("fromTimestamp, toTimestamp, rowLimit: must be 0, because only a statement has them",
        Layout.BOOK, Field.FROM, Field.TO, Field.LIMIT),
    /** Some operations concern all accounts. */
    ACCOUNT_ID_NOT_OF_OPERATION("accountId: must be 0, because the operation has no account", Layout.BOOK, Field.ACCOUNT_ID),
    /** These bytes are reserved for later versions. */
    RESERVED_NOT_ZERO("reserved bytes: must be 0");

    private final String text;
    private final Layout layout;
    @SuppressWarnings("ImmutableEnumChecker") // it is immutable, but has no annotation that says so
    private final Fields fields;

    FrameFault(final String text) {
        this(text, null);
    }

    FrameFault(final String text, final Layout layout, final Field... fields) {
        this.text = text;
        this.layout = layout;
        this.fields = Fields.of(fields);
    }

    /** Description of the fault, for people: field and rule. */
    public String text() {
        return text;
    }

    /** Fields of a message that can have this fault. */
    List<Field> fields(final Layout message) {
        return message == layout ? fields.list() : List.of();
    }

    /** Whether those fields are negative; otherwise they are foreign to the operation. */
    boolean isOfRange() {
        return compareTo(TIME_OUT_OF_RANGE) <= 0;
    }
}
