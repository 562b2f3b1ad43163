package io.suanpan.engine.host;

import io.suanpan.engine.acts.Act;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OperationKind;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import org.agrona.concurrent.UnsafeBuffer;

/** Batches that an operator sends again after a restore. Closed books take no other changes. An {@link Act#RESEND} is their first frame. */
public final class Resend {
    /** Reason why closed books refuse a batch. */
    public static final String CLOSED = "the books are read-only after recovery, until an operator opens them; see suanpan restore status";
    /** Rule for the size of a batch. */
    public static final String SIZE_RULE = "a request that is sent again has at most " + (CommandBatch.MAX_COMMANDS - 1)
        + " commands and references";

    private static final int CHANGES = Operation.BOOKINGS | OperationKind.CONTROL.operations();

    private Resend() {}

    /** Whether closed books refuse frames that begin at offset 0, and have some operations, given as bits. */
    public static boolean isNeeded(final UnsafeBuffer frames, final int operations) {
        return areChanges(operations) && !Act.RESEND.isAt(frames, 0);
    }

    /** Whether some operations, given as bits, change the books. */
    public static boolean areChanges(final int operations) {
        return (operations & CHANGES) != 0;
    }

    /** Whether a batch has room for the act. */
    public static boolean fits(final CommandBatch batch) {
        return batch.count() < CommandBatch.MAX_COMMANDS;
    }

    /** Copies a batch that {@link #fits} behind the act of a key. */
    private static CommandBatch of(final CommandBatch batch, final int key) {
        final CommandBatch marked = CommandBatch.onHeap(batch.count() + 1);
        Act.RESEND.encode(key, marked);
        for (int i = 0; i < batch.count(); i++) {
            marked.add(batch.buffer(), i << CommandFrame.SHIFT);
        }
        return marked;
    }

    /** Marks all batches on their way to a target. Their handlers do not see the result of the act. */
    public static Submitter through(final Submitter target, final int key) {
        return (batch, handler) -> fits(batch) ? target.submit(of(batch, key), new Behind(1, handler)) : Submission.MALFORMED;
    }
}
