package io.suanpan.engine.command;

import io.suanpan.engine.sbe.AccountResultDecoder;
import io.suanpan.engine.sbe.BalanceRowDecoder;
import io.suanpan.engine.sbe.ClosingResultDecoder;
import io.suanpan.engine.sbe.DeclineResultDecoder;
import io.suanpan.engine.sbe.NameResultDecoder;
import io.suanpan.engine.sbe.OrderNameResultDecoder;
import io.suanpan.engine.sbe.OrderResultDecoder;
import io.suanpan.engine.sbe.PageResultDecoder;
import io.suanpan.engine.sbe.PostingResultDecoder;
import io.suanpan.engine.sbe.TransferResultDecoder;
import io.suanpan.engine.sbe.TrialBalanceRowDecoder;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.UnconfirmedFrames;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/** Creates values from result frames. */
final class ResultDecoding {
    private ResultDecoding() {}

    static Result decode(final ResultBatch batch, final int index) {
        return switch (batch.templateId(index)) {
            case PostingResultDecoder.TEMPLATE_ID -> posting(batch, index);
            case DeclineResultDecoder.TEMPLATE_ID -> decline(batch, index);
            case AccountResultDecoder.TEMPLATE_ID -> account(batch, index);
            case TransferResultDecoder.TEMPLATE_ID -> {
                final TransferRecord transfer = transfer(batch.transfer(index));
                yield of(batch, index, transfer.id(), null, transfer, null, null);
            }
            case OrderResultDecoder.TEMPLATE_ID -> order(batch.order(index), details(batch, index));
            case OrderNameResultDecoder.TEMPLATE_ID -> of(batch, index, Id128.ZERO, null, null, null, null);
            case NameResultDecoder.TEMPLATE_ID -> names(batch.names(index));
            case ClosingResultDecoder.TEMPLATE_ID -> closing(batch, index);
            case PageResultDecoder.TEMPLATE_ID -> batch.page(index).operation() == Operation.LOOKUP_RULE.number()
                ? of(batch, index, Id128.ZERO, null, null, null, null) : page(batch, index);
            default -> throw new IllegalArgumentException("templateId: " + batch.templateId(index) + " is not a result");
        };
    }

    static ResultDetails details(final ResultBatch batch, final int index) {
        final UnsafeBuffer buffer = batch.frames().buffer();
        final int offset = batch.frames().offset(index);
        final int operation = ResultFrame.operation(buffer, offset);
        final boolean isDry = (ResultFrame.marks(buffer, offset) & ResultFrame.DRY_RUN) != 0;
        final boolean isOmitted = (ResultFrame.marks(buffer, offset) & ResultFrame.LEGS_OMITTED) != 0;
        if (batch.templateId(index) == OrderNameResultDecoder.TEMPLATE_ID) {
            return new ResultDetails(0, List.of(), false, "", 0, List.of(), isDry, null, OrderCodec.name(buffer, offset));
        }
        if (batch.isOrder(index)) {
            return new ResultDetails(0, List.of(), isOmitted, "", 0, List.of(), isDry,
                OrderCodec.record(batch.order(index), batch.rows(index)));
        }
        if (operation == Operation.SET_RULE.number()) {
            return new ResultDetails(0, List.of(), false, "", (int) batch.posting(index).amount(), List.of(), isDry);
        }
        if (operation == Operation.LOOKUP_RULE.number() && batch.isPage(index)) {
            return new ResultDetails(0, List.of(), false, "", batch.page(index).rowLimit(), batch.rows(index).fees(), isDry);
        }
        if (ResultFrame.legs(buffer, offset) != 0) {
            final RowPage rows = batch.rows(index);
            final String rule = rows.rule();
            return new ResultDetails(0, IntStream.range(0, rows.count()).mapToObj(leg -> transfer(rows.transfer(leg))).toList(), false,
                rule, rule.isEmpty() ? 0 : (int) rows.transfer(0).timeoutS(), List.of(), isDry);
        }
        final int leg = ResultFrame.leg(buffer, offset);
        return leg != 0 || isOmitted || isDry ? new ResultDetails(leg, List.of(), isOmitted, "", 0, List.of(), isDry) : ResultDetails.NONE;
    }

    private static Result order(final OrderResultDecoder decoder, final ResultDetails details) {
        return new Result(Operation.ofNumber(decoder.operation()), ResultCode.ofNumber(decoder.resultCode()), decoder.sequence(),
            decoder.timestamp(), (decoder.marks() & ResultFrame.REPLAYED) != 0, new Id128(decoder.idHi(), decoder.idLo()),
            decoder.stepAmount(), null, null, null, null, null, null, null, reason(decoder.reason()), null, null,
            decoder.available() == ResultFrame.NONE ? null : new Figures(decoder.available(), 0), null, details);
    }

    private static Result names(final NameResultDecoder decoder) {
        return new Result(Operation.ofNumber(decoder.operation()), ResultCode.OK, decoder.sequence(), decoder.timestamp(), false,
            Id128.of(decoder.accountId()), 0, null, null, null, null, null, null, null, null, null, null, null, NameFrames.of(decoder),
            ResultDetails.NONE);
    }

    private static Result posting(final ResultBatch batch, final int index) {
        final PostingResultDecoder decoder = batch.posting(index);
        final int marks = decoder.marks();
        final boolean balances = (marks & ResultFrame.BALANCES) != 0;
        final UnsafeBuffer buffer = batch.frames().buffer();
        final int offset = batch.frames().offset(index);
        return new Result(
            Operation.ofNumber(ResultFrame.operation(buffer, offset)),
            ResultCode.ofNumber(ResultFrame.resultCode(buffer, offset)),
            decoder.sequence(), decoder.timestamp(), (marks & ResultFrame.REPLAYED) != 0,
            new Id128(decoder.idHi(), decoder.idLo()), decoder.amount(),
            balances ? debit(decoder) : null, balances ? credit(decoder) : null,
            null, null, Reversed.ofNumber(decoder.reversed()), null, null, reason(decoder.reason()),
            balances ? available(decoder.debitAvailable()) : null, balances ? available(decoder.creditAvailable()) : null, null);
    }

    private static Result decline(final ResultBatch batch, final int index) {
        final DeclineResultDecoder decoder = batch.decline(index);
        return new Result(
            Operation.ofNumber(decoder.operation()), ResultCode.ofNumber(decoder.resultCode()), decoder.sequence(), decoder.timestamp(),
            false, new Id128(decoder.idHi(), decoder.idLo()), decoder.amount(), null, null, null, null, null, null, null,
            reason(decoder.reason()), null, null, new Figures(decoder.available(), decoder.ruleLimit()));
    }

    private static Long available(final long amount) {
        return amount == ResultFrame.NONE ? null : amount;
    }

    private static Figures figures(final TransferResultDecoder decoder) {
        return decoder.reason() == 0 || decoder.available() == ResultFrame.NONE
            ? null : new Figures(decoder.available(), decoder.ruleLimit());
    }

    private static ResultCode reason(final int number) {
        return number == 0 ? null : ResultCode.ofNumber(number);
    }

    private static Balances debit(final PostingResultDecoder decoder) {
        return new Balances(decoder.debitAccountId(), decoder.debitVersion(), decoder.debitDebitsPending(),
            decoder.debitDebitsPosted(), decoder.debitCreditsPending(), decoder.debitCreditsPosted(),
            UnconfirmedFrames.ofDebit(decoder));
    }

    private static Balances credit(final PostingResultDecoder decoder) {
        return new Balances(decoder.creditAccountId(), decoder.creditVersion(), decoder.creditDebitsPending(),
            decoder.creditDebitsPosted(), decoder.creditCreditsPending(), decoder.creditCreditsPosted(),
            UnconfirmedFrames.ofCredit(decoder));
    }

    private static Result account(final ResultBatch batch, final int index) {
        final AccountResultDecoder decoder = batch.account(index);
        final AccountRecord account = new AccountRecord(
            new Balances(decoder.accountId(), decoder.version(), decoder.debitsPending(), decoder.debitsPosted(),
                decoder.creditsPending(), decoder.creditsPosted(), decoder.unconfirmed()),
            decoder.creditLimit(), new Id128(decoder.userData128Hi(), decoder.userData128Lo()), decoder.userData64(),
            (int) decoder.userData32(), (int) decoder.ledger(), decoder.code(), decoder.flags(),
            decoder.recordTimestamp(), decoder.recordSequence(), available(decoder.available()), decoder.key());
        return of(batch, index, Id128.of(decoder.accountId()), account, null, null, null);
    }

    private static TransferRecord transfer(final TransferResultDecoder decoder) {
        final Operation kind = Operation.ofNumber(decoder.kind());
        final int step = OrderFrames.step(decoder);
        final boolean hasScope = OrderFrames.hasScope(step);
        return new TransferRecord(new Id128(decoder.idHi(), decoder.idLo()), kind,
            kind == Operation.HOLD ? HoldStatus.ofNumber(decoder.status()) : null,
            kind == Operation.REVERSE ? Reversed.ofNumber(decoder.status()) : null,
            decoder.debitAccountId(), decoder.creditAccountId(), decoder.amount(), decoder.remaining(),
            hasScope || (kind == Operation.HOLD && decoder.reason() != 0) ? Id128.ZERO
                : new Id128(decoder.referenceHi(), decoder.referenceLo()),
            hasScope ? Id128.ZERO : new Id128(decoder.userData128Hi(), decoder.userData128Lo()), hasScope ? 0 : decoder.userData64(),
            (int) decoder.userData32(), kind == Operation.HOLD ? (int) decoder.timeoutS() : 0,
            kind == Operation.HOLD ? decoder.overcaptureBps() : 0,
            (int) decoder.ledger(), decoder.code(), decoder.flags() & ~(step << OrderFrames.STEP_SHIFT), decoder.bookDate(),
            decoder.recordTimestamp(), decoder.recordSequence(), ResultFrame.key(decoder));
    }

    private static Result closing(final ResultBatch batch, final int index) {
        final ClosingResultDecoder decoder = batch.closing(index);
        final ClosingBalances closing = new ClosingBalances(decoder.accountId(), decoder.bookDate(),
            decoder.debitsPending(), decoder.debitsPosted(), decoder.creditsPending(), decoder.creditsPosted());
        return of(batch, index, Id128.of(decoder.accountId()), null, null, closing, null);
    }

    private static Result page(final ResultBatch batch, final int index) {
        final PageResultDecoder decoder = batch.page(index);
        final RowPage rows = batch.rows(index);
        final List<TransferRecord> transfers = new ArrayList<>();
        final List<BalanceRecord> balances = new ArrayList<>();
        final List<TrialBalanceRecord> trialBalance = new ArrayList<>();
        final Operation operation = Operation.ofNumber(decoder.operation());
        for (int i = 0; i < rows.count(); i++) {
            switch (operation) {
                case ACCOUNT_TRANSFERS -> {
                    transfers.add(transfer(rows.transfer(i)));
                    balances.add(balance(rows, i));
                }
                case ACCOUNT_BALANCES -> balances.add(balance(rows, i));
                default -> trialBalance.add(trialBalance(rows.trialBalance(i)));
            }
        }
        return of(batch, index, Id128.of(decoder.accountId()), null, null, null,
            new Page(List.copyOf(transfers), List.copyOf(balances), List.copyOf(trialBalance), decoder.truncatedAt(),
                decoder.bookDate(), nextPage(batch, index)));
    }

    /** Continues behind the last row: no two rows of an account have the same timestamp. */
    static Command nextPage(final ResultBatch batch, final int index) {
        final PageResultDecoder page = batch.page(index);
        final int limit = page.rowLimit();
        if (limit == 0 || page.rowCount() < limit || page.operation() == Operation.LOOKUP_RULE.number()) {
            return null;
        }
        final long last = batch.rows(index).transfer(page.rowCount() - 1).recordTimestamp();
        final boolean isReversed = (page.flags() & PageFlags.REVERSED) != 0;
        return Command.of(Operation.ofNumber(page.operation())).id(page.accountId()).flags(page.flags() & ~PageFlags.LINKED)
            .fromTimestamp(isReversed ? page.fromTimestamp() : last + 1).toTimestamp(isReversed ? last - 1 : page.toTimestamp())
            .rowLimit(limit).build();
    }

    private static BalanceRecord balance(final RowPage rows, final int index) {
        final TransferResultDecoder transfer = rows.transfer(index);
        final BalanceRowDecoder after = rows.balance(index);
        return new BalanceRecord(new Id128(transfer.idHi(), transfer.idLo()), after.debitsPending(), after.debitsPosted(),
            after.creditsPending(), after.creditsPosted(), transfer.recordTimestamp(), transfer.recordSequence(),
            UnconfirmedFrames.after(transfer), UnconfirmedFrames.change(transfer));
    }

    private static TrialBalanceRecord trialBalance(final TrialBalanceRowDecoder row) {
        return new TrialBalanceRecord((int) row.ledger(), row.code(),
            sum(row.debitsPendingHi(), row.debitsPendingLo()), sum(row.debitsPostedHi(), row.debitsPostedLo()),
            sum(row.creditsPendingHi(), row.creditsPendingLo()), sum(row.creditsPostedHi(), row.creditsPostedLo()));
    }

    private static BigInteger sum(final long hi, final long lo) {
        final BigInteger low = BigInteger.valueOf(lo & Long.MAX_VALUE);
        final BigInteger sum = BigInteger.valueOf(hi).shiftLeft(Long.SIZE).add(low);
        return lo < 0 ? sum.setBit(Long.SIZE - 1) : sum;
    }

    private static Result of(
        final ResultBatch batch, final int index, final Id128 id, final AccountRecord account,
        final TransferRecord transfer, final ClosingBalances closing, final Page page) {
        final UnsafeBuffer buffer = batch.frames().buffer();
        final int offset = batch.frames().offset(index);
        return new Result(
            Operation.ofNumber(ResultFrame.operation(buffer, offset)),
            ResultCode.ofNumber(ResultFrame.resultCode(buffer, offset)),
            ResultFrame.sequence(buffer, offset), ResultFrame.timestamp(buffer, offset),
            false, id, 0, null, null, account, transfer, null, closing, page,
            transfer == null ? null : reason(ResultFrame.reason(buffer, offset)), null, null,
            transfer == null ? null : figures(batch.transfer(index)));
    }
}
