package io.suanpan.text;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.command.WildCommands;
import io.suanpan.engine.wire.OrderFrames;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;

/** Random commands that both the text format and a frame can hold, often with values at the ends of their ranges. */
final class RandomCommands {
    private static final List<Operation> OPERATIONS = Stream.of(Operation.values()).filter(operation -> !operation.isOfNodes())
        .toList();
    private static final int LAST_DAY = (int) LocalDate.of(9999, 12, 31).toEpochDay();

    private final Random random;

    RandomCommands(final Random random) {
        this.random = random;
    }

    Command next() {
        final Operation operation = OPERATIONS.get(random.nextInt(OPERATIONS.size()));
        if (operation.layout() == Operation.Layout.ORDER) {
            return onOrder(operation);
        }
        final CommandBuilder builder = Command.of(operation).flags(flags(operation) | (random.nextInt() & TransferFlags.DRY_RUN));
        switch (operation.layout()) {
            case ACCOUNT -> account(builder.id(number()), operation);
            case TRANSFER -> posting(builder.id(id()), operation);
            case NAME -> builder.names(new WildCommands(random.nextLong()).next(operation).names());
            case BOOK -> book(builder, operation);
            case RULE -> builder.rule("规则 " + number()).ruleVersion(operation == Operation.LOOKUP_RULE ? (int) number() : 0);
            case RECORD, SIZES, REFERENCE, ORDER -> throw new AssertionError(operation);
            case LOOKUP -> builder.id(operation == Operation.LOOKUP_ACCOUNT ? Id128.of(number()) : id());
        }
        return builder.build();
    }

    /** Writes a command with its extensions. */
    static void write(final Command command, final JsonBytes out) {
        final CommandBatch batch = CommandBatch.onHeap(command.frames());
        command.encode(batch);
        CommandWriter.write(batch.references(List.of(command)), 0, out);
    }

    private Command onOrder(final Operation operation) {
        final OrderCall call = switch (operation) {
            case PAY_ORDER -> payment();
            case CAPTURE_ORDER -> OrderCall.capture(text(), text());
            case REFUND_ORDER -> OrderCall.refund(text(), text());
            case DISPUTE_ORDER -> OrderCall.dispute(text(), text());
            case CLOSE_DISPUTE -> random.nextBoolean() ? OrderCall.winDispute(text(), text()) : OrderCall.loseDispute(text(), text());
            case CANCEL_ORDER -> OrderCall.cancel(text());
            case FAIL_ORDER -> OrderCall.fail(text());
            case FAIL_REFUND -> OrderCall.failRefund(text(), text());
            case FAIL_CAPTURE -> OrderCall.failCapture(text(), text());
            case FAIL_CANCELLATION -> OrderCall.failCancellation(text());
            case REVERSE_ORDER -> random.nextBoolean() ? OrderCall.reverse(text(), text()) : OrderCall.reverseAuthorization(text(), text());
            case RAISE_ORDER -> OrderCall.raise(text(), text(), amount() | 1);
            case RELEASE_ORDER -> OrderCall.release(text(), text(), amount() | 1);
            case FIND_ORDER -> OrderCall.find(amount() | 1, text());
            default -> OrderCall.read(text());
        };
        Fields.of(operation).list().stream().filter(field -> !Fields.of(operation).requires(field) && random.nextBoolean())
            .forEach(field -> set(field, call));
        final boolean hasRule = operation == Operation.PAY_ORDER && random.nextBoolean();
        return call.build().toBuilder().rule(hasRule ? "#" + Long.toHexString(number() | 1) : "").build();
    }

    private OrderCall payment() {
        final int payers = 1 + random.nextInt(OrderFrames.MOST_PAYERS);
        final int payees = 1 + random.nextInt(OrderFrames.MOST_PAYEES);
        return random.nextBoolean() ? OrderCall.pay(text(), amount() | 1, amount() | 1, amount())
            : OrderCall.pay(text(), parties(payers, payees), parties(payees, payers));
    }

    private List<Party> parties(final int count, final long share) {
        return Stream.generate(() -> new Party(amount() | 1, share)).limit(count).toList();
    }

    private void set(final Field field, final OrderCall call) {
        switch (field) {
            case SCOPE -> call.scope(random.nextBoolean() ? text() : new UUID(number(), number()).toString());
            case AMOUNT, CANCELLED_AMOUNT -> call.amount(amount() | 1);
            case CHANNEL, CHANNEL_NUMBER -> call.channel(amount() | 1, text());
            case STEP_PAYER -> call.payer(amount() | 1);
            case STEP_PAYEE -> call.payee(amount() | 1);
            case BY_CHANNEL -> call.byChannel();
            case INCLUDES_FEES -> includeFees(call);
            case DESPITE_REFUNDS -> call.despiteRefunds();
            case POSTING -> call.posting();
            case RETURN_FEE -> call.returnFee();
            case ROUND -> call.round(1 + random.nextInt(OrderFrames.MOST_ATTEMPTS));
            case NEW_TIMEOUT_S -> call.timeout((int) number() >>> 1);
            case ORDER_ATTEMPT, FAILED_ATTEMPT -> call.attempt(1 + random.nextInt(OrderFrames.MOST_ATTEMPTS));
            case CODE -> call.code(1 + random.nextInt(0xFFFF));
            case CAPTURE -> call.authorize((int) number() >>> 1);
            case METADATA -> call.metadata(Map.of(text(), "货".repeat(random.nextInt(80)), "", ""));
            case FINAL -> call.notFinal();
            case KEPT_FEES -> call.keepFees();
            case FEE -> call.fee(amount(), amount());
            case DRY_RUN -> call.dryRun();
            default -> {}
        }
    }

    private void includeFees(final OrderCall call) {
        final Command plain = call.build();
        if (plain.amount() == CommandFrame.ALL) {
            call.amount(amount() | 1);
        }
        if (plain.operation() != Operation.REVERSE_ORDER) {
            call.byChannel();
        }
        call.includesFees(plain.order().payers().isEmpty() && random.nextBoolean());
    }

    private String text() {
        return "单\"/\\" + number();
    }

    private void account(final CommandBuilder builder, final Operation operation) {
        switch (operation) {
            case SET_LIMIT -> builder.creditLimit(amount());
            case SET_VELOCITY -> builder.maxDebitAmount(amount()).maxDebitCount((int) number());
            case FREEZE, UNFREEZE -> {}
            default -> terms(userData(builder)).creditLimit(amount());
        }
    }

    private void posting(final CommandBuilder builder, final Operation operation) {
        final boolean fresh = operation == Operation.TRANSFER || operation == Operation.HOLD;
        if (operation == Operation.CONFIRM || operation == Operation.UNCONFIRM) {
            terms(userData(builder)).amount(amount()).debitAccountId(number()).creditAccountId(number());
            return;
        }
        final boolean mayTakeAll = !fresh && operation != Operation.INCREMENT && operation != Operation.PAY;
        if (operation == Operation.PAY || (operation == Operation.CAPTURE && random.nextBoolean())) {
            builder.rule("#" + Long.toHexString(number() | 1));
        }
        userData(builder).amount(mayTakeAll && random.nextBoolean() ? CommandFrame.ALL : amount())
            .timeoutS(fresh ? (int) number() : 0)
            .overcaptureBps(operation == Operation.HOLD ? (int) number() & 0xFFFF : 0)
            .reference(id());
        if (operation == Operation.REVERSE) {
            builder.amount(0);
        } else if (operation != Operation.REFUND) {
            terms(builder).debitAccountId(number()).creditAccountId(number());
        }
    }

    private void book(final CommandBuilder builder, final Operation operation) {
        switch (operation) {
            case ACCOUNT_TRANSFERS, ACCOUNT_BALANCES -> builder.id(number()).fromTimestamp(amount()).toTimestamp(amount())
                .rowLimit(random.nextInt(RowMemory.MAX_PAGE + 1));
            case BALANCES_AT -> builder.id(number()).bookDate(bookDate());
            case TRIAL_BALANCE -> builder.bookDate(random.nextBoolean() ? 0 : bookDate());
            default -> builder.bookDate(bookDate());
        }
    }

    private CommandBuilder userData(final CommandBuilder builder) {
        return builder.userData128(id()).userData64(number()).userData32((int) number());
    }

    private CommandBuilder terms(final CommandBuilder builder) {
        return builder.ledger((int) number()).code((int) number() & 0xFFFF);
    }

    private int flags(final Operation operation) {
        final int bits = random.nextInt();
        return switch (operation) {
            case OPEN_ACCOUNT -> bits & AccountFlags.NEEDS_CONFIRMATION * 2 - 1;
            case TRANSFER, HOLD -> bits & TransferFlags.CLOSING_CREDIT * 2 - 1;
            case CAPTURE -> bits & (TransferFlags.LINKED | TransferFlags.NOT_FINAL);
            case REFUND -> bits & (TransferFlags.LINKED | TransferFlags.PROPORTIONAL);
            case FREEZE, UNFREEZE -> (bits & AccountFlags.LINKED) | AccountFlags.DEBIT_FROZEN * (1 + random.nextInt(3));
            case ACCOUNT_TRANSFERS, ACCOUNT_BALANCES -> bits & PageFlags.CREDITS * 2 - 1;
            default -> bits & TransferFlags.LINKED;
        };
    }

    private int bookDate() {
        return random.nextInt(4) == 0 ? -1 : 1 + random.nextInt(LAST_DAY);
    }

    private long amount() {
        return number() & Long.MAX_VALUE;
    }

    private Id128 id() {
        return new Id128(number(), number());
    }

    private long number() {
        return switch (random.nextInt(6)) {
            case 0 -> 0;
            case 1 -> random.nextInt(100);
            case 2 -> (1L << random.nextInt(64)) - random.nextInt(3) + 1;
            case 3 -> -1L - random.nextInt(2);
            default -> random.nextLong() >>> random.nextInt(64);
        };
    }
}
