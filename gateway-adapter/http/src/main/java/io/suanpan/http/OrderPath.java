package io.suanpan.http;

import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.Operation;
import io.suanpan.text.TextFault;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Call that a path under {@code /v1/orders} requests. A number is one whole segment, whatever its text is.
 *
 * @param operation operation of the call
 * @param order     number of the order, percent-encoded; null = the body has it
 * @param step      number of the dispute that is closed, or of the step that has failed, percent-encoded; otherwise null
 */
record OrderPath(Operation operation, String order, String step) {
    private static final String ORDERS = "/v1/orders";
    private static final Pattern BELOW = Pattern.compile(ORDERS + "/([^/]+)(?:/([a-z]+)(?:(?:/([^/]+))?(/[a-z]+))?)?");
    private static final Map<String, Operation> CALLS = Map.of("captures", Operation.CAPTURE_ORDER, "refunds", Operation.REFUND_ORDER,
        "cancel", Operation.CANCEL_ORDER, "disputes", Operation.DISPUTE_ORDER, "raises", Operation.RAISE_ORDER,
        "fail", Operation.FAIL_ORDER, "reversals", Operation.REVERSE_ORDER, "releases", Operation.RELEASE_ORDER,
        "cancel/fail", Operation.FAIL_CANCELLATION);
    /** Calls whose path has the number of a step between these two words. */
    private static final Map<String, Operation> ON_STEP = Map.of("disputes/close", Operation.CLOSE_DISPUTE,
        "refunds/fail", Operation.FAIL_REFUND, "captures/fail", Operation.FAIL_CAPTURE);
    private static final OrderPath PAYMENT = new OrderPath(Operation.PAY_ORDER, null, null);

    /** Finds the call of a path; null = the path has none. */
    static OrderPath of(final String path) {
        if (path.equals(ORDERS)) {
            return PAYMENT;
        }
        final Matcher parts = BELOW.matcher(path);
        if (!parts.matches()) {
            return null;
        }
        final Map<String, Operation> calls = parts.group(3) == null ? CALLS : ON_STEP;
        final Operation operation = parts.group(2) == null ? Operation.LOOKUP_ORDER
            : calls.get(parts.group(2) + Objects.requireNonNullElse(parts.group(4), ""));
        return operation == null ? null : new OrderPath(operation, parts.group(1), parts.group(3));
    }

    /** Returns true if a path can only mean an order. */
    static boolean isBelow(final String path) {
        return path.startsWith(ORDERS + '/') && path.length() > ORDERS.length() + 1;
    }

    /** Members of the command that the URL gives. The parser checks their values. */
    Map<Field, String> members(final Query query) throws TextFault {
        final String scope = query.only(name -> name.equals(Field.SCOPE.text()) || (operation.isRead() && Freshness.has(name)))
            .text(Field.SCOPE.text());
        final Map<Field, String> members = new EnumMap<>(Field.class);
        members.put(Field.OP, operation.text());
        if (scope != null) {
            members.put(Field.SCOPE, scope);
        }
        if (order != null) {
            final Field member = Fields.of(operation).has(Field.ORDER_NUMBER) ? Field.ORDER_NUMBER : Field.NUMBER;
            members.put(member, Query.segment(member.text(), order));
        }
        if (step != null) {
            members.put(Field.NUMBER, Query.segment(Field.NUMBER.text(), step));
        }
        return members;
    }
}
