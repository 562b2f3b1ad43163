package io.suanpan.engine.command;

import io.suanpan.engine.sbe.AccountCommandEncoder;
import io.suanpan.engine.sbe.BookCommandEncoder;
import io.suanpan.engine.sbe.TransferCommandEncoder;
import java.util.List;
import java.util.function.ToLongFunction;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Command as an immutable value, for people, tests and calls that need no top speed. The hot path uses
 * {@link CommandBatch} and {@link CommandFrame}. Fields that an operation does not have are 0.
 *
 * @param operation       operation to execute
 * @param id              idempotency key; for commands that name one account, the account id in the low half
 * @param flags           {@link TransferFlags}, {@link AccountFlags} or {@link PageFlags}
 * @param debitAccountId  0 = left out, negative = out of range
 * @param creditAccountId 0 = left out, negative = out of range
 * @param amount          minor units, or {@link CommandFrame#ALL}
 * @param reference       {@code hold_id}, {@code original_id} or {@code previous_id}
 * @param userData128     opaque
 * @param userData64      opaque
 * @param userData32      opaque
 * @param timeoutS        unsigned seconds
 * @param ledger          unsigned
 * @param code            0 to 65,535; of a day-cut, the bound in days that its node has set
 * @param creditLimit     minor units
 * @param overcaptureBps  basis points that captures may take on top of a hold, 0 to 65,535
 * @param maxDebitAmount  minor units a book date, 0 = no limit
 * @param maxDebitCount   unsigned debits a book date, 0 = no limit
 * @param fromTimestamp   first nanosecond of a statement, 0 = open
 * @param toTimestamp     last nanosecond of a statement, 0 = open
 * @param rowLimit        unsigned, most rows of a page
 * @param bookDate        epoch day; 0 = now, where a read allows it
 * @param sizes           new sizes of the ledger's tables
 * @param merchantReference order number, or another text that the caller knows the payment by; empty = none
 * @param previousId      attempt before a capture, release, increment, refund or reverse; 0 = none
 * @param rule            name of a fee rule; empty = none
 * @param ruleVersion     version that {@code lookup_rule} reads; 0 = the newest
 * @param fees            fees of {@code set_rule}
 * @param names           subject and text of {@code set_name} and {@code lookup_name}; null for other operations
 * @param order           scope, numbers and parties of a call on an order; null for other operations
 */
public record Command(
    Operation operation,
    Id128 id,
    int flags,
    long debitAccountId,
    long creditAccountId,
    long amount,
    Id128 reference,
    Id128 userData128,
    long userData64,
    int userData32,
    int timeoutS,
    int ledger,
    int code,
    long creditLimit,
    int overcaptureBps,
    long maxDebitAmount,
    int maxDebitCount,
    long fromTimestamp,
    long toTimestamp,
    int rowLimit,
    int bookDate,
    TableRows sizes,
    String merchantReference,
    Id128 previousId,
    String rule,
    int ruleVersion,
    List<Fee> fees,
    Names names,
    OrderTerms order) {
    /** Copies the fees. */
    public Command {
        fees = List.copyOf(fees);
    }

    /**
     * Creates a builder for a command.
     *
     * @param operation operation of the command
     * @return a builder whose fields are all 0
     */
    public static CommandBuilder of(final Operation operation) {
        return new CommandBuilder(operation);
    }

    /**
     * Reads a command from a frame that {@code FrameCheck} accepted.
     *
     * @param buffer buffer with the frame
     * @param offset start of the frame
     * @return the command, without control bits, timestamp, sequence, reference, previous id and fees. The
     *         rule of a payment is the key of its name
     */
    public static Command decode(final UnsafeBuffer buffer, final int offset) {
        final Operation operation = Operation.ofNumber(CommandFrame.operation(buffer, offset));
        if (operation.layout() == Operation.Layout.ORDER) {
            return OrderCodec.decode(buffer, offset);
        }
        if (operation.layout() == Operation.Layout.NAME) {
            return of(operation).flags(CommandFrame.flags(buffer, offset)).names(NameFrames.decode(buffer, offset)).build();
        }
        final ToLongFunction<Field> lo = field -> operation.fields().has(field) ? field.lo(buffer, offset) : 0;
        final long code = operation == Operation.DAY_CUT ? DayCuts.DAYS.lo(buffer, offset) : lo.applyAsLong(Field.CODE);
        return new Command(operation, id(Field.ID, buffer, offset), CommandFrame.flags(buffer, offset),
            lo.applyAsLong(Field.DEBIT_ACCOUNT_ID), lo.applyAsLong(Field.CREDIT_ACCOUNT_ID), lo.applyAsLong(Field.AMOUNT),
            operation.layout() == Operation.Layout.TRANSFER ? id(Field.ORIGINAL_ID, buffer, offset) : Id128.ZERO,
            operation.fields().has(Field.USER_DATA_128) ? id(Field.USER_DATA_128, buffer, offset) : Id128.ZERO,
            lo.applyAsLong(Field.USER_DATA_64), (int) lo.applyAsLong(Field.USER_DATA_32), (int) lo.applyAsLong(Field.TIMEOUT_S),
            (int) lo.applyAsLong(Field.LEDGER), (int) code, lo.applyAsLong(Field.CREDIT_LIMIT),
            (int) lo.applyAsLong(Field.OVERCAPTURE_BPS), lo.applyAsLong(Field.MAX_DEBIT_AMOUNT),
            (int) lo.applyAsLong(Field.MAX_DEBIT_COUNT), lo.applyAsLong(Field.FROM), lo.applyAsLong(Field.TO),
            (int) lo.applyAsLong(Field.LIMIT), (int) lo.applyAsLong(Field.BOOK_DATE),
            operation == Operation.GROW ? TableRows.decode(buffer, offset) : TableRows.NONE, "",
            Id128.ZERO, RuleNames.read(buffer, offset), (int) lo.applyAsLong(Field.VERSION), List.of(), null, null);
    }

    private static Id128 id(final Field field, final UnsafeBuffer buffer, final int offset) {
        return new Id128(field.hi(buffer, offset), field.lo(buffer, offset));
    }

    /**
     * Appends this command to a batch, without its reference, previous id and fees: {@link CommandBatch#references} adds
     * those of all commands behind the last one.
     *
     * @param batch batch with room for one more command
     */
    public void encode(final CommandBatch batch) {
        switch (operation.layout()) {
            case ACCOUNT -> encode(batch.account(operation));
            case TRANSFER -> encode(batch.transfer(operation));
            case LOOKUP -> batch.lookup(operation).flags(flags).idLo(id.lo()).idHi(id.hi());
            case BOOK -> encode(batch.book(operation));
            case RECORD, REFERENCE -> throw new IllegalArgumentException("operation: " + operation.text() + " is no command of its own");
            case NAME -> NameFrames.encode(names, batch.buffer(), batch.append(operation, flags));
            case ORDER -> OrderCodec.encode(this, batch.buffer(), batch.append(operation, flags));
            case SIZES -> sizes.encode(batch.buffer(), batch.append(operation, 0));
            case RULE -> Field.VERSION.put(batch.buffer(), batch.append(operation, flags), 0, ruleVersion);
        }
        if (!rule.isEmpty() && operation.fields().has(Field.RULE)) {
            RuleNames.write(batch.buffer(), (batch.count() - 1) << CommandFrame.SHIFT, rule);
        }
    }

    /** Number of frames that this command takes in a batch: its own, and those of its reference, previous id and fees. */
    public int frames() {
        return 1 + (merchantReference.isEmpty() ? 0 : 1) + (previousId.equals(Id128.ZERO) ? 0 : 1) + Fee.lines(fees)
            + (order == null ? 0 : OrderCodec.extensions(order));
    }

    private void encode(final BookCommandEncoder encoder) {
        encoder.flags(flags).accountId(id.lo()).fromTimestamp(fromTimestamp).toTimestamp(toTimestamp)
            .rowLimit(Integer.toUnsignedLong(rowLimit)).bookDate(bookDate).maxDaysAhead(operation == Operation.DAY_CUT ? code : 0);
    }

    private void encode(final AccountCommandEncoder encoder) {
        encoder.flags(flags).code(code).accountId(id.lo()).creditLimit(creditLimit)
            .maxDebitAmount(maxDebitAmount).maxDebitCount(maxDebitCount)
            .userData128Lo(userData128.lo()).userData128Hi(userData128.hi())
            .userData64(userData64).userData32(userData32).ledger(ledger);
    }

    private void encode(final TransferCommandEncoder encoder) {
        encoder.flags(flags).code(code).idLo(id.lo()).idHi(id.hi())
            .debitAccountId(debitAccountId).creditAccountId(creditAccountId).amount(amount)
            .referenceLo(reference.lo()).referenceHi(reference.hi())
            .userData128Lo(userData128.lo()).userData128Hi(userData128.hi())
            .userData64(userData64).userData32(userData32).timeoutS(timeoutS).ledger(ledger)
            .overcaptureBps(overcaptureBps);
    }

    /**
     * Creates a builder with all fields of this command, to change some of them.
     *
     * @return a builder with the same fields
     */
    public CommandBuilder toBuilder() {
        return as(operation);
    }

    /**
     * Creates a builder for another operation with the same fields.
     *
     * @param other the other operation
     * @return a builder with the same fields
     */
    public CommandBuilder as(final Operation other) {
        return of(other).id(id).flags(flags).debitAccountId(debitAccountId).creditAccountId(creditAccountId)
            .amount(amount).reference(reference).userData128(userData128).userData64(userData64)
            .userData32(userData32).timeoutS(timeoutS).ledger(ledger).code(code).creditLimit(creditLimit)
            .overcaptureBps(overcaptureBps).maxDebitAmount(maxDebitAmount).maxDebitCount(maxDebitCount)
            .fromTimestamp(fromTimestamp).toTimestamp(toTimestamp).rowLimit(rowLimit).bookDate(bookDate).sizes(sizes)
            .merchantReference(merchantReference).previousId(previousId).rule(rule).ruleVersion(ruleVersion).fees(fees).names(names)
            .order(order);
    }
}
