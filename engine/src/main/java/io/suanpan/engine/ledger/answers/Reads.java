package io.suanpan.engine.ledger.answers;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.rules.Idempotency;
import io.suanpan.engine.log.RecordHistory;
import org.agrona.concurrent.UnsafeBuffer;

/** Operations that only read. They change only the results and the row memory. */
public final class Reads {
    private static final int LOOKUP_TRANSFER = Operation.LOOKUP_TRANSFER.number();

    private final Lookups lookups;
    private final BookReads bookReads;

    public Reads(final Books books, final Idempotency idempotency, final ResultWriter writer) {
        lookups = new Lookups(books, idempotency, writer);
        bookReads = new BookReads(books, writer);
    }

    /** Sets the history, where reads that are in no order of commands find old transfers. */
    public void history(final RecordHistory value) {
        lookups.history(value);
    }

    /** Answers reads that are in no order of commands, as of the one that was applied last. */
    public void read(
        final FrameWindow frames, final FrameWindow results, final RowMemory rows, final long sequence, final long timestamp) {
        for (int i = 0; i < frames.count(); i++) {
            CommandFrame.stamp(frames.buffer(), frames.offset(i), timestamp, sequence);
            if (CommandFrame.operation(frames.buffer(), frames.offset(i)) <= LOOKUP_TRANSFER) {
                lookups.readAny(frames.buffer(), frames.offset(i), results.buffer(), results.offset(i));
            } else {
                bookReads.read(frames.buffer(), frames.offset(i), results.buffer(), results.offset(i), rows);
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
        if (CommandFrame.operation(commands, command) <= LOOKUP_TRANSFER) {
            lookups.read(commands, command, results, result);
        } else {
            bookReads.read(commands, command, results, result, rows);
        }
    }
}
