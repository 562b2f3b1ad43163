package io.suanpan.engine.command;

import java.util.Locale;

/**
 * Operation that a command requests. Numbers are part of the wire format and never change after a release. Reads have
 * numbers from 20.
 */
public enum Operation {
    /** Creates an account. */
    OPEN_ACCOUNT(1, Layout.ACCOUNT),
    /** Posts an amount immediately. */
    TRANSFER(2, Layout.TRANSFER),
    /** Reserves an amount. */
    HOLD(3, Layout.TRANSFER),
    /** Posts all or part of a hold. */
    CAPTURE(4, Layout.TRANSFER),
    /** Releases a whole hold. */
    RELEASE(5, Layout.TRANSFER),
    /** Raises a live hold. */
    INCREMENT(6, Layout.TRANSFER),
    /** Gives back all or part of a transfer or capture. */
    REFUND(7, Layout.TRANSFER),
    /** Undoes a hold or a posting. If its id is unknown, blocks that id. */
    REVERSE(8, Layout.TRANSFER),
    /** Sets an account's credit limit. */
    SET_LIMIT(9, Layout.ACCOUNT),
    /** Stops an account's debits, credits or both. */
    FREEZE(10, Layout.ACCOUNT),
    /** Ends a freeze. */
    UNFREEZE(11, Layout.ACCOUNT),
    /** Limits what an account may debit in one book date. */
    SET_VELOCITY(12, Layout.ACCOUNT),
    /** Moves the book date forward. */
    DAY_CUT(13, Layout.BOOK),
    /**
     * Compares state digests. The id contains the sender's digest at the previous checkpoint in its upper half, and the
     * sequence of that checkpoint in its lower half; 0 = the sender knows none. A ledger that does not have this
     * checkpoint as one of its last two stops. The result contains the ledger's own digest. Only nodes send it, never
     * clients.
     */
    CHECKPOINT(14, Layout.LOOKUP),
    /**
     * Begins a batch for which the node has read the history: it names the last record up to which it was read. The
     * node's own.
     */
    RECALL(15, Layout.LOOKUP),
    /** Half of a record that the node has read from the history. The node's own. */
    RECORD(16, Layout.RECORD),
    /** Enlarges the ledger's tables, see {@link TableRows}. The node's own. */
    GROW(17, Layout.SIZES),
    /** Gives an earlier command of the batch its reference, see {@link ReferenceFrames}. Has no effect on the books. */
    REFERENCE(18, Layout.REFERENCE),
    /** Notes an {@link Act} of an operator in the journal. Has no effect on the books. The node's own. */
    ACT(19, Layout.LOOKUP),
    /** Reads one account. */
    LOOKUP_ACCOUNT(20, Layout.LOOKUP),
    /** Reads one transfer with its current status. */
    LOOKUP_TRANSFER(21, Layout.LOOKUP),
    /** Reads a page of an account's transfers. */
    ACCOUNT_TRANSFERS(22, Layout.BOOK),
    /** Reads a page of an account's balances after each transfer. */
    ACCOUNT_BALANCES(23, Layout.BOOK),
    /** Reads an account's balances at the close of a book date. */
    BALANCES_AT(24, Layout.BOOK),
    /** Reads the sums of all accounts, by ledger and code. */
    TRIAL_BALANCE(25, Layout.BOOK);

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
    public static final int BOOKINGS = (1 << (REVERSE.number + 1)) - (1 << OPEN_ACCOUNT.number);

    private static final int FIRST_READ = 20;
    private static final Operation[] BY_NUMBER = new Operation[32];

    static {
        for (final Operation operation : values()) {
            BY_NUMBER[operation.number] = operation;
        }
    }

    private final int number;
    private final Layout layout;
    private final String text;

    Operation(final int number, final Layout layout) {
        this.number = number;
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
        return (number >= TRANSFER.number && number <= REVERSE.number) || number == LOOKUP_TRANSFER.number;
    }

    /**
     * Whether an operation is an act of an operator: the journal has it with the key that asked.
     *
     * @param number number of the operation
     * @return true for limits, freezes and the day-cut
     */
    public static boolean isOfOperators(final int number) {
        return number >= SET_LIMIT.number && number <= DAY_CUT.number;
    }

    /** Whether users cannot ask for the operation: only nodes use it, or it is a part of another command. */
    public boolean isOfNodes() {
        return this == CHECKPOINT || this == RECALL || this == RECORD || this == GROW || this == REFERENCE || this == ACT;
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
        return number >= FIRST_READ;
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
}
