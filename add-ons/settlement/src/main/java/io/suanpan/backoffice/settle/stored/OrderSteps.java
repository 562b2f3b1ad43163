package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.settle.plan.Codes;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.ledger.books.PostingRole;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Orders and steps of the rows of a statement. The record of a step has no scope, so its order is that of the record that it refers to. */
public final class OrderSteps {
    /** From a failure to its refund, its capture and its hold. */
    private static final int LONGEST_CHAIN = 4;
    private static final int RECORDS_A_READ = 500;

    private OrderSteps() {}

    /** Reads the orders of those rows that calls have made, by the ids of the rows. One that the node has forgotten is left out. */
    public static Map<UUID, OrderName> orders(final Books books, final List<? extends Transfer> rows) {
        final Map<UUID, OrderName> orders = new HashMap<>();
        Map<UUID, Transfer> reached = new HashMap<>();
        for (final Transfer row : rows) {
            if (row.step() != null) {
                reached.put(row.id(), row);
            }
        }
        for (int depth = 0; depth < LONGEST_CHAIN && !reached.isEmpty(); depth++) {
            reached.entrySet().removeIf(row -> isOrigin(row.getValue()) && orders.put(row.getKey(), name(row.getValue())) == null);
            reached = follow(books, reached);
        }
        return orders;
    }

    /** Reads the number of a row's dispute; empty = it has none, or the timeline of its order, which can be null, no longer shows it. */
    public static String disputeNumber(final Books books, final Transfer row, final OrderName of) {
        final OrderRecord order = Codes.role(row) == PostingRole.CHARGEBACK && row.reference() != null
            ? books.order(of == null || of.scope().isEmpty() ? null : of.scope(), row.reference()) : null;
        return order == null ? "" : order.timeline().stream().filter(event -> event.kind() == row.step() && hasMade(event, row))
            .map(OrderEvent::number).findAny().orElse("");
    }

    /** Returns true if a record knows its order, or refers to nothing. */
    private static boolean isOrigin(final Transfer record) {
        return record.step() == null || record.step() == OrderEvent.Kind.PAYMENT || record.step() == OrderEvent.Kind.AUTHORIZATION;
    }

    private static OrderName name(final Transfer origin) {
        return new OrderName(Objects.requireNonNullElse(origin.scope(), ""), Objects.requireNonNullElse(origin.reference(), ""));
    }

    /** Replaces each record by the one that it refers to. A fee of a step refers to none. */
    private static Map<UUID, Transfer> follow(final Books books, final Map<UUID, Transfer> records) {
        final List<UUID> ids = records.values().stream()
            .filter(record -> !record.kind().equals("transfer") && !record.kind().equals("hold"))
            .map(Transfer::otherId).distinct().toList();
        final Map<UUID, Transfer> read = new HashMap<>();
        ids.stream().gather(Gatherers.windowFixed(RECORDS_A_READ)).flatMap(some -> books.read(Transfer.readAllNamed(some)).stream())
            .filter(record -> record.result() == Reason.OK).forEach(record -> read.put(record.id(), record));
        final Map<UUID, Transfer> next = new HashMap<>();
        records.forEach((row, record) -> next.computeIfAbsent(row, id -> read.get(record.otherId())));
        return next;
    }

    /** Returns true if a posting is a leg of a step. */
    public static boolean hasMade(final OrderEvent event, final Transfer row) {
        return IntStream.rangeClosed(1, Payment.MAX_LEGS).anyMatch(leg -> LegIds.leg(Id128.of(event.id()), leg).equals(Id128.of(row.id())));
    }
}
