package io.suanpan.replication.standby;

import io.suanpan.engine.log.Durability;
import io.suanpan.journal.JournalContext;
import io.suanpan.replication.backup.BackupContext;
import io.suanpan.replication.service.HostContext;

/** Settings of a standby. Set them, then pass the context to {@link Standby#launch}; later changes have no effect. */
public final class StandbyContext extends HostContext<StandbyContext> {
    private BackupContext backup = new BackupContext();
    private JournalContext journal = new JournalContext();

    /**
     * Sets the backup of the cluster's log.
     *
     * @param value settings whose directory also receives the standby's journal
     */
    public StandbyContext backup(final BackupContext value) {
        backup = value;
        return this;
    }

    public BackupContext backup() {
        return backup;
    }

    /**
     * Sets the settings of the journal.
     *
     * @param value settings whose directory and parameters are replaced
     */
    public StandbyContext journal(final JournalContext value) {
        journal = value;
        return this;
    }

    public JournalContext journal() {
        return journal;
    }

    @Override
    protected StandbyContext complete() {
        backup = backup.conclude();
        super.complete();
        journal = journal.conclude().directory(backup.directory()).durability(Durability.PROCESS).parameters(ledger().parameters());
        return this;
    }
}
