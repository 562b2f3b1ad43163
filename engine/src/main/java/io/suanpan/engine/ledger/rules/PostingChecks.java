package io.suanpan.engine.ledger.rules;

import static io.suanpan.engine.ledger.books.AccountTable.CREDITS_PENDING;
import static io.suanpan.engine.ledger.books.AccountTable.CREDITS_POSTED;
import static io.suanpan.engine.ledger.books.AccountTable.DEBITS_PENDING;
import static io.suanpan.engine.ledger.books.AccountTable.DEBITS_POSTED;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.UnconfirmedBooks;

/**
 * Checks of the two accounts of a posting, shared by all commands. The rules of each command decide which checks apply
 * and in which order.
 */
public final class PostingChecks {
    private final AccountTable accounts;
    private final UnconfirmedBooks unconfirmed;
    private final VelocityRules velocityRules;
    private final Evaluation evaluation;

    public PostingChecks(final Books books, final VelocityRules velocityRules, final Evaluation evaluation) {
        this.accounts = books.accounts;
        this.unconfirmed = books.unconfirmed;
        this.velocityRules = velocityRules;
        this.evaluation = evaluation;
    }

    public ResultCode checkClosed(final int debit, final int credit) {
        if (accounts.has(debit, AccountFlags.CLOSED)) {
            return ResultCode.DEBIT_ACCOUNT_CLOSED;
        }
        return accounts.has(credit, AccountFlags.CLOSED) ? ResultCode.CREDIT_ACCOUNT_CLOSED : ResultCode.OK;
    }

    public ResultCode checkFrozen(final int debit, final int credit) {
        if (accounts.has(debit, AccountFlags.DEBIT_FROZEN)) {
            return ResultCode.DEBIT_ACCOUNT_FROZEN;
        }
        return accounts.has(credit, AccountFlags.CREDIT_FROZEN) ? ResultCode.CREDIT_ACCOUNT_FROZEN : ResultCode.OK;
    }

    /** Checks the pending sums. A sum of two numbers below 2^63 that exceeds 2^63-1 is negative. */
    public ResultCode checkPending(final int debit, final int credit, final long amount) {
        final long[] rows = accounts.rows;
        if (rows[debit + DEBITS_PENDING] + amount < 0) {
            return ResultCode.OVERFLOWS_DEBITS_PENDING;
        }
        return rows[credit + CREDITS_PENDING] + amount < 0 ? ResultCode.OVERFLOWS_CREDITS_PENDING : ResultCode.OK;
    }

    /** Checks the posted sums, as {@link #checkPending} does, and the totals of both kinds. */
    public ResultCode checkPosted(final int debit, final int credit, final long amount) {
        final long[] rows = accounts.rows;
        final long debitsPosted = rows[debit + DEBITS_POSTED] + amount;
        if (debitsPosted < 0) {
            return ResultCode.OVERFLOWS_DEBITS_POSTED;
        }
        if (rows[credit + CREDITS_POSTED] + amount < 0) {
            return ResultCode.OVERFLOWS_CREDITS_POSTED;
        }
        if (debitsPosted + rows[debit + DEBITS_PENDING] < 0) {
            return ResultCode.OVERFLOWS_DEBITS;
        }
        return accounts.credited(credit) + amount < 0 ? ResultCode.OVERFLOWS_CREDITS : ResultCode.OK;
    }

    /** Checks the guards, after the overflows: a guarded account then has an available amount. */
    public ResultCode checkGuards(final int debit, final int credit, final long amount, final boolean isHeld) {
        final ResultCode code = checkDebit(debit, amount, isHeld);
        return code == ResultCode.OK ? checkCredit(credit, amount) : code;
    }

    /**
     * Checks that an account can spend an amount. Of its unconfirmed money, it can only pass on what the same command or chain has brought.
     *
     * @param isHeld whether the amount is only reserved. Its release would make such money available, so it can take none
     */
    public ResultCode checkDebit(final int debit, final long amount, final boolean isHeld) {
        if (!accounts.needsConfirmation(debit)) {
            return checkGuard(debit, amount);
        }
        final long brought = isHeld ? 0 : unconfirmed.brought(debit);
        long most = accounts.available(debit);
        if (brought > 0) {
            most = Math.clamp(most, 0, Long.MAX_VALUE - brought) + brought;
        }
        if (accounts.has(debit, AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS)) {
            most = Math.min(most, accounts.allowed(debit));
        }
        return amount > Math.max(0, most) ? evaluation.declined(ResultCode.EXCEEDS_CREDITS, amount, most, accounts.creditLimit(debit))
            : ResultCode.OK;
    }

    /** Checks only the guard of a debited account, as for a payment that it gives back. That can take unconfirmed money. */
    public ResultCode checkGuard(final int debit, final long amount) {
        if (accounts.has(debit, AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS) && amount > accounts.allowed(debit)) {
            return evaluation.declined(ResultCode.EXCEEDS_CREDITS, amount, accounts.allowed(debit), accounts.creditLimit(debit));
        }
        return ResultCode.OK;
    }

    /** Checks the guard of a credited account. */
    public ResultCode checkCredit(final int credit, final long amount) {
        return accounts.has(credit, AccountFlags.CREDITS_MUST_NOT_EXCEED_DEBITS) && amount > accounts.allowed(credit)
            ? evaluation.declined(ResultCode.EXCEEDS_DEBITS, amount, accounts.allowed(credit), accounts.creditLimit(credit))
            : ResultCode.OK;
    }

    /** Checks an amount that is added to a hold, by an increment or an over-capture, like a new hold. */
    public ResultCode checkGrowth(final int debit, final int credit, final long amount) {
        ResultCode code = checkFrozen(debit, credit);
        if (code == ResultCode.OK) {
            code = checkPending(debit, credit, amount);
        }
        if (code == ResultCode.OK) {
            code = checkPosted(debit, credit, amount);
        }
        if (code == ResultCode.OK) {
            code = checkGuards(debit, credit, amount, true);
        }
        return code == ResultCode.OK ? velocityRules.check(debit, amount, 0) : code;
    }

    /** Checks a refund. It spends nothing, so velocity limits do not apply. */
    public ResultCode checkReturn(final int debit, final int credit, final long amount) {
        ResultCode code = checkClosed(debit, credit);
        if (code == ResultCode.OK) {
            code = checkFrozen(debit, credit);
        }
        if (code == ResultCode.OK) {
            code = checkPosted(debit, credit, amount);
        }
        if (code == ResultCode.OK) {
            code = checkGuard(debit, amount);
        }
        return code == ResultCode.OK ? checkCredit(credit, amount) : code;
    }
}
