package io.suanpan.backoffice.restore;

import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.text.JsonBytes;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Saved command or chain, with its first outcome.
 *
 * @param place     file and line
 * @param timestamp first timestamp, nanoseconds since 1970. It decides the order
 * @param sequence  first sequence; 0 = unknown
 * @param author    see {@link io.suanpan.engine.wire.KeyFrames}
 * @param outcomes  one event, or an answer for each command
 */
record Saved(Source source, String place, long timestamp, long sequence, int author, List<JsonValue> commands, List<JsonValue> outcomes) {
    static final String RESULT = "result";
    static final String TIMESTAMP = "timestamp";
    static final String LEGS = "legs";
    static final String BOOK_DATE = "book_date";

    private static final Set<String> USING_UP_ID = Stream.of(ResultCode.values())
        .filter(code -> code.isTransient() || code == ResultCode.ID_ALREADY_FAILED).map(ResultCode::text).collect(Collectors.toSet());

    private static final Set<String> CALLS = Stream.of(Operation.values()).filter(operation -> Operations.isOnOrder(operation.number()))
        .map(Operation::text).collect(Collectors.toSet());

    /** Origin of a record. If several have the same command, the first in this order counts. */
    enum Source {
        /** Event of a feed. */
        EVENT,
        /** Answer to the first request. */
        ANSWER,
        /** Answer {@code exists} to a retry. It has the first timestamp and amounts, but no balances. That of an order has its own time. */
        REPEAT
    }

    /** Reads a {@link #line}. */
    static Saved of(final String line) {
        final List<JsonValue> parts = JsonValue.parse(line.substring(line.indexOf('['))).items();
        return new Saved(Source.valueOf(parts.get(0).text()), parts.get(1).text(), parts.get(2).toLong(TIMESTAMP),
            parts.get(3).toLong("sequence"), (int) parts.get(4).toLong("key"), parts.get(5).items(), parts.get(6).items());
    }

    /** Returns true if an outcome is a decline that holds for every retry. Other declines leave no trace in the books. */
    static boolean usesUpId(final JsonValue outcome) {
        return USING_UP_ID.contains(outcome.at(RESULT).text());
    }

    /** Returns true if a command, an answer or an event is that of a call on an order. */
    static boolean isCall(final JsonValue value) {
        return CALLS.contains(value.at("op").text());
    }

    static boolean isLinked(final JsonValue command) {
        return command.at("flags").items().stream().anyMatch(flag -> flag.text().equals("linked"));
    }

    /** Text that sorts by time, then by source, then by a number. */
    String line(final long number, final JsonBytes json) {
        json.clear().startArray().text(source.name()).escaped(place).plain(timestamp).plain(sequence).plain(author);
        JsonValue.array(commands).write(json);
        JsonValue.array(outcomes).write(json).endArray();
        return HexFormat.of().toHexDigits(timestamp) + source.ordinal() + HexFormat.of().toHexDigits(number) + json;
    }

    boolean isDeclined() {
        return outcomes.stream().anyMatch(Saved::usesUpId);
    }

    boolean repeats(final Saved other) {
        return timestamp == other.timestamp && sequence == other.sequence && (sequence != 0 || commands.equals(other.commands));
    }

    /** A {@code pay} that repeats {@code pay_order} shows the time of the first posting, so it sorts before that call. */
    boolean repeatsLater(final Saved next) {
        return source == Source.REPEAT && sequence != 0 && sequence == next.sequence && next.timestamp - timestamp < Payment.MAX_LEGS;
    }

    /** First and last sequence of the chain to which an event belongs; empty = it stands alone. */
    List<Long> chain() {
        return outcomes.get(0).at("request").at("chain").items().stream().map(end -> end.toLong("chain")).toList();
    }

    /** Time of the first command. One that makes legs has that of the leg which it has made last. */
    long commandNs() {
        final JsonValue outcome = outcomes.get(0);
        final List<JsonValue> legs = outcome.at(LEGS).items();
        if (legs.isEmpty() || outcome.is("op", "entry") || isCall(outcome)) {
            return timestamp;
        }
        if (source == Source.EVENT) {
            return legs.get(0).at("id").equals(outcome.at("payment_id")) ? timestamp + legs.size() - 1 : timestamp;
        }
        return legs.stream().filter(leg -> leg.has(TIMESTAMP)).mapToLong(leg -> leg.number(TIMESTAMP)).max().orElse(timestamp);
    }
}
