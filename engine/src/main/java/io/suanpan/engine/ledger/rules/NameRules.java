package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.CodeNames;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.NameFrames;
import io.suanpan.engine.command.Names.Subject;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.NameBooks;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.NameResultEncoder;
import io.suanpan.engine.wire.Zeros;
import org.agrona.concurrent.UnsafeBuffer;

/** Rules of {@code set_name} and {@code lookup_name}: names of accounts, ledgers and codes, and owners of accounts. */
public final class NameRules {
    private static final int NAME = MessageHeaderEncoder.ENCODED_LENGTH + NameResultEncoder.nameEncodingOffset();
    private static final int OWNER = MessageHeaderEncoder.ENCODED_LENGTH + NameResultEncoder.ownerEncodingOffset();

    private final Books books;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final NameResultEncoder answer = new NameResultEncoder();

    public NameRules(final Books books) {
        this.books = books;
    }

    /** Checks a command. If all checks pass, applies it and writes its result. */
    public ResultCode apply(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        final Subject subject = NameFrames.subject(commands, command);
        final boolean isRead = Operation.isRead(CommandFrame.operation(commands, command));
        long number = NameFrames.number(commands, command);
        if (subject == Subject.ACCOUNT) {
            final int row = books.accounts.find(number);
            if (row == AccountTable.NONE) {
                return isRead ? ResultCode.NOT_FOUND : ResultCode.ACCOUNT_NOT_FOUND;
            }
            number = AccountTable.ordinal(row);
        }
        if (!isRead) {
            final long key = NameFrames.sets(Field.OWNER, commands, command) ? NameBooks.ownerKey(number)
                : NameBooks.nameKey(subject, number);
            if (commands.getByte(command + NameFrames.TEXT) != 0 && !books.names.has(key) && isFull(subject)) {
                return ResultCode.NAMES_EXHAUSTED;
            }
            books.names.set(key, commands, command + NameFrames.TEXT);
        }
        startAnswer(commands, command, results, result);
        books.names.copy(NameBooks.nameKey(subject, number), results, result + NAME);
        if (subject == Subject.ACCOUNT) {
            books.names.copy(NameBooks.ownerKey(number), results, result + OWNER);
        }
        return ResultCode.OK;
    }

    private boolean isFull(final Subject subject) {
        return subject == Subject.ACCOUNT
            ? books.names.accountTexts() >= books.sizes().of(LedgerTable.ACCOUNTS) : books.names.codeTexts() >= CodeNames.MOST;
    }

    private void startAnswer(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        Zeros.put(results, result, ResultFrame.BYTES);
        answer.wrapAndApplyHeader(results, result, header)
            .operation((short) CommandFrame.operation(commands, command))
            .sequence(CommandFrame.sequence(commands, command))
            .timestamp(CommandFrame.timestamp(commands, command))
            .accountId(Field.ACCOUNT_ID.lo(commands, command))
            .ledger(Field.LEDGER.lo(commands, command))
            .accountCode((int) Field.ACCOUNT_CODE.lo(commands, command))
            .transferCode((int) Field.TRANSFER_CODE.lo(commands, command));
    }
}
