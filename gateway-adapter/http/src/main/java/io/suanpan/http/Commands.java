package io.suanpan.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.suanpan.access.Entrance;
import io.suanpan.access.OrderList;
import io.suanpan.access.SequenceWait;
import io.suanpan.engine.Node;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.host.Resend;
import io.suanpan.engine.keys.Signatures;
import io.suanpan.text.CommandParser;
import io.suanpan.text.TextFault;
import io.suanpan.text.TextLine;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Converts requests into batches and submits them. Thread-safe. */
final class Commands {
    /** Parameters of the search for an order by a number of its channel. */
    static final Set<String> OF_CHANNEL = Set.of(Field.CHANNEL.text(), Field.CHANNEL_NUMBER.text());

    /** Size up to which the event loop parses a body itself: about 100 commands, 50 µs. */
    private static final int SHORT_BYTES = 16_384;
    private static final String RESEND = "resend=true";
    private static final String RESEND_OWN = "resend=own";
    private static final byte[] EMPTY_ARRAY = {'[', ']', '\n'};

    private final KeyCheck keys;
    private final Node node;
    private final Entrance ordered;
    private final Entrance local;
    private final int bodyBytes;
    private final SequenceWait sequences;
    private final HttpMetrics metrics;
    private final ConcurrentLinkedQueue<Workbench> idle = new ConcurrentLinkedQueue<>();

    Commands(final HttpContext context, final KeyCheck keys, final Node node, final SequenceWait sequences, final HttpMetrics metrics) {
        this.keys = keys;
        this.node = node;
        this.ordered = Entrance.forCommands(node);
        this.local = node.isStandalone() ? ordered : Entrance.forReads(node);
        this.bodyBytes = context.bodyBytes();
        this.sequences = sequences;
        this.metrics = metrics;
    }

    /** Runs the batch in the body of a request. */
    void post(final Exchange exchange) {
        post(exchange, Map.of(), isJson(exchange.headers()));
    }

    /** Runs a call on an order. Without a body, the type says nothing; {@link OriginCheck} stops the empty form of a page. */
    void post(final Exchange exchange, final OrderPath path) {
        final HttpHeaders headers = exchange.headers();
        try {
            post(exchange, path.members(Query.of(exchange)),
                isJson(headers) || exchange.bodyBytes() == 0);
        } catch (final TextFault fault) {
            exchange.problem(Problem.badInput(fault));
        }
    }

    private void post(final Exchange exchange, final Map<Field, String> ofUrl, final boolean hasKnownType) {
        final Problem problem = hasKnownType ? obstacle(false) : Problem.unsupportedMediaType();
        if (problem != null) {
            exchange.problem(problem);
        } else {
            new BodyReader(exchange, bodyBytes, body -> onBody(exchange, new Input(body.bytes(), body.length(), ofUrl))).start();
        }
    }

    private void onBody(final Exchange exchange, final Input body) {
        if (exchange.enter()) {
            BooksHeader.beforeCommands(node, exchange,
                () -> run(exchange, body, isResent(exchange) ? Entrance.forResending(node, exchange.key().number()) : ordered));
        }
    }

    /** Whether a request says that its commands were lost in a restore. */
    static boolean isResent(final Exchange exchange) {
        return RESEND.equals(exchange.query()) || RESEND_OWN.equals(exchange.query());
    }

    private void run(final Exchange exchange, final Input body, final Entrance entrance) {
        if (body.length <= SHORT_BYTES) {
            run(exchange, body, PendingReply.Kind.COMMANDS, entrance);
        } else {
            exchange.onWorker(() -> run(exchange, body, PendingReply.Kind.COMMANDS, entrance));
        }
    }

    /** Executes the read that a path names. */
    void read(final Exchange exchange, final ReadPath path) {
        try {
            final Query query = Query.of(exchange);
            final Freshness freshness = Freshness.of(query);
            final Supplier<byte[]> line = path.isSearch()
                ? search(query, freshness, exchange.key().mostCommands()) : constant(path.line(query));
            whenFresh(exchange, freshness, answering -> read(exchange, line, !path.isSearch(), answering));
        } catch (final TextFault fault) {
            exchange.problem(Problem.badInput(fault));
        }
    }

    /** Reads an order. */
    void read(final Exchange exchange, final OrderPath path) {
        try {
            final Query query = Query.of(exchange);
            final Input lookup = new Input(new byte[0], 0, path.members(query));
            whenFresh(exchange, Freshness.of(query), answering -> run(exchange, lookup, PendingReply.Kind.READ, answering));
        } catch (final TextFault fault) {
            exchange.problem(Problem.badInput(fault));
        }
    }

    /** Finds the order that has a number of its channel, reads it, and answers as a list does. */
    void find(final Exchange exchange, final Query query) throws TextFault {
        final Freshness freshness = Freshness.of(query.only(name -> OF_CHANNEL.contains(name) || Freshness.has(name)));
        final byte[] channel = ("{\"channel\":" + query.id(Field.CHANNEL.text()) + '}').getBytes(StandardCharsets.US_ASCII);
        final String number = query.text(Field.CHANNEL_NUMBER.text());
        if (number == null) {
            throw new TextFault(-1, Field.CHANNEL_NUMBER.text(), "is missing");
        }
        final Input find = new Input(channel, channel.length, Map.of(Field.OP, Operation.FIND_ORDER.text(), Field.CHANNEL_NUMBER, number));
        whenFresh(exchange, freshness, answering -> run(exchange, find, PendingReply.Kind.READ, answering,
            found -> exchange.onWorker(() -> readFound(exchange, found, answering))));
    }

    private void readFound(final Exchange exchange, final ResultBatch found, final Entrance answering) {
        final Result result = found.result(0);
        if (result.code() == ResultCode.NOT_FOUND) {
            sendOrders(exchange, found, List.of());
            return;
        }
        final OrderName name = Objects.requireNonNull(result.found(), result.code()::text);
        final OrderCall read = OrderCall.read(name.number());
        final Map<Field, String> members = new EnumMap<>(Map.of(Field.OP, Operation.LOOKUP_ORDER.text(), Field.NUMBER, name.number()));
        if (!name.scope().isEmpty()) {
            read.scope(name.scope());
            members.put(Field.SCOPE, name.scope());
        }
        run(exchange, new Input(new byte[0], 0, members), PendingReply.Kind.READ, answering, order -> sendOrders(exchange, order,
            order.resultCode(0) == ResultCode.NOT_FOUND.number() ? List.of()
                : List.of(new OrderList.Found(read.build().order(), order, 0))));
    }

    private void sendOrders(final Exchange exchange, final ResultBatch last, final List<OrderList.Found> orders) {
        BooksHeader.answer(node, exchange, last);
        OrderListPath.send(exchange, orders, last.sequence(0), null);
    }

    private void whenFresh(final Exchange exchange, final Freshness freshness, final Consumer<Entrance> read) {
        final boolean isLocal = !freshness.isLinearizable();
        final Problem problem = obstacle(isLocal);
        if (problem != null) {
            exchange.problem(problem);
        } else if (BooksHeader.allows(node, exchange) && exchange.enter()) {
            freshness.await(sequences, exchange, () -> read.accept(isLocal ? local : ordered));
        }
    }

    private void read(final Exchange exchange, final Supplier<byte[]> line, final boolean isOfOne, final Entrance answering) {
        if (!isOfOne) {
            exchange.appliedSequence(node.status().sequence()); // before the search, which may find nothing
        }
        final byte[] text = line.get();
        if (text == null) {
            exchange.problem(Problem.recallNeeded());
        } else {
            run(exchange, new Input(text, text.length, Map.of()), isOfOne ? PendingReply.Kind.READ : PendingReply.Kind.SEARCH, answering);
        }
    }

    private static Supplier<byte[]> constant(final byte[] line) {
        return () -> line;
    }

    /**
     * Prepares a search by reference. The history has the ids; the ledger then reads the transfers. The line is null if the
     * history has lost some of them.
     */
    private Supplier<byte[]> search(final Query query, final Freshness freshness, final int most) throws TextFault {
        final String reference = ReadPath.reference(query);
        if (node.history() == null) {
            throw new TextFault(-1, "reference",
                "needs the history of a node, and this one has none. Without it, look up the id that follows from the reference");
        }
        if (!node.isStandalone() && freshness.isLinearizable()) {
            throw new TextFault(-1, "consistency", "must be local for a search; use min_sequence to see your own payments");
        }
        return () -> {
            final List<Id128> found = node.search(reference, most);
            return found == null ? null : ReadPath.lookups(found);
        };
    }

    /** Reason why this node cannot answer a request now; null = none. Any node answers local reads. */
    private Problem obstacle(final boolean isLocal) {
        if (!isLocal && !node.takesCommands()) {
            final String leader = node.leader();
            return leader == null ? Problem.noLeader() : Problem.misdirected(leader);
        }
        return node.status().isRunning() ? null : Problem.stopped(node.status().fault());
    }

    private void run(final Exchange exchange, final Input input, final PendingReply.Kind kind, final Entrance answering) {
        run(exchange, input, kind, answering, null);
    }

    /** The reader is that of a {@link PendingReply}. */
    private void run(
        final Exchange exchange, final Input input, final PendingReply.Kind kind, final Entrance answering,
        final Consumer<ResultBatch> reader) {
        final Workbench bench = borrow();
        try {
            final TextLine line = bench.parser.parse(input.bytes, 0, input.length, input.ofUrl, bench.batch);
            DayCuts.markTyped(bench.batch, node.host().rules());
            final Problem refusal = keys.refusal(exchange.key(), bench.batch);
            if (refusal != null) {
                exchange.problem(refusal);
            } else if (bench.batch.count() == 0) {
                exchange.send(new HttpAnswer(200, EMPTY_ARRAY));
            } else if (isResent(exchange) && !Resend.fits(bench.batch)) {
                exchange.problem(Problem.badInput(new TextFault(-1, "", Resend.SIZE_RULE)));
            } else if (exchange.takeRows(bench.batch.mostRows())) {
                if (RESEND.equals(exchange.query())) {
                    Signatures.signForClients(bench.batch);
                }
                answering.send(bench.batch,
                    new PendingReply(exchange, line, kind, answering == local && local != ordered, node, keys, metrics, reader));
            }
        } catch (final TextFault fault) {
            exchange.problem(Problem.badInput(fault));
        } finally {
            idle.add(bench);
        }
    }

    private Workbench borrow() {
        final Workbench bench = idle.poll();
        return bench == null ? new Workbench() : bench;
    }

    static boolean isJson(final HttpHeaders headers) {
        final String type = headers.get(HttpHeaderNames.CONTENT_TYPE);
        if (type == null || headers.contains(HttpHeaderNames.CONTENT_ENCODING)) {
            return false;
        }
        if (type.equals(Exchange.JSON)) {
            return true;
        }
        final String plain = type.toLowerCase(Locale.ROOT).replace(" ", "").replace("\"", "");
        return plain.equals("application/json") || plain.equals("application/json;charset=utf-8");
    }

    /** JSON of a request, and the members that its URL gives. */
    private static final class Input {
        private final byte[] bytes;
        private final int length;
        private final Map<Field, String> ofUrl;

        Input(final byte[] bytes, final int length, final Map<Field, String> ofUrl) {
            this.bytes = bytes;
            this.length = length;
            this.ofUrl = ofUrl;
        }
    }

    /** Parser and batch of one thread. There are as many as threads have ever parsed at the same time. */
    private static final class Workbench {
        private final CommandParser parser = new CommandParser(false);
        private final CommandBatch batch = new CommandBatch(CommandBatch.MAX_COMMANDS);
    }
}
