package io.suanpan.backoffice.events;

import io.suanpan.backoffice.postings.Movement;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.FeeCodec;
import io.suanpan.engine.command.Figures;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.PaymentFrames;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.orders.OrderView;
import io.suanpan.engine.wire.ReferenceFrames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Events of one journal entry, from its commands, their results and their postings. For one use. */
final class EntryEvents {
    private final Ledger ledger;
    private final FrameWindow commands;
    private final EntryCommands copy;
    private final ResultBatch results;
    private final List<Movement> movements;
    private final EntryOrders orders;
    private final List<BookEvent> events = new ArrayList<>();

    private int bookDate;
    /** Number of movements that are in events. */
    private int taken;
    private Map<Long, String> references;

    /**
     * Prepares the events of the entry that a ledger has applied last.
     *
     * @param bookDate book date before the entry
     */
    EntryEvents(
        final Ledger ledger, final int bookDate, final FrameWindow commands, final ResultBatch results, final List<Movement> movements,
        final EntryOrders orders) {
        this.ledger = ledger;
        this.bookDate = bookDate;
        this.commands = commands;
        this.copy = new EntryCommands(commands);
        this.results = results;
        this.movements = movements;
        this.orders = orders;
    }

    List<BookEvent> list() {
        int next = 0;
        while (next < commands.count()) {
            next += add(next);
        }
        if (taken != movements.size()) {
            throw new IllegalStateException("no command has made " + movements.get(taken));
        }
        return events;
    }

    /** Adds the events that begin at a command. Returns the number of commands that they cover. */
    private int add(final int first) {
        final long sequence = sequence(first);
        while (hasMovementUpTo(sequence) && movements.get(taken).posting().expired()) {
            addExpiry(movements.get(taken++), false);
        }
        final Operation operation = Operation.ofNumber(CommandFrame.operation(commands.buffer(), commands.offset(first)));
        if (operation.isRead() || operation.isOfNodes()
            || (ResultFrame.marks(results.frames().buffer(), results.frames().offset(first)) & ResultFrame.DRY_RUN) != 0) {
            return 1;
        }
        if (operation.layout() == Operation.Layout.ORDER) {
            addCall(first, operation);
            return 1;
        }
        final boolean isDone = results.resultCode(first) == ResultCode.OK.number();
        if (operation.layout() != Operation.Layout.TRANSFER) {
            if (isDone) {
                addChange(first, operation);
            }
            return 1;
        }
        final int legs = legs(first);
        if (isDone) {
            addPayment(first, legs, operation);
        } else {
            addDecline(first, legs);
        }
        return legs;
    }

    /** Commands of the payment that begins at a command. One that its batch has cut off ends there. */
    private int legs(final int first) {
        final int most = PaymentFrames.commands(commands, first);
        int legs = 1;
        while (legs < most
            && (CommandFrame.control(commands.buffer(), commands.offset(first + legs - 1)) & CommandFrame.END_OF_BATCH) == 0) {
            legs++;
        }
        return legs;
    }

    private void addExpiry(final Movement movement, final boolean isInPayment) {
        final long sequence = movement.posting().sequence();
        events.add(new ExpiryEvent(sequence, nextIndex(sequence), movement, isInPayment, orders.ofHold(movement)));
    }

    private void addCall(final int at, final Operation operation) {
        final ResultCode code = ResultCode.ofNumber(results.resultCode(at));
        final int marks = ResultFrame.marks(results.frames().buffer(), results.frames().offset(at));
        final long sequence = sequence(at);
        if ((marks & ResultFrame.NOTED) != 0) {
            events.add(new RepeatEvent(sequence, nextIndex(sequence), timestamp(at), bookDate, orders.call(at), code,
                new EventRequest(copy, at, 1)));
        }
        if ((marks & ResultFrame.REPLAYED) != 0 || code == ResultCode.RECALL_NEEDED) {
            return;
        }
        final OrderView order = orders.ofCall(at, results.isOrder(at));
        final EventRequest request = new EventRequest(copy, at, 1);
        final List<Movement> own = takeUpTo(sequence);
        final OrderEvent.Kind kind = OrderEvent.Kind.of(operation, CommandFrame.flags(commands.buffer(), commands.offset(at)));
        if (code != ResultCode.OK) {
            events.add(new DeclineEvent(sequence, nextIndex(sequence), timestamp(at), bookDate, orders.call(at), false, code, 0,
                figuresOfCall(at), order, request));
        } else if (own.isEmpty()) {
            events.add(new OrderChangeEvent(sequence, nextIndex(sequence), timestamp(at), bookDate, orders.call(at),
                results.order(at).stepAmount(), order, kind, request));
        } else {
            events.add(new PaymentEvent(sequence, nextIndex(sequence), operation, own.get(0).posting().paymentId(), false, own,
                order, kind, request));
        }
    }

    /** A replay keeps no rows, so this reads only the frame. */
    private Figures figuresOfCall(final int at) {
        final long available = results.isOrder(at) ? results.order(at).available() : ResultFrame.NONE;
        return available == ResultFrame.NONE ? null : new Figures(available, 0);
    }

    private void addPayment(final int first, final int legs, final Operation operation) {
        final long sequence = sequence(first);
        final List<Movement> own = takeUpTo(sequence + legs - 1);
        if (own.isEmpty()) {
            events.add(new TombstoneEvent(sequence, nextIndex(sequence), timestamp(first), bookDate, command(first).reference(),
                orders.ifCancelled(first), new EventRequest(copy, first, legs)));
            return;
        }
        final int offset = commands.offset(first);
        final Id128 id = new Id128(CommandFrame.idHi(commands.buffer(), offset), CommandFrame.idLo(commands.buffer(), offset));
        final OrderView order = operation == Operation.RELEASE ? orders.ofHold(own.get(0))
            : orders.ofAttempt(first, operation == Operation.REVERSE ? command(first).reference() : id);
        events.add(new PaymentEvent(sequence, nextIndex(sequence), operation, id, legs > 1, own, order,
            order == null ? null : orderEvent(operation), new EventRequest(copy, first, legs)));
        for (int i = 1; i < own.size(); i++) {
            if (own.get(i).posting().expired()) {
                addExpiry(own.get(i), true);
            }
        }
    }

    /** Meaning of a command with an id for the order that it belongs to. */
    private static OrderEvent.Kind orderEvent(final Operation operation) {
        return switch (operation) {
            case TRANSFER, PAY -> OrderEvent.Kind.PAYMENT;
            case HOLD -> OrderEvent.Kind.AUTHORIZATION;
            case REVERSE -> OrderEvent.Kind.CANCELLATION;
            default -> null;
        };
    }

    private void addDecline(final int first, final int legs) {
        int declined = first;
        for (int i = first + legs - 1; i >= first; i--) {
            declined = results.resultCode(i) == ResultCode.LINKED_EVENT_FAILED.number() ? declined : i;
        }
        final ResultCode code = ResultCode.ofNumber(results.resultCode(declined));
        if (code == ResultCode.EXISTS || code == ResultCode.ID_ALREADY_FAILED || code == ResultCode.RECALL_NEEDED) {
            return;
        }
        if (references == null) {
            references = PaymentFrames.bySequence(commands);
        }
        final long sequence = sequence(first);
        final Command command = command(first).toBuilder().merchantReference(references.getOrDefault(sequence, "")).build();
        final int leg = legs == 1 ? ResultFrame.leg(results.frames().buffer(), results.frames().offset(first))
            : code == ResultCode.LINKED_EVENT_FAILED ? 0 : declined - first + 1;
        final Figures figures = results.isDeclineByAmount(declined)
            ? new Figures(results.decline(declined).available(), results.decline(declined).ruleLimit()) : null;
        final OrderView order = code.isTransient() ? orders.ofAttempt(first, command.id())
            : code == ResultCode.ALREADY_REVERSED ? orders.ifCancelled(first) : null;
        events.add(new DeclineEvent(sequence, nextIndex(sequence), timestamp(first), bookDate, command, legs > 1, code, leg, figures,
            order, new EventRequest(copy, first, legs)));
    }

    private void addChange(final int at, final Operation operation) {
        final long sequence = sequence(at);
        final Command command = operation == Operation.SET_RULE ? rule(at) : command(at);
        if (operation == Operation.DAY_CUT) {
            events.add(new DayCutEvent(sequence, nextIndex(sequence), timestamp(at), command.bookDate(), bookDate,
                CutTotals.of(ledger, bookDate, movements.subList(taken, movements.size())), new EventRequest(copy, at, 1)));
            bookDate = command.bookDate();
        } else {
            events.add(new ChangeEvent(sequence, nextIndex(sequence), timestamp(at), bookDate, command, new EventRequest(copy, at, 1)));
        }
    }

    private Command rule(final int at) {
        final List<Fee> fees = new ArrayList<>();
        for (int i = at + 1; i < commands.count(); i++) {
            final int offset = commands.offset(i);
            if (CommandFrame.operation(commands.buffer(), offset) == Operation.REFERENCE.number()
                && i - ReferenceFrames.distance(commands.buffer(), offset) == at) {
                FeeCodec.read(commands.buffer(), offset, fees);
            }
        }
        return command(at).toBuilder().fees(fees).ruleVersion((int) results.posting(at).amount()).build();
    }

    private List<Movement> takeUpTo(final long sequence) {
        final int from = taken;
        while (hasMovementUpTo(sequence)) {
            taken++;
        }
        return movements.subList(from, taken);
    }

    private boolean hasMovementUpTo(final long sequence) {
        return taken < movements.size() && movements.get(taken).posting().sequence() <= sequence;
    }

    private int nextIndex(final long sequence) {
        final BookEvent last = events.isEmpty() ? null : events.get(events.size() - 1);
        return last != null && last.sequence() == sequence ? last.index() + 1 : 1;
    }

    private Command command(final int at) {
        return Command.decode(commands.buffer(), commands.offset(at));
    }

    private long sequence(final int at) {
        return CommandFrame.sequence(commands.buffer(), commands.offset(at));
    }

    private long timestamp(final int at) {
        return CommandFrame.timestamp(commands.buffer(), commands.offset(at));
    }
}
