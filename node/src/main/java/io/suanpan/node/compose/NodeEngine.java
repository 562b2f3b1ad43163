package io.suanpan.node.compose;

import io.suanpan.engine.Suanpan;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.history.DiskHistory;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.CommitStatus;
import io.suanpan.journal.recovery.RecoveryReport;
import io.suanpan.snapshot.SnapshotChoice;
import io.suanpan.snapshot.Snapshotter;
import io.suanpan.snapshot.format.SnapshotFacts;
import java.util.List;

/**
 * Running engine, with information about its start.
 *
 * <p>Its closing thread must not be one of the engine's threads.
 */
public final class NodeEngine implements AutoCloseable {
    private final Suanpan engine;
    private final LedgerContext ledger;
    private final ChronicleCommandLog log;
    private final DiskHistory history;
    private final SnapshotChoice choice;
    private final Snapshotter snapshotter;
    private final JournalTrim trim;

    NodeEngine(
        final Suanpan engine, final LedgerContext ledger, final ChronicleCommandLog log, final DiskHistory history,
        final SnapshotChoice choice, final Snapshotter snapshotter, final JournalTrim trim) {
        this.engine = engine;
        this.ledger = ledger;
        this.log = log;
        this.history = history;
        this.choice = choice;
        this.snapshotter = snapshotter;
        this.trim = trim;
    }

    /** The engine, open until this is closed. */
    public Suanpan engine() {
        return engine;
    }

    /** Capacity of the engine's ledger, and its rules for remembering ids, read-only. */
    public LedgerContext ledger() {
        return ledger;
    }

    /** Failures that an acknowledged command survives. */
    public Durability durability() {
        return log == null ? Durability.MEMORY : log.durability();
    }

    /** Result of opening the journal; null = there is no journal. */
    public RecoveryReport recovery() {
        return log == null ? null : log.recovery();
    }

    /** Status of the commit ring; null = there is none. */
    public CommitStatus commits() {
        return log == null ? null : log.commits();
    }

    /** Records on disk; null = the engine has no history. */
    public DiskHistory history() {
        return history;
    }

    /** Snapshot from which the engine started; null = it started without a snapshot. */
    public SnapshotFacts snapshot() {
        return choice == null ? null : choice.loaded();
    }

    /** Snapshots that were not usable, with the reasons, newest first. */
    public List<String> refusedSnapshots() {
        return choice == null ? List.of() : choice.refused();
    }

    /** Snapshots of the engine; null = the engine takes no snapshots. */
    public Snapshotter snapshotter() {
        return snapshotter;
    }

    /** Archiving and deletion of old journal files; null = the engine takes no snapshots. */
    public JournalTrim trim() {
        return trim;
    }

    @Override
    public void close() {
        try {
            engine.close();
        } finally {
            if (snapshotter != null) {
                snapshotter.close();
                trim.close();
            }
        }
    }
}
