package io.suanpan.engine.model;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent.Kind;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.table.RulesPage;
import io.suanpan.engine.wire.OrderFrames;
import java.util.Locale;
import java.util.Map;

/** Result of each call on an order in each state, read from the table in the money rules. */
final class ModelStateTable {
    private static final Map<String, Map<String, String>> CELLS = RulesPage.read().states();

    private ModelStateTable() {}

    /** Returns true for a payment by the channel that no attempt stands against. */
    static boolean paysAfterCancellation(final Command call, final ModelOrder order) {
        return order.number().state().rules() >= 8
            && (call.flags() & (OrderFrames.BY_CHANNEL | OrderFrames.AUTHORIZE)) == OrderFrames.BY_CHANNEL
            && (order.opening() == null || order.hasEnded(order.opening()));
    }

    /** Result of a call with a new number; null = it is checked by its amount and its accounts. */
    static ResultCode refusal(final Command command, final ModelOrder order) {
        final Operation call = command.operation();
        final boolean isOfDispute = order.state() == OrderState.DISPUTED || order.state() == OrderState.CHARGED_BACK;
        if (call == Operation.FAIL_CAPTURE || call == Operation.REVERSE_ORDER) {
            return order.state() == null ? ResultCode.ORDER_NOT_FOUND
                : order.state() == OrderState.CANCELLED ? ResultCode.ORDER_CANCELLED : null;
        }
        if (order.state() == OrderState.CANCELLED && call == Operation.PAY_ORDER && paysAfterCancellation(command, order)) {
            return null;
        }
        if (order.isTakenBack() && order.state() != OrderState.CANCELLED && call == Operation.PAY_ORDER) { // it has no next attempt
            return ResultCode.EXISTS;
        }
        if (order.isTakenBack() && order.state() != OrderState.CANCELLED
            && (call == Operation.REFUND_ORDER || call == Operation.DISPUTE_ORDER)) {
            return ResultCode.ORDER_NOT_PAID;
        }
        if (call == Operation.CLOSE_DISPUTE || call == Operation.FAIL_REFUND || call == Operation.FAIL_CANCELLATION
            || call == Operation.FAIL_ORDER) {
            final Kind subject = call == Operation.CLOSE_DISPUTE ? Kind.DISPUTE : Kind.REFUND;
            final boolean isKnown = call != Operation.FAIL_ORDER && order.failing(command.order().stepNumber(), subject,
                subject == Kind.DISPUTE ? 0 : command.order().attempt()) != null;
            return order.state() == null ? ResultCode.ORDER_NOT_FOUND
                : order.state() == OrderState.CANCELLED && !isKnown ? ResultCode.ORDER_CANCELLED : null;
        }
        if (call == Operation.CAPTURE_ORDER && (command.flags() & OrderFrames.BY_CHANNEL) != 0 && order.state() != null) {
            if (order.state() == OrderState.CANCELLED) {
                return order.wasAuthorized() && !order.needsIds() ? null : ResultCode.ORDER_CANCELLED;
            }
            return order.wasAuthorized() ? null : ResultCode.ORDER_NOT_AUTHORIZED;
        }
        if (call == Operation.CAPTURE_ORDER && isOfDispute && order.number().state().rules() < 5) {
            return ResultCode.ORDER_NOT_AUTHORIZED;
        }
        final String[] cell = CELLS.get(order.state() == null ? "none" : order.state().text())
            .get(call == Operation.RAISE_ORDER ? "capture_order" : call.text()).split(" ", 2);
        final boolean applies = cell.length == 1 || switch (cell[1]) {
            case "until a capture" -> order.postings().isEmpty();
            case "after a cancellation" -> order.cancellation() != null;
            case "for the next attempt" -> true;
            case "unless it reserves money" -> order.openHolds().isEmpty();
            case "unless by_channel" -> (command.flags() & OrderFrames.BY_CHANNEL) == 0;
            case "unless despite_refunds" -> (command.flags() & OrderFrames.DESPITE_REFUNDS) == 0 || order.captured() == 0;
            case "until the next attempt" ->
                !order.hasEnded(order.opening()) || command.order().attempt() <= order.lastAttempt(order.opening());
            default -> throw new AssertionError("the table of states has an unknown condition: " + cell[1]);
        };
        if (applies && cell[0].equals("hold_expired")) { // a repeat, whose content is compared first
            return ResultCode.EXISTS;
        }
        return applies && !cell[0].equals("ok") ? ResultCode.valueOf(cell[0].toUpperCase(Locale.ROOT)) : null;
    }
}
