package io.suanpan.engine.ledger;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OperationKind;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.wire.KeyFrames;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Ring of the newest commands of operators that a ledger has done, also in a replay. No part of the state. The ledger's thread only;
 * noting allocates nothing.
 */
public final class RecentActs {
    private static final int OPERATIONS = OperationKind.CONTROL.operations() | OperationKind.UPKEEP.operations()
        | 1 << Operation.UPGRADE.number();
    private static final int RELEASE = Operation.RELEASE.number();
    private static final int FRAMES = 256;

    private final UnsafeBuffer frames = new UnsafeBuffer(new byte[FRAMES << CommandFrame.SHIFT]);
    private long noted;
    private long taken;

    RecentActs() {}

    /** Passes a copy of each command's frame that a ledger has noted since the last call, oldest first. */
    public static void take(final Ledger ledger, final Consumer<UnsafeBuffer> receiver) {
        final RecentActs acts = ledger.dispatcher.acts;
        for (acts.taken = Math.max(acts.taken, acts.noted - FRAMES); acts.taken < acts.noted; acts.taken++) {
            final byte[] frame = new byte[CommandFrame.BYTES];
            acts.frames.getBytes(offset(acts.taken), frame);
            receiver.accept(new UnsafeBuffer(frame));
        }
    }

    /** Notes the commands of an entry. Only the results tell whether a chain or a dry run has undone one. */
    void note(final FrameWindow commands, final FrameWindow results) {
        for (int i = 0; i < commands.count(); i++) {
            if (isAct(commands.buffer(), commands.offset(i))
                && ResultFrame.resultCode(results.buffer(), results.offset(i)) == ResultCode.OK.number()
                && (ResultFrame.marks(results.buffer(), results.offset(i)) & ResultFrame.DRY_RUN) == 0) {
                frames.putBytes(offset(noted++), commands.buffer(), commands.offset(i), CommandFrame.BYTES);
            }
        }
    }

    /** Returns true if a command is an operator's. Clients release holds too. */
    static boolean isAct(final UnsafeBuffer commands, final int command) {
        final int operation = CommandFrame.operation(commands, command);
        return Operations.isIn(OPERATIONS, operation) || (operation == RELEASE && KeyFrames.author(commands, command) > KeyFrames.KEY);
    }

    private static int offset(final long number) {
        return (int) (number % FRAMES) << CommandFrame.SHIFT;
    }
}
