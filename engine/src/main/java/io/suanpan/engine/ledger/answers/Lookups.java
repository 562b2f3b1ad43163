package io.suanpan.engine.ledger.answers;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.rules.Idempotency;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.state.StateException;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads of one account or one transfer. They change nothing and break no chain, whatever they answer.
 */
public final class Lookups {
    private static final int LOOKUP_ACCOUNT = Operation.LOOKUP_ACCOUNT.number();

    private final Books books;
    private final Idempotency idempotency;
    private final ResultWriter writer;
    private final RecordTable past = new RecordTable(1, 0);
    private final long[] row = new long[RecordHistory.ROW];
    private RecordHistory history;

    public Lookups(final Books books, final Idempotency idempotency, final ResultWriter writer) {
        this.books = books;
        this.idempotency = idempotency;
        this.writer = writer;
    }

    public void read(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        if (CommandFrame.operation(commands, command) == LOOKUP_ACCOUNT) {
            account(commands, command, results, result);
        } else {
            transfer(commands, command, results, result);
        }
    }

    /** Lets {@link #readAny} find what only a history has. */
    void history(final RecordHistory value) {
        history = value;
    }

    /**
     * As {@link #read}, but of transfers of any age. Reads the disk, and so is not for commands: their results must follow
     * from the journal alone.
     */
    void readAny(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        final long idLo = CommandFrame.idLo(commands, command);
        final long idHi = CommandFrame.idHi(commands, command);
        final boolean isPast = history != null && CommandFrame.operation(commands, command) != LOOKUP_ACCOUNT
            && books.retention.mayBePast(idLo, idHi) && books.recordBooks.find(idLo, idHi) == IdIndex.NONE;
        final long ordinal = isPast ? history.find(idLo, idHi, row) : 0;
        if (ordinal == RecordHistory.LOST) {
            throw new StateException("history: it has lost records up to " + history.lost() + ", and this may be one of them");
        }
        if (ordinal == 0 || !books.retention.counts(row)) {
            read(commands, command, results, result);
            return;
        }
        System.arraycopy(row, 0, past.words, past.at(0), RecordTable.ROW);
        System.arraycopy(row, RecordTable.ROW, past.balances, past.balancesAt(0), RecordTable.BALANCES);
        transfer(commands, command, results, result, past, 0);
    }

    private void account(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        final int row = books.accounts.find(CommandFrame.idLo(commands, command));
        if (row == AccountTable.NONE) {
            writer.plain(commands, command, results, result, ResultCode.NOT_FOUND);
        } else {
            writer.account(commands, command, results, result, row);
        }
    }

    private void transfer(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        final int record = idempotency.known(CommandFrame.idLo(commands, command),
            CommandFrame.idHi(commands, command), CommandFrame.timestamp(commands, command));
        if (record == IdIndex.NONE) {
            writer.plain(commands, command, results, result, ResultCode.NOT_FOUND);
        } else {
            transfer(commands, command, results, result, books.records, record);
        }
    }

    private void transfer(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result,
        final RecordTable records, final int record) {
        if (records.isBare(records.at(record))) {
            writer.undone(commands, command, results, result, records, record);
        } else {
            writer.transfer(commands, command, results, result, records, record);
        }
    }
}
