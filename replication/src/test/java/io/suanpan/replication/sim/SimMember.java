package io.suanpan.replication.sim;

import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.EntryHandler;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.replication.service.CommandApplier;
import io.suanpan.replication.service.DirectSession;
import io.suanpan.replication.service.HistoryOpening;
import io.suanpan.replication.service.Principal;
import io.suanpan.snapshot.LedgerRestore;
import io.suanpan.snapshot.StillState;
import io.suanpan.snapshot.format.Compression;
import io.suanpan.snapshot.format.HeaderCodec;
import io.suanpan.snapshot.format.PageDecoder;
import io.suanpan.snapshot.format.SnapshotHeader;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.SemanticVersion;

/** Simulated member: a real ledger, applier and history, its newest snapshot, and its progress in the log. */
final class SimMember implements AutoCloseable {
    private static final String SOURCE = "simulated snapshot";

    private final LedgerContext context;
    private final RulesVersion firstRules;
    private final Supplier<RecordHistory> opener;
    private final EntryHandler journal;
    /** Header, pages and trailer; empty = there is no snapshot. */
    private final List<ByteBuffer> snapshot = new ArrayList<>();

    private Ledger ledger;
    private RecordHistory history;
    private DirectSession session;
    private int applied;
    private int appliedAtSnapshot;

    /** Starts a member. It opens the history only if its ledger remembers all. */
    SimMember(final LedgerContext context, final RulesVersion firstRules, final Supplier<RecordHistory> opener,
        final EntryHandler journal) {
        this.context = context;
        this.firstRules = firstRules;
        this.opener = opener;
        this.journal = journal;
        restart();
    }

    int applied() {
        return applied;
    }

    Ledger ledger() {
        return ledger;
    }

    /** Applies the next entry, and returns the parts of its answer. */
    List<byte[]> apply(final LogEntry entry) {
        return session.apply(entry.message(), entry.session() == null ? Principal.NODE : Principal.ANYONE, entry.timeNs(), ++applied);
    }

    void snapshot() {
        snapshot.clear();
        StillState.write(ledger, context.parameters(), Compression.LZ4,
            record -> snapshot.add(ByteBuffer.allocateDirect(record.remaining()).order(ByteOrder.LITTLE_ENDIAN).put(record).flip()));
        if (history != null) {
            history.references().fsync();
        }
        appliedAtSnapshot = applied;
    }

    /** Loses the memory, and goes back to the snapshot or to the start of the log. The history is then ahead of the ledger. */
    void restart() {
        close();
        ledger = new Ledger(context);
        applied = appliedAtSnapshot;
        if (!snapshot.isEmpty()) {
            load();
        }
        history = context.remembersAll() ? HistoryOpening.open(opener, ledger) : null;
        final CommandApplier applier = new CommandApplier(ledger,
            (frames, sequence, digest, bookDate, position) -> journal.onEntry(frames, sequence, digest, bookDate), new LedgerProgress());
        applier.onTerm(applied, 0, SemanticVersion.compose(1, firstRules.number(), 0));
        session = new DirectSession(applier, history);
    }

    @Override
    public void close() {
        CloseHelper.close(history);
        history = null;
    }

    private void load() {
        final SnapshotHeader header = HeaderCodec.decode(snapshot.get(0).clear(), SOURCE);
        final LedgerRestore restore = new LedgerRestore(header, ledger, context.parameters(), SOURCE);
        final PageDecoder decoder = new PageDecoder(header, SOURCE);
        for (final ByteBuffer page : snapshot.subList(1, snapshot.size() - 1)) {
            decoder.decode(page.clear(), 0, 0);
            restore.put(decoder);
        }
        restore.finish();
    }
}
