package io.suanpan.engine.model;

import static io.suanpan.engine.command.ResultCode.ALREADY_REVERSED;
import static io.suanpan.engine.command.ResultCode.EXISTS;
import static io.suanpan.engine.command.ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT;
import static io.suanpan.engine.command.ResultCode.EXISTS_WITH_DIFFERENT_CODE;
import static io.suanpan.engine.command.ResultCode.EXISTS_WITH_DIFFERENT_CREDIT_ACCOUNT_ID;
import static io.suanpan.engine.command.ResultCode.EXISTS_WITH_DIFFERENT_DEBIT_ACCOUNT_ID;
import static io.suanpan.engine.command.ResultCode.EXISTS_WITH_DIFFERENT_FLAGS;
import static io.suanpan.engine.command.ResultCode.EXISTS_WITH_DIFFERENT_HOLD_ID;
import static io.suanpan.engine.command.ResultCode.EXISTS_WITH_DIFFERENT_LEDGER;
import static io.suanpan.engine.command.ResultCode.EXISTS_WITH_DIFFERENT_ORIGINAL_ID;
import static io.suanpan.engine.command.ResultCode.EXISTS_WITH_DIFFERENT_OVERCAPTURE_BPS;
import static io.suanpan.engine.command.ResultCode.EXISTS_WITH_DIFFERENT_TIMEOUT;
import static io.suanpan.engine.command.ResultCode.EXISTS_WITH_DIFFERENT_USER_DATA_128;
import static io.suanpan.engine.command.ResultCode.EXISTS_WITH_DIFFERENT_USER_DATA_32;
import static io.suanpan.engine.command.ResultCode.EXISTS_WITH_DIFFERENT_USER_DATA_64;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;

/**
 * Compares a command with the earlier command of the same id. The order of the clauses is the precedence of the fields.
 */
final class ModelRepeat {
    private static final int BALANCING = TransferFlags.BALANCING_DEBIT | TransferFlags.BALANCING_CREDIT;

    private ModelRepeat() {}

    /** Record with the id of a command. If a reversal has taken the id of a refund's number, that refund of the order counts. */
    static ModelRecord first(final Stamped stamped, final ModelState state) {
        final Command repeat = stamped.command();
        final ModelRecord record = state.records().known(repeat.id(), stamped.timestamp());
        if (state.rules() < 6 || repeat.operation() != Operation.REFUND || !stamped.has(TransferFlags.HAS_REFERENCE) || record == null
            || record.kind() != Operation.REVERSE || record.isContentless()) {
            return record;
        }
        final ModelRecord step = state.records().known(ModelNumber.refundId(repeat.reference(), repeat.id()), stamped.timestamp());
        return step != null && step.kind() == Operation.REFUND && step.marks() >> ModelRecord.STEP_SHIFT == OrderEvent.Kind.REFUND.number()
            ? step : record;
    }

    static ResultCode compare(final Command repeat, final ModelAccount account) {
        final Command opening = account.opening();
        if (repeat.flags() != account.flags() && repeat.flags() != account.with(AccountFlags.NEEDS_CONFIRMATION, false).flags()) {
            return EXISTS_WITH_DIFFERENT_FLAGS;
        }
        if (!repeat.userData128().equals(opening.userData128())) {
            return EXISTS_WITH_DIFFERENT_USER_DATA_128;
        }
        if (repeat.userData64() != opening.userData64()) {
            return EXISTS_WITH_DIFFERENT_USER_DATA_64;
        }
        if (repeat.userData32() != opening.userData32()) {
            return EXISTS_WITH_DIFFERENT_USER_DATA_32;
        }
        if (repeat.ledger() != opening.ledger()) {
            return EXISTS_WITH_DIFFERENT_LEDGER;
        }
        return repeat.code() != opening.code() ? EXISTS_WITH_DIFFERENT_CODE : EXISTS;
    }

    static ResultCode compare(final Command repeat, final ModelRecord first, final ModelState state) {
        if (first.has(ModelRecord.TOMBSTONE)) {
            return ALREADY_REVERSED;
        }
        if (state.rules() >= 6 && repeat.operation() == Operation.REFUND && first.kind() == Operation.REFUND
            && first.marks() >> ModelRecord.STEP_SHIFT == OrderEvent.Kind.REFUND.number()) {
            return compareReturn(repeat.amount() == CommandFrame.ALL ? repeat.toBuilder().amount(first.content().amount()).build() : repeat,
                first);
        }
        final boolean standsForPayment = state.rules() >= 4 && first.kind() == Operation.CAPTURE && first.role() == 0
            && repeat.operation() != Operation.CAPTURE && first.hasFlag(TransferFlags.HAS_REFERENCE)
            && (first.id().hi() >> 12 & 15) == 8 && first.id().lo() >>> 62 == 2;
        final Operation operation = !standsForPayment && first.kind() != Operation.TRANSFER ? first.kind()
            : first.rule() == 0 ? Operation.TRANSFER : Operation.PAY;
        int flags = first.content().flags() & ~TransferFlags.MORE_LEGS;
        if (standsForPayment) {
            flags &= ~TransferFlags.WHOLE;
            flags |= operation == Operation.TRANSFER && first.hasFlag(TransferFlags.MORE_LEGS) ? TransferFlags.LINKED : 0;
        }
        if (repeat.operation() != operation || repeat.flags() != flags) {
            return EXISTS_WITH_DIFFERENT_FLAGS;
        }
        if (first.rule() == 0 ? !repeat.rule().isEmpty() : !state.feeRules().at(first.rule()).isNamed(repeat.rule())) {
            return ResultCode.EXISTS_WITH_DIFFERENT_RULE;
        }
        return switch (repeat.operation()) {
            case REFUND, REVERSE -> compareReturn(repeat, first);
            default -> comparePosting(repeat, first);
        };
    }

    /** Accounts, ledger and code are the original's and not in the command, nor has a reverse an amount. */
    private static ResultCode compareReturn(final Command repeat, final ModelRecord first) {
        if (!repeat.reference().equals(first.content().reference())) {
            return EXISTS_WITH_DIFFERENT_ORIGINAL_ID;
        }
        if (repeat.operation() == Operation.REFUND && !sameAmount(repeat, first)) {
            return EXISTS_WITH_DIFFERENT_AMOUNT;
        }
        final ResultCode userData = compareUserData(repeat, first, false);
        return userData != null ? userData : EXISTS;
    }

    private static ResultCode comparePosting(final Command repeat, final ModelRecord first) {
        final Command content = first.content();
        final boolean inherits = !ModelAttempts.isPayment(repeat);
        if (inherits && !repeat.reference().equals(content.reference())) {
            return EXISTS_WITH_DIFFERENT_HOLD_ID;
        }
        if (first.rule() == 0 && repeat.timeoutS() != content.timeoutS()) {
            return EXISTS_WITH_DIFFERENT_TIMEOUT;
        }
        if (!same(inherits, repeat.debitAccountId(), content.debitAccountId())) {
            return EXISTS_WITH_DIFFERENT_DEBIT_ACCOUNT_ID;
        }
        if (!same(inherits, repeat.creditAccountId(), content.creditAccountId())) {
            return EXISTS_WITH_DIFFERENT_CREDIT_ACCOUNT_ID;
        }
        if (!sameAmount(repeat, first)) {
            return EXISTS_WITH_DIFFERENT_AMOUNT;
        }
        final ResultCode userData = compareUserData(repeat, first, inherits || first.kind() == Operation.CAPTURE);
        if (userData != null) {
            return userData;
        }
        if (!same(inherits, repeat.ledger(), content.ledger())) {
            return EXISTS_WITH_DIFFERENT_LEDGER;
        }
        if (!same(inherits, repeat.code(), content.code())) {
            return EXISTS_WITH_DIFFERENT_CODE;
        }
        return repeat.overcaptureBps() != content.overcaptureBps() ? EXISTS_WITH_DIFFERENT_OVERCAPTURE_BPS : EXISTS;
    }

    /**
     * Compares with the hold, because a capture, release or increment takes missing fields from its hold, and the
     * record contains them.
     */
    private static boolean same(final boolean inherits, final long repeated, final long first) {
        return repeated == first || (inherits && repeated == 0);
    }

    private static boolean sameAmount(final Command repeat, final ModelRecord first) {
        final long stored = first.content().amount();
        if (repeat.amount() == CommandFrame.ALL) {
            return first.has(ModelRecord.TOOK_ALL);
        }
        return (repeat.flags() & BALANCING) != 0 ? repeat.amount() >= stored : repeat.amount() == stored;
    }

    private static ResultCode compareUserData(final Command repeat, final ModelRecord first, final boolean inherits) {
        final Command content = first.content();
        if ((inherits && repeat.userData128().equals(Id128.ZERO))
            ? !first.has(ModelRecord.USER_DATA_128_INHERITED) : !repeat.userData128().equals(content.userData128())) {
            return EXISTS_WITH_DIFFERENT_USER_DATA_128;
        }
        if ((inherits && repeat.userData64() == 0)
            ? !first.has(ModelRecord.USER_DATA_64_INHERITED) : repeat.userData64() != content.userData64()) {
            return EXISTS_WITH_DIFFERENT_USER_DATA_64;
        }
        return ((inherits && repeat.userData32() == 0)
            ? !first.has(ModelRecord.USER_DATA_32_INHERITED) : repeat.userData32() != content.userData32())
                ? EXISTS_WITH_DIFFERENT_USER_DATA_32 : null;
    }
}
