package io.suanpan.engine.command;

import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Operation that a command requests. Numbers are part of the wire format and never change after a release. A number says
 * nothing about the kind of its operation. {@link RuleChange} names the operations that older rules refuse.
 */
public enum Operation {
    /** Creates an account. */
    OPEN_ACCOUNT(1, Kind.BOOKING, Layout.ACCOUNT),
    /** Posts an amount immediately. */
    TRANSFER(2, Kind.BOOKING, Layout.TRANSFER),
    /** Reserves an amount. */
    HOLD(3, Kind.BOOKING, Layout.TRANSFER),
    /** Posts all or part of a hold. */
    CAPTURE(4, Kind.BOOKING, Layout.TRANSFER),
    /** Releases a whole hold. */
    RELEASE(5, Kind.BOOKING, Layout.TRANSFER),
    /** Raises a live hold. */
    INCREMENT(6, Kind.BOOKING, Layout.TRANSFER),
    /** Gives back all or part of a transfer or capture. */
    REFUND(7, Kind.BOOKING, Layout.TRANSFER),
    /** Undoes a hold or a posting. If its id is unknown, blocks that id. */
    REVERSE(8, Kind.BOOKING, Layout.TRANSFER),
    /** Sets an account's credit limit. */
    SET_LIMIT(9, Kind.CONTROL, Layout.ACCOUNT),
    /** Stops an account's debits, credits or both. */
    FREEZE(10, Kind.CONTROL, Layout.ACCOUNT),
    /** Ends a freeze. */
    UNFREEZE(11, Kind.CONTROL, Layout.ACCOUNT),
    /** Limits what an account may debit in one book date. */
    SET_VELOCITY(12, Kind.CONTROL, Layout.ACCOUNT),
    /** Moves the book date forward. */
    DAY_CUT(13, Kind.CONTROL, Layout.BOOK),
    /**
     * Compares state digests. The id contains the sender's digest at the previous checkpoint in its upper half, and the
     * sequence of that checkpoint in its lower half; 0 = the sender knows none. A ledger that does not have this
     * checkpoint as one of its last two stops. The result contains the ledger's own digest. Only nodes send it, never
     * clients.
     */
    CHECKPOINT(14, Kind.NODE, Layout.LOOKUP),
    /**
     * Begins a batch for which the node has read the history: it names the last record up to which it was read. The
     * node's own.
     */
    RECALL(15, Kind.NODE, Layout.LOOKUP),
    /** Half of a record that the node has read from the history. The node's own. */
    RECORD(16, Kind.NODE, Layout.RECORD),
    /** Enlarges the ledger's tables, see {@link TableRows}. The node's own. */
    GROW(17, Kind.NODE, Layout.SIZES),
    /** Gives an earlier command of the batch its reference, see {@link ReferenceFrames}. Has no effect on the books. */
    REFERENCE(18, Kind.NODE, Layout.REFERENCE),
    /** Notes an {@link Act} of an operator in the journal. Has no effect on the books. The node's own. */
    ACT(19, Kind.NODE, Layout.LOOKUP),
    /** Reads one account. */
    LOOKUP_ACCOUNT(20, Kind.READ, Layout.LOOKUP),
    /** Reads one transfer with its current status. */
    LOOKUP_TRANSFER(21, Kind.READ, Layout.LOOKUP),
    /** Reads a page of an account's transfers. */
    ACCOUNT_TRANSFERS(22, Kind.READ, Layout.BOOK),
    /** Reads a page of an account's balances after each transfer. */
    ACCOUNT_BALANCES(23, Kind.READ, Layout.BOOK),
    /** Reads an account's balances at the close of a book date. */
    BALANCES_AT(24, Kind.READ, Layout.BOOK),
    /** Reads the sums of all accounts, by ledger and code. */
    TRIAL_BALANCE(25, Kind.READ, Layout.BOOK),
    /** Raises the {@link RulesVersion} to the number in the lower half of the id; never lowers it. The node's own. */
    UPGRADE(26, Kind.NODE, Layout.LOOKUP);

    private enum Kind {
        /** Opens an account or moves money. */
        BOOKING,
        /** Act of an operator on the books. */
        CONTROL,
        /** Only nodes use it, or it is a part of another command. */
        NODE,
        /** Changes nothing. */
        READ
    }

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
        SIZES(7);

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
    public static final int BOOKINGS = bits(operation -> operation.kind == Kind.BOOKING);

    private static final int CONTROLS = bits(operation -> operation.kind == Kind.CONTROL);
    private static final int READS = bits(operation -> operation.kind == Kind.READ);
    private static final int ON_RECORDS = bits(operation -> operation.layout == Layout.TRANSFER || operation == LOOKUP_TRANSFER);
    private static final Operation[] BY_NUMBER = new Operation[32];

    static {
        for (final Operation operation : values()) {
            BY_NUMBER[operation.number] = operation;
        }
    }

    private final int number;
    private final Kind kind;
    private final Layout layout;
    private final String text;

    Operation(final int number, final Kind kind, final Layout layout) {
        this.number = number;
        this.kind = kind;
        this.layout = layout;
        this.text = name().toLowerCase(Locale.ROOT);
    }

    /** Number in the wire format: 1 to 31. */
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
        return isIn(ON_RECORDS, number);
    }

    /**
     * Whether an operation is an act of an operator: the journal has it with the key that asked.
     *
     * @param number number of the operation
     * @return true for limits, freezes and the day-cut
     */
    public static boolean isOfOperators(final int number) {
        return isIn(CONTROLS, number);
    }

    /** Whether users cannot ask for the operation: only nodes use it, or it is a part of another command. */
    public boolean isOfNodes() {
        return kind == Kind.NODE;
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
        return number >= 0 && number < BY_NUMBER.length ? BY_NUMBER[number] : null;
    }

    /** Some operations as bits: one for each, 1 shifted by its number. */
    static int bits(final Predicate<Operation> wanted) {
        return Stream.of(values()).filter(wanted).mapToInt(operation -> 1 << operation.number).sum();
    }

    private static boolean isIn(final int operations, final int number) {
        return number >>> 5 == 0 && (operations >>> number & 1) != 0;
    }
}
