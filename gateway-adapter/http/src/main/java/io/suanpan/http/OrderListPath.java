package io.suanpan.http;

import io.suanpan.access.AccessKey;
import io.suanpan.access.OrderList;
import io.suanpan.access.SequenceWait;
import io.suanpan.engine.Node;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.text.Cursor;
import io.suanpan.text.JsonBytes;
import io.suanpan.text.ListWriter;
import io.suanpan.text.TextFault;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Answer to {@code GET /v1/orders}. Thread-safe. */
final class OrderListPath {

    private static final Set<String> PARAMETERS = Set.of("account_id", "state", "from_date", "to_date", "limit", "next", "own");
    private static final String ANY = "any";
    private static final String[] STATES = Stream.concat(Stream.of(ANY), Stream.of(OrderState.values()).map(OrderState::text))
        .toArray(String[]::new);
    private static final int BYTES_AN_ORDER = 1_024;

    private final Node node;
    private final KeyCheck keys;
    private final SequenceWait sequences;

    OrderListPath(final Node node, final KeyCheck keys, final SequenceWait sequences) {
        this.node = node;
        this.keys = keys;
        this.sequences = sequences;
    }

    void read(final Exchange exchange, final Query query) throws TextFault {
        final Freshness freshness = Freshness.of(query.only(name -> PARAMETERS.contains(name) || Freshness.has(name)));
        if (freshness.isLinearizable()) {
            throw new TextFault(-1, "consistency", "must be local for a list");
        }
        final OrderList list = list(query);
        final Problem refusal = refusal(exchange.key());
        if (refusal != null) {
            exchange.problem(refusal);
        } else if (BooksHeader.allows(node, exchange) && exchange.enter() && exchange.takeRows(list.limit())) {
            freshness.await(sequences, exchange, () -> start(exchange, list));
        }
    }

    /** A page counts as one lookup against the rate of its key. */
    private Problem refusal(final AccessKey key) {
        final String obstacle = OrderList.obstacle(node);
        if (obstacle != null) {
            return node.mayHaveOldRules() ? Problem.replaying() : Problem.badInput(new TextFault(-1, "", obstacle));
        }
        return keys.refusal(key, key.searchAsCommand());
    }

    private static OrderList list(final Query query) throws TextFault {
        final String state = query.choice("state", STATES);
        final OrderList first = new OrderList(query.number("account_id", 1, Long.MAX_VALUE, 0),
            state.equals(ANY) ? null : OrderState.valueOf(state.toUpperCase(Locale.ROOT)),
            date(query, "from_date"), date(query, "to_date"), (int) query.number("limit", 1, OrderList.MOST_ORDERS, OrderList.MOST_ORDERS),
            0, 0,
            query.choice("own", "false", "true").equals("true"));
        if (!first.hasSubject()) {
            throw new TextFault(-1, "account_id", "is missing; " + OrderList.WITHOUT_ACCOUNT);
        }
        if (query.text("next") == null) {
            return first;
        }
        final long[] place = Cursor.place(name(first), 2, query.word("next"));
        if (place == null) {
            throw new TextFault(-1, "next", "must be the unchanged next of an answer to the same request");
        }
        return new OrderList(first.accountId(), first.state(), first.fromDate(), first.toDate(), first.limit(), place[0], place[1],
            first.isOwn());
    }

    static int date(final Query query, final String name) throws TextFault {
        try {
            final String text = query.word(name);
            final long day = text == null ? 0 : LocalDate.parse(text).toEpochDay();
            if (text == null || (day > 0 && text.length() == "YYYY-MM-DD".length())) {
                return (int) day;
            }
        } catch (final DateTimeException e) {
            // The exception below has the rule.
        }
        throw new TextFault(-1, name, "must be a date from 1970-01-02 to 9999-12-31, as YYYY-MM-DD");
    }

    /** All that must stay the same from page to page. */
    private static String name(final OrderList list) {
        return "orders " + list.accountId() + ' ' + list.state() + ' ' + list.fromDate() + ' ' + list.toDate()
            + (list.isOwn() ? " own" : "");
    }

    private void start(final Exchange exchange, final OrderList list) {
        list.read(node, exchange.key()).thenAccept(page -> send(exchange, list, page)).exceptionally(failure -> {
            fail(exchange, failure.getCause());
            return null;
        });
    }

    private static void send(final Exchange exchange, final OrderList list, final OrderList.Page page) {
        send(exchange, page.orders(), page.sequence(),
            page.nextNs() == 0 ? null : Cursor.write(name(list), page.sequence(), page.nextNs(), page.startNs()));
    }

    /** Answers with orders, and the cursor of the next page; null = there is none. */
    static void send(final Exchange exchange, final List<OrderList.Found> orders, final long sequence, final String next) {
        final JsonBytes body = new JsonBytes((1 + orders.size()) * BYTES_AN_ORDER);
        body.startObject().name("result").text(ResultCode.OK.text()).name("sequence").plain(sequence).name("orders").startArray();
        orders.forEach(order -> ListWriter.writeOrder(order.key(), order.results().result(order.index()), body));
        body.endArray();
        if (next != null) {
            body.name("next").text(next);
        }
        exchange.appliedSequence(sequence);
        exchange.send(body.endObject());
    }

    private void fail(final Exchange exchange, final Throwable cause) {
        if (cause instanceof OrderList.Refused refused) {
            exchange.problem(switch (refused.code()) {
                case NOT_FOUND -> Problem.notFound("there is no account with this id");
                case OUT_OF_BOUNDS -> Problem.outOfBounds(exchange.key());
                case DAY_CUT_NEEDED -> Problem.badInput(new TextFault(-1, "", DayCuts.NO_DATE));
                case BOOK_DATE_NOT_CLOSED -> Problem.badInput(new TextFault(-1, "", DayCuts.BEFORE_FIRST_DATE));
                case RECALL_NEEDED -> Problem.recallNeeded();
                default -> Problem.overloaded("the node has no room for another list of orders");
            });
        } else if (node.status().isRunning()) {
            exchange.fail(cause);
        } else {
            exchange.problem(Problem.stopped(node.status().fault()));
        }
    }
}
