package io.suanpan.engine.command;

import io.suanpan.engine.api.Internal;
import java.util.Locale;

/**
 * Result code of a command: ok, or the rule that the command broke. Numbers never change after a release.
 *
 * <p>A <em>transient</em> code has a cause that may pass: an account is opened later, or money arrives. Such a decline
 * uses up the id, so that a declined command can never succeed later under the same id.
 */
public enum ResultCode {
    /** The command was applied. */
    OK(0, false),
    /** Another command of the chain failed. This command was undone or not evaluated. */
    LINKED_EVENT_FAILED(1, false),
    /** The batch ended inside a chain. */
    LINKED_EVENT_CHAIN_OPEN(2, false),
    /** A command with this id and the same content was applied before. The reply has the first result. */
    EXISTS(3, false),
    /** The id is zero or missing. */
    ID_MUST_NOT_BE_ZERO(4, false),
    /** All bits of the id are set. */
    ID_MUST_NOT_BE_MAX(5, false),
    /** The account id is 2^63 or more. */
    ID_OUT_OF_RANGE(6, false),
    /** The id was declined before for a temporary reason. It stays declined forever. */
    ID_ALREADY_FAILED(7, false),
    /** A reversal of this id came before the command itself. */
    ALREADY_REVERSED(8, false),
    /** The time in the id is outside the period that the node remembers. */
    ID_EXPIRED(9, false),
    /** The id was used before for another operation, or with other flags. */
    EXISTS_WITH_DIFFERENT_FLAGS(10, false),
    /** The id was used before with another hold. */
    EXISTS_WITH_DIFFERENT_HOLD_ID(11, false),
    /** The id was used before with another original. */
    EXISTS_WITH_DIFFERENT_ORIGINAL_ID(12, false),
    /** The id was used before with another timeout. */
    EXISTS_WITH_DIFFERENT_TIMEOUT(13, false),
    /** The id was used before with another debit account. */
    EXISTS_WITH_DIFFERENT_DEBIT_ACCOUNT_ID(14, false),
    /** The id was used before with another credit account. */
    EXISTS_WITH_DIFFERENT_CREDIT_ACCOUNT_ID(15, false),
    /** The id was used before with another amount. */
    EXISTS_WITH_DIFFERENT_AMOUNT(16, false),
    /** The id was used before with another user_data_128. */
    EXISTS_WITH_DIFFERENT_USER_DATA_128(17, false),
    /** The id was used before with another user_data_64. */
    EXISTS_WITH_DIFFERENT_USER_DATA_64(18, false),
    /** The id was used before with another user_data_32. */
    EXISTS_WITH_DIFFERENT_USER_DATA_32(19, false),
    /** The id was used before with another ledger. */
    EXISTS_WITH_DIFFERENT_LEDGER(20, false),
    /** The id was used before with another code. */
    EXISTS_WITH_DIFFERENT_CODE(21, false),
    /** The id was used before with another overcapture_bps. */
    EXISTS_WITH_DIFFERENT_OVERCAPTURE_BPS(22, false),
    /** The id was used before with another fee rule. */
    EXISTS_WITH_DIFFERENT_RULE(23, false),
    /** The order was seen before with other metadata. */
    EXISTS_WITH_DIFFERENT_METADATA(24, false),
    /** An account with the guard of credits can neither have the other guard nor need confirmation. */
    FLAGS_ARE_MUTUALLY_EXCLUSIVE(30, false),
    /** The ledger is zero or missing. */
    LEDGER_MUST_NOT_BE_ZERO(31, false),
    /** The code is zero or missing. */
    CODE_MUST_NOT_BE_ZERO(32, false),
    /** The debit account is zero or missing. */
    DEBIT_ACCOUNT_ID_MUST_NOT_BE_ZERO(33, false),
    /** The credit account is zero or missing. */
    CREDIT_ACCOUNT_ID_MUST_NOT_BE_ZERO(34, false),
    /** Debit and credit account are the same. */
    ACCOUNTS_MUST_BE_DIFFERENT(35, false),
    /** Only a hold has a timeout. */
    TIMEOUT_RESERVED_FOR_HOLD(36, false),
    /** Only a hold can close an account. */
    CLOSING_TRANSFER_MUST_BE_HOLD(37, false),
    /** The attempt before this one stands, or may still arrive. Book its failure first, or give a second payment a new number. */
    PREVIOUS_ATTEMPT_NOT_DECLINED(38, false),
    /** The debit account does not exist. */
    DEBIT_ACCOUNT_NOT_FOUND(40, true),
    /** The credit account does not exist. */
    CREDIT_ACCOUNT_NOT_FOUND(41, true),
    /** Debit and credit account have different ledgers. */
    ACCOUNTS_MUST_HAVE_THE_SAME_LEDGER(42, false),
    /** The command has another ledger than its accounts. */
    TRANSFER_MUST_HAVE_THE_SAME_LEDGER_AS_ACCOUNTS(43, false),
    /** The debit account is closed. */
    DEBIT_ACCOUNT_CLOSED(44, true),
    /** The credit account is closed. */
    CREDIT_ACCOUNT_CLOSED(45, true),
    /** The debit account is frozen for debits. */
    DEBIT_ACCOUNT_FROZEN(46, true),
    /** The credit account is frozen for credits. */
    CREDIT_ACCOUNT_FROZEN(47, true),
    /** debits_pending of the debit account would exceed 2^63-1. */
    OVERFLOWS_DEBITS_PENDING(50, false),
    /** credits_pending of the credit account would exceed 2^63-1. */
    OVERFLOWS_CREDITS_PENDING(51, false),
    /** debits_posted of the debit account would exceed 2^63-1. */
    OVERFLOWS_DEBITS_POSTED(52, false),
    /** credits_posted of the credit account would exceed 2^63-1. */
    OVERFLOWS_CREDITS_POSTED(53, false),
    /** Pending and posted debits of the debit account together would exceed 2^63-1. */
    OVERFLOWS_DEBITS(54, false),
    /** Pending and posted credits of the credit account together would exceed 2^63-1. */
    OVERFLOWS_CREDITS(55, false),
    /** The expiry would exceed 2^63-1 nanoseconds. */
    OVERFLOWS_TIMEOUT(56, false),
    /** The unconfirmed balance of the credit account would exceed 2^63-1. */
    OVERFLOWS_UNCONFIRMED(57, false),
    /** The debit account does not have enough money. */
    EXCEEDS_CREDITS(60, true),
    /** The credit account would receive more than its guard allows. */
    EXCEEDS_DEBITS(61, true),
    /** The debit account would exceed its amount limit for this book date. */
    EXCEEDS_VELOCITY_AMOUNT(62, true),
    /** The debit account would exceed its number of debits for this book date. */
    EXCEEDS_VELOCITY_COUNT(63, true),
    /** The credit account has less unconfirmed money than that. Nothing was changed, and the id can be used again. */
    EXCEEDS_UNCONFIRMED(64, false),
    /** The hold_id is zero or missing. */
    HOLD_ID_MUST_NOT_BE_ZERO(70, false),
    /** All bits of the hold_id are set. */
    HOLD_ID_MUST_NOT_BE_MAX(71, false),
    /** The command names itself as its hold. */
    HOLD_ID_MUST_BE_DIFFERENT(72, false),
    /** The hold does not exist. */
    HOLD_NOT_FOUND(73, true),
    /** The hold_id belongs to a command that is not a hold. */
    NOT_A_HOLD(74, false),
    /** The hold debits another account. */
    HOLD_HAS_DIFFERENT_DEBIT_ACCOUNT_ID(75, false),
    /** The hold credits another account. */
    HOLD_HAS_DIFFERENT_CREDIT_ACCOUNT_ID(76, false),
    /** The hold has another ledger. */
    HOLD_HAS_DIFFERENT_LEDGER(77, false),
    /** The hold has another code. */
    HOLD_HAS_DIFFERENT_CODE(78, false),
    /** The amount exceeds the hold. */
    EXCEEDS_HOLD_AMOUNT(79, false),
    /** The amount is less than the hold; a hold is always released completely. */
    HOLD_HAS_DIFFERENT_AMOUNT(80, false),
    /** The hold was captured before. */
    HOLD_ALREADY_CAPTURED(81, false),
    /** The hold was released before. */
    HOLD_ALREADY_RELEASED(82, false),
    /** The hold has expired. */
    HOLD_EXPIRED(83, false),
    /** The original_id is zero or missing. */
    ORIGINAL_ID_MUST_NOT_BE_ZERO(90, false),
    /** All bits of the original_id are set. */
    ORIGINAL_ID_MUST_NOT_BE_MAX(91, false),
    /** The command names itself as its original. */
    ORIGINAL_ID_MUST_BE_DIFFERENT(92, false),
    /** The original does not exist, or the node no longer remembers it. */
    ORIGINAL_NOT_FOUND(93, true),
    /** The original is not a posting that can be refunded. */
    ORIGINAL_NOT_REFUNDABLE(94, false),
    /** All refunds together would exceed the posted amount. */
    EXCEEDS_ORIGINAL_AMOUNT(95, false),
    /** No fee rule has that name. */
    RULE_NOT_FOUND(96, true),
    /** An account of the fee rule is closed. */
    FEE_ACCOUNT_CLOSED(97, false),
    /** The account does not exist. */
    ACCOUNT_NOT_FOUND(110, false),
    /** The new book date is not after the current one. */
    BOOK_DATE_MUST_ADVANCE(111, false),
    /** The book date is not closed yet, or was before the first day-cut. */
    BOOK_DATE_NOT_CLOSED(112, false),
    /** The node no longer remembers the close of that book date; the journal has it. */
    BOOK_DATE_FORGOTTEN(113, false),
    /** The new book date is too far ahead of the node's clock, and the command does not say that it is meant. */
    BOOK_DATE_TOO_FAR(114, false),
    /** The books have no date yet. Set {@code day-cut.at} and {@code day-cut.zone}, or send a day-cut. */
    DAY_CUT_NEEDED(115, false),
    /** The bounds of the key do not allow the command. Nothing was changed, and no id is used up. */
    OUT_OF_BOUNDS(120, false),
    /** No order has that scope and number. */
    ORDER_NOT_FOUND(130, false),
    /** The order is cancelled for ever. */
    ORDER_CANCELLED(131, false),
    /** Only an authorized order can be captured. */
    ORDER_NOT_AUTHORIZED(132, false),
    /** Nothing of the order was paid. */
    ORDER_NOT_PAID(133, false),
    /** A dispute has taken money of the order back. */
    ORDER_DISPUTED(134, false),
    /** The order has no dispute with that number. */
    DISPUTE_NOT_FOUND(135, false),
    /** A command with an id has used the number. Only such commands can change it. */
    ORDER_NEEDS_IDS(136, false),
    /** The posting, hold or number belongs to an order. Use the calls on that order. */
    BELONGS_TO_ORDER(137, false),
    /** The reversal misses the payment of its order number; cancel the order. */
    ORDER_STILL_PAID(138, false),
    /** A call that changes an order can only be the last command of a chain. */
    ORDER_MUST_NOT_BE_LINKED(139, false),
    /** The order has made no refund with that number and attempt. */
    REFUND_NOT_FOUND(140, false),
    /** The channel has failed this attempt of the refund; send the next one. */
    REFUND_FAILED(141, false),
    /** The channel has refused this attempt of the order; send the next one. */
    AUTHORIZATION_FAILED(142, false),
    /** Several attempts were made, so the call must name the one that has failed. */
    ATTEMPT_MUST_BE_NAMED(143, false),
    /** A later round has decided the dispute. */
    OUTCOME_CHANGED(144, false),
    /** The order has no such payer or payee. */
    PARTY_NOT_FOUND(145, false),
    /** The channel has captured an authorization that a later attempt has replaced; book it by {@code pay_order} with a new number. */
    CAPTURE_NEEDS_NEW_ORDER(146, false),
    /** This attempt has ended, and a later one stands. See the order's state. */
    ATTEMPT_REPLACED(147, false),
    /** The order has had several payers. Name the {@code payer} whose money the channel has moved. */
    PAYER_MUST_BE_NAMED(148, false),
    /** The order has a surcharge. Give the channel's {@code amount}, with {@code includes_fees}: true for a payer, false for a payee. */
    AMOUNT_IS_AMBIGUOUS(149, false),
    /** The order has made no capture with that number and attempt. */
    CAPTURE_NOT_FOUND(150, false),
    /** The channel has failed this capture, or reversed all of the order. */
    CAPTURE_FAILED(151, false),
    /** A UUID as the scope of a new order must be in lowercase. */
    SCOPE_MUST_BE_LOWERCASE(152, false),
    /** The order has a surcharge, and has had a capture or a reversal. Authorize the further amount as a new order. */
    SURCHARGE_IS_FIXED(153, false),
    /** A payee has its own rule, so no rule of the order can have a surcharge. */
    RULE_HAS_SURCHARGE(154, false),
    /** Another payment or step has this number of the channel. */
    CHANNEL_NUMBER_TAKEN(155, false),
    /** The payment or step has another number of the channel. */
    EXISTS_WITH_DIFFERENT_CHANNEL_NUMBER(156, false),
    /** The requested record does not exist. */
    NOT_FOUND(200, false),
    /** The table of accounts is full. Nothing was changed, and the id can be used again. */
    ACCOUNTS_EXHAUSTED(201, false),
    /** The table of live holds is full. Nothing was changed, and the id can be used again. */
    HOLDS_EXHAUSTED(202, false),
    /** The table of pairs of ledger and code is full. Nothing was changed, and the id can be used again. */
    GROUPS_EXHAUSTED(203, false),
    /** The table of velocity limits is full. Nothing was changed. */
    VELOCITIES_EXHAUSTED(204, false),
    /** The memory for rows of pages is full. Nothing was read; try again, or request fewer rows. */
    PAGES_EXHAUSTED(205, false),
    /**
     * The ledger needs an old record to evaluate a command of the batch. Nothing of the batch was applied. The node reads its
     * history and applies the batch again; clients see this code only if the history has lost the record.
     */
    RECALL_NEEDED(206, false),
    /** The requested transfer was declined, and its id stays declined. The result has the reason. */
    DECLINED(207, false),
    /** The batch has too many legs. Nothing was changed, and the id can be used again; send the command in a smaller batch. */
    LEGS_EXHAUSTED(208, false),
    /** The table of fee rules is full. Nothing was changed. */
    RULES_EXHAUSTED(209, false),
    /** There is no room for another name or owner. Nothing was changed. */
    NAMES_EXHAUSTED(210, false),
    /** The order has as many captures, refunds or disputes as it can have. */
    STEPS_EXHAUSTED(211, false);

    private static final ResultCode[] BY_NUMBER = new ResultCode[256];

    static {
        for (final ResultCode code : values()) {
            BY_NUMBER[code.number] = code;
        }
    }

    private final int number;
    private final boolean isTransient;
    private final String text;

    ResultCode(final int number, final boolean isTransient) {
        this.number = number;
        this.isTransient = isTransient;
        this.text = name().toLowerCase(Locale.ROOT);
    }

    /** Number in the wire format: 0 to 255. */
    public int number() {
        return number;
    }

    /** Name in the text format, for example {@code exceeds_credits}. */
    public String text() {
        return text;
    }

    /**
     * Returns true if a decline with this code uses up the id of a transfer-like command.
     *
     * @return true for the codes marked (T) in the money rules
     */
    public boolean isTransient() {
        return isTransient;
    }

    /** Advice for a call on an order that has this result; null = there is none. JSON and the clients show it. */
    @Internal
    public String advice() {
        return switch (this) {
            case PREVIOUS_ATTEMPT_NOT_DECLINED ->
                "an earlier attempt has not ended; read the order. A second real payment needs a new number";
            case ATTEMPT_REPLACED -> "a later attempt stands; read the order. A second real payment needs a new number";
            case PAYER_MUST_BE_NAMED -> "the order has had several payers; add the payer whose money the channel has moved";
            case AMOUNT_IS_AMBIGUOUS ->
                "add includes_fees: true if the amount has the surcharge, else false. For a dispute, give the channel's amount";
            case SCOPE_MUST_BE_LOWERCASE -> "write the UUID of the scope in lowercase";
            case RULE_HAS_SURCHARGE -> "payees with their own rules share no surcharge; use rules without on_top";
            case CHANNEL_NUMBER_TAKEN -> "another payment or step has this channel_number; find_order tells its order";
            case EXISTS_WITH_DIFFERENT_CHANNEL_NUMBER -> "the channel has made a second movement; book it under a new number";
            default -> null;
        };
    }

    /**
     * Finds a code by its number.
     *
     * @param number number from a frame
     * @return the code; null = unknown
     */
    public static ResultCode ofNumber(final int number) {
        return number >= 0 && number < BY_NUMBER.length ? BY_NUMBER[number] : null;
    }
}
