package io.suanpan.engine.model;

import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Figures;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultDetails;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Answers to the calls on orders. */
final class ModelOrderAnswers {
    private static final int MOST_EVENTS = 200;

    private ModelOrderAnswers() {}

    /** Answer about an event, which is null for the read of an order that never arrived. */
    static Result of(final Stamped call, final ModelOrder order, final ResultCode code, final ModelNote about, final boolean replayed) {
        if (order.state() == null) {
            return call.decline(code);
        }
        return new Result(call.command().operation(), code, call.sequence(), call.timestamp(), replayed,
            about == null ? Id128.ZERO : about.event().id(), about == null ? 0 : about.event().amount(), null, null, null, null, null, null,
            null, order.state() == OrderState.DECLINED ? order.first().reason() : null, null, null,
            about == null || about.figures() == null ? null : new Figures(about.figures().available(), 0), null,
            new ResultDetails(0, List.of(), false, "", 0, List.of(), false, record(order, call.isRead())));
    }

    private static OrderRecord record(final ModelOrder order, final boolean isRead) {
        final ModelFeeRules.Version rule = order.rule();
        final List<Party> payers = order.parties(ModelMove::debit);
        final List<Party> payees = order.parties(ModelMove::credit);
        long fees = 0;
        long returned = 0;
        long net = order.captured();
        for (final ModelMove leg : order.postings().stream().filter(ModelMove::isFee).toList()) {
            final Fee fee = rule == null ? null : rule.fees().get(leg.role() - ModelMove.SALE - 1);
            if (fee == null ? payees.stream().anyMatch(payee -> payee.account() == leg.debit()) : fee.of() == 0) {
                fees += leg.amount();
                returned += leg.target().settled();
                net -= fee != null && fee.onTop() ? 0 : leg.amount();
            }
        }
        final OrderEvent opening = order.opening() == null ? null : order.opening().event();
        final int omitted = isRead ? Math.max(0, order.events().size() - MOST_EVENTS) : 0;
        return new OrderRecord(order.state(), opening == null ? 0 : opening.attempt(), payers.isEmpty() ? 0 : payers.get(0).account(),
            payees.isEmpty() ? 0 : payees.get(0).account(), opening == null ? 0 : order.first().content().ledger(), order.code(),
            opening == null ? 0 : opening.amount(), order.reserved(), order.captured(), fees, net, order.refunded(), returned,
            order.disputed(), order.takenByDisputes() - order.disputed(), rule == null ? 0 : rule.number(),
            isRead && rule != null ? rule.name() : "", isRead ? payers : List.of(), isRead ? payees : List.of(),
            isRead ? order.metadata() : Map.of(), isRead ? timeline(order, omitted) : List.of(), omitted);
    }

    private static List<OrderEvent> timeline(final ModelOrder order, final int omitted) {
        final List<OrderEvent> events = new ArrayList<>(order.events().stream().map(ModelNote::event).toList());
        events.stream().filter(event -> !event.kind().text().startsWith("dispute")).limit(omitted).toList().forEach(events::remove);
        if (order.hasExpired()) {
            final int timeoutS = order.first().kind() == Operation.HOLD ? order.first().content().timeoutS() : 0;
            final long expiryNs = ModelHold.dueNs(order.first().timestamp() + order.holds().size() - 1, timeoutS);
            events.add((int) events.stream().takeWhile(event -> event.timestamp() < expiryNs).count(),
                new OrderEvent(OrderEvent.Kind.EXPIRY,
                    ResultCode.OK, "", 1, Math.max(0, order.opening().event().amount() - order.captured()), 0, Id128.ZERO, expiryNs, 0));
        }
        return events;
    }
}
