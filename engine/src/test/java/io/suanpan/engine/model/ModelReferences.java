package io.suanpan.engine.model;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Rules by which a command with an id heeds the order that has its reference as a number. */
final class ModelReferences {
    private ModelReferences() {}

    /** Refuses a command with a new id, or lets the other rules check it. */
    static Result evaluate(final ModelState state, final Stamped stamped, final boolean isPaymentOfNumber, final Supplier<Result> others) {
        final Command command = stamped.command();
        if (state.rules() >= 8 && meetsOrder(state, stamped)) {
            return stamped.decline(ResultCode.BELONGS_TO_ORDER);
        }
        if (state.rules() < 4 || command.merchantReference().isEmpty()) {
            return others.get();
        }
        final ModelNumber number = new ModelNumber(state, "", command.merchantReference(), stamped.timestamp());
        if (command.operation() == Operation.REVERSE) {
            return reverse(number, stamped, others);
        }
        final boolean isTwice = switch (command.operation()) {
            case CAPTURE -> {
                final ModelRecord hold = number.known(command.reference());
                yield isMade(hold) && (number.gives(ModelNumber.HOLD, hold.id()) ? !isPaymentOfNumber && isPaid(number, hold)
                    : isPaymentOfNumber && isCaptured(number, hold.content()));
            }
            case REFUND -> {
                final ModelRecord made = number.known(ModelNumber.refundId(command.reference(), command.id()));
                yield isMade(made) || (made != null && made.isNote() && made.content().code() == ModelNote.GUARD);
            }
            default -> isPaymentOfNumber && isCaptured(number, command);
        };
        final ModelRecord original = command.operation() == Operation.REFUND ? number.known(command.reference()) : null;
        if (!isTwice && original != null && original.isPosting() && original.has(ModelRecord.UNGUARDED)) {
            return stamped.decline(ResultCode.BELONGS_TO_ORDER);
        }
        return isTwice ? stamped.decline(ResultCode.EXISTS_WITH_DIFFERENT_FLAGS) : others.get();
    }

    /** Returns true if a command names what a call has made, or holds money with the number of an order. */
    private static boolean meetsOrder(final ModelState state, final Stamped stamped) {
        final Command command = stamped.command();
        final ModelNumber number = new ModelNumber(state, "", command.merchantReference(), stamped.timestamp());
        if (ModelAttempts.isPayment(command)) {
            return command.operation() == Operation.HOLD && !number.text().isEmpty() && number.gives(ModelNumber.HOLD, command.id())
                && new ModelOrder(number, false).hasEventOfCall();
        }
        final ModelRecord named = number.known(command.reference());
        return state.belongsToOrder(named)
            && !(command.operation() == Operation.RELEASE && state.records().outlastsMemory(named, stamped.timestamp()));
    }

    private static boolean isPaid(final ModelNumber number, final ModelRecord hold) {
        final ModelOrder order = new ModelOrder(number, false);
        return order.isMade() && order.hasMoney() && !order.isPaidByCaptureOf(hold.id())
            && order.ordered().stream().anyMatch(sale -> sale.debit() == hold.content().debitAccountId())
            && order.ordered().stream().anyMatch(sale -> sale.credit() == hold.content().creditAccountId());
    }

    private static boolean isCaptured(final ModelNumber number, final Command payment) {
        final ModelRecord hold = number.made(ModelNumber.HOLD);
        return hold != null && hold.kind() == Operation.HOLD && hold.content().debitAccountId() == payment.debitAccountId()
            && hold.content().creditAccountId() == payment.creditAccountId()
            && (number.captured(hold) != 0 || number.captureOf(hold) != null);
    }

    private static Result reverse(final ModelNumber number, final Stamped stamped, final Supplier<Result> others) {
        final Command command = stamped.command();
        final ModelRecord original = number.known(command.reference());
        final ModelOrder before = new ModelOrder(number);
        final boolean misses = original == null || original.isContentless();
        final boolean meansOrder = misses
            ? ModelReturns.shape(command) == null && (number.gives("reverse", command.id())
                || Stream.of(ModelNumber.ENTRY, ModelNumber.TRANSFER, ModelNumber.HOLD)
                    .anyMatch(form -> number.gives(form, command.reference())))
            : before.isMade() && before.first().id().equals(original.id()) && !before.hasOtherMoney();
        if (meansOrder && misses && number.state().rules() >= 8 && before.hasEventOfCall()) {
            return stamped.decline(ResultCode.BELONGS_TO_ORDER);
        }
        if (meansOrder && misses && before.hasMoney()) {
            return stamped.decline(ResultCode.ORDER_STILL_PAID);
        }
        final long amount = before.left() + before.reserved();
        final Result result = others.get();
        final ModelOrder after = new ModelOrder(number);
        if (meansOrder && result.code() == ResultCode.OK && after.cancellation() == null && isUndone(after)) {
            final OrderEvent event = new OrderEvent(OrderEvent.Kind.CANCELLATION, ResultCode.OK, "", 1, amount, 0, Id128.ZERO,
                stamped.timestamp(), number.state().bookDate(), 0, 0, 0, false, 0, Map.of(), false, 0, "");
            new ModelOrderRecords(after, stamped, null).step(new ModelNote(event, OrderCall.cancel(number.text()).build(), null), List.of(),
                0);
        }
        return result;
    }

    private static boolean isUndone(final ModelOrder order) {
        return !order.hasMoney() && order.takenByDisputes() == 0 && order.postings().stream().allMatch(leg -> order.left(leg) == 0)
            && (!order.needsIds() || order.number().gives(ModelNumber.HOLD, order.first().id()));
    }

    private static boolean isMade(final ModelRecord record) {
        return record != null && record.hasAccounts();
    }
}
