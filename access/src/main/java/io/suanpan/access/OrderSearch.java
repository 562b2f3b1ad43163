package io.suanpan.access;

import io.suanpan.engine.Node;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RowPage;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.sbe.TransferResultDecoder;
import io.suanpan.engine.wire.OrderFrames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Work for one {@link OrderList}. One thread, which waits for the ledger and the disk. */
final class OrderSearch {

    private static final int MOST_ROWS = 2_000;
    private static final int LOOKUPS_A_READ = 25;
    private static final int THREADS = 2;
    private static final int MOST_WAITING = 64;
    /** A bisection ends at this distance. The page passes over the rows in between. */
    private static final long CLOSE_NS = 1_000_000;
    private static final Executor POOL = pool();

    private final OrderList list;
    private final Node node;
    private final AccessKey key;
    private final List<OrderList.Found> found = new ArrayList<>();
    private long sequence;
    /** Time from which all rows are done. */
    private long doneNs = Long.MAX_VALUE;

    /** Newest row that opens an order. */
    private record Candidate(Command lookup, long timestamp) {}

    OrderSearch(final OrderList list, final Node node, final AccessKey key) {
        this.list = list;
        this.node = node;
        this.key = key;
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
        requireOk(read(List.of(Command.of(Operation.LOOKUP_ACCOUNT).id(list.accountId()).build()), true), 0);
        RowPage rows = rows(list.toNs(), MOST_ROWS);
        if (rows.count() == MOST_ROWS && isTooNew(rows.transfer(MOST_ROWS - 1))) {
            rows = rows(endOfDate(rows.transfer(MOST_ROWS - 1).recordTimestamp()), MOST_ROWS);
        }
        final List<Candidate> candidates = candidates(rows);
        final int judged = lookUp(candidates);
        if (judged < candidates.size()) {
            return new OrderList.Page(found, doneNs - 1, sequence);
        }
        final boolean isLast = rows.count() < MOST_ROWS || rows.transfer(MOST_ROWS - 1).bookDate() < list.fromDate();
        return new OrderList.Page(found, isLast ? 0 : Math.min(doneNs, rows.transfer(MOST_ROWS - 1).recordTimestamp()) - 1, sequence);
    }

    private boolean isTooNew(final TransferResultDecoder row) {
        return list.toDate() != 0 && row.bookDate() > list.toDate();
    }

    /** Book dates only rise, so a bisection finds a time shortly behind the last row that is wanted. */
    private long endOfDate(final long tooNewNs) {
        long wantedNs = 0;
        long highNs = tooNewNs;
        while (highNs - wantedNs > CLOSE_NS) {
            final long middleNs = wantedNs + (highNs - wantedNs) / 2;
            final RowPage before = rows(middleNs, 1);
            if (before.count() == 1 && isTooNew(before.transfer(0))) {
                highNs = before.transfer(0).recordTimestamp();
            } else {
                wantedNs = middleNs;
            }
        }
        return highNs;
    }

    private List<Candidate> candidates(final RowPage rows) {
        final Map<Command, Candidate> candidates = new LinkedHashMap<>();
        for (int i = 0; i < rows.count(); i++) {
            final TransferResultDecoder row = rows.transfer(i);
            final Command lookup = row.bookDate() < list.fromDate() || isTooNew(row) ? null : lookupOf(row);
            if (lookup != null) {
                candidates.putIfAbsent(lookup, new Candidate(lookup, row.recordTimestamp()));
            }
        }
        return List.copyOf(candidates.values());
    }

    /** Read of the order that a row may open; null = it opens none. A payment with ids opens the order of its reference. */
    private Command lookupOf(final TransferResultDecoder row) {
        final int step = OrderFrames.step(row);
        final boolean mayOpen = step == 0 ? Payment.isLeg(Operation.ofNumber(row.kind())) : OrderFrames.hasScope(step);
        if (!mayOpen || (row.flags() & TransferFlags.HAS_REFERENCE) == 0) {
            return null;
        }
        final String number = node.reference(row.recordTimestamp());
        if (number == null) {
            throw new OrderList.Refused(ResultCode.RECALL_NEEDED);
        }
        final String scope = step == 0 ? "" : OrderFrames.scope(row);
        return (scope.isEmpty() ? OrderCall.read(number) : OrderCall.read(number).scope(scope)).build();
    }

    /** Reads orders until the page is full. Returns the number of the candidates that are done. */
    private int lookUp(final List<Candidate> candidates) {
        int next = 0;
        while (next < candidates.size() && found.size() < list.limit()) {
            final List<Candidate> part = candidates.subList(next, Math.min(candidates.size(), next + LOOKUPS_A_READ));
            final ResultBatch results = read(part.stream().map(Candidate::lookup).toList(), true);
            for (int i = 0; i < part.size() && found.size() < list.limit(); i++, next++) {
                final boolean lacksRoom = results.resultCode(i) == ResultCode.LEGS_EXHAUSTED.number()
                    || results.resultCode(i) == ResultCode.PAGES_EXHAUSTED.number();
                judge(part.get(i), lacksRoom ? read(List.of(part.get(i).lookup()), true) : results, lacksRoom ? 0 : i);
            }
        }
        return next;
    }

    private void judge(final Candidate candidate, final ResultBatch results, final int index) {
        doneNs = Math.min(doneNs, candidate.timestamp());
        final ResultCode code = ResultCode.ofNumber(results.resultCode(index));
        if (code == ResultCode.NOT_FOUND || code == ResultCode.OUT_OF_BOUNDS || code == ResultCode.ORDER_NEEDS_IDS) {
            return;
        }
        requireOk(results, index);
        final OrderRecord order = results.result(index).order();
        final long openedNs = order.timeline().stream()
            .filter(event -> event.result() == ResultCode.OK && OrderFrames.hasScope(event.kind().number()))
            .mapToLong(OrderEvent::timestamp)
            .max().orElse(candidate.timestamp());
        // The postings of an attempt take the nanoseconds from its time on. Any other row belongs to another attempt or payment.
        if (candidate.timestamp() >= openedNs && candidate.timestamp() - openedNs < Payment.MAX_LEGS) {
            doneNs = Math.min(doneNs, openedNs);
            if (list.state() == null || order.state() == list.state()) {
                found.add(new OrderList.Found(candidate.lookup().order(), results, index));
            }
        }
    }

    /** A key with scopes may read no statement, so the node reads it for itself. */
    private RowPage rows(final long toNs, final int most) {
        final ResultBatch page = read(List.of(Command.of(Operation.ACCOUNT_TRANSFERS).id(list.accountId())
            .flags(PageFlags.DEBITS | PageFlags.CREDITS | PageFlags.REVERSED).toTimestamp(toNs).rowLimit(most).build()), false);
        requireOk(page, 0);
        return page.rows(0);
    }

    private ResultBatch read(final List<Command> reads, final boolean isOfKey) {
        final CommandBatch batch = CommandBatch.onHeap(reads.stream().mapToInt(Command::frames).sum() + key.bounds().frames());
        reads.forEach(read -> read.encode(batch));
        batch.references(reads);
        if (isOfKey) {
            key.sign(batch);
        }
        final CompletableFuture<ResultBatch> answer = new CompletableFuture<>();
        final Submission submission = node.read(batch, new ResultHandler() {
            @Override
            public void onResults(final ResultBatch results) {
                answer.complete(results.copy());
            }

            @Override
            public void onUnknown(final Throwable cause) {
                answer.completeExceptionally(new IllegalStateException("the node has stopped", cause));
            }
        });
        if (submission != Submission.ACCEPTED) {
            throw submission == Submission.OVERLOADED ? new OrderList.Refused(ResultCode.PAGES_EXHAUSTED)
                : new IllegalStateException("the node takes no read: " + submission);
        }
        final ResultBatch results = answer.join();
        sequence = Math.max(sequence, results.sequence(results.count() - 1));
        return results;
    }

    private static void requireOk(final ResultBatch results, final int index) {
        if (results.resultCode(index) != ResultCode.OK.number()) {
            throw new OrderList.Refused(ResultCode.ofNumber(results.resultCode(index)));
        }
    }
}
