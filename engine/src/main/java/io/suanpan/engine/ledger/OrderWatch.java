package io.suanpan.engine.ledger;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.ledger.orders.OrderView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads orders between the commands of a replay. A replay has no history, so an order is certain to be whole only right after a command
 * that has named its number. The ledger's thread; allocates.
 */
public final class OrderWatch {
    private final Ledger ledger;
    private final CommandBatch lookup = CommandBatch.onHeap(2);
    private final FrameWindow frames = new FrameWindow(CommandFrame.BYTES).wrap(lookup.buffer(), 2);
    private final RowMemory rows = new RowMemory(Integer.highestOneBit(2 * RowMemory.MAX_PAGE));
    private final ResultBatch results = new ResultBatch(rows);
    private long paidQuickly;

    /**
     * Watches a ledger from now on.
     *
     * @param listener receives the number of the entry's frames that are applied: before each frame or chain, and again after its
     *                 expiries. A command with a number is never the last frame of its batch
     */
    public OrderWatch(final Ledger ledger, final IntConsumer listener) {
        this.ledger = ledger;
        ledger.watcher = listener;
        results.frames().wrap(new UnsafeBuffer(new byte[ResultFrame.BYTES]), 1);
    }

    /** Returns true if the quick path has paid an order since the last question. */
    public boolean takeNewOrder() {
        final long before = paidQuickly;
        paidQuickly = ledger.paidQuickly();
        return paidQuickly != before;
    }

    /** Reads that order without a search, if its command was the only one since then. */
    public OrderView readNew(final long sequence) {
        return ledger.dispatcher.orders.showNew(sequence);
    }

    /** Reads an order after the command with a sequence and a timestamp. An empty scope is none. */
    public OrderView read(final String scope, final String number, final long sequence, final long timestamp) {
        final Command read = (scope.isEmpty() ? OrderCall.read(number) : OrderCall.read(number).scope(scope)).build();
        read.encode(lookup.clear());
        CommandFrame.stamp(lookup.references(List.of(read)).buffer(), 0, timestamp, sequence);
        final Map<Id128, Integer> fees = new HashMap<>();
        if (!ledger.dispatcher.orders.show(frames, results.frames().buffer(), rows, fees)) {
            return OrderView.unknown(scope, number);
        }
        final Result result = results.result(0);
        rows.freeAll();
        return new OrderView(scope, number, sequence, result.order(), result.reason(), result.id(), fees.keySet(),
            Set.copyOf(fees.values()));
    }
}
