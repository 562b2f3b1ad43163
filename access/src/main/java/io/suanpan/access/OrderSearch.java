package io.suanpan.access;

import io.suanpan.engine.Node;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.wire.OrderFrames;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Work for one {@link OrderList}. One thread, which waits for the ledger and the disk. */
final class OrderSearch {

    private static final int LOOKUPS_A_READ = 25;
    private static final int THREADS = 2;
    private static final int MOST_WAITING = 64;

    private static final Executor POOL = pool();

    private final OrderList list;
    private final Node node;
    private final AccessKey key;
    private final List<OrderList.Found> found = new ArrayList<>();
    private final OrderRows rows;
    private long sequence;
    private long startNs;
    /** Time from which all rows are done. */
    private long doneNs = Long.MAX_VALUE;

    /** A record, and the read of its order. */
    private record Candidate(Command lookup, OrderRows.Row row) {}

    OrderSearch(final OrderList list, final Node node, final AccessKey key) {
        this.list = list;
        this.node = node;
        this.key = key;
        this.rows = new OrderRows(list, node, command -> read(List.of(command), false));
    }

    private static Executor pool() {
        final ThreadPoolExecutor pool = new ThreadPoolExecutor(THREADS, THREADS, 1, TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MOST_WAITING),
            task -> {
                final Thread thread = new Thread(task, "suanpan-order-lists");
                thread.setDaemon(true);
                return thread;
            });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    CompletableFuture<OrderList.Page> start() {
        try {
            return CompletableFuture.supplyAsync(this::run, POOL);
        } catch (final RejectedExecutionException e) {
            return CompletableFuture.failedFuture(new CompletionException(new OrderList.Refused(ResultCode.PAGES_EXHAUSTED)));
        }
    }

    private OrderList.Page run() {
        final ResultBatch account = read(List.of(Command.of(Operation.LOOKUP_ACCOUNT).id(Math.max(1, list.accountId())).build()),
            list.accountId() != 0);
        if (list.accountId() != 0) { // otherwise the read only tells the time
            requireOk(account, 0);
        }
        rows.checkDates();
        startNs = list.startNs() == 0 ? account.result(0).timestamp() : list.startNs();
        final OrderRows.Part part = rows.find();
        final Iterator<OrderRows.Row> rest = part.rows().iterator();
        while (rest.hasNext()) {
            if (!lookUp(candidates(rest)) || (found.size() == list.limit() && rest.hasNext())) {
                return new OrderList.Page(found, doneNs - 1, startNs, sequence);
            }
        }
        return new OrderList.Page(found, Math.min(doneNs - 1, part.nextNs()), startNs, sequence);
    }

    /** Takes the records for one read. */
    private List<Candidate> candidates(final Iterator<OrderRows.Row> rest) {
        final List<Candidate> candidates = new ArrayList<>();
        while (rest.hasNext() && candidates.size() < LOOKUPS_A_READ) {
            final OrderRows.Row row = rest.next();
            final OrderRows.Row opening = rows.opening(row);
            if (opening != null) {
                final String number = node.reference(opening.timestamp());
                if (number == null) {
                    throw new OrderList.Refused(ResultCode.RECALL_NEEDED);
                }
                final OrderCall lookup = OrderCall.read(number);
                candidates.add(new Candidate((opening.scope().isEmpty() ? lookup : lookup.scope(opening.scope())).build(), row));
            }
        }
        return candidates;
    }

    /** Reads orders. Returns false if the page is full before all are done. */
    private boolean lookUp(final List<Candidate> candidates) {
        final List<Command> lookups = candidates.stream().map(Candidate::lookup).distinct().toList();
        final ResultBatch results = lookups.isEmpty() ? null : read(lookups, true);
        for (final Candidate candidate : candidates) {
            if (candidate.row().timestamp() >= doneNs) { // another posting of the event before
                continue;
            }
            if (found.size() == list.limit()) {
                return false;
            }
            final int index = lookups.indexOf(candidate.lookup());
            final boolean lacksRoom = results.resultCode(index) == ResultCode.LEGS_EXHAUSTED.number()
                || results.resultCode(index) == ResultCode.PAGES_EXHAUSTED.number();
            judge(candidate, lacksRoom ? read(List.of(candidate.lookup()), true) : results, lacksRoom ? 0 : index);
        }
        return true;
    }

    /** An order has one place in a list, which no later call changes. Only a posting at that place lists it. */
    private void judge(final Candidate candidate, final ResultBatch results, final int index) {
        final OrderRows.Row row = candidate.row();
        doneNs = row.timestamp();
        final ResultCode code = ResultCode.ofNumber(results.resultCode(index));
        if (code == ResultCode.NOT_FOUND || code == ResultCode.OUT_OF_BOUNDS || code == ResultCode.ORDER_NEEDS_IDS) {
            return;
        }
        requireOk(results, index);
        final Result answer = results.result(index);
        if (list.state() != null && answer.order().state() != list.state()) {
            return;
        }
        final OrderRows.Row attempt = events(answer).filter(event -> OrderFrames.hasScope(event.kind().number()))
            .reduce((earlier, later) -> later).map(OrderRows.Row::of)
            .orElseGet(() -> answer.order().eventsOmitted() > 0 ? rows.record(answer.id()) : null);
        final OrderRows.Row place = !rows.areDisputes() ? attempt
            : events(answer).filter(event -> event.kind() == OrderEvent.Kind.DISPUTE && (row.isLegOf(event.id()) || rows.has(event)))
                .findFirst().map(OrderRows.Row::of).orElse(null);
        if (place != null && attempt != null && attempt.timestamp() <= startNs && row.isLegOf(place.id())) {
            doneNs = Math.min(doneNs, place.timestamp());
            if (rows.isInDates(attempt.bookDate())) {
                found.add(new OrderList.Found(candidate.lookup().order(), results, index));
            }
        }
    }

    /** Events that were done before the first page. */
    private Stream<OrderEvent> events(final Result answer) {
        return answer.order().timeline().stream().filter(event -> event.result() == ResultCode.OK && event.timestamp() <= startNs);
    }

    private ResultBatch read(final List<Command> reads, final boolean isOfKey) {
        final ResultBatch results = AwaitedReads.read(node, isOfKey ? key : null, reads, OrderList.Refused::new);
        sequence = Math.max(sequence, results.sequence(results.count() - 1));
        return results;
    }

    static void requireOk(final ResultBatch results, final int index) {
        if (results.resultCode(index) != ResultCode.OK.number()) {
            throw new OrderList.Refused(ResultCode.ofNumber(results.resultCode(index)));
        }
    }
}
