package io.suanpan.engine.command;

/** Bits of the {@code flags} field of transfer-like commands and of their records. */
public final class TransferFlags {
    /** The command succeeds or fails together with the next command of its batch. */
    public static final int LINKED = 1;
    /** The amount is reduced to what the debit account has. */
    public static final int BALANCING_DEBIT = 1 << 1;
    /** The amount is reduced to what the credit account owes. */
    public static final int BALANCING_CREDIT = 1 << 2;
    /** The hold closes its debit account as long as it is live. */
    public static final int CLOSING_DEBIT = 1 << 3;
    /** The hold closes its credit account as long as it is live. */
    public static final int CLOSING_CREDIT = 1 << 4;
    /** The capture keeps the rest of the hold: {@code final:false} in the text format. */
    public static final int NOT_FINAL = 1 << 5;
    /** The command has a reference, see {@link CommandBatch#reference}. */
    public static final int HAS_REFERENCE = 1 << 6;
    /** The capture or release takes all holds of the payment that it names: {@code "whole":true} in the text format. */
    public static final int WHOLE = 1 << 7;
    /** The refund gives back the fees of its payment in proportion: {@code "fees":"proportional"} in the text format. */
    public static final int PROPORTIONAL = 1 << 8;
    /** Only of records: the same command has made a further leg. */
    public static final int MORE_LEGS = 1 << 9;
    /** The command is answered, and then undone. All operations of users have this flag; no record has it. */
    public static final int DRY_RUN = 1 << 14;

    private TransferFlags() {}
}
