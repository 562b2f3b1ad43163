package io.suanpan.standalone.compose;

import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.stages.Ring;
import io.suanpan.history.DiskHistory;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.CommitStatus;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.journal.recovery.RecoveryReport;
import io.suanpan.snapshot.SnapshotChoice;
import io.suanpan.snapshot.Snapshotter;
import io.suanpan.snapshot.format.SnapshotFacts;
import java.nio.file.Path;
import java.util.List;

/**
 * Running engine, with information about its start.
 *
 * <p>Its closing thread must not be one of the engine's threads.
 *
 * @param engine      the engine, open until this is closed
 * @param ledger      capacity of its ledger, and the rules for remembering ids; read-only
 * @param log         its journal; null = none
 * @param history     records on disk; null = the engine has no history
 * @param choice      choice of the snapshot at the start; null = there is no journal
 * @param snapshotter null = the engine takes no snapshots
 * @param trim        archiving and deletion of old journal files; null = the engine takes no snapshots, or the journal is a member's
 * @param data        directory of the engine; null = it keeps nothing on disk
 */
public record NodeEngine(Suanpan engine, LedgerContext ledger, ChronicleCommandLog log, DiskHistory history, SnapshotChoice choice,
    Snapshotter snapshotter, JournalTrim trim, Path data) implements AutoCloseable {
    /** Host of the engine's ledger. */
    public LedgerHost host() {
        return new Node(engine, durability()).host();
    }

    /** Ring of the engine. */
    public Ring ring() {
        return (Ring) host().source();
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

    /** Snapshot from which the engine started; null = it started without a snapshot. */
    public SnapshotFacts snapshot() {
        return choice == null ? null : choice.loaded();
    }

    /** Snapshots that were not usable, with the reasons, newest first. */
    public List<String> refusedSnapshots() {
        return choice == null ? List.of() : choice.refused();
    }

    @Override
    public void close() {
        try {
            engine.close();
            if (data != null) { // a new ledger gets its identity with its first command
                LineageNote.writeAll(data, host().lineage());
            }
        } finally {
            if (snapshotter != null && !ring().hangs()) { // their threads may wait for the same disk
                snapshotter.close();
                if (trim != null) {
                    trim.close();
                }
            }
        }
    }
}
