package io.suanpan.http;

import io.suanpan.access.AccessKey;
import io.suanpan.access.SequenceWait;
import io.suanpan.engine.Node;
import io.suanpan.text.Cursor;
import io.suanpan.text.JsonBytes;
import io.suanpan.text.TextFault;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Answers to {@code /v1/payouts}, the paths below it, and {@code /v1/settlements}. Its own thread waits for the ledger. Thread-safe. */
final class PayoutPath {
    private static final String PATH = "/v1/payouts";
    private static final String SETTLEMENTS = "/v1/settlements";
    private static final Set<String> PARAMETERS = Set.of("account_id", "from_date", "to_date", "payday_of", "limit", "next");
    private static final int MOST_PAYOUTS = 100;
    private static final int MOST_WAITING = 64;
    private static final int FIRST_BYTES = 4_096;

    private final Node node;
    private final KeyCheck keys;
    private final SequenceWait sequences;
    private final PayoutSource source;
    private final Executor thread = new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MOST_WAITING), task -> {
        final Thread own = new Thread(task, "suanpan-payouts");
        own.setDaemon(true);
        return own;
    });

    PayoutPath(final Node node, final KeyCheck keys, final SequenceWait sequences, final PayoutSource source) {
        this.node = node;
        this.keys = keys;
        this.sequences = sequences;
        this.source = source;
    }

    static boolean has(final String path) {
        return path.equals(PATH) || path.startsWith(PATH + '/') || path.equals(SETTLEMENTS);
    }

    /** A request needs room for one lookup in the rate of its key. The source then counts the reads that it makes. */
    void read(final Exchange exchange, final String path, final Query query, final Freshness freshness) throws TextFault {
        final Consumer<JsonBytes> fields;
        if (path.equals(PATH)) {
            fields = page(exchange.key(), query);
        } else if (path.equals(SETTLEMENTS)) {
            query.only(Freshness::has);
            fields = json -> source.writeSettlements(exchange.key(), json);
        } else {
            query.only(Freshness::has);
            fields = json -> source.writeOne(exchange.key(), path.substring(PATH.length() + 1), json);
        }
        final Problem refusal = source == null ? Problem.notFound("this server shows no payouts")
            : keys.refusal(exchange.key(), exchange.key().searchAsCommand());
        if (refusal != null) {
            exchange.problem(refusal);
        } else if (BooksHeader.allows(node, exchange) && exchange.enter() && exchange.takeRows(MOST_PAYOUTS)) {
            freshness.await(sequences, exchange, () -> start(exchange, fields));
        }
    }

    private Consumer<JsonBytes> page(final AccessKey key, final Query query) throws TextFault {
        query.only(name -> PARAMETERS.contains(name) || Freshness.has(name));
        final String name = "payouts " + Stream.of("account_id", "from_date", "to_date").map(query::text).toList();
        final long[] place = query.text("next") == null ? new long[1] : Cursor.place(name, 1, query.word("next"));
        if (place == null || place[0] < 0) {
            throw new TextFault(-1, "next", "must be the unchanged next of an answer to the same request");
        }
        final PayoutSource.Selection selection = new PayoutSource.Selection(query.number("account_id", 1, Long.MAX_VALUE, 0),
            OrderListPath.date(query, "from_date"),
            OrderListPath.date(query, "to_date"), OrderListPath.date(query, "payday_of"),
            (int) query.number("limit", 1, MOST_PAYOUTS, MOST_PAYOUTS), place[0]);
        return json -> {
            final long next = source.writePage(key, selection, json);
            if (next != 0) {
                json.name("next").text(Cursor.write(name, node.status().sequence(), next));
            }
        };
    }

    private void start(final Exchange exchange, final Consumer<JsonBytes> fields) {
        try {
            thread.execute(() -> Lists.answer(exchange, node.status(), () -> send(exchange, fields)));
        } catch (final RejectedExecutionException e) {
            exchange.problem(Problem.overloaded(MOST_WAITING + " reads of payouts wait already"));
        }
    }

    private void send(final Exchange exchange, final Consumer<JsonBytes> fields) {
        try {
            final JsonBytes json = new JsonBytes(FIRST_BYTES).startObject();
            fields.accept(json);
            exchange.send(json.endObject());
        } catch (final PayoutSource.Refused e) {
            exchange.problem(switch (e.code()) {
                case NOT_FOUND, ACCOUNT_NOT_FOUND -> Problem.notFound("there is no such account or payout");
                case OUT_OF_BOUNDS -> Problem.outOfBounds(exchange.key());
                case RECALL_NEEDED -> Problem.recallNeeded();
                default -> node.obstacle() != null ? Problem.notReady(node.obstacle())
                    : Problem.overloaded("the node has no room for another read of payouts");
            });
        }
    }
}
