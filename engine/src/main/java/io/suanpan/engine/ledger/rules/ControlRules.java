package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Rules of {@code day_cut}, and of the commands that change the terms of an account: {@code set_limit}, {@code freeze},
 * {@code unfreeze} and {@code set_velocity}.
 */
public final class ControlRules {
    private static final int SET_LIMIT = Operation.SET_LIMIT.number();
    private static final int SET_VELOCITY = Operation.SET_VELOCITY.number();
    private static final int DAY_CUT = Operation.DAY_CUT.number();
    private static final int FREEZE = Operation.FREEZE.number();
    private static final int SIDES = AccountFlags.DEBIT_FROZEN | AccountFlags.CREDIT_FROZEN;

    private final Books books;
    private final VelocityRules velocityRules;

    public ControlRules(final Books books, final VelocityRules velocityRules) {
        this.books = books;
        this.velocityRules = velocityRules;
    }

    public ResultCode apply(final UnsafeBuffer buffer, final int offset) {
        final int operation = CommandFrame.operation(buffer, offset);
        if (operation == DAY_CUT) {
            return cutDay(buffer, offset);
        }
        final int row = books.accounts.find(CommandFrame.idLo(buffer, offset));
        if (row == AccountTable.NONE) {
            return ResultCode.ACCOUNT_NOT_FOUND;
        }
        if (operation == SET_VELOCITY) {
            return velocityRules.apply(buffer, offset, row);
        }
        if (operation == SET_LIMIT) {
            books.creditLimit(row, CommandFrame.creditLimit(buffer, offset));
        } else {
            books.flag(row, CommandFrame.flags(buffer, offset) & SIDES, operation == FREEZE);
        }
        return ResultCode.OK;
    }

    private ResultCode cutDay(final UnsafeBuffer commands, final int command) {
        final int bookDate = CommandFrame.bookDate(commands, command);
        if (bookDate <= books.bookDate()) {
            return ResultCode.BOOK_DATE_MUST_ADVANCE;
        }
        if (DayCuts.isTooFar(commands, command, books.rules(), books.bookDate() == 0)) {
            return ResultCode.BOOK_DATE_TOO_FAR;
        }
        books.dates.cut(bookDate, CommandFrame.sequence(commands, command));
        return ResultCode.OK;
    }
}
