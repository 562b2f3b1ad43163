package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.PaymentFrames;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.ledger.books.RecordKeys;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.log.ReferenceLog;
import io.suanpan.engine.sbe.OrderResultDecoder;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.FrameMemory;
import io.suanpan.engine.wire.ReferenceFrames;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Hands the references of commands over to the history, if the commands have left a record: they were done, or their ids
 * are used up. The ledger itself keeps no references. A ledger without a history does nothing with them.
 */
public final class References {
    private static final int OK = ResultCode.OK.number();
    private static final int HOLD = Operation.HOLD.number();
    private static final int PAY = Operation.PAY.number();

    private final LegWalk walk;
    private final OrderResultDecoder answer = new OrderResultDecoder();

    private FrameWindow commands;
    private FrameWindow results;
    private ReferenceLog log;
    private long firstSequence;
    private long frames;
    private boolean omitsResults;

    public References(final LegWalk walk) {
        this.walk = walk;
    }

    /** Sets the history that gets the references. */
    public void history(final RecordHistory history) {
        log = history.references();
    }

    /** Answers no extension from now on. */
    public void omitResults() {
        omitsResults = true;
    }

    /** Sets the entry that is applied now. */
    public void startEntry(final FrameWindow entry, final FrameWindow answers) {
        commands = entry;
        results = answers;
        firstSequence = CommandFrame.sequence(entry.buffer(), entry.offset(0));
    }

    /** Number of references and details that this object has taken. */
    public long frames() {
        return frames;
    }

    /** Takes a reference, whose command was applied before. */
    public void take(final UnsafeBuffer buffer, final int offset) {
        frames++;
        final Extension type = log == null ? null : Extension.of(buffer, offset);
        if (type == Extension.ORDER_NUMBER) {
            takeCall(buffer, offset);
        } else if (type == Extension.REFERENCE) {
            takeText(buffer, offset);
        }
    }

    private void takeText(final UnsafeBuffer buffer, final int offset) {
        final int first = index(buffer, offset) - ReferenceFrames.distance(buffer, offset);
        final int end = first + PaymentFrames.commands(commands, first);
        for (int i = first; i < end; i++) {
            final int command = commands.offset(i);
            final int result = results.offset(i);
            final int code = ResultFrame.resultCode(results.buffer(), result);
            if ((ResultFrame.marks(results.buffer(), result) & ResultFrame.DRY_RUN) != 0) {
                return;
            }
            if (code == OK && CommandFrame.operation(buffer, command) == PAY && ResultFrame.legs(results.buffer(), result) > 0) {
                takePayment(buffer, command, ResultFrame.legs(results.buffer(), result), offset);
            } else if (code == OK && CommandFrame.mostLegs(buffer, command) > 1) {
                takeLegs(start(buffer, command), buffer, offset);
            } else if (code == OK || ResultCode.ofNumber(code).isTransient()
                || (i == first && isDeclinedAsPayment(buffer, command, code))) {
                log.append(CommandFrame.timestamp(buffer, command), CommandFrame.idLo(buffer, command),
                    CommandFrame.idHi(buffer, command), buffer, offset + ReferenceFrames.TEXT);
                if (CommandFrame.operation(buffer, command) == HOLD) {
                    log.outlastRow();
                }
            }
        }
    }

    /** Returns true if the caller wants a result for this reference. */
    public boolean isAnswered(final UnsafeBuffer buffer, final int offset) {
        return !omitsResults && (results.count() == commands.count() || index(buffer, offset) < results.count());
    }

    private int index(final UnsafeBuffer buffer, final int offset) {
        return (int) (CommandFrame.sequence(buffer, offset) - firstSequence);
    }

    /** Gives the postings of a call on an order the number of their refund, or else of their order. */
    private void takeCall(final UnsafeBuffer buffer, final int number) {
        final int index = index(buffer, number);
        final int call = index - ReferenceFrames.distance(buffer, number);
        final int result = results.offset(call);
        if (ResultFrame.templateId(results.buffer(), result) != OrderResultDecoder.TEMPLATE_ID
            || (ResultFrame.marks(results.buffer(), result) & ~ResultFrame.LEGS_OMITTED) != 0) {
            return;
        }
        answer.wrap(results.buffer(), result + FrameMemory.HEADER, OrderResultDecoder.BLOCK_LENGTH, OrderResultDecoder.SCHEMA_VERSION);
        final boolean isPayment = answer.operation() == Operation.PAY_ORDER.number();
        final int postings = answer.postings();
        if (isPayment && postings > 0 && answer.state() == OrderState.PAID.number()) {
            log.appendLegs(answer.timestamp() - postings + 1, postings, answer.idLo(), answer.idHi(), buffer,
                number + ReferenceFrames.TEXT);
        } else if (postings > 0 || (isPayment && ResultCode.ofNumber(answer.resultCode()).isTransient())) {
            final boolean isFound = walk.start(answer.idLo(), answer.idHi(), answer.timestamp(), null);
            walk.justMade();
            takeLegs(isFound, buffer, Operations.isOnRefund(answer.operation()) ? commands.offset(index + 1) : number);
            if (isFound && !isPayment) {
                log.markStep();
            }
        }
    }

    /** As {@link #takeLegs}, without a search: the legs of a {@code pay} take the nanoseconds up to its timestamp, in their order. */
    private void takePayment(final UnsafeBuffer buffer, final int command, final int legs, final int reference) {
        log.appendLegs(CommandFrame.timestamp(buffer, command) - legs + 1, legs, CommandFrame.idLo(buffer, command),
            CommandFrame.idHi(buffer, command), buffer, reference + ReferenceFrames.TEXT);
    }

    /** Takes the reference for each record that a command has made. */
    private void takeLegs(final boolean isFound, final UnsafeBuffer buffer, final int reference) {
        boolean isLeg = isFound;
        while (isLeg) {
            final long[] words = walk.records().words;
            log.append(words[walk.at() + RecordTable.TIMESTAMP], words[walk.at() + RecordTable.ID_LO], words[walk.at() + RecordTable.ID_HI],
                buffer, reference + ReferenceFrames.TEXT);
            if (walk.records().isHoldOfOrder(walk.at())) {
                log.outlastRow();
            }
            isLeg = RecordRows.link(words, walk.at()) == RecordRows.MADE && walk.next();
        }
    }

    /** Returns true if the decline of a later leg has used up the id of a first leg. */
    private boolean isDeclinedAsPayment(final UnsafeBuffer buffer, final int command, final int code) {
        return code == ResultCode.LINKED_EVENT_FAILED.number() && start(buffer, command)
            && RecordKeys.sequence(walk.records(), walk.at()) == CommandFrame.sequence(buffer, command);
    }

    private boolean start(final UnsafeBuffer buffer, final int command) {
        return walk.start(CommandFrame.idLo(buffer, command), CommandFrame.idHi(buffer, command), CommandFrame.timestamp(buffer, command),
            null);
    }
}
