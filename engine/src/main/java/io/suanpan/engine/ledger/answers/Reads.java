package io.suanpan.engine.ledger.answers;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.orders.Orders;
import io.suanpan.engine.ledger.rules.Confinement;
import io.suanpan.engine.ledger.rules.LegWalk;
import io.suanpan.engine.log.RecordHistory;
import org.agrona.concurrent.UnsafeBuffer;

/** Operations that only read. They change only the results and the row memory. */
public final class Reads {
    private final Lookups lookups;
    private final BookReads bookReads;

    private final ResultWriter writer;
    private final Confinement confinement;
    private final Orders orders;

    /** Reads that are in no order of commands; null = the open batch has the current one. */
    private FrameWindow local;
    /** Index among them of the next number of an order. */
    private int number;

    public Reads(final Books books, final LegWalk walk, final ResultWriter writer, final LegRows legRows, final Confinement confinement,
        final Orders orders) {
        this.orders = orders;
        this.writer = writer;
        this.confinement = confinement;
        lookups = new Lookups(books, walk, writer, legRows, confinement);
        bookReads = new BookReads(books, writer, confinement);
    }

    /**
     * Answers reads that are in no order of commands, as of the one that was applied last. Frames without a result are extensions.
     *
     * @param history finds old records; null = they were searched before
     */
    public void read(
        final FrameWindow frames, final FrameWindow results, final RowMemory rows, final long sequence, final long timestamp,
        final RecordHistory history) {
        confinement.enterReads(frames);
        local = frames;
        number = results.count();
        for (int i = 0; i < results.count(); i++) {
            CommandFrame.stamp(frames.buffer(), frames.offset(i), timestamp, sequence);
            read(frames.buffer(), frames.offset(i), results.buffer(), results.offset(i), rows, history);
            number += Operations.isOnOrder(CommandFrame.operation(frames.buffer(), frames.offset(i))) ? 1 : 0;
            if ((CommandFrame.flags(frames.buffer(), frames.offset(i)) & TransferFlags.DRY_RUN) != 0) {
                ResultFrame.mark(results.buffer(), results.offset(i), ResultFrame.DRY_RUN);
            }
        }
    }

    /** Writes rows of statements from records of the history. */
    public BookReads books() {
        return bookReads;
    }

    /** Answers one read, as of the time of its command. */
    public void read(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final RowMemory rows) {
        local = null;
        read(commands, command, results, result, rows, null);
    }

    private void read(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final RowMemory rows,
        final RecordHistory past) {
        if (!confinement.allows(commands, command)) {
            writer.plain(commands, command, results, result, ResultCode.OUT_OF_BOUNDS);
        } else if (Operation.ofNumber(CommandFrame.operation(commands, command)).layout() == Operation.Layout.LOOKUP) {
            lookups.read(commands, command, results, result, rows, past);
        } else if (Operations.isOnOrder(CommandFrame.operation(commands, command))) {
            final ResultCode code = local == null ? orders.lookup(command, results, result, rows)
                : orders.lookup(local, number, results, result, rows, past);
            if (code != ResultCode.OK) {
                writer.plain(commands, command, results, result, code);
            }
        } else {
            bookReads.read(commands, command, results, result, rows);
        }
    }
}
