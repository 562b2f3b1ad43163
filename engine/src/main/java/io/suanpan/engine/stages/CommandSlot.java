package io.suanpan.engine.stages;

import io.suanpan.engine.ledger.books.FoundRecords;
import io.suanpan.engine.ring.ResultHandler;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Disruptor slot of a command, beside its frame. Only the slot of a batch's first command is used: it holds the number
 * of commands in the batch and the handler of the answer. The submitting thread writes it before it publishes.
 */
final class CommandSlot {
    private static final VarHandle HANDLER;

    static {
        try {
            HANDLER = MethodHandles.lookup().findVarHandle(CommandSlot.class, "handler", ResultHandler.class);
        } catch (final ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    ResultHandler handler;
    int count;
    /** Number of references among the commands, which are the last ones. */
    int references;

    /** Number of commands that the node has put first. Their results are not for the handler. */
    int before;
    /** True if the batch only reads. In a {@link Ring}, its first frame is then the place of a tick. */
    boolean isRead;
    /** Old records of such a batch. The ledger's stage releases them. */
    FoundRecords found;
    /** Number of commands in the journal entry that begins here. The first stage writes it for each entry, and each batch of reads. */
    int numbered;

    /** Removes the handler atomically, so that only one thread answers the batch; null = the slot has none. */
    ResultHandler takeHandler() {
        return (ResultHandler) HANDLER.getAndSet(this, (ResultHandler) null);
    }
}
