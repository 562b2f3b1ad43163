package io.suanpan.engine.command;

import io.suanpan.engine.wire.Extension;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Operation that a command requests. Numbers are part of the wire format and never change after a release. A number says
 * nothing about the kind of its operation. {@link RuleChange} names the operations that older rules refuse.
 *
 * <p>Each constant is the one description of its operation. The check of frames, the text format and the roles follow from it.
 */
public enum Operation {
    /** Creates an account. */
    OPEN_ACCOUNT(1, OperationKind.BOOKING, Layout.ACCOUNT, Fields.of(Field.OWN_ACCOUNT_ID).and(Fields.CONTENT).and(Field.CREDIT_LIMIT)),
    /** Posts an amount immediately. */
    TRANSFER(2, OperationKind.BOOKING, Layout.TRANSFER,
        Fields.ORDER.and(Field.PREVIOUS_ID).and(Fields.ACCOUNTS).needs(Field.AMOUNT).and(Field.TIMEOUT_S).and(Fields.CONTENT)),
    /** Reserves an amount. */
    HOLD(3, OperationKind.BOOKING, Layout.TRANSFER,
        Fields.ORDER.and(Field.PREVIOUS_ID).and(Fields.ACCOUNTS).needs(Field.AMOUNT).and(Field.TIMEOUT_S, Field.OVERCAPTURE_BPS)
            .and(Fields.CONTENT)),
    /** Posts all or part of a hold. */
    CAPTURE(4, OperationKind.BOOKING, Layout.TRANSFER,
        Fields.ORDER.and(Field.HOLD_ID, Field.PREVIOUS_DETAIL).and(Fields.ACCOUNTS).and(Field.AMOUNT, Field.FINAL, Field.WHOLE, Field.RULE)
            .and(Fields.CONTENT)),
    /** Releases a whole hold. */
    RELEASE(5, OperationKind.BOOKING, Layout.TRANSFER,
        Fields.ORDER.and(Field.HOLD_ID, Field.PREVIOUS_DETAIL).and(Fields.ACCOUNTS).and(Field.AMOUNT, Field.WHOLE).and(Fields.CONTENT)),
    /** Increases an open hold. */
    INCREMENT(6, OperationKind.BOOKING, Layout.TRANSFER,
        Fields.ORDER.and(Field.HOLD_ID, Field.PREVIOUS_DETAIL).and(Fields.ACCOUNTS).needs(Field.AMOUNT).and(Fields.CONTENT)),
    /** Gives back all or part of a transfer or capture. */
    REFUND(7, OperationKind.BOOKING, Layout.TRANSFER,
        Fields.ORDER.and(Field.ORIGINAL_ID, Field.PREVIOUS_DETAIL, Field.AMOUNT, Field.REFUNDED_FEES).and(Fields.USER_DATA)),
    /** Undoes a hold, a posting, or all legs of a payment. If its id is unknown, blocks that id. */
    REVERSE(8, OperationKind.BOOKING, Layout.TRANSFER, Fields.ORDER.and(Field.ORIGINAL_ID, Field.PREVIOUS_DETAIL).and(Fields.USER_DATA)),
    /** Sets an account's credit limit. */
    SET_LIMIT(9, OperationKind.CONTROL, Layout.ACCOUNT, Fields.of(Field.ACCOUNT_ID).needs(Field.CREDIT_LIMIT)),
    /** Stops an account's debits, credits or both. */
    FREEZE(10, OperationKind.CONTROL, Layout.ACCOUNT, Fields.of(Field.ACCOUNT_ID).needs(Field.SIDE)),
    /** Ends a freeze. */
    UNFREEZE(11, OperationKind.CONTROL, Layout.ACCOUNT, Fields.of(Field.ACCOUNT_ID).needs(Field.SIDE)),
    /** Limits what an account may debit in one book date. */
    SET_VELOCITY(12, OperationKind.CONTROL, Layout.ACCOUNT, Fields.of(Field.ACCOUNT_ID, Field.MAX_DEBIT_AMOUNT, Field.MAX_DEBIT_COUNT)),
    /** Moves the book date forward. */
    DAY_CUT(13, OperationKind.CONTROL, Layout.BOOK, Fields.of().needs(Field.BOOK_DATE)),
    /**
     * Compares state digests. The id contains the sender's digest at the previous checkpoint in its upper half, and the
     * sequence of that checkpoint in its lower half; 0 = the sender knows none. A ledger that does not have this
     * checkpoint as one of its last two stops. The result contains the ledger's own digest. Only nodes send it, never
     * clients.
     */
    CHECKPOINT(14, OperationKind.NODE, Layout.LOOKUP, Fields.of(Field.ID)),
    /**
     * Begins a batch for which the node has read the history: it names the last record up to which it was read. An upper
     * half of 1 says that the batch names more legs than were recalled. The node's own.
     */
    RECALL(15, OperationKind.NODE, Layout.LOOKUP, Fields.of(Field.LAST_RECORD)),
    /** Half of a record that the node has read from the history. The node's own. */
    RECORD(16, OperationKind.NODE, Layout.RECORD, Fields.of(Field.ID, Field.WORDS, Field.SECOND_HALF)),
    /** Enlarges the ledger's tables, see {@link TableRows}. The node's own. */
    GROW(17, OperationKind.UPKEEP, Layout.SIZES, Fields.of(Field.SIZES)),
    /** Extension of an earlier command of the batch, such as its reference. No command of its own. */
    REFERENCE(Extension.OPERATION, OperationKind.PART, Layout.REFERENCE, Fields.of(Field.ID)),
    /** Notes an {@code Act} of an operator in the journal. Has no effect on the books. The node's own. */
    ACT(19, OperationKind.UPKEEP, Layout.LOOKUP, Fields.of().needs(Field.ACT).needs(Field.KEY)),
    /** Reads one account. */
    LOOKUP_ACCOUNT(20, OperationKind.READ, Layout.LOOKUP, Fields.of(Field.OWN_ACCOUNT_ID)),
    /** Reads one transfer with its current status. */
    LOOKUP_TRANSFER(21, OperationKind.READ, Layout.LOOKUP, Fields.of(Field.ID)),
    /** Reads a page of an account's transfers. */
    ACCOUNT_TRANSFERS(22, OperationKind.READ, Layout.BOOK, Fields.PAGE.rows("transfers")),
    /** Reads a page of an account's balances after each transfer. */
    ACCOUNT_BALANCES(23, OperationKind.READ, Layout.BOOK, Fields.PAGE.rows("balances")),
    /** Reads an account's balances at the close of a book date. */
    BALANCES_AT(24, OperationKind.READ, Layout.BOOK, Fields.of(Field.ACCOUNT_ID).needs(Field.BOOK_DATE)),
    /** Reads the sums of all accounts, by ledger and code. */
    TRIAL_BALANCE(25, OperationKind.AUDIT, Layout.BOOK, Fields.of(Field.BOOK_DATE).rows("rows")),
    /** Raises the {@link RulesVersion} to the number in the lower half of the id; never lowers it. The node's own. */
    UPGRADE(26, OperationKind.NODE, Layout.LOOKUP, Fields.of().needs(Field.RULES)),
    /** Posts an amount, and takes the fees of a rule out of it. */
    PAY(27, OperationKind.BOOKING, Layout.TRANSFER,
        Fields.ORDER.and(Field.PREVIOUS_ID).needs(Field.RULE).and(Fields.ACCOUNTS).needs(Field.AMOUNT).and(Fields.CONTENT)),
    /** Sets the next version of a fee rule. */
    SET_RULE(28, OperationKind.CONTROL, Layout.RULE, Fields.of().needs(Field.RULE).needs(Field.FEES)),
    /** Reads a version of a fee rule. */
    LOOKUP_RULE(30, OperationKind.READ, Layout.RULE, Fields.of().needs(Field.RULE).and(Field.VERSION).rows("fees")),
    /** Sets or removes the name of one account, ledger or code, or the owner of an account. */
    SET_NAME(29, OperationKind.BOOKING, Layout.NAME, Fields.SUBJECTS.and(Field.NAME, Field.OWNER)),
    /** Reads the name of one account, ledger or code, and the owner of an account. */
    LOOKUP_NAME(31, OperationKind.READ, Layout.NAME, Fields.SUBJECTS),
    /** Pays or authorizes an order, see {@link OrderCall}. */
    PAY_ORDER(32, OperationKind.BOOKING, Layout.ORDER,
        Fields.OF_ORDER.and(Field.ORDER_ATTEMPT, Field.PAYER, Field.PAYEE, Field.PAYERS, Field.PAYEES).needs(Field.AMOUNT)
            .and(Field.RULE, Field.CODE, Field.CAPTURE, Field.TIMEOUT_S, Field.METADATA, Field.BY_CHANNEL, Field.INCLUDES_FEES)
            .and(Fields.OF_CHANNEL)),
    /** Pays all or part of an authorized order. */
    CAPTURE_ORDER(33, OperationKind.BOOKING, Layout.ORDER,
        Fields.OF_STEP.and(Field.ORDER_ATTEMPT, Field.AMOUNT, Field.FINAL).and(Fields.OF_PARTY).and(Field.BY_CHANNEL, Field.INCLUDES_FEES)),
    /** Gives back all or part of an order. */
    REFUND_ORDER(34, OperationKind.BOOKING, Layout.ORDER,
        Fields.OF_STEP.and(Field.ORDER_ATTEMPT, Field.AMOUNT, Field.KEPT_FEES, Field.BY_CHANNEL).and(Fields.OF_PARTY)
            .and(Field.PAYEES, Field.INCLUDES_FEES)),
    /** Undoes an order for ever, even if it has not arrived. */
    CANCEL_ORDER(35, OperationKind.BOOKING, Layout.ORDER,
        Fields.OF_ORDER.and(Field.CANCEL_ATTEMPT, Field.CANCELLED_AMOUNT).and(Fields.OF_CHANNEL)),
    /** Takes all or part of an order back from its payees, until the dispute is closed. */
    DISPUTE_ORDER(36, OperationKind.BOOKING, Layout.ORDER,
        Fields.OF_STEP.and(Field.ORDER_ATTEMPT, Field.AMOUNT, Field.FEE, Field.FEE_ACCOUNT, Field.DESPITE_REFUNDS).and(Fields.OF_PARTY)),
    /** Ends a dispute as won, partly won or lost, or changes its outcome. */
    CLOSE_DISPUTE(37, OperationKind.BOOKING, Layout.ORDER,
        Fields.OF_STEP.needs(Field.OUTCOME).and(Field.WON_AMOUNT, Field.RETURN_FEE, Field.ROUND, Field.METADATA)),
    /** Reads an order with its timeline. */
    LOOKUP_ORDER(38, OperationKind.READ, Layout.ORDER, Fields.OF_ORDER),
    /** Frees an authorized order that the channel has refused. */
    FAIL_ORDER(39, OperationKind.BOOKING, Layout.ORDER, Fields.OF_ORDER.and(Field.FAILED_ATTEMPT, Field.METADATA)),
    /** Undoes a refund that the channel has failed, with its fees. */
    FAIL_REFUND(40, OperationKind.BOOKING, Layout.ORDER, Fields.OF_STEP.and(Field.FAILED_ATTEMPT, Field.METADATA)),
    /** Reserves more for an authorized order, or for a longer time. */
    RAISE_ORDER(41, OperationKind.BOOKING, Layout.ORDER,
        Fields.OF_STEP.and(Field.ORDER_ATTEMPT, Field.ADDED_AMOUNT, Field.NEW_TIMEOUT_S).and(Fields.OF_PARTY)),
    /** Undoes a capture that the channel has failed. It then counts as never made. */
    FAIL_CAPTURE(42, OperationKind.BOOKING, Layout.ORDER, Fields.OF_STEP.and(Field.FAILED_ATTEMPT, Field.METADATA)),
    /** Undoes what a cancellation has given back, because the channel has failed that refund. */
    FAIL_CANCELLATION(43, OperationKind.BOOKING, Layout.ORDER, Fields.OF_ORDER.and(Field.FAILED_ATTEMPT, Field.METADATA)),
    /** Lowers a sale by what the channel has reversed: of its paid money, or of its reservation. */
    REVERSE_ORDER(44, OperationKind.BOOKING, Layout.ORDER,
        Fields.OF_STEP.and(Field.REVERSED_ATTEMPT, Field.AMOUNT, Field.REVERSES_PAID).and(Fields.OF_PARTY).and(Field.INCLUDES_FEES)),
    /** Makes unconfirmed money of the credit account available. The debit account is its source. Moves no money. */
    CONFIRM(45, OperationKind.BOOKING, Layout.TRANSFER, Fields.CONFIRMATION),
    /** Makes money of the credit account unconfirmed, and gives it the flag {@code needs_confirmation}. Moves no money. */
    UNCONFIRM(46, OperationKind.BOOKING, Layout.TRANSFER, Fields.CONFIRMATION),
    /** Frees what an order reserves for one payee. The timeline shows it as a reversal. */
    RELEASE_ORDER(47, OperationKind.BOOKING, Layout.ORDER,
        Fields.OF_STEP.needs(Field.STEP_PAYEE).and(Field.METADATA).and(Fields.OF_CHANNEL)),
    /** Finds the scope and the number of the order that has a number of its channel. */
    FIND_ORDER(48, OperationKind.READ, Layout.ORDER, Fields.of().needs(Field.CHANNEL).needs(Field.CHANNEL_NUMBER).and(Field.POSTING));

    /** SBE message that carries an operation. */
    public enum Layout {
        /** {@code AccountCommand}. */
        ACCOUNT(1),
        /** {@code TransferCommand}. */
        TRANSFER(2),
        /** {@code LookupCommand}. */
        LOOKUP(3),
        /** {@code BookCommand}. */
        BOOK(4),
        /** {@code RecordCommand}. */
        RECORD(5),
        /** {@code ReferenceCommand}. */
        REFERENCE(6),
        /** {@code SizesCommand}. */
        SIZES(7),
        /** {@code RuleCommand}. */
        RULE(8),
        /** {@code NameCommand}. */
        NAME(20),
        /** {@code OrderCommand}. */
        ORDER(21);

        private final int templateId;

        Layout(final int templateId) {
            this.templateId = templateId;
        }

        /** Template id of the message. */
        public int templateId() {
            return templateId;
        }
    }

    /** Operations that a read-only node refuses, as bits: they open accounts or move money. */
    public static final int BOOKINGS = bits(operation -> operation.kind == OperationKind.BOOKING);

    private static final int CONTROLS = bits(operation -> operation.kind == OperationKind.CONTROL);
    private static final int READS = bits(operation -> operation.kind == OperationKind.READ || operation.kind == OperationKind.AUDIT);
    private static final Operation[] BY_NUMBER = new Operation[Operations.NUMBERS];

    static {
        for (final Operation operation : values()) {
            BY_NUMBER[operation.number] = operation;
        }
    }

    private final int number;
    private final OperationKind kind;
    private final Layout layout;
    @SuppressWarnings("ImmutableEnumChecker") // it is immutable, but has no annotation that says so
    private final Fields fields;
    private final String text;

    Operation(final int number, final OperationKind kind, final Layout layout, final Fields fields) {
        this.number = number;
        this.kind = kind;
        this.layout = layout;
        this.fields = isOfNodes() ? fields : fields.and(Field.DRY_RUN);
        this.text = name().toLowerCase(Locale.ROOT);
    }

    /** Number in the wire format: 1 to 255. */
    public int number() {
        return number;
    }

    /** Name in the text format, for example {@code open_account}. */
    public String text() {
        return text;
    }

    /** Message that carries this operation. */
    public Layout layout() {
        return layout;
    }

    /**
     * Whether a command's id is the id of a record.
     *
     * @param number number of the operation
     * @return true for transfers and holds, commands that refer to them, and their lookup
     */
    public static boolean namesRecord(final int number) {
        return number == LOOKUP_TRANSFER.number || (isInRange(number) && Operations.isTransferLike(number));
    }

    /**
     * Whether an operation is an act of an operator: the journal has it with the key that asked.
     *
     * @param number number of the operation
     * @return true for limits, freezes, fee rules and the day-cut
     */
    public static boolean isOfOperators(final int number) {
        return isIn(CONTROLS, number);
    }

    /** Whether users cannot ask for the operation: only nodes use it, or it is a part of another command. */
    public boolean isOfNodes() {
        return kind == OperationKind.NODE || kind == OperationKind.UPKEEP || kind == OperationKind.PART;
    }

    /** Whether this operation is a read, which changes nothing. */
    public boolean isRead() {
        return isRead(number);
    }

    /**
     * Whether an operation is a read, which changes nothing.
     *
     * @param number number of a known operation
     * @return true for reads
     */
    public static boolean isRead(final int number) {
        return isIn(READS, number);
    }

    /**
     * Finds an operation by its number.
     *
     * @param number number from a frame
     * @return the operation; null = unknown
     */
    public static Operation ofNumber(final int number) {
        return isInRange(number) ? BY_NUMBER[number] : null;
    }

    OperationKind kind() {
        return kind;
    }

    Fields fields() {
        return fields;
    }

    int bit() {
        return 1 << (number < Integer.SIZE ? number : kind.bitNumber());
    }

    /** Some operations as a set, see {@link Operations#bit}. */
    static int bits(final Predicate<Operation> wanted) {
        return Stream.of(values()).filter(wanted).mapToInt(Operation::bit).reduce(0, (some, one) -> some | one);
    }

    private static boolean isIn(final int operations, final int number) {
        return isInRange(number) && Operations.isIn(operations, number);
    }

    private static boolean isInRange(final int number) {
        return number >= 0 && number < Operations.NUMBERS;
    }
}
