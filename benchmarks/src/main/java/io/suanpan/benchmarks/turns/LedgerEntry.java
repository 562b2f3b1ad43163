package io.suanpan.benchmarks.turns;

import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.run.OrderSettings;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.TransferFlags;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/** Frames of one journal entry, as ports would have made them from the requests of a load. Reusable. One thread. */
final class LedgerEntry {
    /** Most frames of one command: a cart has a number, a payer and its sellers. */
    static final int MOST_FRAMES = 3 + LoadOrder.SELLERS;

    private final OrderSettings orders;
    private final CommandBatch request = CommandBatch.onHeap(CommandBatch.MAX_COMMANDS);
    private final UnsafeBuffer frames;
    private final int[] places;
    private int count;
    private int commands;

    /**
     * Creates an empty entry with room for a number of commands.
     *
     * @param orders null = the load has no orders
     */
    LedgerEntry(final OrderSettings orders, final int room) {
        this.orders = orders;
        this.frames = new UnsafeBuffer(new byte[MOST_FRAMES * room * CommandFrame.BYTES]);
        this.places = new int[room];
    }

    /** Becomes the command that sets the fees of all orders. */
    void setRule() {
        count = 0;
        commands = 0;
        add(List.of(LoadOrder.rule(orders.legs())));
    }

    /** Becomes the commands of a load, in requests of a size. */
    void set(final CommandBatch load, final int size) {
        count = 0;
        commands = 0;
        for (int from = 0; from < load.count(); from += size) {
            final int to = Math.min(load.count(), from + size);
            if (orders == null || CommandFrame.operation(load.buffer(), 0) == Operation.OPEN_ACCOUNT.number()) {
                request.clear().addAll(load.buffer(), from * CommandFrame.BYTES, to - from);
                addRequest();
            } else {
                add(IntStream.range(from, to).mapToObj(index -> command(LoadOrder.of(load, index))).toList());
            }
        }
    }

    /** Number of frames. */
    int count() {
        return count;
    }

    /** Number of commands, which are the frames with a result. */
    int commands() {
        return commands;
    }

    /** Index of a command among the frames. */
    int place(final int command) {
        return places[command];
    }

    void copyTo(final ByteBuffer target) {
        target.put(0, frames.byteArray(), 0, count * CommandFrame.BYTES);
    }

    private Command command(final LoadOrder order) {
        if (orders.isOrderCall()) {
            return order.call();
        }
        final CommandBuilder command = order.original() != null
            ? Command.of(Operation.REFUND).reference(ReferenceIds.id(ReferenceIds.ENTRY, LoadOrder.number(order.original()), 1))
                .amount(CommandFrame.ALL).flags(TransferFlags.PROPORTIONAL)
            : Command.of(Operation.PAY).rule(LoadOrder.RULE).debitAccountId(order.customer()).creditAccountId(order.merchant())
                .amount(order.amount()).ledger(Population.LEDGER).code(Population.TRANSFER_CODE);
        return command.merchantReference(LoadOrder.number(order.id())).build();
    }

    private void add(final List<Command> batch) {
        request.clear();
        batch.forEach(command -> command.encode(request));
        request.references(batch);
        addRequest();
    }

    private void addRequest() {
        for (int i = 0; i < request.count() - request.references(); i++) {
            places[commands++] = count + i;
        }
        frames.putBytes(count * CommandFrame.BYTES, request.buffer(), 0, request.count() * CommandFrame.BYTES);
        count += request.count();
        CommandFrame.control(frames, (count - 1) * CommandFrame.BYTES, CommandFrame.END_OF_BATCH);
    }
}
