package io.suanpan.client;

import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import io.suanpan.client.wire.Operation;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/**
 * Command that changes the ledger. {@code docs/reference/money-rules.md} says what each one does.
 *
 * <pre>{@code
 * Command.transfer().reference("ORDER-1").debitAccountId(20040001).creditAccountId(20010001)
 *     .amount(9_940).ledger(156).code(1)
 * }</pre>
 *
 * <p>Each command that moves money needs an id or a reference. Sent again with the same one, it is applied only once. Amounts are
 * integers in the smallest unit of the currency. Not thread-safe; the client copies the command when you send it.
 */
public final class Command extends Request<Outcome> {
    /** Side of an account that a freeze stops. */
    public enum Side {
        /** The account cannot pay. */
        DEBIT,
        /** The account cannot receive. */
        CREDIT,
        /** The account can do neither. */
        BOTH
    }

    static final long ALL = -1;
    private static final byte PREVIOUS_DETAIL = 1;

    private final Operation operation;
    private final ByteBuffer frame;
    private final Key key = new Key();
    private List<ByteBuffer> fees = Collections.emptyList();

    private Command(final Operation operation) {
        this(operation, operation.frame());
    }

    Command(final Operation operation, final ByteBuffer frame) {
        this.operation = operation;
        this.frame = frame;
    }

    private static Command on(final Operation operation, final UUID other, final long amount) {
        final Command command = new Command(operation);
        Layout.putId(command.frame, Layout.REFERENCE_LO, other).putLong(Layout.AMOUNT, amount);
        return command;
    }

    private static Command on(final Operation operation, final long accountId) {
        final Command command = new Command(operation);
        command.frame.putLong(Layout.ID_LO, accountId);
        return command;
    }

    /**
     * Opens an account. It needs a ledger and a code, and no other id.
     *
     * @param accountId 1 to 2^63-1
     */
    public static Command openAccount(final long accountId) {
        return on(Operation.OPEN_ACCOUNT, accountId);
    }

    /** Moves an amount from the debit account to the credit account. */
    public static Command transfer() {
        return new Command(Operation.TRANSFER);
    }

    /** Moves an amount as a transfer does, and takes the fees of a rule out of it. {@link Outcome#legs()} has them. */
    public static Command pay(final String rule) {
        return new Command(Operation.PAY).rule(rule);
    }

    /** Reserves an amount, until it is captured or released. */
    public static Command hold() {
        return new Command(Operation.HOLD);
    }

    /** Takes an amount of a hold, or all that remains, and ends the hold. */
    public static Command capture(final UUID holdId) {
        return on(Operation.CAPTURE, holdId, ALL);
    }

    /** Ends a hold; the debit account can spend the amount again. */
    public static Command release(final UUID holdId) {
        return on(Operation.RELEASE, holdId, ALL);
    }

    /** Raises an open hold by an amount. */
    public static Command increment(final UUID holdId) {
        return on(Operation.INCREMENT, holdId, 0);
    }

    /** Gives back an amount of a transfer or capture, or all that is left of it. */
    public static Command refund(final UUID originalId) {
        return on(Operation.REFUND, originalId, ALL);
    }

    /** Undoes a command with all its legs, also one that has not arrived yet: then it never will be applied. */
    public static Command reverse(final UUID originalId) {
        return on(Operation.REVERSE, originalId, 0);
    }

    /**
     * Makes an amount of the credit account's unconfirmed money available. The debit account is its source, such as the channel. It has
     * the fields of a transfer, but no reference, and moves no money.
     */
    public static Command confirm() {
        return new Command(Operation.CONFIRM);
    }

    /** Makes an amount unconfirmed, with the fields of {@link #confirm}. The credit account gets {@link Flag#NEEDS_CONFIRMATION}. */
    public static Command unconfirm() {
        return new Command(Operation.UNCONFIRM);
    }

    /** Sets the amount that an account may spend beyond what it has received. */
    public static Command setLimit(final long accountId, final long creditLimit) {
        return on(Operation.SET_LIMIT, accountId).creditLimit(creditLimit);
    }

    /** Stops new debits of an account, new credits, or both. */
    public static Command freeze(final long accountId, final Side side) {
        return on(Operation.FREEZE, accountId).side(side);
    }

    /** Ends a freeze. */
    public static Command unfreeze(final long accountId, final Side side) {
        return on(Operation.UNFREEZE, accountId).side(side);
    }

    /** Limits the sum and the number of an account's debits in one book date; 0 = no limit. */
    public static Command setVelocity(final long accountId, final long maxDebitAmount, final long maxDebitCount) {
        final Command command = on(Operation.SET_VELOCITY, accountId);
        command.frame.putLong(Layout.MAX_DEBIT_AMOUNT, Layout.inRange("max_debit_amount", maxDebitAmount, 0, Long.MAX_VALUE))
            .putInt(Layout.MAX_DEBIT_COUNT, (int) Layout.inRange("max_debit_count", maxDebitCount, 0, 0xFFFF_FFFFL));
        return command;
    }

    /** Moves the book date forward. */
    public static Command dayCut(final LocalDate bookDate) {
        final Command command = new Command(Operation.DAY_CUT);
        command.frame.putInt(Layout.BOOK_DATE, Layout.epochDay(bookDate));
        return command;
    }

    /**
     * Sets the next version of a fee rule; {@link Outcome#amount()} is its number. The same fees again make no new version.
     *
     * @param name 1 to 32 bytes in UTF-8, without control characters, not beginning with {@code #}
     * @param fees up to 15, in the order in which they are taken
     */
    public static Command setRule(final String name, final Fee... fees) {
        final Command command = new Command(Operation.SET_RULE, Rule.named(Operation.SET_RULE.frame(), name));
        command.fees = Fee.lines(fees);
        return command;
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
        require("reference", !isConfirmation());
        key.reference(value);
        return this;
    }

    /**
     * Sets the number of the attempt. After a final decline the next attempt needs the next number, because the declined
     * id stays declined. The command is refused as {@link Reason#PREVIOUS_ATTEMPT_NOT_DECLINED} unless the
     * attempt before was declined for good. After {@link Outcome.Status#UNKNOWN} send the same attempt again.
     *
     * @param value from 1, the default
     */
    public Command attempt(final int value) {
        key.attempt(value);
        return this;
    }

    /** Names the attempt before, if you choose ids yourself. No money moves unless that attempt was declined for good. */
    public Command previousId(final UUID value) {
        require("previous_id", operation.template == Layout.OF_TRANSFER && !isConfirmation());
        key.previousId(value);
        return this;
    }

    /** Sets the account that pays. */
    public Command debitAccountId(final long value) {
        return put("debit_account_id", Layout.OF_TRANSFER, Layout.DEBIT_ACCOUNT_ID, Long.BYTES, value);
    }

    /** Sets the account that receives. */
    public Command creditAccountId(final long value) {
        return put("credit_account_id", Layout.OF_TRANSFER, Layout.CREDIT_ACCOUNT_ID, Long.BYTES, value);
    }

    /** Sets the amount in the smallest unit of the currency, from 0. */
    public Command amount(final long value) {
        return put("amount", Layout.OF_TRANSFER, Layout.AMOUNT, Long.BYTES, Layout.inRange("amount", value, 0, Long.MAX_VALUE));
    }

    /** Sets the amount that a new account may spend beyond what it has received. */
    public Command creditLimit(final long value) {
        return put("credit_limit", Layout.OF_ACCOUNT, Layout.AMOUNT, Long.BYTES, Layout.inRange("credit_limit", value, 0, Long.MAX_VALUE));
    }

    /** Sets the currency, such as 156 for CNY. The number is unsigned. */
    public Command ledger(final int value) {
        return put("ledger", contentTemplate(), Layout.LEDGER, Integer.BYTES, value);
    }

    /** Sets the kind of transfer or account: 1 to 65,535. */
    public Command code(final int value) {
        return put("code", contentTemplate(), Layout.CODE, 2, Layout.inRange("code", value, 0, 0xFFFF));
    }

    /** Sets the time after which a hold expires, in seconds; 0, the default, = never. */
    public Command timeoutS(final int value) {
        Layout.inRange("timeout_s", value, 0, Integer.MAX_VALUE);
        require("timeout_s", value == 0 || hasTimeout()); // elsewhere its bytes are those of a rule
        return hasTimeout() ? put("timeout_s", Layout.OF_TRANSFER, Layout.TIMEOUT_S, Integer.BYTES, value) : this;
    }

    /** Lets the captures of a hold take more than its amount: 0 to 65,535 hundredths of a percent. */
    public Command overcaptureBps(final int value) {
        return put("overcapture_bps", Layout.OF_TRANSFER, Layout.OVERCAPTURE_BPS, 2, Layout.inRange("overcapture_bps", value, 0, 0xFFFF));
    }

    /** Keeps the hold open after this capture. */
    public Command notFinal() {
        require("final", operation.template == Layout.OF_TRANSFER);
        return flag(Layout.NOT_FINAL);
    }

    /** Takes the fees of a rule out of a capture. */
    public Command rule(final String name) {
        require("rule", operation == Operation.CAPTURE || operation == Operation.PAY);
        final long hash = Rule.key(name);
        frame.putInt(Layout.RULE_KEY_LO, (int) hash).putInt(Layout.RULE_KEY_HI, (int) (hash >>> Integer.SIZE));
        return this;
    }

    /** Captures or releases all holds of the payment whose id this command has. It then has no amount and no rule. */
    public Command whole() {
        require("whole", operation == Operation.CAPTURE || operation == Operation.RELEASE);
        return flag(Layout.WHOLE);
    }

    /** Lets a refund give back the same share of each fee. */
    public Command proportionalFees() {
        require("fees", operation == Operation.REFUND);
        return flag(Layout.PROPORTIONAL);
    }

    /** Only asks what would happen. Nothing changes, whatever the outcome says, and the id stays free. */
    public Command dryRun() {
        return flag(Layout.DRY_RUN);
    }

    /** Sets a number for your own use. */
    public Command userData64(final long value) {
        return put("user_data_64", contentTemplate(), Layout.USER_DATA_64, Long.BYTES, value);
    }

    /** Sets a number for your own use. */
    public Command userData32(final int value) {
        return put("user_data_32", contentTemplate(), Layout.USER_DATA_32, Integer.BYTES, value);
    }

    /** Sets a number for your own use. */
    public Command userData128(final UUID value) {
        require("user_data_128", contentTemplate() == operation.template);
        Layout.putId(frame, Layout.USER_DATA_128_LO, value);
        return this;
    }

    /** Adds flags to a new account, a payment, a hold or a day-cut. */
    public Command flags(final Flag... flags) {
        for (final Flag flag : flags) {
            require("flags: " + flag.name().toLowerCase(Locale.ROOT), flag.template == operation.template);
            flag(flag.bit);
        }
        return this;
    }

    /** Opens an account that cannot spend more than it has, such as a wallet. */
    public Command debitsMustNotExceedCredits() {
        return flags(Flag.DEBITS_MUST_NOT_EXCEED_CREDITS);
    }

    /** Opens an account that cannot receive more than it has spent. */
    public Command creditsMustNotExceedDebits() {
        return flags(Flag.CREDITS_MUST_NOT_EXCEED_DEBITS);
    }

    /** Opens an account that cannot spend what it gains before a {@link #confirm}, such as a merchant's. */
    public Command needsConfirmation() {
        return flags(Flag.NEEDS_CONFIRMATION);
    }

    private Command side(final Side side) {
        return flag((side.ordinal() + 1) * Flag.DEBIT_FROZEN.bit);
    }

    private Command flag(final int flag) {
        frame.putShort(Layout.FLAGS, (short) (frame.getShort(Layout.FLAGS) | flag));
        return this;
    }

    /** Sets a field whose bytes mean something else in other messages. The node refuses all other foreign fields. */
    private Command put(final String name, final int template, final int offset, final int bytes, final long value) {
        require(name, value == 0 || template == operation.template);
        for (int i = 0; i < bytes && template == operation.template; i++) {
            frame.put(offset + i, (byte) (value >>> (i * Byte.SIZE)));
        }
        return this;
    }

    private boolean isConfirmation() {
        return operation == Operation.CONFIRM || operation == Operation.UNCONFIRM;
    }

    private boolean hasTimeout() {
        return operation == Operation.TRANSFER || operation == Operation.HOLD;
    }

    private int contentTemplate() {
        return operation.template == Layout.OF_ACCOUNT ? Layout.OF_ACCOUNT : Layout.OF_TRANSFER;
    }

    /** Whether the frame names a hold or an original, so that it has no room for the attempt before. */
    private boolean namesOther() {
        return operation.template == Layout.OF_TRANSFER && !hasTimeout() && operation != Operation.PAY;
    }

    private void require(final String name, final boolean isMember) {
        if (!isMember) {
            throw new IllegalArgumentException(name + ": is not a field of " + operation.text);
        }
    }

    /** Whether the command can be a leg of a payment. */
    boolean isLeg() {
        return (operation == Operation.TRANSFER || operation == Operation.HOLD) && key.isEmpty();
    }

    /** Writes a command with its id, and that of the attempt before unless it is null. */
    void writeLeg(final Message message, final UUID id, final UUID previous, final boolean isLast) {
        final int offset = message.add(frame);
        message.id(offset + Layout.ID_LO, id);
        message.addFlags(offset, isLast ? 0 : Layout.LINKED);
        if (previous != null) {
            message.id(offset + Layout.REFERENCE_LO, previous);
        }
    }

    @Override
    int commands() {
        return 1;
    }

    @Override
    int references() {
        return (key.reference() == null ? 0 : 1) + (namesOther() && key.needsDetail() ? 1 : 0) + fees.size();
    }

    @Override
    void write(final Message message) {
        if (operation.template == Layout.OF_TRANSFER) {
            writeLeg(message, key.id(operation.text), namesOther() ? null : key.previous(operation.text), true);
            message.reference(key.reference(), 1);
            if (namesOther() && key.needsDetail()) {
                final ByteBuffer detail = Operation.REFERENCE.frame().put(Layout.REFERENCE_TEXT, PREVIOUS_DETAIL);
                message.attach(Layout.putId(detail, Layout.ID_LO, key.previous(operation.text)), 1);
            }
        } else if (key.isEmpty()) {
            message.add(frame);
            fees.forEach(line -> message.attach(line, 1));
        } else {
            throw new IllegalArgumentException("id: " + operation.text + " has no id, reference or attempt of its own");
        }
    }

    @Override
    Outcome read(final Answer answer, final int first, final boolean wasLost) {
        return Outcome.of(answer, first, 1, wasLost);
    }

    @Override
    Outcome missing(final Message sent, final int first, final boolean isUnknown, final String why) {
        return Outcome.missing(sent.id(first), isUnknown, why);
    }
}
