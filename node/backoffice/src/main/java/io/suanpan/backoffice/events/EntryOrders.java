package io.suanpan.backoffice.events;

import io.suanpan.backoffice.postings.Movement;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.OrderCodec;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.ledger.OrderWatch;
import io.suanpan.engine.ledger.books.Posting;
import io.suanpan.engine.ledger.orders.OrderView;
import io.suanpan.engine.ledger.recall.NumberUse;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.agrona.concurrent.UnsafeBuffer;

/** Orders that one journal entry touches, each as it was right after its command, chain or expiry. For one use. */
final class EntryOrders {
    private final OrderWatch watch;
    private final FrameWindow commands;
    private final List<Movement> movements;
    /** For each command, the index of its order number or reference; 0 = it has none. */
    private final int[] numbers;
    private final OrderView[] afterCommands;
    private final Map<Id128, OrderView> afterHolds = new HashMap<>();

    private int seenCommands;
    private int seenMovements;

    /** Prepares for an entry whose postings will be added to a list. */
    EntryOrders(final OrderWatch watch, final FrameWindow commands, final List<Movement> movements) {
        this.watch = watch;
        this.commands = commands;
        this.movements = movements;
        numbers = new int[commands.count()];
        afterCommands = new OrderView[commands.count()];
        for (int i = 0; i < commands.count(); i++) {
            final Extension type = Extension.of(commands.buffer(), commands.offset(i));
            if (type == Extension.ORDER_NUMBER || type == Extension.REFERENCE) {
                numbers[i - ReferenceFrames.distance(commands.buffer(), commands.offset(i))] = i;
            }
        }
    }

    /** Reads the orders that have changed since the last call, now that a number of commands is applied. */
    void onApplied(final int count) {
        final UnsafeBuffer buffer = commands.buffer();
        final int last = commands.offset(Math.max(0, count - 1));
        if (watch.takeNewOrder() && count == seenCommands + 1) {
            afterCommands[seenCommands++] = watch.readNew(CommandFrame.sequence(buffer, last));
        }
        for (; seenCommands < count; seenCommands++) {
            final int offset = commands.offset(seenCommands);
            if (numbers[seenCommands] != 0 && mayChangeOrder(buffer, offset)) {
                afterCommands[seenCommands] = read(
                    Operations.isOnOrder(CommandFrame.operation(buffer, offset)) ? OrderFrames.scope(buffer, offset) : "",
                    ReferenceFrames.text(buffer, commands.offset(numbers[seenCommands])), last);
            }
        }
        while (seenMovements < movements.size() && !endsHoldOfOrder(movements.get(seenMovements))) {
            seenMovements++;
        }
        if (seenMovements < movements.size()) {
            movements.subList(seenMovements, movements.size()).stream().filter(EntryOrders::endsHoldOfOrder)
                .collect(Collectors.groupingBy(Movement::order))
                .forEach((name, ends) -> onHoldsEnded(read(name.scope(), name.number(), last), ends));
            seenMovements = movements.size();
        }
    }

    /** Whole call on an order. */
    Command call(final int index) {
        return OrderCodec.decode(commands, numbers[index]);
    }

    /** Order of a call. It has a state if the call's answer had one. */
    OrderView ofCall(final int index, final boolean isAnswered) {
        final OrderView order = afterCommands[index];
        return isAnswered ? order : OrderView.unknown(order.scope(), order.number());
    }

    /** Order of a command's reference, if an id is that of its last attempt; otherwise null, because the reference is only a label. */
    OrderView ofAttempt(final int index, final Id128 id) {
        final OrderView order = afterCommands[index];
        return order != null && order.record() != null && order.id().equals(id) ? order : null;
    }

    /** Order of a command's reference, if it is cancelled; otherwise null. */
    OrderView ifCancelled(final int index) {
        final OrderView order = afterCommands[index];
        return order != null && order.record() != null && order.record().state() == OrderState.CANCELLED ? order : null;
    }

    /** Order whose hold an expiry or a release has ended; null = the hold belongs to none. */
    OrderView ofHold(final Movement end) {
        return end.order() == null ? null : afterHolds.get(end.posting().reference());
    }

    private static boolean mayChangeOrder(final UnsafeBuffer buffer, final int offset) {
        final int operation = CommandFrame.operation(buffer, offset);
        if (Operations.isOnOrder(operation)) {
            return !Operation.isRead(operation);
        }
        final NumberUse use = NumberUse.of(buffer, offset);
        return use != NumberUse.NONE && use != NumberUse.REFUND;
    }

    private static boolean endsHoldOfOrder(final Movement movement) {
        return movement.order() != null && movement.posting().order() == null;
    }

    /** Nothing recalls an order when its hold ends. If its amounts do not add up, a capture may have left the memory. */
    private void onHoldsEnded(final OrderView order, final List<Movement> ends) {
        final long freed = ends.stream().map(Movement::posting).filter(end -> !order.fees().contains(end.reference()))
            .mapToLong(Posting::amount).sum();
        final OrderRecord record = order.record();
        final boolean isWhole = record != null && record.captured() + record.reserved() + freed == record.amount();
        ends.forEach(end -> afterHolds.put(end.posting().reference(), isWhole ? order : OrderView.unknown(order.scope(), order.number())));
    }

    private OrderView read(final String scope, final String number, final int last) {
        return watch.read(scope, number, CommandFrame.sequence(commands.buffer(), last), CommandFrame.timestamp(commands.buffer(), last));
    }
}
