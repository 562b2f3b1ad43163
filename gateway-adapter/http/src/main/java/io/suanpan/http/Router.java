package io.suanpan.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.suanpan.engine.Node;
import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.books.UnbalancedException;
import io.suanpan.text.JsonBytes;
import io.suanpan.text.TextFault;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Table of paths and methods. Each path has one spelling, apart from the numbers of orders. Commands stay on the event loop of
 * their connection; all other requests may have to wait for a disk or the ledger, so they move to a worker.
 */
final class Router implements Listener.Handler {
    static final String COMMANDS = "/v1/commands";
    private static final String LIVE = "/health/live";
    private static final String READY = "/health/ready";
    private static final String LEADER = "/health/leader";
    private static final String DESCRIPTION = "/openapi.json";
    /** Paths that need no key. */
    static final Set<String> OPEN = Set.of(LIVE, READY, LEADER, DESCRIPTION);
    private static final Set<String> OWN = Set.of(LIVE, READY, LEADER, DESCRIPTION, "/metrics");
    private static final String READ_METHODS = "GET, HEAD";
    private static final Pattern PLAIN_PATH = Pattern.compile("/[A-Za-z0-9._~/-]*");
    private static final int HEALTH_BYTES = 512;
    private static final String NOTHING = "there is nothing at this path";

    private final byte[] description = description();
    private final OriginCheck origins;
    private final KeyCheck keys;
    private final Commands commands;
    private final Lists lists;
    private final ConsoleApi console;
    private final Map<String, HttpResource> resources;
    private final Consumer<JsonBytes> health;
    private final Node node;
    private final SuanpanStatus status;
    private final String durability;
    private final HttpMetrics metrics;

    Router(
        final KeyCheck keys, final Commands commands, final Lists lists, final ConsoleApi console, final HttpContext context,
        final Node node, final HttpMetrics metrics) {
        this.origins = new OriginCheck(context);
        this.keys = keys;
        this.commands = commands;
        this.lists = lists;
        this.console = console;
        this.resources = context.resources();
        this.health = context.health();
        this.node = node;
        this.status = node.status();
        this.durability = node.durability();
        this.metrics = metrics;
    }

    private static byte[] description() {
        try (InputStream file = Router.class.getResourceAsStream("openapi.json")) {
            return file.readAllBytes();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void handle(final Exchange exchange) {
        final String path = exchange.path();
        final OrderPath order = COMMANDS.equals(path) ? null : OrderPath.of(path);
        final boolean isCommand = COMMANDS.equals(path) || order != null;
        final boolean isFile = !isCommand && ConsoleFiles.has(path);
        Problem refusal = isFile ? origins.hostRefusal(exchange.headers()) : origins.refusal(exchange.headers());
        if (refusal == null && !isFile) {
            refusal = isCommand || isPlain(path) ? keys.refusal(exchange, isCommand ? COMMANDS : path) : Problem.badPath();
        }
        if (refusal == null && !isCommand && OrderPath.isBelow(path)) {
            refusal = Problem.badOrderPath(); // a 404 would say that the order is unknown
        }
        if (refusal == null && isCommand) {
            exchange.promise(durability);
            if (order == null) {
                post(exchange, exchange.method());
            } else {
                call(exchange, order, exchange.method());
            }
        } else if (refusal == null) {
            exchange.onWorker(() -> answer(exchange, path, exchange.method()));
        } else {
            exchange.problem(refusal);
        }
    }

    @Override
    public void onResponse(final int code, final boolean isOverload) {
        metrics.onResponse(code);
        if (isOverload) {
            metrics.onOverload();
        }
    }

    /** Whether a path has only bytes with a single spelling. */
    private static boolean isPlain(final String path) {
        return PLAIN_PATH.matcher(path).matches() && !path.contains("//") && !path.contains("/.");
    }

    private void answer(final Exchange exchange, final String path, final String method) throws IOException {
        final ReadPath read = ReadPath.of(path);
        final boolean isList = ListPath.has(path) || SearchPath.has(path) || PayoutPath.has(path);
        if (read != null || isList) {
            exchange.promise(durability);
        }
        if (resources.containsKey(path)) {
            answer(exchange, resources.get(path), method);
        } else if (read == null && !isList && !OWN.contains(path) && !console.has(path)) {
            lookBelow(exchange, path, method);
        } else if (!method.equals("GET") && !method.equals("HEAD")) {
            exchange.problem(Problem.methodNotAllowed(method, READ_METHODS));
        } else if (read != null) {
            commands.read(exchange, read);
        } else if (isList) {
            lists.read(exchange, path);
        } else if (console.has(path)) {
            console.read(exchange, path);
        } else {
            get(exchange, path);
        }
    }

    private void post(final Exchange exchange, final String method) {
        final String query = exchange.query();
        if (!method.equals("POST")) {
            exchange.problem(Problem.methodNotAllowed(method, "POST"));
        } else if (query != null && !Commands.isResent(exchange)) {
            exchange.problem(Problem.badInput(new TextFault(-1, query.split("[=&]", 2)[0], Query.NO_PARAMETER)));
        } else {
            commands.post(exchange);
        }
    }

    private void call(final Exchange exchange, final OrderPath order, final String method) {
        final boolean isRead = order.operation().isRead();
        if (exchange.target().indexOf('#') >= 0) { // the decoder would drop the rest of the query, and the scope with it
            exchange.problem(Problem.badInput(new TextFault(-1, "", "the URL has a #; write it as %23")));
        } else if ((isRead || order.order() == null) && (method.equals("GET") || method.equals("HEAD"))) {
            exchange.onWorker(isRead ? () -> commands.read(exchange, order) : () -> readOrders(exchange));
        } else if (!isRead && method.equals("POST")) {
            commands.post(exchange, order);
        } else {
            exchange.problem(
                Problem.methodNotAllowed(method, isRead ? READ_METHODS : order.order() == null ? READ_METHODS + ", POST" : "POST"));
        }
    }

    private void readOrders(final Exchange exchange) {
        try {
            final Query query = Query.of(exchange);
            if (query.names().stream().anyMatch(Commands.OF_CHANNEL::contains)) {
                commands.find(exchange, query);
            } else {
                lists.readOrders(exchange, query);
            }
        } catch (final TextFault fault) {
            exchange.problem(Problem.badInput(fault));
        }
    }

    /** A POST to a resource may have no body. The type of a body must be that of JSON, which no HTML form can send. */
    private void answer(final Exchange exchange, final HttpResource resource, final String method) {
        final HttpHeaders headers = exchange.headers();
        if (method.equals("POST") && exchange.bodyBytes() != 0
            && headers.contains(HttpHeaderNames.CONTENT_TYPE) && !Commands.isJson(headers)) {
            exchange.problem(Problem.unsupportedMediaType());
            return;
        }
        switch (method) {
            case "GET", "HEAD" -> look(exchange, resource).thenAccept(exchange::send).exceptionally(failure -> {
                exchange.fail(failure instanceof CompletionException ? failure.getCause() : failure);
                return null;
            });
            case "POST" -> {
                final String query = exchange.query();
                keys.journal(resource.actOf(query), exchange.key());
                resource.act(query, exchange::send);
            }
            default -> exchange.problem(Problem.methodNotAllowed(method, READ_METHODS + ", POST"));
        }
    }

    private CompletableFuture<HttpAnswer> look(final Exchange exchange, final HttpResource resource) {
        return exchange.key() == null || keys.showsCounts(exchange.key()) ? resource.lookLater() : resource.lookWithinBounds();
    }

    /** Answers for a path below that of a resource. Such an answer can be large, so it counts against the limits. */
    private void lookBelow(final Exchange exchange, final String path, final String method) {
        int end = path.lastIndexOf('/');
        while (end > 0 && !resources.containsKey(path.substring(0, end))) {
            end = path.lastIndexOf('/', end - 1);
        }
        if (end <= 0 || !method.equals("GET")) {
            exchange.problem(Problem.notFound(NOTHING));
        } else if (exchange.enter()) {
            final HttpAnswer answer = resources.get(path.substring(0, end)).look(path.substring(end + 1));
            if (answer == null) {
                exchange.problem(Problem.notFound(NOTHING));
            } else if (exchange.take(answer.body().length)) {
                exchange.send(answer);
            }
        }
    }

    private void get(final Exchange exchange, final String path) throws IOException {
        switch (path) {
            case LIVE -> sendHealth(exchange, "live", false);
            case READY -> sendReady(exchange);
            case LEADER -> sendLeader(exchange);
            case DESCRIPTION -> exchange.send(new HttpAnswer(200, description));
            default -> exchange.send(new HttpAnswer(200, HttpMetrics.CONTENT_TYPE,
                keys.showsCounts(exchange.key()) ? metrics.scrape() : metrics.scrapeWithoutCounts()));
        }
    }

    private void sendReady(final Exchange exchange) {
        final String obstacle = node.obstacle();
        if (obstacle != null) {
            exchange.problem(Problem.notReady(obstacle));
        } else if (!status.isRunning() || status.fault() != null) {
            exchange.problem(Problem.notReady(status.fault()));
        } else {
            sendHealth(exchange, "ready", true);
        }
    }

    private void sendLeader(final Exchange exchange) {
        if (!status.isRunning() || status.fault() != null) {
            exchange.problem(Problem.notReady(status.fault()));
        } else if (!node.leads()) {
            exchange.problem(Problem.doesNotLead(node.leader()));
        } else {
            sendHealth(exchange, "leader", true);
        }
    }

    /** Writes the last check of the books and its age in seconds; nothing before the first check. */
    private void writeBooks(final JsonBytes body) {
        if (status.checkedSequence() != 0) {
            body.name("books").text(status.fault() instanceof UnbalancedException ? "unbalanced" : "balanced")
                .name("books_checked_sequence").plain(status.checkedSequence())
                .name("books_check_age_s").plain((long) HttpMetrics.checkAgeS(status));
        }
    }

    /** While newer rules wait, writes both versions. */
    private void writeRules(final JsonBytes body) {
        final RulesVersion rules = status.ledger().rules();
        if (rules != RulesVersion.NEWEST) {
            body.name("rules").plain(rules.number()).name("newest_rules").plain(RulesVersion.NEWEST.number());
        }
    }

    private void sendHealth(final Exchange exchange, final String state, final boolean isWhole) {
        final JsonBytes body = new JsonBytes(HEALTH_BYTES);
        body.startObject()
            .name("status").text(state)
            .name("sequence").plain(status.sequence())
            .name("durability").text(durability);
        writeBooks(body);
        if (node.host().lineage().isClosed()) {
            body.name("closed").bool(true);
        }
        writeRules(body);
        if (isWhole) {
            health.accept(body);
        }
        exchange.send(body.endObject());
    }
}
