package io.suanpan.replication.service;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.LedgerReplay;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.ring.LedgerProgress;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Member with a history, which writes down what it journals. */
final class HistoryMember {
    final MapHistory history = new MapHistory();
    final Ledger ledger;
    final List<byte[]> journal = new ArrayList<>();
    final LedgerProgress progress = new LedgerProgress();
    final CommandApplier applier;
    private final LedgerContext context;

    HistoryMember(final int inMemory, final int keepForS) {
        context = new LedgerContext().accounts(10).holds(10).keepForS(keepForS);
        MapHistory.configure(context, inMemory);
        ledger = new Ledger(context);
        ledger.history(history);
        applier = new CommandApplier(ledger, (frames, digestSequence, digest, bookDate, logPosition) -> {
            final byte[] entry = new byte[frames.bytes()];
            frames.copyTo(new UnsafeBuffer(entry), 0);
            journal.add(entry);
        }, progress);
    }

    /** Ledger without a history that has replayed the journal. */
    Ledger replayed() {
        final Ledger reader = new Ledger(context);
        final long empty = reader.digest();
        final LedgerReplay replay = new LedgerReplay(reader);
        for (final byte[] entry : journal) {
            final FrameWindow frames = new FrameWindow(CommandFrame.BYTES).wrap(new UnsafeBuffer(entry), entry.length / CommandFrame.BYTES);
            replay.onEntry(frames, 0, empty, 0);
        }
        return reader;
    }
}
