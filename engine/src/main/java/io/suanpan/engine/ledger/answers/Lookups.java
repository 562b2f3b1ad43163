package io.suanpan.engine.ledger.answers;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.rules.Confinement;
import io.suanpan.engine.ledger.rules.LegWalk;
import io.suanpan.engine.log.RecordHistory;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads of one account or one transfer. They change nothing and break no chain, whatever they answer.
 */
public final class Lookups {
    private static final int LOOKUP_ACCOUNT = Operation.LOOKUP_ACCOUNT.number();

    private final Books books;
    private final LegWalk walk;
    private final ResultWriter writer;
    private final LegRows legRows;
    private final Confinement confinement;

    public Lookups(final Books books, final LegWalk walk, final ResultWriter writer, final LegRows legRows, final Confinement confinement) {
        this.books = books;
        this.walk = walk;
        this.writer = writer;
        this.legRows = legRows;
        this.confinement = confinement;
    }

    /**
     * Answers a lookup.
     *
     * @param history finds transfers of any age. It reads the disk, so it is null for commands: their results must follow from the
     *                journal alone
     */
    void read(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final RowMemory rows,
        final RecordHistory history) {
        final long idLo = CommandFrame.idLo(commands, command);
        if (CommandFrame.operation(commands, command) == LOOKUP_ACCOUNT) {
            account(commands, command, results, result);
        } else if (!walk.start(idLo, CommandFrame.idHi(commands, command), CommandFrame.timestamp(commands, command), history)
            || walk.records().kind(walk.at()) == RecordTable.NOTE) {
            writer.plain(commands, command, results, result, confinement.unseen(ResultCode.NOT_FOUND));
        } else if (!confinement.looksUp(walk.records(), walk.at())) {
            writer.plain(commands, command, results, result, confinement.unseen(ResultCode.OUT_OF_BOUNDS));
        } else if (walk.records().isBare(walk.at())) {
            writer.undone(commands, command, results, result, walk.records(), walk.record());
        } else {
            writer.transfer(commands, command, results, result, walk.records(), walk.record());
            legRows.add(walk, history == null, results, result, rows);
        }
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
}
