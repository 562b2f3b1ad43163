package io.suanpan.engine.model;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Figures;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import java.math.BigInteger;

/**
 * Rules of {@code transfer} and {@code hold}, after those of the id. Each method is one part of the precedence list.
 */
final class ModelPostings {
    private static final BigInteger MOST = BigInteger.valueOf(Long.MAX_VALUE);
    private static final BigInteger NS_PER_S = BigInteger.valueOf(1_000_000_000L);
    private static final int CLOSING = TransferFlags.CLOSING_DEBIT | TransferFlags.CLOSING_CREDIT;

    private final ModelState state;

    ModelPostings(final ModelState state) {
        this.state = state;
    }

    /** Evaluates a command. The freeze, guard and limits of its payer do not apply to a fee that is passed on. */
    Result evaluate(final Stamped stamped, final boolean isPassedOn) {
        final Command command = stamped.command();
        final ModelAccount debit = state.account(command.debitAccountId());
        final ModelAccount credit = state.account(command.creditAccountId());
        final ResultCode wrong = ModelChecks.first(shape(command), missing(debit, credit));
        if (wrong != null) {
            return stamped.decline(wrong);
        }
        final ModelAccount checked = isPassedOn
            ? debit.with(AccountFlags.DEBIT_FROZEN | AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS | AccountFlags.NEEDS_CONFIRMATION, false)
            : debit;
        final ResultCode barred = ModelChecks.first(
            ledgers(command, debit, credit), ModelChecks.closed(debit, credit), ModelChecks.frozen(checked, credit));
        if (barred != null) {
            return stamped.decline(barred);
        }
        final boolean holds = command.operation() == Operation.HOLD;
        final long amount = balanced(command, debit, credit, state.brought(debit, holds));
        final ResultCode tooMuch = ModelChecks.first(
            holds ? ModelChecks.overflowsPending(debit, credit, amount) : null,
            ModelChecks.overflows(debit, credit, amount),
            expiry(stamped).compareTo(MOST) > 0 ? ResultCode.OVERFLOWS_TIMEOUT : null,
            ModelChecks.spends(checked, credit, amount, state.brought(debit, holds)),
            isPassedOn ? null : state.velocities().exceeded(debit.id(), amount, 1, state.bookDate()),
            holds && !state.records().hasRoomForHolds(1) ? ResultCode.HOLDS_EXHAUSTED : null);
        if (tooMuch == null && !isPassedOn) {
            state.velocities().use(debit.id(), amount, 1, state.bookDate());
        }
        return tooMuch != null ? stamped.decline(tooMuch) : post(stamped, amount);
    }

    /** Evaluates a {@code confirm} or an {@code unconfirm}. */
    Result confirmation(final Stamped stamped) {
        final Command command = stamped.command();
        final ModelAccount source = state.account(command.debitAccountId());
        final ModelAccount account = state.account(command.creditAccountId());
        final ResultCode wrong = ModelChecks.first(shape(command), missing(source, account));
        if (wrong != null || ledgers(command, source, account) != null) {
            return stamped.decline(wrong != null ? wrong : ledgers(command, source, account));
        }
        final boolean confirms = command.operation() == Operation.CONFIRM;
        if (confirms && command.amount() > account.unconfirmed()) {
            return stamped.decline(ResultCode.EXCEEDS_UNCONFIRMED, command.amount(), new Figures(account.unconfirmed(), 0));
        }
        if (!confirms && account.has(AccountFlags.CREDITS_MUST_NOT_EXCEED_DEBITS)) {
            return stamped.decline(ResultCode.FLAGS_ARE_MUTUALLY_EXCLUSIVE);
        }
        if (!confirms && ModelChecks.sum(account.unconfirmed(), account.creditsPending(), command.amount()).compareTo(MOST) > 0) {
            return stamped.decline(ResultCode.OVERFLOWS_UNCONFIRMED);
        }
        state.books().keep(account.with(AccountFlags.NEEDS_CONFIRMATION, account.needsConfirmation() || !confirms));
        state.books().changeUnconfirmed(source.id(), account.id(), confirms ? -command.amount() : command.amount());
        state.insert(stamped, command, null, 0);
        return stamped.posted(command.amount(), state.account(source.id()), state.account(account.id()));
    }

    static ResultCode shape(final Command command) {
        if (command.debitAccountId() == 0) {
            return ResultCode.DEBIT_ACCOUNT_ID_MUST_NOT_BE_ZERO;
        }
        if (command.creditAccountId() == 0) {
            return ResultCode.CREDIT_ACCOUNT_ID_MUST_NOT_BE_ZERO;
        }
        if (command.debitAccountId() == command.creditAccountId()) {
            return ResultCode.ACCOUNTS_MUST_BE_DIFFERENT;
        }
        if (command.operation() == Operation.TRANSFER && command.timeoutS() != 0) {
            return ResultCode.TIMEOUT_RESERVED_FOR_HOLD;
        }
        if (command.operation() == Operation.TRANSFER && (command.flags() & CLOSING) != 0) {
            return ResultCode.CLOSING_TRANSFER_MUST_BE_HOLD;
        }
        if (command.ledger() == 0) {
            return ResultCode.LEDGER_MUST_NOT_BE_ZERO;
        }
        return command.code() == 0 ? ResultCode.CODE_MUST_NOT_BE_ZERO : null;
    }

    private static ResultCode missing(final ModelAccount debit, final ModelAccount credit) {
        if (debit == null) {
            return ResultCode.DEBIT_ACCOUNT_NOT_FOUND;
        }
        return credit == null ? ResultCode.CREDIT_ACCOUNT_NOT_FOUND : null;
    }

    private static ResultCode ledgers(final Command command, final ModelAccount debit, final ModelAccount credit) {
        if (debit.ledger() != credit.ledger()) {
            return ResultCode.ACCOUNTS_MUST_HAVE_THE_SAME_LEDGER;
        }
        return command.ledger() != debit.ledger() ? ResultCode.TRANSFER_MUST_HAVE_THE_SAME_LEDGER_AS_ACCOUNTS : null;
    }

    /** Balancing takes no more than is there, limit or no limit. */
    static long balanced(final Command command, final ModelAccount debit, final ModelAccount credit, final long brought) {
        BigInteger amount = BigInteger.valueOf(command.amount());
        if ((command.flags() & TransferFlags.BALANCING_DEBIT) != 0) {
            final BigInteger has = BigInteger.valueOf(debit.creditsPosted())
                .subtract(ModelChecks.sum(debit.debitsPosted(), debit.debitsPending()));
            final BigInteger confirmed = has.subtract(BigInteger.valueOf(debit.unconfirmed())).max(BigInteger.ZERO);
            amount = amount.min(has.max(BigInteger.ZERO)).min(confirmed.add(BigInteger.valueOf(brought)));
        }
        if ((command.flags() & TransferFlags.BALANCING_CREDIT) != 0) {
            final BigInteger owes = BigInteger.valueOf(credit.debitsPosted())
                .subtract(ModelChecks.sum(credit.creditsPosted(), credit.creditsPending()));
            amount = amount.min(owes.max(BigInteger.ZERO));
        }
        return amount.longValueExact();
    }

    private Result post(final Stamped stamped, final long amount) {
        final Command command = stamped.command().toBuilder().amount(amount).build();
        final boolean holds = command.operation() == Operation.HOLD;
        state.books().move(
            command.debitAccountId(), command.creditAccountId(), holds ? amount : 0, holds ? 0 : amount);

        if (holds) {
            state.close(command, true);
            final ModelRecord record = state.insert(stamped, command, HoldStatus.HELD, 0);
            final long expiryNs = command.timeoutS() == 0 ? 0 : expiry(stamped).longValueExact();
            state.records().keep(ModelHold.placed(record, expiryNs));
        } else {
            state.insert(stamped, command, null, 0);
        }
        return stamped.posted(
            amount, state.account(command.debitAccountId()), state.account(command.creditAccountId()));
    }

    private static BigInteger expiry(final Stamped stamped) {
        final long timeoutS = Integer.toUnsignedLong(stamped.command().timeoutS());
        return BigInteger.valueOf(stamped.timestamp()).add(BigInteger.valueOf(timeoutS).multiply(NS_PER_S));
    }
}
