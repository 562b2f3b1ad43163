package io.suanpan.engine.ledger.answers;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.OrderMarks;
import io.suanpan.engine.ledger.books.RecordKeys;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.rules.Confinement;
import io.suanpan.engine.ledger.rules.Evaluation;
import io.suanpan.engine.sbe.AccountResultEncoder;
import io.suanpan.engine.sbe.DeclineResultEncoder;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.PostingResultEncoder;
import io.suanpan.engine.sbe.TransferResultEncoder;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ResultDraft;
import io.suanpan.engine.wire.UnconfirmedFrames;
import io.suanpan.engine.wire.Zeros;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes result frames. Writes every byte, because the memory is reused. */
public final class ResultWriter {
    private static final int HOLD = Operation.HOLD.number();
    private static final int REVERSE = Operation.REVERSE.number();
    private static final short TOMBSTONE = (short) Reversed.TOMBSTONE.number();

    private final Books books;
    private final Evaluation evaluation;
    private final Confinement confinement;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final PostingResultEncoder posting = new PostingResultEncoder();
    private final DeclineResultEncoder decline = new DeclineResultEncoder();
    private final AccountResultEncoder account = new AccountResultEncoder();
    private final TransferResultEncoder transfer = new TransferResultEncoder();
    private final ResultDraft withBalances = new ResultDraft(PostingResultEncoder.TEMPLATE_ID);
    private final ResultDraft withoutBalances = new ResultDraft(PostingResultEncoder.TEMPLATE_ID);
    private final ResultDraft transferRow = new ResultDraft(TransferResultEncoder.TEMPLATE_ID);

    public ResultWriter(final Books books, final Evaluation evaluation, final Confinement confinement) {
        this.confinement = confinement;
        this.books = books;
        this.evaluation = evaluation;
    }

    /** A transfer-like command that was done. */
    public void done(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        if (evaluation.reversed == TOMBSTONE) {
            plain(commands, command, results, result, ResultCode.OK);
            posting(results, result).reversed(TOMBSTONE);
        } else {
            posted(commands, command, results, result);
        }
    }

    /** Amount, and both accounts' balances after it. */
    private void posted(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        final long[] rows = books.accounts.rows;
        final int debit = evaluation.debitRow;
        final int credit = evaluation.creditRow;
        start(withBalances, commands, command, ResultCode.OK, ResultFrame.BALANCES)
            .putLong(PostingResultEncoder.sequenceEncodingOffset(), CommandFrame.sequence(commands, command))
            .putLong(PostingResultEncoder.timestampEncodingOffset(), CommandFrame.timestamp(commands, command) - evaluation.earlierNs)
            .putLong(PostingResultEncoder.amountEncodingOffset(), evaluation.amount)
            .putLong(PostingResultEncoder.debitAccountIdEncodingOffset(), rows[debit + AccountTable.ID])
            .putLong(PostingResultEncoder.debitVersionEncodingOffset(), rows[debit + AccountTable.VERSION])
            .putLong(PostingResultEncoder.debitDebitsPendingEncodingOffset(), rows[debit + AccountTable.DEBITS_PENDING])
            .putLong(PostingResultEncoder.debitDebitsPostedEncodingOffset(), rows[debit + AccountTable.DEBITS_POSTED])
            .putLong(PostingResultEncoder.debitCreditsPendingEncodingOffset(), rows[debit + AccountTable.CREDITS_PENDING])
            .putLong(PostingResultEncoder.debitCreditsPostedEncodingOffset(), rows[debit + AccountTable.CREDITS_POSTED])
            .putLong(PostingResultEncoder.creditAccountIdEncodingOffset(), rows[credit + AccountTable.ID])
            .putLong(PostingResultEncoder.creditVersionEncodingOffset(), rows[credit + AccountTable.VERSION])
            .putLong(PostingResultEncoder.creditDebitsPendingEncodingOffset(), rows[credit + AccountTable.DEBITS_PENDING])
            .putLong(PostingResultEncoder.creditDebitsPostedEncodingOffset(), rows[credit + AccountTable.DEBITS_POSTED])
            .putLong(PostingResultEncoder.creditCreditsPendingEncodingOffset(), rows[credit + AccountTable.CREDITS_PENDING])
            .putLong(PostingResultEncoder.creditCreditsPostedEncodingOffset(), rows[credit + AccountTable.CREDITS_POSTED])
            .putByte(PostingResultEncoder.reversedEncodingOffset(), evaluation.reversed)
            .putByte(PostingResultEncoder.debitUnconfirmedEncodingOffset(), showsUnconfirmed(debit))
            .putByte(PostingResultEncoder.creditUnconfirmedEncodingOffset(), showsUnconfirmed(credit))
            .putLong(PostingResultEncoder.debitAvailableEncodingOffset(), books.accounts.available(debit))
            .putLong(PostingResultEncoder.creditAvailableEncodingOffset(), books.accounts.available(credit))
            .copyTo(results, result);
    }

    private int showsUnconfirmed(final int row) {
        if (!books.accounts.needsConfirmation(row)) {
            return UnconfirmedFrames.NO_FLAG;
        }
        return books.accounts.available(row) == -Long.MAX_VALUE ? UnconfirmedFrames.NOT_SHOWN : UnconfirmedFrames.FOLLOWS;
    }

    /** Adds to the decline that was written last why its id is used up, its leg, and the figures of a declined amount. */
    public void why(final UnsafeBuffer results, final int result) {
        posting(results, result).reason(evaluation.reason).leg((short) evaluation.leg);
        if (evaluation.isByAmount()) {
            decline.wrapAndApplyHeader(results, result, header)
                .amount(evaluation.amount).available(evaluation.available).ruleLimit(evaluation.limit);
        }
    }

    /** A result without balances, with the command's own sequence and timestamp. */
    public void plain(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result,
        final ResultCode code) {
        start(withoutBalances, commands, command, code, 0)
            .putLong(PostingResultEncoder.sequenceEncodingOffset(), CommandFrame.sequence(commands, command))
            .putLong(PostingResultEncoder.timestampEncodingOffset(), CommandFrame.timestamp(commands, command))
            .copyTo(results, result);
        if (code == ResultCode.OUT_OF_BOUNDS) {
            posting(results, result).bound((short) confinement.passed());
        }
        if (Operations.isOnOrder(CommandFrame.operation(commands, command))) { // a call has no id
            posting(results, result).idLo(0);
        }
    }

    /** Writes the version that {@code set_rule} has set. */
    public void ruleSet(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        plain(commands, command, results, result, ResultCode.OK);
        posting(results, result).amount(evaluation.amount);
    }

    /** Writes the digest that the next checkpoint must name. */
    public void checkpoint(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final long digest) {
        plain(commands, command, results, result, ResultCode.OK);
        posting(results, result).idLo(CommandFrame.sequence(commands, command)).idHi(digest);
    }

    /** Writes the first result of a repeated transfer-like command. */
    public void replayed(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result,
        final int record) {
        final long[] words = books.records.words;
        final int at = books.records.at(record);
        plain(commands, command, results, result, ResultCode.EXISTS);
        posting(results, result).marks((short) ResultFrame.REPLAYED)
            .sequence(RecordKeys.sequence(books.records, at))
            .timestamp(words[at + RecordTable.TIMESTAMP])
            .amount(words[at + RecordTable.AMOUNT])
            .reversed((short) (books.records.kind(at) == REVERSE ? books.records.status(at) : 0));
    }

    /** Writes the first result of a repeated {@code open_account}. */
    public void reopened(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final int row) {
        plain(commands, command, results, result, ResultCode.EXISTS);
        posting(results, result).marks((short) ResultFrame.REPLAYED)
            .sequence(books.accounts.details[row + AccountTable.SEQUENCE])
            .timestamp(books.accounts.details[row + AccountTable.TIMESTAMP]);
    }

    /** A whole account. */
    public void account(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final int row) {
        final long[] rows = books.accounts.rows;
        final long[] details = books.accounts.details;
        Zeros.put(results, result, ResultFrame.BYTES);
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
            .available(books.accounts.available(row))
            .unconfirmed(books.accounts.unconfirmed(row));
    }

    /** A transfer that was not done: a declined id with its command and the reason, or an id that was reversed before it came. */
    void undone(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result,
        final RecordTable records, final int record) {
        final long[] words = records.words;
        final int at = records.at(record);
        transfer(commands, command, results, result, records, record);
        transfer.remaining(0);
        if (!records.isDeclined(at)) {
            transfer.resultCode(ResultCode.ALREADY_REVERSED.number());
            return;
        }
        evaluation.load(records, record);
        final boolean showsFigures = evaluation.leg <= 1 || !confinement.hasNoNumbers(); // a later leg can have other accounts
        transfer.resultCode(ResultCode.DECLINED.number()).reason(evaluation.reason).leg((short) evaluation.leg)
            .available(showsFigures ? evaluation.available : ResultFrame.NONE);
        if (showsFigures && evaluation.isByAmount()) {
            transfer.amount(evaluation.amount).ruleLimit(evaluation.limit);
        }
        if (!Operations.isOnRecord(records.kind(at))) {
            transfer.debitAccountId(words[at + RecordTable.ASKED_DEBIT]).creditAccountId(words[at + RecordTable.ASKED_CREDIT])
                .referenceLo(0).referenceHi(0);
        }
        if (OrderMarks.hasScope(records, at)) {
            transfer.referenceHi(OrderMarks.scope(records, at, 0)).userData32(0).timeoutS(0);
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
        transfer.wrap(results, result + MessageHeaderEncoder.ENCODED_LENGTH).operation((short) CommandFrame.operation(commands, command))
            .sequence(CommandFrame.sequence(commands, command))
            .timestamp(CommandFrame.timestamp(commands, command));
    }

    /** A transfer as a row of a page, from any table. Only the ledger's own has live holds. */
    void row(final UnsafeBuffer results, final int result, final RecordTable records, final int record) {
        final long[] words = records.words;
        final int at = records.at(record);
        final int rule = RecordRows.rule(words, at);
        final boolean isSale = records.isPosting(at) && (records.role(at) == Roles.SALE || rule != FeeRules.NONE);
        transferRow
            .putByte(TransferResultEncoder.marksEncodingOffset(), isSale && !records.isDisputed(at) ? ResultFrame.UNDISPUTED : 0)
            .putLong(TransferResultEncoder.idLoEncodingOffset(), words[at + RecordTable.ID_LO])
            .putLong(TransferResultEncoder.idHiEncodingOffset(), words[at + RecordTable.ID_HI])
            .putLong(TransferResultEncoder.amountEncodingOffset(), words[at + RecordTable.AMOUNT])
            .putLong(TransferResultEncoder.debitAccountIdEncodingOffset(), accountId(records.debitOrdinal(at)))
            .putLong(TransferResultEncoder.creditAccountIdEncodingOffset(), accountId(records.creditOrdinal(at)))
            .putLong(TransferResultEncoder.referenceLoEncodingOffset(), records.referenceLo(at))
            .putLong(TransferResultEncoder.referenceHiEncodingOffset(), words[at + RecordTable.REFERENCE_HI])
            .putLong(TransferResultEncoder.userData128LoEncodingOffset(), words[at + RecordTable.USER_DATA_128_LO])
            .putLong(TransferResultEncoder.userData128HiEncodingOffset(), words[at + RecordTable.USER_DATA_128_HI])
            .putLong(TransferResultEncoder.userData64EncodingOffset(), words[at + RecordTable.USER_DATA_64])
            .putInt(TransferResultEncoder.userData32EncodingOffset(), records.userData32(at))
            .putInt(TransferResultEncoder.timeoutSEncodingOffset(),
                rule == FeeRules.NONE ? records.timeoutS(at) : books.feeRules.version(rule))
            .putInt(TransferResultEncoder.ledgerEncodingOffset(), records.ledger(at))
            .putShort(TransferResultEncoder.codeEncodingOffset(), records.code(at))
            .putShort(TransferResultEncoder.flagsEncodingOffset(),
                records.flags(at) | OrderMarks.step(records, at) << OrderFrames.STEP_SHIFT)
            .putByte(TransferResultEncoder.kindEncodingOffset(), records.kind(at))
            .putByte(TransferResultEncoder.statusEncodingOffset(), records.status(at))
            .putInt(TransferResultEncoder.bookDateEncodingOffset(), records.bookDate(at))
            .putLong(TransferResultEncoder.recordTimestampEncodingOffset(), words[at + RecordTable.TIMESTAMP])
            .putShort(TransferResultEncoder.overcaptureBpsEncodingOffset(), records.overcaptureBps(at))
            .putLong(TransferResultEncoder.remainingEncodingOffset(), remaining(records, at))
            .putLong(TransferResultEncoder.recordSequenceEncodingOffset(), RecordKeys.sequence(records, at))
            .putLong(TransferResultEncoder.availableEncodingOffset(), RecordKeys.key(records, at))
            .copyTo(results, result);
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

    /** Encoder that changes a result which is written. */
    private PostingResultEncoder posting(final UnsafeBuffer results, final int result) {
        return posting.wrap(results, result + MessageHeaderEncoder.ENCODED_LENGTH);
    }

    private static ResultDraft start(
        final ResultDraft draft, final UnsafeBuffer commands, final int command, final ResultCode code, final int marks) {
        return draft
            .putByte(PostingResultEncoder.operationEncodingOffset(), CommandFrame.operation(commands, command))
            .putByte(PostingResultEncoder.marksEncodingOffset(), marks)
            .putShort(PostingResultEncoder.resultCodeEncodingOffset(), code.number())
            .putLong(PostingResultEncoder.idLoEncodingOffset(), CommandFrame.idLo(commands, command))
            .putLong(PostingResultEncoder.idHiEncodingOffset(), CommandFrame.idHi(commands, command));
    }
}
