package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.GroupTable;
import io.suanpan.engine.ledger.books.RecordTable;
import org.agrona.concurrent.UnsafeBuffer;

/** Rules of {@code open_account}. */
public final class AccountRules {
    private static final int OF_DEBITS = AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS | AccountFlags.NEEDS_CONFIRMATION;

    private final Books books;
    private final AccountTable accounts;

    public AccountRules(final Books books) {
        this.books = books;
        this.accounts = books.accounts;
    }

    /** Checks a command, and applies it if all checks pass. */
    public ResultCode apply(final UnsafeBuffer buffer, final int offset) {
        final long id = CommandFrame.idLo(buffer, offset);
        if (id == 0) {
            return ResultCode.ID_MUST_NOT_BE_ZERO;
        }
        if (id < 0) {
            return ResultCode.ID_OUT_OF_RANGE;
        }
        final int existing = accounts.find(id);
        return existing == AccountTable.NONE ? applyNew(buffer, offset) : compare(buffer, offset, existing);
    }

    private ResultCode applyNew(final UnsafeBuffer buffer, final int offset) {
        if ((flags(buffer, offset) & AccountFlags.CREDITS_MUST_NOT_EXCEED_DEBITS) != 0 && (flags(buffer, offset) & OF_DEBITS) != 0) {
            return ResultCode.FLAGS_ARE_MUTUALLY_EXCLUSIVE;
        }
        if (CommandFrame.ledger(buffer, offset) == 0) {
            return ResultCode.LEDGER_MUST_NOT_BE_ZERO;
        }
        if (CommandFrame.code(buffer, offset) == 0) {
            return ResultCode.CODE_MUST_NOT_BE_ZERO;
        }
        if (accounts.isFull()) {
            return ResultCode.ACCOUNTS_EXHAUSTED;
        }
        final int ledger = CommandFrame.ledger(buffer, offset);
        final int code = CommandFrame.code(buffer, offset);
        int group = books.groups.find(ledger, code);
        if (group == GroupTable.NONE) {
            if (books.groups.isFull()) {
                return ResultCode.GROUPS_EXHAUSTED;
            }
            group = books.addGroup(ledger, code);
        }
        open(buffer, offset, group);
        return ResultCode.OK;
    }

    /** Result that follows from an account's id alone; null = there is no such account. */
    public ResultCode known(final UnsafeBuffer buffer, final int offset) {
        final int existing = accounts.find(CommandFrame.idLo(buffer, offset));
        return existing == AccountTable.NONE ? null : compare(buffer, offset, existing);
    }

    /** Compares with the account as it is now. An {@code unconfirm} can have added its flag since, so a repeat may lack that. */
    private ResultCode compare(final UnsafeBuffer buffer, final int offset, final int row) {
        if (accounts.flags(row) != (flags(buffer, offset) | (accounts.flags(row) & AccountFlags.NEEDS_CONFIRMATION))) {
            return ResultCode.EXISTS_WITH_DIFFERENT_FLAGS;
        }
        final long[] details = accounts.details;
        if (details[row + AccountTable.USER_DATA_128_LO] != CommandFrame.userData128Lo(buffer, offset)
            || details[row + AccountTable.USER_DATA_128_HI] != CommandFrame.userData128Hi(buffer, offset)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_USER_DATA_128;
        }
        if (details[row + AccountTable.USER_DATA_64] != CommandFrame.userData64(buffer, offset)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_USER_DATA_64;
        }
        if ((int) details[row + AccountTable.USER_DATA_32_CLOSING] != CommandFrame.userData32(buffer, offset)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_USER_DATA_32;
        }
        final int group = accounts.group(row);
        if (books.groups.ledger(group) != CommandFrame.ledger(buffer, offset)) {
            return ResultCode.EXISTS_WITH_DIFFERENT_LEDGER;
        }
        return books.groups.code(group) != CommandFrame.code(buffer, offset)
            ? ResultCode.EXISTS_WITH_DIFFERENT_CODE : ResultCode.EXISTS;
    }

    private void open(final UnsafeBuffer buffer, final int offset, final int group) {
        final int row = books.openAccount(CommandFrame.idLo(buffer, offset));
        accounts.rows[row + AccountTable.TERMS] = AccountTable.terms(flags(buffer, offset), group, books.bookDate());
        final long[] details = accounts.details;
        details[row + AccountTable.USER_DATA_128_LO] = CommandFrame.userData128Lo(buffer, offset);
        details[row + AccountTable.USER_DATA_128_HI] = CommandFrame.userData128Hi(buffer, offset);
        details[row + AccountTable.USER_DATA_64] = CommandFrame.userData64(buffer, offset);
        details[row + AccountTable.USER_DATA_32_CLOSING] = CommandFrame.userData32(buffer, offset) & 0xFFFF_FFFFL;
        details[row + AccountTable.TIMESTAMP] = CommandFrame.timestamp(buffer, offset);
        details[row + AccountTable.SEQUENCE] = CommandFrame.sequence(buffer, offset);
        details[row + AccountTable.VELOCITY] = RecordTable.pair(0, CommandFrame.key(buffer, offset));
        accounts.creditLimit(row, CommandFrame.creditLimit(buffer, offset));
        books.accountOpened(row);
    }

    private static int flags(final UnsafeBuffer buffer, final int offset) {
        return CommandFrame.flags(buffer, offset) & ~TransferFlags.DRY_RUN;
    }
}
