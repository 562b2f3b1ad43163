package io.suanpan.access;

import io.suanpan.engine.Node;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RowPage;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.DisputeSearch;
import io.suanpan.engine.ledger.HoldSearch;
import io.suanpan.engine.log.DisputeIds;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.sbe.TransferResultDecoder;
import io.suanpan.engine.wire.OrderFrames;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the records of an account that lead to the orders of a list, newest first. One thread, which waits for the ledger and the disk. */
final class OrderRows {
    private static final int ROWS_A_READ = 2_000;
    /** Reads of a statement for one page, if they lead to no order. */
    private static final int MOST_READS = 64;
    /** Disputes or holds of one page. */
    private static final int MOST_INDEXED = 500;
    /** A bisection ends at this distance. The page passes over the rows in between. */
    private static final long CLOSE_NS = 1_000_000;

    private final OrderList list;
    private final Node node;
    private final Function<Command, ResultBatch> reader;
    /** Time before which the page that was read last can lack lost rows; 0 = it lacks none. The list cannot pass that time. */
    private long lostBeforeNs;
    /** Whether a date of the list lies before the first day-cut. Nobody knows then whether an order from that time belongs to it. */
    private boolean hasEarlyDate;

    /** A record; {@code parent} is the one that it captures or gives back. */
    record Row(long timestamp, Id128 id, Id128 parent, int step, String scope, int bookDate) {
        static Row of(final TransferResultDecoder row) {
            final int step = OrderFrames.step(row);
            return new Row(row.recordTimestamp(), new Id128(row.idHi(), row.idLo()), new Id128(row.referenceHi(), row.referenceLo()), step,
                OrderFrames.hasScope(step) ? OrderFrames.scope(row) : "", row.bookDate());
        }

        static Row of(final OrderEvent event) {
            return new Row(event.timestamp(), event.id(), Id128.ZERO, event.kind().number(), "", event.bookDate());
        }

        /** Returns true if it is one of the postings whose first has an id. */
        boolean isLegOf(final Id128 first) {
            return IntStream.rangeClosed(1, Payment.MAX_LEGS)
                .anyMatch(
                    leg -> LegIds.legLo(first.hi(), first.lo(), leg) == id.lo() && LegIds.legHi(first.hi(), first.lo(), leg) == id.hi());
        }
    }

    /** All such records down to a time; {@code nextNs} is the time before that, or 0 if nothing older is wanted. */
    record Part(List<Row> rows, long nextNs) {}

    /** The reader answers without the bounds of a key, because one with scopes may read no statement. */
    OrderRows(final OrderList list, final Node node, final Function<Command, ResultBatch> reader) {
        this.list = list;
        this.node = node;
        this.reader = reader;
    }

    /** Compares the dates of the list with the first of the books. Call it first. */
    void checkDates() {
        if (list.fromDate() == 0 && list.toDate() == 0) {
            return;
        }
        final int today = node.status().ledger().bookDate();
        if (today == 0) {
            throw new OrderList.Refused(ResultCode.DAY_CUT_NEEDED);
        }
        final int earliest = list.fromDate() == 0 ? list.toDate() : list.fromDate();
        hasEarlyDate = earliest < today && reader.apply(Command.of(Operation.BALANCES_AT).id(list.accountId()).bookDate(earliest).build())
            .resultCode(0) == ResultCode.BOOK_DATE_NOT_CLOSED.number();
    }

    /** Returns true if an order of a book date belongs to the list. */
    boolean isInDates(final int bookDate) {
        if (bookDate == 0 && hasEarlyDate) {
            throw new OrderList.Refused(ResultCode.BOOK_DATE_NOT_CLOSED);
        }
        return !isTooOld(bookDate) && !isTooNew(bookDate);
    }

    /** Returns true if the records are postings of disputes. Otherwise they may open an order. */
    boolean areDisputes() {
        return (list.isOwn() || isOfAll()) && list.isOfDisputes();
    }

    Part find() {
        final long toNs = list.toNs() == 0 ? Long.MAX_VALUE : list.toNs();
        if (areDisputes()) {
            return disputes(toNs);
        }
        final RowPage newest = page(0, toNs, 1);
        final long endNs = newest.count() == 1 && isTooNew(newest.transfer(0).bookDate()) ? endOfDate(newest.transfer(0).recordTimestamp())
            : toNs;
        if (list.state() != OrderState.AUTHORIZED || !list.isOwn()) {
            return scan(0, endNs, MOST_READS);
        }
        final Part near = scan(0, endNs, 1);
        return near.nextNs() == 0 || near.rows().size() >= list.limit() ? near : holds(endNs);
    }

    /** Payment or authorization that a record belongs to; null = the ledger has forgotten it. */
    Row opening(final Row row) {
        Row found = row;
        while (found != null && found.step() != 0 && !OrderFrames.hasScope(found.step())) {
            found = record(found.parent());
        }
        return found;
    }

    /** Returns true if an event has a posting in the account that this list looks for. */
    boolean has(final OrderEvent event) {
        return isOfAll()
            || scan(event.timestamp(), event.timestamp() + Payment.MAX_LEGS, 1).rows().stream().anyMatch(row -> row.isLegOf(event.id()));
    }

    private boolean isOfAll() {
        return list.accountId() == 0;
    }

    private boolean isTooOld(final int bookDate) {
        return bookDate < list.fromDate() && !hasEarlyDate;
    }

    private boolean isTooNew(final int bookDate) {
        return list.toDate() != 0 && bookDate > list.toDate();
    }

    /** The history has an index of the disputes in one span of time. The statement, or all records, have those before and behind it. */
    private Part disputes(final long toNs) {
        final int[] ordinal = {RecordHistory.ALL_ACCOUNTS};
        if (!isOfAll()) {
            node.lists(lists -> ordinal[0] = lists.ordinal(list.accountId()));
        }
        final DisputeIds index = node.history().disputes(ordinal[0], toNs, MOST_INDEXED);
        if (index == null || toNs < index.fromNs()) {
            return scanDisputes(0, toNs);
        }
        final Part young = toNs > index.toNs() ? scanDisputes(index.toNs() + 1, toNs) : new Part(List.of(), toNs);
        if (young.nextNs() == 0 || young.nextNs() > index.toNs()) {
            return young;
        }
        final List<Row> rows = Stream.concat(young.rows().stream(), records(index.ids())).toList();
        return hasRecordsUpTo(index.fromNs() - 1) ? part(rows, index.fromNs() - 1) : new Part(rows, 0);
    }

    private boolean hasRecordsUpTo(final long toNs) {
        return isOfAll() ? search(0, toNs, 0).nextNs() != 0 : page(0, toNs, 1).count() > 0 || lostBeforeNs != 0;
    }

    private Part scanDisputes(final long fromNs, final long toNs) {
        if (!isOfAll()) {
            return scan(fromNs, toNs, MOST_READS);
        }
        final DisputeSearch search = search(fromNs, toNs, MOST_INDEXED);
        if (search.nextNs() == toNs) {
            throw new OrderList.Refused(ResultCode.RECALL_NEEDED);
        }
        return new Part(records(search.found()).toList(), search.nextNs());
    }

    private DisputeSearch search(final long fromNs, final long toNs, final int most) {
        final DisputeSearch search = new DisputeSearch(fromNs, toNs, most);
        node.lists(lists -> lists.disputes(search));
        return search;
    }

    private Part holds(final long toNs) {
        final List<long[]> holds = new ArrayList<>();
        node.lists(lists -> holds.addAll(lists.newestHolds(list.accountId(), toNs, MOST_INDEXED)));
        return part(records(holds.stream().map(hold -> new Id128(hold[HoldSearch.ID_HI], hold[HoldSearch.ID_LO])).toList()).toList(),
            holds.size() < MOST_INDEXED ? 0 : Long.MAX_VALUE - holds.get(holds.size() - 1)[HoldSearch.AGE] - 1);
    }

    private Part part(final List<Row> rows, final long nextNs) {
        return new Part(rows, !rows.isEmpty() && isTooOld(rows.get(rows.size() - 1).bookDate()) ? 0 : nextNs);
    }

    /** Reads the statement backwards, until it has enough records for a page. */
    private Part scan(final long fromNs, final long toNs, final int reads) {
        final List<Row> rows = new ArrayList<>();
        final StateSieve sieve = new StateSieve(list, node);
        long nextNs = toNs;
        for (int read = 0; read < reads && rows.size() < list.limit(); read++) {
            final RowPage page = page(fromNs, nextNs, ROWS_A_READ);
            sieve.onPage(page);
            for (int i = 0; i < page.count() && page.transfer(i).recordTimestamp() >= lostBeforeNs; i++) {
                final TransferResultDecoder row = page.transfer(i);
                if (isTooOld(row.bookDate())) {
                    return new Part(rows, 0);
                }
                if (isWanted(row) && sieve.mayMatch(row)) {
                    rows.add(Row.of(row));
                }
                nextNs = row.recordTimestamp() - 1;
            }
            if (lostBeforeNs != 0) {
                if (nextNs == toNs) {
                    throw new OrderList.Refused(ResultCode.RECALL_NEEDED);
                }
                break;
            }
            if (page.count() < ROWS_A_READ) {
                return new Part(rows, Math.max(0, fromNs - 1));
            }
        }
        return new Part(rows, nextNs);
    }

    /** A command with ids opens the order of its reference, if its id follows from that. */
    private boolean isWanted(final TransferResultDecoder row) {
        final int step = OrderFrames.step(row);
        final Operation kind = Operation.ofNumber(row.kind());
        if (areDisputes()) {
            return step == OrderEvent.Kind.DISPUTE.number() && kind == Operation.REFUND;
        }
        if ((row.flags() & TransferFlags.HAS_REFERENCE) == 0 || isTooNew(row.bookDate()) || !mayHaveState(kind, row)) {
            return false;
        }
        return step != 0 ? OrderFrames.hasScope(step)
            : (Payment.isLeg(kind) || kind == Operation.CAPTURE) && ReferenceIds.mayBeDerived(row.idHi(), row.idLo());
    }

    /** The order of a payment is declined only after the channel has taken that back. */
    private boolean mayHaveState(final Operation kind, final TransferResultDecoder row) {
        if (list.state() == OrderState.AUTHORIZED) {
            return kind == Operation.HOLD && (!list.isOwn() || row.status() == HoldStatus.HELD.number());
        }
        return kind == Operation.HOLD
            || (list.state() != OrderState.EXPIRED && (list.state() != OrderState.DECLINED || row.remaining() != 0));
    }

    /** Book dates only rise, so a bisection finds a time shortly behind the last row that is wanted. */
    private long endOfDate(final long tooNewNs) {
        long wantedNs = 0;
        long highNs = tooNewNs;
        while (highNs - wantedNs > CLOSE_NS) {
            final long middleNs = wantedNs + (highNs - wantedNs) / 2;
            final RowPage before = page(0, middleNs, 1);
            if (before.count() == 1 && isTooNew(before.transfer(0).bookDate())) {
                highNs = before.transfer(0).recordTimestamp();
            } else {
                wantedNs = middleNs;
            }
        }
        return highNs;
    }

    private Stream<Row> records(final List<Id128> ids) {
        return ids.stream().map(this::lookUp).filter(row -> row != null && isWanted(row)).map(Row::of);
    }

    /** Null = the ledger has forgotten it. */
    Row record(final Id128 id) {
        final TransferResultDecoder row = lookUp(id);
        return row == null ? null : Row.of(row);
    }

    private TransferResultDecoder lookUp(final Id128 id) {
        final ResultBatch found = reader.apply(Command.of(Operation.LOOKUP_TRANSFER).id(id).build());
        if (found.resultCode(0) == ResultCode.NOT_FOUND.number()) {
            return null;
        }
        OrderSearch.requireOk(found, 0);
        return found.transfer(0);
    }

    private RowPage page(final long fromNs, final long toNs, final int most) {
        final ResultBatch page = reader.apply(Command.of(Operation.ACCOUNT_TRANSFERS).id(list.accountId())
            .flags(PageFlags.DEBITS | PageFlags.CREDITS | PageFlags.REVERSED).fromTimestamp(fromNs)
            .toTimestamp(toNs == Long.MAX_VALUE ? 0 : toNs).rowLimit(most).build());
        OrderSearch.requireOk(page, 0);
        lostBeforeNs = page.page(0).hasLostRows() == 0 ? 0 : page.page(0).truncatedAt();
        return page.rows(0);
    }
}
