package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.AttemptIds;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.DetailFrames;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ReferenceFrames;
import org.agrona.concurrent.UnsafeBuffer;

/** Calculator of the {@link AttemptIds#guess guessed ids} of many first payments at once. One thread; allocates only when it is created. */
public final class GuessedIds {
    private static final int REFERENCE = Operation.REFERENCE.number();

    private final AttemptIds ids = new AttemptIds();

    /** Gives each of some frames its place, from the first one on. The frames need not be checked yet. */
    public void guess(final FrameWindow commands, final int from, final int to, final FrameGuesses target) {
        final UnsafeBuffer buffer = commands.buffer();
        target.replace(0, to - from, null, 0);
        for (int i = from; i < to; i++) {
            final int offset = commands.offset(i);
            if (CommandFrame.operation(buffer, offset) != REFERENCE || DetailFrames.kind(buffer, offset) != 0) {
                continue;
            }
            final int command = i - ReferenceFrames.distance(buffer, offset);
            if (command >= 0 && AttemptIds.isGuessed(buffer, commands.offset(command))) {
                ids.guess(buffer, commands.offset(command), offset);
                for (int which = 0; which < FrameGuesses.IDS; which++) {
                    target.put(i - from, which, ids.lo(which), ids.hi(which));
                }
            }
        }
    }
}
