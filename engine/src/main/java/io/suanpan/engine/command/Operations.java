package io.suanpan.engine.command;

import io.suanpan.engine.wire.OrderFrames;

/** Traits of operations by their number, 0 to 255, for code that reads frames. They follow from the description of each. */
public final class Operations {
    /** Numbers that a frame has room for. */
    public static final int NUMBERS = 256;

    private static final int PAYMENT = 1;
    private static final int ON_HOLD = 2;
    private static final int ON_ORIGINAL = 4;
    private static final int ON_ORDER = 8;
    private static final byte[] TRAITS = new byte[NUMBERS];
    private static final int[] BITS = new int[NUMBERS];

    static {
        for (final Operation operation : Operation.values()) {
            BITS[operation.number()] = operation.bit();
            if (operation.layout() == Operation.Layout.TRANSFER) {
                final Fields fields = operation.fields();
                TRAITS[operation.number()] = (byte) (fields.has(Field.HOLD_ID) ? ON_HOLD
                    : fields.has(Field.ORIGINAL_ID) ? ON_ORIGINAL : PAYMENT);
            } else if (operation.layout() == Operation.Layout.ORDER) {
                TRAITS[operation.number()] = ON_ORDER;
            }
        }
    }

    private Operations() {}

    /**
     * Bit of an operation in a set; 0 = it is unknown. A cluster's log has sets of 32 bits. So only the first 31 operations have a bit
     * of their own, and each later one has that of {@linkplain OperationKind its kind}.
     */
    public static int bit(final int number) {
        return BITS[number];
    }

    /** Returns true if a set has the {@link #bit} of an operation. */
    public static boolean isIn(final int set, final int number) {
        return (set & BITS[number]) != 0;
    }

    /** True for a transfer, hold, pay or confirmation. It names its own accounts, and any attempt before it in its own frame. */
    public static boolean isPayment(final int number) {
        return TRAITS[number] == PAYMENT;
    }

    /** True for a confirm or unconfirm. Its record is in statements, but it has moved no money. */
    public static boolean isConfirmation(final int number) {
        return number == Operation.CONFIRM.number() || number == Operation.UNCONFIRM.number();
    }

    /** True for a capture, release or increment. */
    public static boolean isOnHold(final int number) {
        return TRAITS[number] == ON_HOLD;
    }

    /** True for a refund or reverse. */
    public static boolean isOnOriginal(final int number) {
        return TRAITS[number] == ON_ORIGINAL;
    }

    /** True if the operation names a hold or an original. */
    public static boolean isOnRecord(final int number) {
        return (TRAITS[number] & (ON_HOLD | ON_ORIGINAL)) != 0;
    }

    /** True if the operation makes a record with the id of its command. */
    public static boolean isTransferLike(final int number) {
        return (TRAITS[number] & (PAYMENT | ON_HOLD | ON_ORIGINAL)) != 0;
    }

    /** True for a call whose postings have the number of a refund as their reference, not that of the order. */
    public static boolean isOnRefund(final int number) {
        return number == Operation.REFUND_ORDER.number() || number == Operation.FAIL_REFUND.number();
    }

    /** True for a call that takes back at least 1, and without an amount all that is left. */
    public static boolean takesBack(final Operation call) {
        return call == Operation.REFUND_ORDER || call == Operation.DISPUTE_ORDER || call == Operation.REVERSE_ORDER;
    }

    /** True if a call that has {@link Field#INCLUDES_FEES} is a fact with an amount. Only then has that field a meaning. */
    public static boolean hasChannelsAmount(final Operation call, final int flags, final long amount) {
        return (call == Operation.REVERSE_ORDER || (flags & OrderFrames.BY_CHANNEL) != 0) && amount != CommandFrame.ALL;
    }

    /** True for a call on an order, also for its lookup. */
    public static boolean isOnOrder(final int number) {
        return TRAITS[number] == ON_ORDER;
    }
}
