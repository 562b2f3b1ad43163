package io.suanpan.http;

import io.suanpan.access.SequenceWait;
import io.suanpan.engine.Node;
import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.ring.OperatorLists;
import io.suanpan.engine.ring.OperatorLists.Accounts;
import io.suanpan.engine.ring.OperatorLists.Holds;
import io.suanpan.engine.ring.OperatorLists.Place;
import io.suanpan.text.JsonBytes;
import io.suanpan.text.ListWriter;
import io.suanpan.text.TextFault;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Lists for operators. A search goes through a whole table, so it has a thread of its own, and few run at the same time.
 * Thread-safe.
 */
final class Lists {
    private static final int AT_ONCE = 2;
    private static final int FIRST_BYTES = 4_096;

    private final Node node;
    private final KeyCheck keys;
    private final SequenceWait sequences;
    private final OrderListPath orders;
    private final PayoutPath payouts;
    /** Has no threads while there is nothing to do, and no queue. */
    private final Executor threads = new ThreadPoolExecutor(0, AT_ONCE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
        final Thread thread = new Thread(task, "suanpan-lists");
        thread.setDaemon(true);
        return thread;
    });

    Lists(final Node node, final KeyCheck keys, final SequenceWait sequences, final PayoutSource source) {
        this.keys = keys;
        this.node = node;
        this.sequences = sequences;
        this.orders = new OrderListPath(node, keys, sequences);
        this.payouts = new PayoutPath(node, keys, sequences, source);
    }

    void readOrders(final Exchange exchange, final Query query) throws TextFault {
        orders.read(exchange, query);
    }

    /** Answers a request for a page. */
    void read(final Exchange exchange, final String path) {
        try {
            final Query query = Query.of(exchange);
            final Freshness freshness = Freshness.of(query);
            if (freshness.isLinearizable()) {
                throw new TextFault(-1, "consistency", "must be local for a list");
            }
            if (PayoutPath.has(path)) {
                payouts.read(exchange, path, query, freshness);
            } else if (SearchPath.has(path)) {
                if (node.status().ledger().bookDate() == 0 && (query.text("from_date") != null || query.text("to_date") != null)) {
                    throw new TextFault(-1, "", DayCuts.NO_DATE);
                }
                final Function<OperatorLists, JsonBytes> search = SearchPath.of(path, query, exchange.key().bounds(), node::reference);
                start(exchange, freshness, SearchPath.ROWS, lists -> send(exchange, search.apply(lists)));
            } else {
                final ListPath page = ListPath.of(path, query);
                start(exchange, freshness, page.limit(), lists -> search(exchange, page, lists));
            }
        } catch (final TextFault fault) {
            exchange.problem(Problem.badInput(fault));
        }
    }

    private static void send(final Exchange exchange, final JsonBytes found) {
        if (found == null) {
            exchange.problem(Problem.recallNeeded());
        } else {
            exchange.send(found);
        }
    }

    private void start(final Exchange exchange, final Freshness freshness, final int rows, final Consumer<OperatorLists> search) {
        if (exchange.enter() && exchange.takeRows(rows)) {
            freshness.await(sequences, exchange, () -> start(exchange, search));
        }
    }

    private void start(final Exchange exchange, final Consumer<OperatorLists> search) {
        try {
            threads.execute(() -> answer(exchange, node.status(), () -> node.lists(search)));
        } catch (final RejectedExecutionException e) {
            exchange.problem(Problem.overloaded("the node already makes " + AT_ONCE + " lists"));
        }
    }

    private void search(final Exchange exchange, final ListPath page, final OperatorLists lists) {
        lists.within(exchange.key().bounds());
        if (page.accountId() != 0 && !lists.isInside(page.accountId())) {
            exchange.problem(Problem.outOfBounds(exchange.key()));
        } else if (page.path().equals(ListPath.HOLDS)) {
            sendHolds(exchange, page, lists.holds(page.accountId(), page.after(), page.limit()));
        } else {
            final Accounts accounts = lists.side(page.side()).accounts(page.ledger(), page.code(), page.after(), page.limit());
            send(exchange, page, body -> ListWriter.writeAccounts(accounts.accounts(), keys.texts(), body),
                accounts.next(), accounts.sequence());
        }
    }

    /** Runs a read that sends the answer. If it fails, answers in its place. */
    static void answer(final Exchange exchange, final SuanpanStatus status, final Runnable read) {
        try {
            read.run();
        } catch (final RuntimeException e) {
            if (status.isRunning()) {
                exchange.fail(e); // no other thread would answer
            } else {
                exchange.problem(Problem.stopped(status.fault()));
            }
        }
    }

    private void sendHolds(final Exchange exchange, final ListPath page, final Holds holds) {
        if (holds == null) {
            exchange.problem(Problem.notFound("there is no account with this id"));
        } else {
            send(exchange, page, body -> ListWriter.writeHolds(holds.holds(), keys.texts(), body), holds.next(), holds.sequence());
        }
    }

    private static void send(
        final Exchange exchange, final ListPath page, final Consumer<JsonBytes> rows, final Place next, final long sequence) {
        final JsonBytes body = new JsonBytes(FIRST_BYTES);
        body.startObject();
        rows.accept(body);
        if (next != null) {
            body.name("next").text(page.next(sequence, next));
        }
        exchange.appliedSequence(sequence);
        exchange.send(body.endObject());
    }
}
