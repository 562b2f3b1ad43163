package io.suanpan.engine.ledger.rules;

import static io.suanpan.engine.ledger.books.AccountTable.CREDITS_PENDING;
import static io.suanpan.engine.ledger.books.AccountTable.CREDITS_POSTED;
import static io.suanpan.engine.ledger.books.AccountTable.DEBITS_PENDING;
import static io.suanpan.engine.ledger.books.AccountTable.DEBITS_POSTED;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.cache.Lookahead;
import org.agrona.concurrent.UnsafeBuffer;

/** Rules of {@code transfer} and {@code hold}. The order of the guard clauses is the precedence of the results. */
public final class TransferRules {
    private static final int HOLD = Operation.HOLD.number();
    private static final int BALANCING = TransferFlags.BALANCING_DEBIT | TransferFlags.BALANCING_CREDIT;
    private static final int CLOSING = TransferFlags.CLOSING_DEBIT | TransferFlags.CLOSING_CREDIT;
    private static final long NS_A_SECOND = 1_000_000_000L;

    private final Books books;
    private final AccountTable accounts;
    private final Lookahead lookahead;
    private final PostingChecks checks;
    private final VelocityRules velocityRules;
    private final RecordWriter recordWriter;
    private final Evaluation evaluation;

    public TransferRules(
        final Books books, final Lookahead lookahead, final PostingChecks checks,
        final VelocityRules velocityRules, final RecordWriter recordWriter, final Evaluation evaluation) {
        this.lookahead = lookahead;
        this.books = books;
        this.accounts = books.accounts;
        this.checks = checks;
        this.velocityRules = velocityRules;
        this.recordWriter = recordWriter;
        this.evaluation = evaluation;
    }

    /** Checks a command with a new id, and applies it if all checks pass. */
    public ResultCode apply(final UnsafeBuffer buffer, final int offset) {
        final int operation = CommandFrame.operation(buffer, offset);
        final boolean hold = operation == HOLD;
        final long debitId = CommandFrame.debitAccountId(buffer, offset);
        final long creditId = CommandFrame.creditAccountId(buffer, offset);
        ResultCode code = checkForm(buffer, offset, operation, debitId, creditId);
        if (code != ResultCode.OK) {
            return code;
        }
        final int debit = lookahead.debitRow(debitId);
        final int credit = lookahead.creditRow(creditId);
        code = checkAccounts(buffer, offset, debit, credit);
        code = code == ResultCode.OK ? checks.checkFrozen(debit, credit) : code;
        if (code != ResultCode.OK) {
            return code;
        }
        final long amount = amount(buffer, offset, debit, credit);
        code = checkAmount(buffer, offset, hold, debit, credit, amount);
        if (code != ResultCode.OK) {
            return code;
        }
        velocityRules.count(debit, amount, 1);
        if (hold) {
            hold(buffer, offset, debit, credit, amount);
        } else {
            transfer(buffer, offset, debit, credit, amount);
        }
        evaluation.posted(amount, debit, credit);
        return ResultCode.OK;
    }

    /** As {@link #apply}, for a fee out of money that has just arrived. No freeze, guard or limit of its payer stops it. */
    ResultCode applyFee(final UnsafeBuffer buffer, final int offset) {
        final long debitId = CommandFrame.debitAccountId(buffer, offset);
        final long creditId = CommandFrame.creditAccountId(buffer, offset);
        final int debit = accounts.find(debitId);
        final int credit = accounts.find(creditId);
        final long amount = CommandFrame.amount(buffer, offset);
        ResultCode code = checkForm(buffer, offset, Operation.TRANSFER.number(), debitId, creditId);
        code = code == ResultCode.OK ? checkAccounts(buffer, offset, debit, credit) : code;
        code = code == ResultCode.OK && accounts.has(credit, AccountFlags.CREDIT_FROZEN) ? ResultCode.CREDIT_ACCOUNT_FROZEN : code;
        code = code == ResultCode.OK ? checks.checkPosted(debit, credit, amount) : code;
        code = code == ResultCode.OK ? checks.checkCredit(credit, amount) : code;
        if (code == ResultCode.OK) {
            transfer(buffer, offset, debit, credit, amount);
        }
        return code;
    }

    /** Checks a transfer, hold or {@code pay} by itself. */
    static ResultCode checkForm(final UnsafeBuffer buffer, final int offset) {
        return checkForm(buffer, offset, CommandFrame.operation(buffer, offset), CommandFrame.debitAccountId(buffer, offset),
            CommandFrame.creditAccountId(buffer, offset));
    }

    private static ResultCode checkForm(
        final UnsafeBuffer buffer, final int offset, final int operation, final long debitId, final long creditId) {
        final boolean isTransfer = operation == Operation.TRANSFER.number();
        if (debitId == 0) {
            return ResultCode.DEBIT_ACCOUNT_ID_MUST_NOT_BE_ZERO;
        }
        if (creditId == 0) {
            return ResultCode.CREDIT_ACCOUNT_ID_MUST_NOT_BE_ZERO;
        }
        if (debitId == creditId) {
            return ResultCode.ACCOUNTS_MUST_BE_DIFFERENT;
        }
        if (isTransfer && CommandFrame.timeoutS(buffer, offset) != 0) {
            return ResultCode.TIMEOUT_RESERVED_FOR_HOLD;
        }
        if (isTransfer && (CommandFrame.flags(buffer, offset) & CLOSING) != 0) {
            return ResultCode.CLOSING_TRANSFER_MUST_BE_HOLD;
        }
        if (CommandFrame.ledger(buffer, offset) == 0) {
            return ResultCode.LEDGER_MUST_NOT_BE_ZERO;
        }
        return CommandFrame.code(buffer, offset) == 0 ? ResultCode.CODE_MUST_NOT_BE_ZERO : ResultCode.OK;
    }

    private ResultCode checkAccounts(
        final UnsafeBuffer buffer, final int offset, final int debit, final int credit) {
        final ResultCode code = checkAccounts(books, debit, credit, CommandFrame.ledger(buffer, offset));
        return code == ResultCode.OK ? checks.checkClosed(debit, credit) : code;
    }

    /** Checks that two rows are accounts of the ledger that their command names. */
    static ResultCode checkAccounts(final Books books, final int debit, final int credit, final int named) {
        if (debit == AccountTable.NONE) {
            return ResultCode.DEBIT_ACCOUNT_NOT_FOUND;
        }
        if (credit == AccountTable.NONE) {
            return ResultCode.CREDIT_ACCOUNT_NOT_FOUND;
        }
        final int ledger = books.ledger(debit);
        if (ledger != books.ledger(credit)) {
            return ResultCode.ACCOUNTS_MUST_HAVE_THE_SAME_LEDGER;
        }
        return ledger == named ? ResultCode.OK : ResultCode.TRANSFER_MUST_HAVE_THE_SAME_LEDGER_AS_ACCOUNTS;
    }

    private long amount(final UnsafeBuffer buffer, final int offset, final int debit, final int credit) {
        long amount = CommandFrame.amount(buffer, offset);
        final int flags = CommandFrame.flags(buffer, offset);
        if ((flags & BALANCING) != 0) {
            final long[] rows = accounts.rows;
            if ((flags & TransferFlags.BALANCING_DEBIT) != 0) {
                final long own = Math.max(0, rows[debit + CREDITS_POSTED] - rows[debit + DEBITS_POSTED] - rows[debit + DEBITS_PENDING]);
                final long brought = CommandFrame.operation(buffer, offset) == HOLD ? 0 : books.unconfirmed.brought(debit);
                amount = Math.min(amount, Math.min(own, Math.max(0, own - accounts.unconfirmed(debit)) + brought));
            }
            if ((flags & TransferFlags.BALANCING_CREDIT) != 0) {
                amount = Math.min(amount, Math.max(0,
                    rows[credit + DEBITS_POSTED] - rows[credit + CREDITS_POSTED] - rows[credit + CREDITS_PENDING]));
            }
        }
        return amount;
    }

    private ResultCode checkAmount(
        final UnsafeBuffer buffer, final int offset, final boolean hold, final int debit, final int credit,
        final long amount) {
        ResultCode code = hold ? checks.checkPending(debit, credit, amount) : ResultCode.OK;
        if (code == ResultCode.OK) {
            code = checks.checkPosted(debit, credit, amount);
        }
        if (code == ResultCode.OK && hold && overflowsTimeout(buffer, offset)) {
            code = ResultCode.OVERFLOWS_TIMEOUT;
        }
        if (code == ResultCode.OK) {
            code = checks.checkGuards(debit, credit, amount, hold);
        }
        if (code == ResultCode.OK) {
            code = velocityRules.check(debit, amount, 1);
        }
        return code == ResultCode.OK && hold && books.holds.slots.isFull() ? ResultCode.HOLDS_EXHAUSTED : code;
    }

    private static boolean overflowsTimeout(final UnsafeBuffer buffer, final int offset) {
        return CommandFrame.timestamp(buffer, offset) + timeoutNs(buffer, offset) < 0;
    }

    private void transfer(
        final UnsafeBuffer buffer, final int offset, final int debit, final int credit, final long amount) {
        books.transfer(debit, credit, amount);
        recordWriter.enter(newRecord(buffer, offset, debit, credit, amount, 0));
    }

    private void hold(
        final UnsafeBuffer buffer, final int offset, final int debit, final int credit, final long amount) {
        books.post(debit, amount, 0, 0, 0);
        books.post(credit, 0, 0, amount, 0);
        final int flags = CommandFrame.flags(buffer, offset);
        if ((flags & TransferFlags.CLOSING_DEBIT) != 0) {
            books.flag(debit, AccountFlags.CLOSED, true);
        }
        if ((flags & TransferFlags.CLOSING_CREDIT) != 0) {
            books.flag(credit, AccountFlags.CLOSED, true);
        }
        final int slot = books.holdBooks.take();
        final int record = newRecord(buffer, offset, debit, credit, amount, HoldStatus.HELD.number());
        recordWriter.enter(record);
        books.holdBooks.place(slot, record, CommandFrame.timestamp(buffer, offset));
        velocityRules.onHold(debit, CommandFrame.sequence(buffer, offset));
    }

    private int newRecord(
        final UnsafeBuffer buffer, final int offset, final int debit, final int credit, final long amount,
        final int status) {
        return recordWriter.write(buffer, offset,
            RecordTable.pair(AccountTable.ordinal(debit), AccountTable.ordinal(credit)), amount,
            CommandFrame.ledger(buffer, offset), CommandFrame.code(buffer, offset), status, 0);
    }

    private static long timeoutNs(final UnsafeBuffer buffer, final int offset) {
        return (CommandFrame.timeoutS(buffer, offset) & 0xFFFF_FFFFL) * NS_A_SECOND;
    }
}
