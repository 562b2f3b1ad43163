package io.suanpan.engine.ledger.answers;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.RuleNames;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.ClosingTable;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.GroupTable;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.PageSelection;
import io.suanpan.engine.ledger.books.PostingRole;
import io.suanpan.engine.ledger.books.Postings;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.rules.Confinement;
import io.suanpan.engine.ledger.rules.NameRules;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.wire.OrderFrames;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads of the books, as of now and as of earlier dates. Changes only the memory of the rows that it returns. */
public final class BookReads {
    private static final int ACCOUNT_TRANSFERS = Operation.ACCOUNT_TRANSFERS.number();
    private static final int ACCOUNT_BALANCES = Operation.ACCOUNT_BALANCES.number();
    private static final int LOOKUP_NAME = Operation.LOOKUP_NAME.number();
    private static final int BALANCES_AT = Operation.BALANCES_AT.number();
    private static final int LOOKUP_RULE = Operation.LOOKUP_RULE.number();

    private final Books books;
    private final NameRules nameRules;
    private final ResultWriter writer;
    private final BookWriter bookWriter;
    private final PageSelection selection;
    private final Confinement confinement;
    /** One record from the history. */
    private final RecordTable past = new RecordTable(1, 0);

    public BookReads(final Books books, final ResultWriter writer, final Confinement confinement) {
        this.books = books;
        this.nameRules = new NameRules(books);
        this.writer = writer;
        this.confinement = confinement;
        this.bookWriter = new BookWriter(books);
        this.selection = new PageSelection(books.records);
    }

    /** Executes a read, and writes its result in every case. */
    public void read(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final RowMemory rows) {
        final int operation = CommandFrame.operation(commands, command);
        final ResultCode code;
        if (operation == ACCOUNT_TRANSFERS || operation == ACCOUNT_BALANCES) {
            code = statement(commands, command, results, result, rows);
        } else if (operation == LOOKUP_NAME) {
            code = nameRules.apply(commands, command, results, result);
        } else if (operation == BALANCES_AT) {
            code = balancesAt(commands, command, results, result);
        } else if (operation == LOOKUP_RULE) {
            code = rule(commands, command, results, result, rows);
        } else {
            code = trialBalance(commands, command, results, result, rows);
        }
        if (code != ResultCode.OK) {
            writer.plain(commands, command, results, result, code);
        }
    }

    private ResultCode statement(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final RowMemory rows) {
        final int row = books.accounts.find(CommandFrame.idLo(commands, command));
        if (row == AccountTable.NONE) {
            return ResultCode.NOT_FOUND;
        }
        select(commands, command, row);
        final int count = selection.count();
        final boolean isContinued = books.retention.remembersAll() && selection.needsOlder()
            && CommandFrame.fromTimestamp(commands, command) <= books.postings.oldestTimestamp()
            && books.accounts.details[row + AccountTable.TIMESTAMP] <= books.postings.oldestTimestamp();
        // The answering thread looks for pages only if they have taken rows.
        final int unused = isContinued && count == 0 ? 1 : 0;
        if (count + unused > rows.free()) {
            return ResultCode.PAGES_EXHAUSTED;
        }
        final long first = rows.next() + unused;
        for (int i = 0; i < count; i++) {
            row(selection.next(), AccountTable.ordinal(row), rows.buffer(), rows.offset(first + i));
        }
        rows.take(count + unused);
        final boolean isWhole = books.retention.remembersAll() && !isContinued;
        bookWriter.page(commands, command, results, result, first, count, isWhole ? 0 : truncatedAt(commands, command, row));
        if (isContinued) {
            bookWriter.older(AccountTable.ordinal(row), selection);
        }
        return ResultCode.OK;
    }

    private void row(final int at, final int account, final UnsafeBuffer rows, final int offset) {
        final RecordTable records = books.records;
        final int record = records.rowAt(at);
        statementRow(rows, offset, records, record);
        bookWriter.balances(rows, offset, records.balances,
            records.balancesAt(record) + (records.debitOrdinal(at) == account ? 0 : RecordTable.BALANCES / 2));
        bookWriter.unconfirmed(rows, offset, account, records.unconfirmed,
            records.unconfirmedAt(record) + (records.debitOrdinal(at) == account ? 0 : RecordTable.UNCONFIRMED / 2));
    }

    /**
     * Writes a row of a statement from a record of the history. The state of the record is that in memory, if it is there.
     *
     * @param row     row of {@link RecordHistory}
     * @param account ordinal of the statement's account
     */
    public void past(final long[] row, final int account, final UnsafeBuffer rows, final int offset) {
        final int record = books.recordBooks.find(row[RecordTable.ID_LO], row[RecordTable.ID_HI]);
        // After an id was forgotten, another payment can have it.
        if (record == IdIndex.NONE || books.records.words[books.records.at(record) + RecordTable.TIMESTAMP] != row[RecordTable.TIMESTAMP]) {
            System.arraycopy(row, 0, past.words, past.at(0), RecordTable.ROW);
            statementRow(rows, offset, past, 0);
        } else {
            statementRow(rows, offset, books.records, record);
        }
        final boolean isDebited = (int) row[RecordTable.ACCOUNTS] == account;
        bookWriter.balances(rows, offset, row, RecordTable.ROW + (isDebited ? 0 : RecordTable.BALANCES / 2));
        bookWriter.unconfirmed(rows, offset, account, row, RecordHistory.UNCONFIRMED_AT + (isDebited ? 0 : RecordTable.UNCONFIRMED / 2));
    }

    private void statementRow(final UnsafeBuffer rows, final int offset, final RecordTable records, final int record) {
        writer.row(rows, offset, records, record);
        rows.putByte(offset + OrderFrames.ROW_ROLE, (byte) PostingRole.of(records, records.at(record)).ordinal());
    }

    private void select(final UnsafeBuffer commands, final int command, final int row) {
        final int flags = CommandFrame.flags(commands, command);
        final int limit = BookWriter.rowLimit(commands, command);
        final long from = CommandFrame.fromTimestamp(commands, command);
        final long to = CommandFrame.toTimestamp(commands, command);
        final long last = to == 0 ? Long.MAX_VALUE : to;
        selection.start(limit, (flags & PageFlags.REVERSED) != 0);
        if (limit == 0 || from > last) {
            return;
        }
        if ((flags & PageFlags.DEBITS) != 0) {
            books.postings.select(row, Postings.DEBIT, from, last, selection);
        }
        if ((flags & PageFlags.CREDITS) != 0) {
            books.postings.select(row, Postings.CREDIT, from, last, selection);
        }
    }

    /** Time from which the ledger remembers all rows, if the page may need older ones; otherwise 0. */
    private long truncatedAt(final UnsafeBuffer commands, final int command, final int row) {
        final long oldest = books.postings.hasForgotten() ? books.postings.oldestTimestamp() : 0;
        final long opened = books.accounts.details[row + AccountTable.TIMESTAMP];
        return opened < oldest && CommandFrame.fromTimestamp(commands, command) < oldest ? oldest : 0;
    }

    private ResultCode balancesAt(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        final int row = books.accounts.find(CommandFrame.idLo(commands, command));
        if (row == AccountTable.NONE) {
            return ResultCode.NOT_FOUND;
        }
        final int date = CommandFrame.bookDate(commands, command);
        if (!books.dates.isClosed(date)) {
            return ResultCode.BOOK_DATE_NOT_CLOSED;
        }
        if (date >= books.accounts.touchedOn(row)) {
            bookWriter.closing(commands, command, results, result, books.accounts.rows, row + AccountTable.DEBITS_PENDING);
            return ResultCode.OK;
        }
        final int closing = books.closings.find(row, date);
        if (closing != ClosingTable.NONE) {
            bookWriter.closing(commands, command, results, result, books.closings.words, closing);
            return ResultCode.OK;
        }
        if (date >= books.openedOn(row)) {
            return ResultCode.BOOK_DATE_FORGOTTEN;
        }
        bookWriter.closing(commands, command, results, result, BookWriter.ZEROS, 0);
        return ResultCode.OK;
    }

    private ResultCode trialBalance(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final RowMemory rows) {
        final int date = CommandFrame.bookDate(commands, command);
        if (date != 0 && !books.dates.isClosed(date)) {
            return ResultCode.BOOK_DATE_NOT_CLOSED;
        }
        final GroupTable groups = books.groups;
        if (groups.size() > rows.free()) {
            return ResultCode.PAGES_EXHAUSTED;
        }
        final long first = rows.next();
        int count = 0;
        for (int rank = 0; rank < groups.size(); rank++) {
            final int group = groups.sorted(rank);
            final int sums = !confinement.seesGroup(group) ? GroupTable.NOT_OPEN
                : date == 0 ? groups.sums(group) : groups.sumsAt(group, date);
            if (sums == GroupTable.FORGOTTEN) {
                return ResultCode.BOOK_DATE_FORGOTTEN;
            }
            if (sums != GroupTable.NOT_OPEN) {
                bookWriter.trialBalanceRow(rows.buffer(), rows.offset(first + count), group, sums);
                count++;
            }
        }
        rows.take(count);
        bookWriter.page(commands, command, results, result, first, count, 0);
        return ResultCode.OK;
    }

    private ResultCode rule(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final RowMemory rows) {
        final FeeRules rules = books.feeRules;
        final long version = Field.VERSION.lo(commands, command);
        int rule = rules.newest(RuleNames.key(commands, command + RuleNames.NAME));
        while (rule != FeeRules.NONE && version != 0 && rules.version(rule) != version) {
            rule = rules.previous(rule);
        }
        if (rule == FeeRules.NONE) {
            return ResultCode.NOT_FOUND;
        }
        if (!confinement.seesRule(rule)) {
            return ResultCode.OUT_OF_BOUNDS;
        }
        final int count = rules.lines(rule);
        if (count > rows.free()) {
            return ResultCode.PAGES_EXHAUSTED;
        }
        final long first = rows.next();
        for (int line = 0; line < count; line++) {
            bookWriter.feeRow(rows.buffer(), rows.offset(first + line), rules.lineAt(rule, line));
        }
        rows.take(count);
        bookWriter.page(commands, command, results, result, first, count, 0);
        bookWriter.version(rules.version(rule));
        return ResultCode.OK;
    }
}
