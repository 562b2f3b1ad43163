package io.suanpan.http;

import io.suanpan.engine.ledger.AccountSearch.Side;
import io.suanpan.engine.ring.OperatorLists;
import io.suanpan.engine.ring.OperatorLists.Place;
import io.suanpan.text.Cursor;
import io.suanpan.text.TextFault;
import java.util.Locale;
import java.util.Map;

/**
 * Page of a list that a path and its parameters request.
 *
 * @param path      path of the list
 * @param accountId account of the holds; 0 = any
 * @param ledger    ledger of the accounts, unsigned; 0 = any
 * @param code      code of the accounts; 0 = any
 * @param side      kind of their balance
 * @param limit     most rows
 * @param after     place at which the page begins
 */
record ListPath(String path, long accountId, int ledger, int code, Side side, int limit, Place after) {
    static final String HOLDS = "/v1/holds";
    static final String ACCOUNTS = "/v1/accounts";

    private static final String ACCOUNT_ID = "account_id";
    private static final String LEDGER = "ledger";
    private static final String CODE = "code";
    private static final String SIDE = "side";
    private static final String LIMIT = "limit";
    private static final String NEXT = "next";
    /** Parameters that are numbers, with their largest values. The least one is 1. */
    private static final Map<String, Map<String, Long>> NUMBERS = Map.of(
        HOLDS, Map.of(ACCOUNT_ID, Long.MAX_VALUE, LIMIT, Long.MAX_VALUE),
        ACCOUNTS, Map.of(LEDGER, 0xFFFF_FFFFL, CODE, 0xFFFFL, LIMIT, Long.MAX_VALUE));

    static boolean has(final String path) {
        return NUMBERS.containsKey(path);
    }

    /** Reads the parameters of a path. */
    static ListPath of(final String path, final Query query) throws TextFault {
        query.only(name -> NUMBERS.get(path).containsKey(name) || name.equals(NEXT) || Freshness.has(name)
            || (name.equals(SIDE) && path.equals(ACCOUNTS)));
        final Side side = Side.valueOf(query.choice(SIDE, "any", "debit", "unconfirmed").toUpperCase(Locale.ROOT));
        if (path.equals(ACCOUNTS) && side != Side.UNCONFIRMED && query.text(CODE) == null) {
            throw new TextFault(-1, CODE, "is missing; this list needs it");
        }
        final ListPath first = new ListPath(path, number(path, query, ACCOUNT_ID, 0), (int) number(path, query, LEDGER, 0),
            (int) number(path, query, CODE, 0), side,
            (int) Math.min(OperatorLists.MOST_ROWS, number(path, query, LIMIT, Long.MAX_VALUE)),
            Place.START);
        return query.text(NEXT) == null ? first : first.behind(query.word(NEXT));
    }

    private static long number(final String path, final Query query, final String name, final long absent) throws TextFault {
        return query.number(name, 1, NUMBERS.get(path).getOrDefault(name, 0L), absent);
    }

    private ListPath behind(final String next) throws TextFault {
        final long[] place = Cursor.place(list(), 2, next);
        if (place == null) {
            throw new TextFault(-1, NEXT, "must be the unchanged next of an answer to the same request");
        }
        return new ListPath(path, accountId, ledger, code, side, limit, new Place(place[0], place[1]));
    }

    /** Writes the parameter {@code next} for the page behind a place. */
    String next(final long sequence, final Place place) {
        return Cursor.write(list(), sequence, place.age(), place.rank());
    }

    /** All that must stay the same from page to page. */
    private String list() {
        return path + ' ' + accountId + ' ' + ledger + ' ' + code + (side == Side.ANY ? "" : ' ' + side.name().toLowerCase(Locale.ROOT));
    }
}
