package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.cache.Lookahead;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Rules of {@code confirm} and {@code unconfirm}. They move no money, so no freeze, limit or closed account stops them. The order of the
 * guard clauses is the precedence of the results.
 */
public final class ConfirmationRules {
    private static final int CONFIRM = Operation.CONFIRM.number();

    private final Books books;
    private final Lookahead lookahead;
    private final RecordWriter recordWriter;
    private final Evaluation evaluation;

    public ConfirmationRules(final Books books, final Lookahead lookahead, final RecordWriter recordWriter, final Evaluation evaluation) {
        this.books = books;
        this.lookahead = lookahead;
        this.recordWriter = recordWriter;
        this.evaluation = evaluation;
    }

    /** Checks a command with a new id, and applies it if all checks pass. */
    ResultCode apply(final UnsafeBuffer buffer, final int offset) {
        ResultCode code = TransferRules.checkForm(buffer, offset);
        if (code != ResultCode.OK) {
            return code;
        }
        final int source = lookahead.debitRow(CommandFrame.debitAccountId(buffer, offset));
        final int account = lookahead.creditRow(CommandFrame.creditAccountId(buffer, offset));
        final int ledger = CommandFrame.ledger(buffer, offset);
        code = TransferRules.checkAccounts(books, source, account, ledger);
        if (code != ResultCode.OK) {
            return code;
        }
        final long amount = CommandFrame.amount(buffer, offset);
        code = CommandFrame.operation(buffer, offset) == CONFIRM ? confirm(source, account, amount) : unconfirm(source, account, amount);
        if (code == ResultCode.OK) {
            final long both = RecordTable.pair(AccountTable.ordinal(source), AccountTable.ordinal(account));
            recordWriter.enter(recordWriter.write(buffer, offset, both, amount, ledger, CommandFrame.code(buffer, offset), 0, 0));
            evaluation.posted(amount, source, account);
        }
        return code;
    }

    private ResultCode confirm(final int source, final int account, final long amount) {
        if (amount > books.accounts.unconfirmed(account)) {
            return evaluation.declined(ResultCode.EXCEEDS_UNCONFIRMED, amount, books.accounts.unconfirmed(account), 0);
        }
        books.confirm(source, account, amount);
        return ResultCode.OK;
    }

    private ResultCode unconfirm(final int source, final int account, final long amount) {
        if (books.accounts.has(account, AccountFlags.CREDITS_MUST_NOT_EXCEED_DEBITS)) {
            return ResultCode.FLAGS_ARE_MUTUALLY_EXCLUSIVE;
        }
        if (books.accounts.unconfirmed(account) + books.accounts.rows[account + AccountTable.CREDITS_PENDING] + amount < 0) {
            return ResultCode.OVERFLOWS_UNCONFIRMED;
        }
        books.unconfirm(source, account, amount);
        return ResultCode.OK;
    }
}
