package io.suanpan.engine.ledger.answers;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.GroupTable;
import io.suanpan.engine.ledger.books.PageSelection;
import io.suanpan.engine.ledger.books.Postings;
import io.suanpan.engine.sbe.BalanceRowEncoder;
import io.suanpan.engine.sbe.ClosingResultEncoder;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.PageResultEncoder;
import io.suanpan.engine.sbe.ReferenceCommandEncoder;
import io.suanpan.engine.sbe.TrialBalanceRowEncoder;
import io.suanpan.engine.wire.FeeLines;
import io.suanpan.engine.wire.UnconfirmedFrames;
import io.suanpan.engine.wire.Zeros;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes the results and rows of reads of the books. Writes every byte, because the memory is reused. */
public final class BookWriter {
    /** Four balances of an account that was not there. */
    static final long[] ZEROS = new long[4];

    private final Books books;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ClosingResultEncoder closing = new ClosingResultEncoder();
    private final PageResultEncoder page = new PageResultEncoder();
    private final BalanceRowEncoder balanceRow = new BalanceRowEncoder();
    private final TrialBalanceRowEncoder trialBalanceRow = new TrialBalanceRowEncoder();
    private final ReferenceCommandEncoder line = new ReferenceCommandEncoder();

    public BookWriter(final Books books) {
        this.books = books;
    }

    /** Four balances of an account at the close of a book date. */
    public void closing(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result,
        final long[] balances, final int at) {
        Zeros.put(results, result, ResultFrame.BYTES);
        closing.wrapAndApplyHeader(results, result, header)
            .operation((short) CommandFrame.operation(commands, command))
            .sequence(CommandFrame.sequence(commands, command))
            .timestamp(CommandFrame.timestamp(commands, command))
            .accountId(CommandFrame.idLo(commands, command))
            .debitsPending(balances[at])
            .debitsPosted(balances[at + 1])
            .creditsPending(balances[at + 2])
            .creditsPosted(balances[at + 3])
            .bookDate(CommandFrame.bookDate(commands, command));
    }

    /** Writes the frame of a page after its rows. */
    public void page(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result,
        final long firstRow, final int rowCount, final long truncatedAt) {
        Zeros.put(results, result, ResultFrame.BYTES);
        page.wrapAndApplyHeader(results, result, header)
            .operation((short) CommandFrame.operation(commands, command))
            .rowCount(rowCount)
            .sequence(CommandFrame.sequence(commands, command))
            .timestamp(CommandFrame.timestamp(commands, command))
            .accountId(CommandFrame.idLo(commands, command))
            .rowPosition(firstRow)
            .truncatedAt(truncatedAt)
            .bookDate(CommandFrame.bookDate(commands, command))
            .fromTimestamp(CommandFrame.fromTimestamp(commands, command))
            .toTimestamp(CommandFrame.toTimestamp(commands, command))
            .rowLimit(rowLimit(commands, command))
            .flags(CommandFrame.flags(commands, command) & ~TransferFlags.DRY_RUN);
    }

    /** Most rows of a page. */
    static int rowLimit(final UnsafeBuffer commands, final int command) {
        return (int) Math.min(RowMemory.MAX_PAGE, Integer.toUnsignedLong(CommandFrame.rowLimit(commands, command)));
    }

    /** Adds to the page that was written last the version of its fee rule. */
    void version(final int version) {
        page.rowLimit(version).fromTimestamp(0).toTimestamp(0);
    }

    /** Adds to the page that was written last what a history needs to continue it. */
    void older(final int account, final PageSelection selection) {
        page.accountOrdinal(account)
            .olderDebit(Math.max(0, selection.older(Postings.DEBIT)))
            .olderCredit(Math.max(0, selection.older(Postings.CREDIT)));
    }

    /** Line of a fee rule, as the frame that has set it. */
    void feeRow(final UnsafeBuffer rows, final int row, final int at) {
        Zeros.put(rows, row, RowMemory.ROW_BYTES);
        line.wrapAndApplyHeader(rows, row, header).operation((short) Operation.REFERENCE.number());
        FeeLines.line(rows, row, books.feeRules.words, at);
    }

    /** Balances after a transfer, behind its frame. */
    public void balances(final UnsafeBuffer rows, final int row, final long[] balances, final int at) {
        balanceRow.wrap(rows, row + ResultFrame.BYTES)
            .debitsPending(balances[at])
            .debitsPosted(balances[at + 1])
            .creditsPending(balances[at + 2])
            .creditsPosted(balances[at + 3]);
    }

    /** Unconfirmed balance of an account after a transfer, and its change, inside the transfer's frame. */
    void unconfirmed(final UnsafeBuffer rows, final int row, final int account, final long[] words, final int at) {
        if (books.accounts.needsConfirmation(AccountTable.rowOf(account))) {
            ResultFrame.mark(rows, row, UnconfirmedFrames.ROW_MARK);
            rows.putLong(row + UnconfirmedFrames.ROW_BALANCE, words[at], ByteOrder.LITTLE_ENDIAN);
            rows.putLong(row + UnconfirmedFrames.ROW_CHANGE, words[at + 1], ByteOrder.LITTLE_ENDIAN);
        }
    }

    /** Sums of a group, which start at a word of the {@link GroupTable}. */
    public void trialBalanceRow(final UnsafeBuffer rows, final int row, final int group, final int sums) {
        final long[] words = books.groups.words;
        Zeros.put(rows, row, RowMemory.ROW_BYTES);
        trialBalanceRow.wrapAndApplyHeader(rows, row, header)
            .ledger(books.groups.ledger(group) & 0xFFFF_FFFFL)
            .code(books.groups.code(group))
            .debitsPendingLo(words[sums])
            .debitsPendingHi(words[sums + 1])
            .debitsPostedLo(words[sums + 2])
            .debitsPostedHi(words[sums + 3])
            .creditsPendingLo(words[sums + 4])
            .creditsPendingHi(words[sums + 5])
            .creditsPostedLo(words[sums + 6])
            .creditsPostedHi(words[sums + 7]);
    }
}
