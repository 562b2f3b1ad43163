package io.suanpan.http;

import io.suanpan.access.AccessKey;
import io.suanpan.text.JsonBytes;
import io.suanpan.text.TextFault;

/** Files of the console, and the paths that it needs beside those for payments. Any client may use them. Thread-safe. */
final class ConsoleApi {
    private static final String KEY = "/v1/key";
    private static final String TRENDS = "/v1/trends";
    private static final int KEY_BYTES = 128;

    private final Summaries summaries;
    private final Trends trends;
    private final KeyCheck keys;

    ConsoleApi(final Summaries summaries, final Trends trends, final KeyCheck keys) {
        this.summaries = summaries;
        this.trends = trends;
        this.keys = keys;
    }

    boolean has(final String path) {
        return path.equals(KEY) || path.equals(TRENDS) || summaries.has(path) || ConsoleFiles.find(path) != null;
    }

    void read(final Exchange exchange, final String path) {
        if (ConsoleFiles.send(exchange)) {
            return;
        }
        try {
            switch (path) {
                case KEY -> sendKey(exchange);
                case TRENDS -> sendTrends(exchange);
                default -> summaries.read(exchange, path);
            }
        } catch (final TextFault fault) {
            exchange.problem(Problem.badInput(fault));
        }
    }

    private void sendKey(final Exchange exchange) throws TextFault {
        Query.of(exchange).only();
        final AccessKey key = exchange.key();
        final JsonBytes json = new JsonBytes(KEY_BYTES).startObject().name("key").plain(key.number()).name("name").escaped(key.name())
            .name("role").text(key.role().text());
        if (!key.bounds().isNone()) {
            json.name("bounds").text(key.bounds().toString());
        }
        if (!keys.showsCounts(key)) {
            json.name("counts_hidden").bool(true);
        }
        exchange.send(json.endObject());
    }

    private void sendTrends(final Exchange exchange) throws TextFault {
        final Query query = Query.of(exchange).only("step", "after_ms");
        final JsonBytes json = trends.write(query.choice("step", "second", "minute").equals("minute"),
            query.number("after_ms", 0, Long.MAX_VALUE, 0));
        if (exchange.take(json.length())) {
            exchange.send(json);
        }
    }
}
