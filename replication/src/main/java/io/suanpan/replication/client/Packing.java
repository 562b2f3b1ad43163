package io.suanpan.replication.client;

import io.suanpan.engine.acts.Act;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.stages.Intake;

/**
 * Decides which waiting batches go into one message. It takes all of them, up to a number of commands, and only as many
 * page reads as their rows have room for. A batch with control commands is sent alone, for two reasons: the session may
 * lack the role for it, which must not affect other batches; and such commands have no id, see {@link AnswerDelivery}. Reads
 * that take no sequence have messages of their own. Agent's thread only; allocates nothing.
 */
final class Packing {
    private final Intake intake;
    private final InFlight inFlight;
    private final int messageCommands;
    private final long messageRows;
    private final FrameWindow window = new FrameWindow(CommandFrame.BYTES);
    private long next;
    private boolean hasControl;
    private long rows;

    Packing(final Intake intake, final InFlight inFlight, final int messageCommands, final long messageRows) {
        this.intake = intake;
        this.inFlight = inFlight;
        this.messageCommands = messageCommands;
        this.messageRows = messageRows;
    }

    /** Ring sequence after the last command that is in a message. */
    long next() {
        return next;
    }

    /** Creates a message from waiting batches. Returns false if there are none, or too many messages are in flight. */
    boolean pack(final long nowNs) {
        if (inFlight.isFull()) {
            return false;
        }
        final long first = next;
        long messageRowsTaken = 0;
        boolean isAlone = false;
        while (!isAlone) {
            final int taken = (int) (next - first);
            final int count = intake.count(next);
            if (count == 0 || (taken > 0 && taken + count > messageCommands)) {
                break;
            }
            look(count);
            if (taken > 0 && (hasControl || intake.isRead(next) != intake.isRead(first) || messageRowsTaken + rows > messageRows)) {
                break;
            }
            messageRowsTaken += rows;
            next += count;
            isAlone = hasControl;
        }
        if (next == first) {
            return false;
        }
        inFlight.add(first, (int) (next - first), (isAlone ? InFlight.CONTROL : 0) | (intake.isRead(first) ? InFlight.READS : 0), nowNs);
        return true;
    }

    private void look(final int count) {
        intake.commands(window, next, count);
        hasControl = Act.RESEND.isAt(window.buffer(), window.offset(0)); // closed books take a message only if it begins so
        rows = 0;
        for (int i = 0; i < count; i++) {
            final int operation = CommandFrame.operation(window.buffer(), window.offset(i));
            hasControl |= Operation.isOfOperators(operation);
            rows += CommandFrame.mostRows(window.buffer(), window.offset(i));
        }
    }
}
