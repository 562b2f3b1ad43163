package io.suanpan.engine.model;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Figures;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderEvent.Kind;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.PayeeRecord;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultDetails;
import io.suanpan.engine.wire.OrderFrames;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Answers to the calls on orders. */
final class ModelOrderAnswers {
    private static final int MOST_EVENTS = 200;

    private ModelOrderAnswers() {}

    /** Answer about an event, which is null for the read of an order that never arrived. */
    static Result of(final Stamped call, final ModelOrder order, final ResultCode code, final ModelNote about, final boolean replayed) {
        return of(call, order, code, about, replayed, true);
    }

    static Result of(final Stamped call, final ModelOrder order, final ResultCode code, final ModelNote about, final boolean replayed,
        final boolean namesAttempt) {
        if (order.state() == null || (order.isGuessed() && !call.isRead())) {
            return call.decline(code);
        }
        return new Result(call.command().operation(), code, call.sequence(), call.timestamp(), replayed,
            about == null ? Id128.ZERO : about.event().id(), about == null ? 0 : about.event().amount(), null, null, null, null, null, null,
            null,
            order.state() != OrderState.DECLINED ? null : order.isTakenBack() ? ResultCode.CAPTURE_FAILED
                : order.isMade() ? ResultCode.AUTHORIZATION_FAILED
                : order.opening().event().result(),
            null, null,
            about == null || about.figures() == null ? null : new Figures(about.figures().available(), 0), null,
            new ResultDetails(0, List.of(), false, "", 0, List.of(), false,
                record(order, call.isRead(), call.isRead(), namesAttempt ? nextAttempt(call.command(), order, code) : 0)));
    }

    private static int nextAttempt(final Command call, final ModelOrder order, final ResultCode code) {
        final ModelNote last = switch (call.operation()) {
            case CAPTURE_ORDER, FAIL_CAPTURE -> order.last(call.order().stepNumber(), Kind.CAPTURE);
            case RAISE_ORDER -> order.last(call.order().stepNumber(), Kind.RAISE);
            case DISPUTE_ORDER -> order.last(call.order().stepNumber(), Kind.DISPUTE);
            case REFUND_ORDER -> order.lastRefund(call);
            case FAIL_REFUND, FAIL_CANCELLATION -> order.lastAttemptToRefund(call.order().stepNumber());
            case CLOSE_DISPUTE, REVERSE_ORDER -> null;
            case CANCEL_ORDER ->
                code == ResultCode.REFUND_FAILED || code == ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED ? order.failedCancellation()
                    : order.opening();
            default -> order.opening();
        };
        final boolean reopens = call.operation() == Operation.CAPTURE_ORDER
            ? (call.flags() & OrderFrames.BY_CHANNEL) != 0 && order.wasAuthorized()
            : call.operation() == Operation.PAY_ORDER ? ModelStateTable.paysAfterCancellation(call, order)
            : order.number().state().rules() >= 7 && call.operation() == Operation.DISPUTE_ORDER
                && (call.flags() & OrderFrames.DESPITE_REFUNDS) != 0 && order.captured() > 0;
        if (order.number().state().rules() < 5 || order.needsIds() || (order.state() == OrderState.CANCELLED && !reopens)) {
            return 0;
        }
        if (order.number().state().rules() >= 7 && call.operation() == Operation.CANCEL_ORDER
            && (code == ResultCode.REFUND_FAILED || code == ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED)) {
            return order.nextCancellation() > ModelNumber.MOST_ATTEMPTS || order.hasOldCancellation() ? 0 : order.nextCancellation();
        }
        if (last == null) {
            return code == ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED ? 1 : 0;
        }
        return order.hasEnded(last) && order.lastAttempt(last) < ModelNumber.MOST_ATTEMPTS ? order.lastAttempt(last) + 1 : 0;
    }

    private static OrderRecord record(final ModelOrder order, final boolean isRead, final boolean hasPayees, final int nextAttempt) {
        final ModelFeeRules.Version rule = order.shownRule();
        final List<Party> payers = order.parties(ModelMove::debit, true);
        final List<Party> payees = order.parties(ModelMove::credit, true);
        long fees = 0;
        long returned = 0;
        long net = order.captured();
        long kept = order.captured() - order.refunded() - order.takenByDisputes()
            - order.postings().stream().filter(leg -> leg.role() == ModelMove.DISPUTE_FEE).mapToLong(ModelMove::left).sum();
        for (final ModelMove leg : order.postings().stream().filter(ModelMove::isFee).toList()) {
            final Fee fee = rule == null ? null : rule.fees().get(leg.role() - ModelMove.SALE - 1);
            if (fee == null ? payees.stream().anyMatch(payee -> payee.account() == leg.debit()) : fee.of() == 0) {
                fees += leg.amount();
                returned += leg.given();
                kept -= fee != null && fee.onTop() ? 0 : leg.left();
                net -= fee != null && fee.onTop() ? 0 : leg.amount();
            }
        }
        final OrderEvent opening = order.opening() == null ? null : order.opening().event();
        final List<OrderEvent> timeline = isRead ? timeline(order) : List.of();
        return new OrderRecord(order.state(), opening == null ? 0 : opening.attempt(), payers.isEmpty() ? 0 : payers.get(0).account(),
            payees.isEmpty() ? 0 : payees.get(0).account(), order.ledger(), order.code(), order.amount(), order.reserved(),
            order.captured(), fees, net, order.refunded(), returned,
            order.disputed(), order.takenByDisputes() - order.disputed(), rule == null ? 0 : rule.number(),
            hasPayees && rule != null ? rule.name() : "", isRead ? payers : List.of(), hasPayees ? payees : List.of(),
            isRead ? order.metadata() : Map.of(), timeline,
            isRead ? order.events().size() + order.expiries().size() - timeline.size() : 0,
            hasPayees ? kept : Math.max(kept, net - order.refunded() - order.takenByDisputes() + returned - (1L << 40) + 1), nextAttempt,
            hasPayees ? payees.stream().map(payee -> figures(order, payee, payee.equals(payees.get(0)))).toList() : List.of());
    }

    /** The answer of a call on a cart has its payees. */
    static Result withPayees(final Result answer, final ModelOrder order) {
        return order.parties(ModelMove::credit, true).size() < 2 ? answer : answer.with(
            new ResultDetails(0, List.of(), false, "", 0, List.of(), false, record(order, false, true, answer.order().nextAttempt())));
    }

    private static PayeeRecord figures(final ModelOrder order, final Party payee, final boolean isFirst) {
        final List<ModelMove> sales = order.postings().stream().filter(leg -> leg.isSale() && leg.credit() == payee.account()).toList();
        final List<ModelMove> paid = order.postings().stream().filter(leg -> leg.debit() == payee.account()).toList();
        final List<ModelMove> fees = paid.stream().filter(leg -> leg.isFee() && isDeducted(order, leg)).toList();
        final long byIds = !isFirst ? 0
            : order.captured() - order.postings().stream().filter(ModelMove::isSale).mapToLong(ModelMove::amount).sum();
        final long captured = byIds + sales.stream().mapToLong(ModelMove::amount).sum();
        final long left = byIds + sales.stream().mapToLong(ModelMove::left).sum();
        final long disputed = disputed(order, payee.account(), true);
        final long chargedBack = disputed(order, payee.account(), false);
        return new PayeeRecord(payee.account(), payee.amount(),
            order.holds().stream().filter(hold -> hold.isSale() && hold.credit() == payee.account()).mapToLong(order::left).sum(), captured,
            fees.stream().mapToLong(ModelMove::amount).sum(), captured - left - disputed - chargedBack,
            fees.stream().mapToLong(ModelMove::given).sum(), disputed, chargedBack, left - paid.stream()
                .filter(leg -> fees.contains(leg) || leg.role() == ModelMove.DISPUTE_FEE).mapToLong(ModelMove::left).sum(),
            "", 0);
    }

    private static boolean isDeducted(final ModelOrder order, final ModelMove leg) {
        final Fee fee = order.shownRule() == null ? null : order.shownRule().fees().get(leg.role() - ModelMove.SALE - 1);
        return fee == null || (fee.of() == 0 && !fee.onTop());
    }

    private static long disputed(final ModelOrder order, final long payee, final boolean isOpen) {
        long sum = 0;
        for (final ModelNote dispute : order.disputes().filter(one -> (order.end(one) == null) == isOpen).toList()) {
            final List<ModelMove> taken = order.postingsOf(dispute).stream().filter(ModelMove::isSale).toList();
            final List<Long> won = ModelMove.divide(order.won(dispute), taken.stream().map(ModelMove::amount).toList());
            for (int i = 0; i < taken.size(); i++) {
                sum += taken.get(i).debit() == payee ? taken.get(i).amount() - won.get(i) : 0;
            }
        }
        return sum;
    }

    private static List<OrderEvent> timeline(final ModelOrder order) {
        final List<OrderEvent> events = new ArrayList<>(
            order.events().stream()
                .map(note -> order.givesBack(note) ? note.asAttempt(order.number().text(), note.event().attempt()) : note)
                .map(note -> note.shown(order.number().state().rules() >= 5)).toList());
        while (events.stream().mapToInt(ModelOrderAnswers::rows).sum() > MOST_EVENTS) {
            events.remove(events.stream().filter(event -> !event.kind().text().startsWith("dispute")).findFirst().orElseThrow());
        }
        order.expiries().forEach(
            expiry -> events.add((int) events.stream().takeWhile(event -> event.timestamp() < expiry.timestamp()).count(), expiry));
        return events;
    }

    private static int rows(final OrderEvent event) {
        final int bytes = ModelOrderRecords.text(event.metadata()).getBytes(StandardCharsets.UTF_8).length;
        return 1 + Math.max((bytes + 99) / 100, event.timeoutS() == 0 ? 0 : 1);
    }
}
