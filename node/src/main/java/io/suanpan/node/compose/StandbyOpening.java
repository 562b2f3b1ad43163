package io.suanpan.node.compose;

import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.replication.backup.BackupContext;
import io.suanpan.replication.standby.StandbyContext;
import java.nio.file.Path;

/** Creates the context of a standby. */
public final class StandbyOpening {
    private StandbyOpening() {}

    /**
     * Creates the settings of a standby.
     *
     * @param settings settings of ledger and journal; those of the ledger must equal the members'
     * @param backup   settings of the backup
     * @throws OpeningException if the tables do not fit into memory
     */
    public static StandbyContext context(final NodeSettings settings, final BackupContext backup) {
        final Path directory = backup.directory();
        EngineOpening.requireMigrated(directory);
        final LedgerContext ledger = settings.clusterLedger(JournaledParameters.read(directory));
        HeapNeed.require(ledger, Runtime.getRuntime().maxMemory());
        return new StandbyContext().backup(backup).ledger(ledger).journal(settings.journal())
            .history(MemberNode.history(settings, ledger, directory));
    }
}
