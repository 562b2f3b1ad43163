package io.suanpan.engine.ledger.answers;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.command.Zeros;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.RecordKeys;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.rules.Ruling;
import io.suanpan.engine.sbe.AccountResultEncoder;
import io.suanpan.engine.sbe.DeclineResultEncoder;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.PostingResultEncoder;
import io.suanpan.engine.sbe.TransferResultEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes result frames. Writes every byte, because the memory is reused. */
public final class ResultWriter {
    private static final int HOLD = Operation.HOLD.number();
    private static final int REVERSE = Operation.REVERSE.number();
    /** Offset of four bytes that no field of a posting's result uses. */
    private static final int GAP = MessageHeaderEncoder.ENCODED_LENGTH + PostingResultEncoder.sequenceEncodingOffset() - Integer.BYTES;
    /** Offset of a byte that is followed by seven unused ones. */
    private static final int REVERSED = MessageHeaderEncoder.ENCODED_LENGTH + PostingResultEncoder.reversedEncodingOffset();
    private static final short TOMBSTONE = (short) Reversed.TOMBSTONE.number();

    private final Books books;
    private final Ruling ruling;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final PostingResultEncoder posting = new PostingResultEncoder();
    private final DeclineResultEncoder decline = new DeclineResultEncoder();
    private final AccountResultEncoder account = new AccountResultEncoder();
    private final TransferResultEncoder transfer = new TransferResultEncoder();

    public ResultWriter(final Books books, final Ruling ruling) {
        this.books = books;
        this.ruling = ruling;
    }

    /** A transfer-like command that was done. */
    public void done(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        if (ruling.reversed == TOMBSTONE) {
            plain(commands, command, results, result, ResultCode.OK);
            posting.reversed(TOMBSTONE);
        } else {
            posted(commands, command, results, result);
        }
    }

    /** Amount, and both accounts' balances after it. */
    private void posted(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        results.putLong(result + REVERSED, 0);
        results.putInt(result + GAP, 0);
        final long[] rows = books.accounts.rows;
        final int debit = ruling.debitRow;
        final int credit = ruling.creditRow;
        start(commands, command, results, result, ResultCode.OK, ResultFrame.BALANCES)
            .sequence(CommandFrame.sequence(commands, command))
            .timestamp(CommandFrame.timestamp(commands, command) - ruling.earlierNs)
            .amount(ruling.amount)
            .debitAccountId(rows[debit + AccountTable.ID])
            .debitVersion(rows[debit + AccountTable.VERSION])
            .debitDebitsPending(rows[debit + AccountTable.DEBITS_PENDING])
            .debitDebitsPosted(rows[debit + AccountTable.DEBITS_POSTED])
            .debitCreditsPending(rows[debit + AccountTable.CREDITS_PENDING])
            .debitCreditsPosted(rows[debit + AccountTable.CREDITS_POSTED])
            .creditAccountId(rows[credit + AccountTable.ID])
            .creditVersion(rows[credit + AccountTable.VERSION])
            .creditDebitsPending(rows[credit + AccountTable.DEBITS_PENDING])
            .creditDebitsPosted(rows[credit + AccountTable.DEBITS_POSTED])
            .creditCreditsPending(rows[credit + AccountTable.CREDITS_PENDING])
            .creditCreditsPosted(rows[credit + AccountTable.CREDITS_POSTED])
            .reversed((short) ruling.reversed)
            .debitAvailable(books.accounts.available(debit))
            .creditAvailable(books.accounts.available(credit));
    }

    /** Adds to the decline that was written last why its id is burnt, its leg, and the figures of a declined amount. */
    public void why(final UnsafeBuffer results, final int result) {
        posting.reason(ruling.reason).leg((short) ruling.leg);
        if (ruling.isByAmount()) {
            decline.wrapAndApplyHeader(results, result, header)
                .amount(ruling.amount).available(ruling.available).ruleLimit(ruling.limit);
        }
    }

    /** A result without balances, with the command's own sequence and timestamp. */
    public void plain(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result,
        final ResultCode code) {
        clear(results, result);
        start(commands, command, results, result, code, 0)
            .sequence(CommandFrame.sequence(commands, command))
            .timestamp(CommandFrame.timestamp(commands, command));
    }

    /** Writes the version that {@code set_rule} has set. */
    public void ruleSet(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        plain(commands, command, results, result, ResultCode.OK);
        posting.amount(ruling.amount);
    }

    /** Writes the digest that the next checkpoint must name. */
    public void checkpoint(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final long digest) {
        plain(commands, command, results, result, ResultCode.OK);
        posting.idLo(CommandFrame.sequence(commands, command)).idHi(digest);
    }

    /** Writes the first result of a repeated transfer-like command. */
    public void replayed(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result,
        final int record) {
        final long[] words = books.records.words;
        final int at = books.records.at(record);
        clear(results, result);
        start(commands, command, results, result, ResultCode.EXISTS, ResultFrame.REPLAYED)
            .sequence(RecordKeys.sequence(books.records, at))
            .timestamp(words[at + RecordTable.TIMESTAMP])
            .amount(words[at + RecordTable.AMOUNT])
            .reversed((short) (books.records.kind(at) == REVERSE ? books.records.status(at) : 0));
    }

    /** Writes the first result of a repeated {@code open_account}. */
    public void reopened(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final int row) {
        clear(results, result);
        start(commands, command, results, result, ResultCode.EXISTS, ResultFrame.REPLAYED)
            .sequence(books.accounts.details[row + AccountTable.SEQUENCE])
            .timestamp(books.accounts.details[row + AccountTable.TIMESTAMP]);
    }

    /** A whole account. */
    public void account(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final int row) {
        final long[] rows = books.accounts.rows;
        final long[] details = books.accounts.details;
        clear(results, result);
        account.wrapAndApplyHeader(results, result, header)
            .operation((short) CommandFrame.operation(commands, command))
            .sequence(CommandFrame.sequence(commands, command))
            .timestamp(CommandFrame.timestamp(commands, command))
            .accountId(rows[row + AccountTable.ID])
            .version(rows[row + AccountTable.VERSION])
            .debitsPending(rows[row + AccountTable.DEBITS_PENDING])
            .debitsPosted(rows[row + AccountTable.DEBITS_POSTED])
            .creditsPending(rows[row + AccountTable.CREDITS_PENDING])
            .creditsPosted(rows[row + AccountTable.CREDITS_POSTED])
            .creditLimit(books.accounts.creditLimit(row))
            .userData128Lo(details[row + AccountTable.USER_DATA_128_LO])
            .userData128Hi(details[row + AccountTable.USER_DATA_128_HI])
            .userData64(details[row + AccountTable.USER_DATA_64])
            .userData32(details[row + AccountTable.USER_DATA_32_CLOSING] & 0xFFFF_FFFFL)
            .ledger(books.groups.ledger(books.accounts.group(row)) & 0xFFFF_FFFFL)
            .code(books.groups.code(books.accounts.group(row)))
            .flags(books.accounts.flags(row))
            .key(books.accounts.key(row))
            .recordTimestamp(details[row + AccountTable.TIMESTAMP])
            .recordSequence(details[row + AccountTable.SEQUENCE])
            .available(books.accounts.available(row));
    }

    /** A transfer that was not done: a burnt id with its command and the reason, or an id that was reversed before it came. */
    void undone(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result,
        final RecordTable records, final int record) {
        final long[] words = records.words;
        final int at = records.at(record);
        transfer(commands, command, results, result, records, record);
        transfer.remaining(0);
        if (!records.isBurnt(at)) {
            transfer.resultCode(ResultCode.ALREADY_REVERSED.number());
            return;
        }
        ruling.load(records, record);
        transfer.resultCode(ResultCode.DECLINED.number()).reason(ruling.reason).leg((short) ruling.leg).available(ruling.available);
        if (ruling.isByAmount()) {
            transfer.amount(ruling.amount).ruleLimit(ruling.limit);
        }
        if (records.kind(at) <= HOLD) {
            transfer.debitAccountId(words[at + RecordTable.ASKED_DEBIT]).creditAccountId(words[at + RecordTable.ASKED_CREDIT])
                .referenceLo(0).referenceHi(0);
        }
        if (records.kind(at) == HOLD) { // see ResultFrame.key
            transfer.referenceLo(RecordKeys.key(records, at));
        } else {
            transfer.overcaptureBps(RecordKeys.key(records, at));
        }
    }

    /** A whole transfer of any table of records, with its live status. */
    void transfer(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result,
        final RecordTable records, final int record) {
        row(results, result, records, record);
        transfer.operation((short) CommandFrame.operation(commands, command))
            .sequence(CommandFrame.sequence(commands, command))
            .timestamp(CommandFrame.timestamp(commands, command));
    }

    /** A transfer as a row of a page, from any table. Only the ledger's own has live holds. */
    void row(final UnsafeBuffer results, final int result, final RecordTable records, final int record) {
        final long[] words = records.words;
        final int at = records.at(record);
        final int rule = RecordRows.rule(words, at);
        clear(results, result);
        transfer.wrapAndApplyHeader(results, result, header)
            .idLo(words[at + RecordTable.ID_LO])
            .idHi(words[at + RecordTable.ID_HI])
            .amount(words[at + RecordTable.AMOUNT])
            .debitAccountId(accountId(records.debitOrdinal(at)))
            .creditAccountId(accountId(records.creditOrdinal(at)))
            .referenceLo(words[at + RecordTable.REFERENCE_LO])
            .referenceHi(words[at + RecordTable.REFERENCE_HI])
            .userData128Lo(words[at + RecordTable.USER_DATA_128_LO])
            .userData128Hi(words[at + RecordTable.USER_DATA_128_HI])
            .userData64(words[at + RecordTable.USER_DATA_64])
            .userData32(records.userData32(at) & 0xFFFF_FFFFL)
            .timeoutS(rule == FeeRules.NONE ? records.timeoutS(at) & 0xFFFF_FFFFL : books.feeRules.version(rule))
            .ledger(records.ledger(at) & 0xFFFF_FFFFL)
            .code(records.code(at))
            .flags(records.flags(at))
            .kind((short) records.kind(at))
            .status((short) records.status(at))
            .bookDate(records.bookDate(at))
            .recordTimestamp(words[at + RecordTable.TIMESTAMP])
            .overcaptureBps(records.overcaptureBps(at))
            .remaining(remaining(records, at))
            .recordSequence(RecordKeys.sequence(records, at))
            .available(RecordKeys.key(records, at));
    }

    /** Remaining amount of a live hold, or refunded amount of a posting. */
    private long remaining(final RecordTable records, final int at) {
        if (records.kind(at) != HOLD) {
            return records.words[at + RecordTable.REFUNDED];
        }
        return records == books.records && records.isLiveHold(at)
            ? books.holds.remaining((int) records.words[at + RecordTable.HOLD_SLOT]) : 0;
    }

    private long accountId(final int ordinal) {
        return ordinal == 0 ? 0 : books.accounts.rows[AccountTable.rowOf(ordinal)];
    }

    private PostingResultEncoder start(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result,
        final ResultCode code, final int marks) {
        return posting.wrapAndApplyHeader(results, result, header)
            .operation((short) CommandFrame.operation(commands, command))
            .marks((short) marks)
            .resultCode(code.number())
            .idLo(CommandFrame.idLo(commands, command))
            .idHi(CommandFrame.idHi(commands, command));
    }

    private static void clear(final UnsafeBuffer results, final int result) {
        Zeros.put(results, result, ResultFrame.BYTES);
    }
}
