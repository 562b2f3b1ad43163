package io.suanpan.client;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.UUID;

/**
 * Command that changes the ledger. {@code docs/reference/money-rules.md} says what each one does.
 *
 * <pre>{@code
 * Command.transfer().reference("ORDER-1").debitAccountId(20040001).creditAccountId(20010001)
 *     .amount(9_940).ledger(156).code(1)
 * }</pre>
 *
 * <p>Each command needs an id or a reference. Sent again with the same one, it is applied only once. Amounts are
 * integers in the smallest unit of the currency. Not thread-safe; the client copies the command when you send it.
 */
public final class Command extends Request<Outcome> {
    static final int LINKED = 1;
    private static final int ACCOUNT_TEMPLATE = 1;
    private static final int TRANSFER_TEMPLATE = 2;
    private static final int OPEN_ACCOUNT = 1;
    private static final int TRANSFER = 2;
    private static final int HOLD = 3;
    private static final int CAPTURE = 4;
    private static final int RELEASE = 5;
    private static final int INCREMENT = 6;
    private static final int REFUND = 7;
    private static final int REVERSE = 8;
    private static final String[] NAMES = {
        "", "open_account", "transfer", "hold", "capture", "release", "increment", "refund", "reverse"
    };
    private static final long ALL = -1;
    private static final int NOT_FINAL = 1 << 5;
    private static final int DEBITS_MUST_NOT_EXCEED_CREDITS = 1 << 1;
    private static final int CREDITS_MUST_NOT_EXCEED_DEBITS = 1 << 2;

    private final int operation;
    private final ByteBuffer frame;
    private final Key key = new Key();

    private Command(final int template, final int operation) {
        this.operation = operation;
        this.frame = ByteBuffer.wrap(Layout.command(template, operation)).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static Command on(final int operation, final UUID other, final long amount) {
        final Command command = new Command(TRANSFER_TEMPLATE, operation);
        command.frame.putLong(Layout.OTHER_LO, other.getLeastSignificantBits())
            .putLong(Layout.OTHER_HI, other.getMostSignificantBits()).putLong(Layout.AMOUNT, amount);
        return command;
    }

    /**
     * Opens an account. It needs a ledger and a code, and no other id.
     *
     * @param accountId 1 to 2^63-1
     */
    public static Command openAccount(final long accountId) {
        final Command command = new Command(ACCOUNT_TEMPLATE, OPEN_ACCOUNT);
        command.frame.putLong(Layout.ID_LO, accountId);
        return command;
    }

    /** Moves an amount from the debit account to the credit account. */
    public static Command transfer() {
        return new Command(TRANSFER_TEMPLATE, TRANSFER);
    }

    /** Reserves an amount, until it is captured or released. */
    public static Command hold() {
        return new Command(TRANSFER_TEMPLATE, HOLD);
    }

    /** Takes an amount of a hold, or all that remains, and ends the hold. */
    public static Command capture(final UUID holdId) {
        return on(CAPTURE, holdId, ALL);
    }

    /** Ends a hold; the debit account can spend the amount again. */
    public static Command release(final UUID holdId) {
        return on(RELEASE, holdId, ALL);
    }

    /** Raises an open hold by an amount. */
    public static Command increment(final UUID holdId) {
        return on(INCREMENT, holdId, 0);
    }

    /** Gives back an amount of a transfer or capture, or all that is left of it. */
    public static Command refund(final UUID originalId) {
        return on(REFUND, originalId, ALL);
    }

    /** Undoes a command, also one that has not arrived yet: then it never will be applied. */
    public static Command reverse(final UUID originalId) {
        return on(REVERSE, originalId, 0);
    }

    /** Sets the id, which you choose and store before the first attempt. */
    public Command id(final UUID value) {
        key.id(value);
        return this;
    }

    /** Sets an id that is a number, from 1. */
    public Command id(final long value) {
        return id(DerivedIds.of(value));
    }

    /**
     * Sets the number that you know the payment by, such as an order number. The id follows from it if you set none.
     *
     * @param value 1 to 100 bytes in UTF-8, without control characters
     */
    public Command reference(final String value) {
        key.reference(value);
        return this;
    }

    /**
     * Sets the number of the attempt. After a final decline the next attempt needs the next number, because the declined
     * id stays declined. A transfer, hold or payment is refused as {@link Reason#PREVIOUS_ATTEMPT_NOT_DECLINED} unless the
     * attempt before was declined for good. After {@link Outcome.Status#UNKNOWN} send the same attempt again.
     *
     * @param value from 1, the default
     */
    public Command attempt(final int value) {
        key.attempt(value);
        return this;
    }

    /** Sets the account that pays. */
    public Command debitAccountId(final long value) {
        frame.putLong(Layout.DEBIT_ACCOUNT, value);
        return this;
    }

    /** Sets the account that receives. */
    public Command creditAccountId(final long value) {
        frame.putLong(Layout.CREDIT_ACCOUNT, value);
        return this;
    }

    /** Sets the amount in the smallest unit of the currency, from 0. */
    public Command amount(final long value) {
        if (value < 0 || operation == OPEN_ACCOUNT) { // -1 would mean all there is; an account has its limit there
            throw new IllegalArgumentException("amount: must be 0 to 2^63-1, and not of an account; is " + value);
        }
        frame.putLong(Layout.AMOUNT, value);
        return this;
    }

    /** Sets the amount that a new account may spend beyond what it has received. */
    public Command creditLimit(final long value) {
        if (value < 0 || operation != OPEN_ACCOUNT) {
            throw new IllegalArgumentException("credit_limit: must be 0 to 2^63-1, of an account; is " + value);
        }
        frame.putLong(Layout.AMOUNT, value);
        return this;
    }

    /** Sets the currency, such as 156 for CNY. */
    public Command ledger(final int value) {
        frame.putInt(Layout.LEDGER, value);
        return this;
    }

    /** Sets the kind of transfer or account: 1 to 65,535. */
    public Command code(final int value) {
        if (value < 0 || value > 0xFFFF) {
            throw new IllegalArgumentException("code: must be 0 to 65535, is " + value);
        }
        frame.putShort(Layout.CODE, (short) value);
        return this;
    }

    /** Sets the time after which a hold expires, in seconds; 0, the default, = never. */
    public Command timeoutS(final int value) {
        frame.putInt(Layout.TIMEOUT, value);
        return this;
    }

    /** Keeps the hold open after this capture. */
    public Command notFinal() {
        return flag(NOT_FINAL);
    }

    /** Sets a number for your own use. */
    public Command userData64(final long value) {
        frame.putLong(Layout.USER_DATA_64, value);
        return this;
    }

    /** Sets a number for your own use. */
    public Command userData32(final int value) {
        frame.putInt(Layout.USER_DATA_32, value);
        return this;
    }

    /** Sets a number for your own use. */
    public Command userData128(final UUID value) {
        frame.putLong(Layout.USER_DATA_128_LO, value.getLeastSignificantBits())
            .putLong(Layout.USER_DATA_128_HI, value.getMostSignificantBits());
        return this;
    }

    /** Opens an account that cannot spend more than it has, such as a wallet. */
    public Command debitsMustNotExceedCredits() {
        return flag(DEBITS_MUST_NOT_EXCEED_CREDITS);
    }

    /** Opens an account that cannot receive more than it has spent. */
    public Command creditsMustNotExceedDebits() {
        return flag(CREDITS_MUST_NOT_EXCEED_DEBITS);
    }

    private Command flag(final int flag) {
        frame.putShort(Layout.FLAGS, (short) (frame.getShort(Layout.FLAGS) | flag));
        return this;
    }

    /** Whether the command can be a leg of a payment. */
    boolean isLeg() {
        return (operation == TRANSFER || operation == HOLD) && key.isEmpty();
    }

    /** Writes a command with its id, and that of the attempt before unless it is null. */
    void writeLeg(final Message message, final UUID id, final UUID previous, final boolean isLast) {
        final int offset = message.add(frame.array());
        message.id(offset, id.getMostSignificantBits(), id.getLeastSignificantBits());
        message.addFlags(offset, isLast ? 0 : LINKED);
        if (previous != null) {
            message.previous(offset, previous);
        }
    }

    @Override
    int commands() {
        return 1;
    }

    @Override
    int references() {
        return key.reference() == null ? 0 : 1;
    }

    @Override
    void write(final Message message) {
        if (operation != OPEN_ACCOUNT) {
            final String name = NAMES[operation];
            writeLeg(message, key.id(name), operation <= HOLD ? key.previous(name) : null, true);
            message.reference(key.reference(), 1);
        } else if (key.isEmpty()) {
            message.add(frame.array());
        } else {
            throw new IllegalArgumentException("id: an account has only the id with which it is opened");
        }
    }

    @Override
    Outcome read(final Answer answer, final int first, final boolean wasLost) {
        return Outcome.of(answer, first, 1, wasLost);
    }

    @Override
    Outcome missing(final boolean isUnknown, final String why) {
        return Outcome.missing(isUnknown, why);
    }
}
