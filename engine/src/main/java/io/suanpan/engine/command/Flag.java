package io.suanpan.engine.command;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Flag that has a name in {@link Field#FLAGS}, with its bit and its operations. The text format writes flags in this order. */
public enum Flag {
    /** All operations of users have it. */
    LINKED(TransferFlags.LINKED, Stream.of(Operation.values()).filter(operation -> !operation.isOfNodes()).toArray(Operation[]::new)),
    /** Guard of debits. */
    DEBITS_MUST_NOT_EXCEED_CREDITS(AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS, Operation.OPEN_ACCOUNT),
    /** Guard of credits. */
    CREDITS_MUST_NOT_EXCEED_DEBITS(AccountFlags.CREDITS_MUST_NOT_EXCEED_DEBITS, Operation.OPEN_ACCOUNT),
    /** Has no effect. */
    HISTORY(AccountFlags.HISTORY, Operation.OPEN_ACCOUNT),
    /** No postings. */
    CLOSED(AccountFlags.CLOSED, Operation.OPEN_ACCOUNT),
    /** No debits. */
    DEBIT_FROZEN(AccountFlags.DEBIT_FROZEN, Operation.OPEN_ACCOUNT),
    /** No credits. */
    CREDIT_FROZEN(AccountFlags.CREDIT_FROZEN, Operation.OPEN_ACCOUNT),
    /** Gains are unconfirmed. */
    NEEDS_CONFIRMATION(AccountFlags.NEEDS_CONFIRMATION, Operation.OPEN_ACCOUNT),
    /** At most what the debit account has. */
    BALANCING_DEBIT(TransferFlags.BALANCING_DEBIT, Operation.TRANSFER, Operation.HOLD, Operation.PAY),
    /** At most what the credit account owes. */
    BALANCING_CREDIT(TransferFlags.BALANCING_CREDIT, Operation.TRANSFER, Operation.HOLD, Operation.PAY),
    /** Closes the debit account. */
    CLOSING_DEBIT(TransferFlags.CLOSING_DEBIT, Operation.TRANSFER, Operation.HOLD),
    /** Closes the credit account. */
    CLOSING_CREDIT(TransferFlags.CLOSING_CREDIT, Operation.TRANSFER, Operation.HOLD),
    /** The date is meant, however far ahead it is. */
    FAR_AHEAD(PageFlags.FAR_AHEAD, Operation.DAY_CUT);

    private final int bit;
    @SuppressWarnings("ImmutableEnumChecker") // it is immutable, but has no annotation that says so
    private final Set<Operation> operations;
    private final String text;

    Flag(final int bit, final Operation... operations) {
        this.bit = bit;
        this.operations = Set.of(operations);
        this.text = name().toLowerCase(Locale.ROOT);
    }

    /** Name in the text format. */
    public String text() {
        return text;
    }

    /** Bit in the frames of an operation; 0 = the operation does not have this flag. */
    public int bit(final Operation operation) {
        return operations.contains(operation) ? bit : 0;
    }
}
