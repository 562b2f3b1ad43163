package io.suanpan.engine.stages;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.host.StackRoom;

/** Decides which threads of an application may run the stage, and for which batches. Thread-safe; allocates nothing. */
final class Callers {
    /** Operations whose work is short, whatever the size of the books. */
    private static final int SHORT = Operation.BOOKINGS | Operations.bit(Operation.REFERENCE.number())
        | Operations.bit(Operation.LOOKUP_ACCOUNT.number()) | Operations.bit(Operation.LOOKUP_TRANSFER.number())
        | Operations.bit(Operation.LOOKUP_ORDER.number());

    private Callers() {}

    /** Initialises this class. If that failed on a caller's full stack, it would fail for ever. */
    static void load() {}

    /** Returns true if the calling thread may apply a batch. A virtual thread may not: it could lose its carrier during its turn. */
    static boolean mayApply(final CommandBatch batch) {
        return batch.count() <= SharedThread.MOST_FRAMES && (batch.operations() & ~SHORT) == 0
            && !Thread.currentThread().isVirtual() && StackRoom.sufficesToApply();
    }
}
