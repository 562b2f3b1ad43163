package io.suanpan.replication.service;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.LedgerReplay;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.ring.LedgerProgress;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;

/** Member with a history, which writes down what it journals. */
final class HistoryMember {
    final MapHistory history = new MapHistory();
    final Ledger ledger;
    final List<byte[]> journal = new ArrayList<>();
    final LedgerProgress progress = new LedgerProgress();
    final CommandApplier applier;
    private final LedgerContext context;
    private final LedgerHost host = new LedgerHost(1, 1 << 14, () -> {}, YieldingIdleStrategy.INSTANCE);

    HistoryMember(final int inMemory, final int keepForS) {
        context = new LedgerContext().accounts(10).holds(10).keepForS(keepForS);
        MapHistory.configure(context, inMemory);
        ledger = new Ledger(context);
        ledger.history(history);
        host.start(ledger, history, 0);
        applier = new CommandApplier(ledger, (frames, digestSequence, digest, bookDate, logPosition) -> {
            final byte[] entry = new byte[frames.bytes()];
            frames.copyTo(new UnsafeBuffer(entry), 0);
            journal.add(entry);
        }, progress);
    }

    /** Prepares a message on another thread, now. Returns the source from which an applier can take it later. */
    CommandApplier.Prepared prepare(final UnsafeBuffer message) {
        try (Preparer preparer = new Preparer(host.reader())) {
            preparer.append(message, 0, message.capacity());
            preparer.begin(ledger);
            Await.until("the message is prepared", preparer::isReady);
            return preparer::take;
        }
    }

    /** Lets the applier use the messages that a preview has prepared. */
    LogPreview preview() {
        return new LogPreview(applier, host.reader(), session -> false, () -> true);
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
