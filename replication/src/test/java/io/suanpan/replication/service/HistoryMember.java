package io.suanpan.replication.service;

import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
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

    HistoryMember(final int inMemory, final int keepForS) {
        ledger = new Ledger(context(inMemory, keepForS));
        ledger.history(history);
        applier = new CommandApplier(ledger, (frames, digestSequence, digest, bookDate, logPosition) -> {
            final byte[] entry = new byte[frames.bytes()];
            frames.copyTo(new UnsafeBuffer(entry), 0);
            journal.add(entry);
        }, progress);
    }

    static LedgerContext context(final int inMemory, final int keepForS) {
        final LedgerContext context = new LedgerContext().accounts(10).holds(10).keepForS(keepForS);
        MapHistory.configure(context, inMemory);
        return context;
    }
}
