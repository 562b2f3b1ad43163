package io.suanpan.analytics;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.Numbering;
import io.suanpan.engine.model.ModelLedger;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.JournalContext;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Journal that the model of the ledger writes, so that no result in it comes from the code under test. */
public final class ModelJournal implements AutoCloseable {
    private static final long START_NS = 1_795_000_000_000_000_000L;

    private final LedgerContext context = new LedgerContext().accounts(16).transfers(20_000).holds(2_000).groups(8).closings(200)
        .velocities(8);
    private final ModelLedger model = new ModelLedger(context);
    private final ChronicleCommandLog log;
    private long nowNs = START_NS;
    private int bookDate;

    /** Begins a journal in a new directory. */
    public ModelJournal(final Path data) {
        log = ChronicleCommandLog.open(new JournalContext().directory(data).durability(Durability.PROCESS).blockBytes(8 << 20)
            .rollBytes(1 << 20).parameters(context.parameters()));
        log.replay(0, (frames, digestSequence, digest, date) -> {
            throw new AssertionError("the journal is not new");
        });
    }

    /** Lets time pass. */
    public void passMs(final long ms) {
        nowNs += TimeUnit.MILLISECONDS.toNanos(ms);
    }

    /** Number of open holds. */
    public int holds() {
        return model.holds();
    }

    /** Writes an entry with one batch. */
    public List<Result> write(final Command... batch) {
        return write(List.of(List.of(batch)));
    }

    /** Writes an entry. */
    public List<Result> write(final List<List<Command>> batches) {
        final CommandBatch entry = CommandBatch.onHeap(2_000);
        final CommandBatch batch = CommandBatch.onHeap(500);
        for (final List<Command> commands : batches) {
            commands.forEach(command -> command.encode(batch));
            batch.references(commands);
            for (int i = 0; i < batch.count(); i++) {
                entry.add(batch.buffer(), i << CommandFrame.SHIFT);
            }
            CommandFrame.control(entry.buffer(), (entry.count() - 1) << CommandFrame.SHIFT, CommandFrame.END_OF_BATCH);
            batch.clear();
        }
        final FrameWindow frames = new FrameWindow(CommandFrame.BYTES).wrap(entry.buffer(), entry.count());
        Numbering.number(frames, nowNs, model.sequence(), model.timestamp(), RulesVersion.NEWEST);
        log.append(frames, model.sequence(), model.digest(), bookDate);
        log.commit();
        log.doDeferredWork();
        batches.stream().flatMap(List::stream).filter(command -> command.operation() == Operation.DAY_CUT)
            .forEach(cut -> bookDate = Math.max(bookDate, cut.bookDate()));
        return model.apply(frames);
    }

    @Override
    public void close() {
        log.close();
    }
}
