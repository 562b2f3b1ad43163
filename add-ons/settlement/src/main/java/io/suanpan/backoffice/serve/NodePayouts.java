package io.suanpan.backoffice.serve;

import io.suanpan.access.AccessKey;
import io.suanpan.access.AwaitedReads;
import io.suanpan.backoffice.export.Selection;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.PayoutView;
import io.suanpan.backoffice.settle.stored.SettlementView;
import io.suanpan.client.Transfer;
import io.suanpan.engine.Node;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.sbe.AccountResultDecoder;
import io.suanpan.engine.sbe.MessageHeaderDecoder;
import io.suanpan.engine.sbe.TransferResultDecoder;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.http.PayoutSource;
import io.suanpan.text.JsonBytes;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Payouts in a node's own ledger. A key sees those of the accounts whose statements it may read. Thread-safe.
 *
 * @param caller key whose rate the reads count against; null = this is the source, which only starts requests
 */
record NodePayouts(Node node, AccessKey caller) implements PayoutSource, PayoutView.Source {
    /** Days that are searched for an account whose first posting has no book date. */
    private static final int MOST_DAYS = 3_660;
    private static final Set<ResultCode> OF_LOOKUPS = EnumSet.of(ResultCode.OK, ResultCode.NOT_FOUND, ResultCode.DECLINED,
        ResultCode.ALREADY_REVERSED);

    @Override
    public long writePage(final AccessKey key, final Selection page, final JsonBytes json) {
        return new NodePayouts(node, key).page(key, page, json);
    }

    @Override
    public void writeOne(final AccessKey key, final String id, final JsonBytes json) {
        new NodePayouts(node, key).one(key, id, json);
    }

    @Override
    public void writeSettlements(final AccessKey key, final JsonBytes json) {
        final NodePayouts books = new NodePayouts(node, key);
        new SettlementView(books, json).write(control -> books.mayRead(key, control));
    }

    private boolean mayRead(final AccessKey key, final long account) {
        return key.bounds().isNone() || isFound(oneRow(key, account, PageFlags.REVERSED), ResultCode.OUT_OF_BOUNDS);
    }

    private long page(final AccessKey key, final Selection page, final JsonBytes json) {
        final PayoutView view = new PayoutView(this, json);
        if (page.accountId() == 0) {
            return view.writeAll(page.fromDate(), page.place(), page.limit(),
                number -> (page.toDate() == 0 || number.bookDate().toEpochDay() <= page.toDate()) && mayRead(key, number.account()));
        }
        final int today = node.status().ledger().bookDate();
        final ResultBatch oldest = oneRow(key, page.accountId(), 0);
        require(oldest, 0, Set.of(ResultCode.OK));
        final int begin = oldest.rows(0).count() == 0 ? today : oldest.rows(0).transfer(0).bookDate();
        view.writeTerms(page.accountId(), LocalDate.ofEpochDay(page.paydayOf() == 0 ? today : page.paydayOf()));
        view.writeMoney(page.accountId(), LocalDate.ofEpochDay(today));
        // The oldest row that the node still has can be a payout of an earlier date.
        final int first = begin == 0 || oldest.page(0).truncatedAt() != 0 ? today - MOST_DAYS : begin;
        return view.writeOfAccount(page.accountId(), Math.max(1, Math.max(first, page.fromDate())),
            LongStream.of(page.place(), page.toDate()).filter(day -> day != 0).reduce(today, Math::min), page.limit());
    }

    private void one(final AccessKey key, final String id, final JsonBytes json) {
        final PayoutNumber number = PayoutNumber.parse(id);
        if (number != null) {
            require(oneRow(key, number.account(), PageFlags.REVERSED), 0, Set.of(ResultCode.OK));
        }
        if (number == null || !new PayoutView(this, json).write(number)) {
            throw new Refused(ResultCode.NOT_FOUND);
        }
    }

    @Override
    public List<Transfer> records(final List<UUID> ids) {
        final ResultBatch results = ids.isEmpty() ? null : lookUp(ids);
        return IntStream.range(0, ids.size()).mapToObj(i -> {
            require(results, i, OF_LOOKUPS);
            return copy(results.transfer(i));
        }).toList();
    }

    @Override
    public List<Transfer> credits(final long account, final long toNs, final int most) {
        final ResultBatch page = read(null, List.of(Command.of(Operation.ACCOUNT_TRANSFERS).id(account)
            .flags(PageFlags.CREDITS | PageFlags.REVERSED).toTimestamp(toNs).rowLimit(most).build()));
        if (!isFound(page, ResultCode.NOT_FOUND)) {
            return List.of();
        }
        if (page.page(0).hasLostRows() != 0) {
            throw new Refused(ResultCode.RECALL_NEEDED);
        }
        return IntStream.range(0, page.rows(0).count()).mapToObj(i -> copy(page.rows(0).transfer(i))).toList();
    }

    @Override
    public PayoutView.Money money(final long account) {
        final ResultBatch found = read(null, List.of(Command.of(Operation.LOOKUP_ACCOUNT).id(account).build()));
        if (!isFound(found, ResultCode.NOT_FOUND)) {
            return null;
        }
        final AccountResultDecoder own = found.account(0);
        return new PayoutView.Money((int) own.ledger(), own.creditsPosted() - own.debitsPosted() - own.debitsPending(), own.unconfirmed());
    }

    @Override
    public List<Integer> ledgers() {
        final ResultBatch sums = read(null, List.of(Command.of(Operation.TRIAL_BALANCE).build()));
        require(sums, 0, Set.of(ResultCode.OK));
        return IntStream.range(0, sums.rows(0).count()).mapToObj(i -> (int) sums.rows(0).trialBalance(i).ledger()).distinct().toList();
    }

    @Override
    public OrderName order(final UUID id) {
        final ResultBatch results = lookUp(List.of(id));
        final TransferResultDecoder record = results.resultCode(0) == ResultCode.OK.number() ? results.transfer(0) : null;
        final String number = record == null || (record.flags() & TransferFlags.HAS_REFERENCE) == 0 ? null
            : node.reference(record.recordTimestamp());
        return number == null ? null
            : new OrderName(OrderFrames.hasScope(OrderFrames.step(record)) ? OrderFrames.scope(record) : "", number);
    }

    private ResultBatch lookUp(final List<UUID> ids) {
        return read(null, ids.stream().map(id -> Command.of(Operation.LOOKUP_TRANSFER).id(Id128.of(id)).build()).toList());
    }

    private ResultBatch oneRow(final AccessKey key, final long account, final int order) {
        return read(key, List.of(
            Command.of(Operation.ACCOUNT_TRANSFERS).id(account).flags(PageFlags.DEBITS | PageFlags.CREDITS | order).rowLimit(1).build()));
    }

    /** Null as key = the node reads for itself. */
    private ResultBatch read(final AccessKey key, final List<Command> reads) {
        caller.spend(reads.size());
        return AwaitedReads.read(node, key, reads, Refused::new);
    }

    private static Transfer copy(final TransferResultDecoder record) {
        final byte[] frame = new byte[ResultFrame.BYTES];
        record.buffer().getBytes(record.offset() - MessageHeaderDecoder.ENCODED_LENGTH, frame);
        return Transfer.ofFrame(frame);
    }

    private static boolean isFound(final ResultBatch page, final ResultCode otherwise) {
        require(page, 0, EnumSet.of(ResultCode.OK, ResultCode.NOT_FOUND, ResultCode.ACCOUNT_NOT_FOUND, otherwise));
        return page.resultCode(0) == ResultCode.OK.number();
    }

    private static void require(final ResultBatch results, final int index, final Set<ResultCode> codes) {
        if (!codes.contains(ResultCode.ofNumber(results.resultCode(index)))) {
            throw new Refused(ResultCode.ofNumber(results.resultCode(index)));
        }
    }
}
