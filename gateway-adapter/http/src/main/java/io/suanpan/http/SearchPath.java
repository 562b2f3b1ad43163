package io.suanpan.http;

import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.ledger.AttemptSearch;
import io.suanpan.engine.ring.OperatorLists;
import io.suanpan.text.JsonBytes;
import io.suanpan.text.TextFault;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Searches for support: the newest attempts to pay, and accounts by name or owner. Stateless. */
final class SearchPath {
    static final String ATTEMPTS = "/v1/attempts";
    static final String OWNERS = "/v1/owners";
    static final int ROWS = 100;
    private static final int FIRST_BYTES = 4_096;

    private SearchPath() {}

    static boolean has(final String path) {
        return path.equals(ATTEMPTS) || path.equals(OWNERS);
    }

    /** Reads the parameters of a path. Returns the search, which writes its answer, or gives null if it needs lost rows. */
    static Function<OperatorLists, JsonBytes> of(final String path, final Query query, final Bounds bounds,
        final LongFunction<String> references) throws TextFault {
        if (path.equals(OWNERS)) {
            final String text = query.only(name -> name.equals("text") || Freshness.has(name)).text("text");
            if (text == null || text.isEmpty()) {
                throw new TextFault(-1, "text", "is missing; give a part of a name or owner");
            }
            return lists -> NamePath.writeAccounts(lists.within(bounds).named(text, ROWS), new JsonBytes(FIRST_BYTES).startObject())
                .endObject();
        }
        query.only(name -> name.matches("account_id|kind|to|from_date|to_date") || Freshness.has(name));
        final AttemptSearch search = new AttemptSearch(query.number("account_id", 1, Long.MAX_VALUE, 0),
            AttemptSearch.Kind.valueOf(query.choice("kind", "any", "declined", "eventful").toUpperCase(Locale.ROOT)), bounds,
            query.number("to", 1, Long.MAX_VALUE, Long.MAX_VALUE), ROWS)
            .between(OrderListPath.date(query, "from_date"), OrderListPath.date(query, "to_date"));
        return lists -> attempts(lists, search, references);
    }

    private static JsonBytes attempts(final OperatorLists lists, final AttemptSearch search, final LongFunction<String> references) {
        lists.attempts(search);
        if (search.isBlocked()) {
            return null;
        }
        final JsonBytes json = new JsonBytes(FIRST_BYTES).startObject().name("attempts").startArray();
        for (final AttemptSearch.Attempt attempt : search.found()) {
            json.startObject().name("reference").escaped(references.apply(attempt.timestamp())).name("scope").escaped(attempt.scope())
                .name("timestamp").text(Long.toString(attempt.timestamp())).name("declined").bool(attempt.isDeclined())
                .name("refunded").unsigned(attempt.refunded());
            if (attempt.status() != null) {
                json.name("status").text(attempt.status().text());
            }
            json.endObject();
        }
        json.endArray();
        if (search.nextNs() != 0) {
            json.name("next").text(Long.toString(search.nextNs()));
        }
        return json.endObject();
    }
}
