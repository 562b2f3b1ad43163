package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.AttemptIds;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.DetailFrames;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ReferenceFrames;
import io.suanpan.engine.command.ReferenceLanes;
import org.agrona.concurrent.UnsafeBuffer;

/** Calculator of the {@link AttemptIds#guess guessed ids} of many first payments at once. One thread; allocates only when it is created. */
public final class GuessedIds {
    private static final int REFERENCE = Operation.REFERENCE.number();
    private static final int TRANSFER = Operation.TRANSFER.number();
    private static final int ENTRY = Operation.PAY.number();

    private final ReferenceLanes lanes = new ReferenceLanes();
    // For each lane: the place of its reference, and the offset of its payment.
    private final int[] places = new int[ReferenceLanes.MOST];
    private final int[] payments = new int[ReferenceLanes.MOST];
    /** Lanes of payments that have the form {@code transfer}. */
    private final int[] transfers = new int[ReferenceLanes.MOST];

    /** Gives each of some frames its place, from the first one on. The frames need not be checked yet. */
    public void guess(final FrameWindow commands, final int from, final int to, final FrameGuesses target) {
        target.replace(0, to - from, null, 0);
        fill(commands, from, to, target, null);
    }

    /** Gives ids to the places of all frames, which have none yet, unless their findings spare the search. */
    public void guessUnclear(final FrameWindow commands, final FrameGuesses target, final Findings findings) {
        fill(commands, 0, commands.count(), target, findings);
    }

    private void fill(final FrameWindow commands, final int from, final int to, final FrameGuesses target, final Findings findings) {
        final UnsafeBuffer buffer = commands.buffer();
        lanes.begin(buffer);
        for (int i = from; i < to; i++) {
            final int offset = commands.offset(i);
            final boolean isClear = findings != null && findings.clears(target.finding(i - from));
            if (isClear || CommandFrame.operation(buffer, offset) != REFERENCE || DetailFrames.kind(buffer, offset) != 0) {
                continue;
            }
            final int command = i - ReferenceFrames.distance(buffer, offset);
            if (command >= 0 && AttemptIds.isGuessed(buffer, commands.offset(command))) {
                final int lane = lanes.add(offset + ReferenceFrames.TEXT);
                places[lane] = i - from;
                payments[lane] = commands.offset(command);
                if (lanes.size() == ReferenceLanes.MOST) {
                    flush(buffer, target);
                }
            }
        }
        flush(buffer, target);
        lanes.begin(null); // the thread must not keep the batch
    }

    private void flush(final UnsafeBuffer buffer, final FrameGuesses target) {
        final int size = lanes.size();
        int found = 0;
        lanes.choose(TRANSFER, 1, size);
        for (int lane = 0; lane < size; lane++) {
            put(lane, AttemptIds.OTHER_FORM, target);
            if (lanes.lo() == CommandFrame.idLo(buffer, payments[lane]) && lanes.hi() == CommandFrame.idHi(buffer, payments[lane])) {
                transfers[found++] = lane;
            }
        }
        lanes.choose(ENTRY, 1, found);
        for (int i = 0; i < found; i++) {
            put(transfers[i], AttemptIds.OTHER_FORM, target);
        }
        lanes.choose(ENTRY, 2, size);
        for (int lane = 0; lane < size; lane++) {
            put(lane, AttemptIds.NEXT, target);
        }
        lanes.begin(buffer);
    }

    private void put(final int lane, final int which, final FrameGuesses target) {
        lanes.calculate(lane);
        target.put(places[lane], which, lanes.lo(), lanes.hi());
    }
}
