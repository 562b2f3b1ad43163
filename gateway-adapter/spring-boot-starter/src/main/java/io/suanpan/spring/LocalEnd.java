package io.suanpan.spring;

import io.suanpan.client.Coordinator;
import io.suanpan.spring.tables.OutboxTable;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Undoes a call in a global transaction if its database transaction rolls back, because the global one can still commit. Spring does not
 * tell of savepoints, so the call leaves a row as a witness. The thread of the transaction.
 */
final class LocalEnd implements TransactionSynchronization {
    private static final Logger LOG = LoggerFactory.getLogger(LocalEnd.class);

    private final UUID witness = UUID.randomUUID();
    private final Movement movement;
    private final Coordinator coordinator;
    private final String xid;
    private final Runnable undo;
    private final Runnable allowCommit;
    /** Null = savepoints cannot be seen. */
    private final OutboxTable table;
    private boolean isUndone;

    private LocalEnd(final Movement movement, final Coordinator coordinator, final OutboxTable table, final Runnable undo) {
        this.movement = movement;
        this.coordinator = coordinator;
        this.xid = coordinator.current();
        this.table = table;
        this.undo = undo;
        this.allowCommit = coordinator.forbidCommit(xid);
    }

    /** Ties a call to the database transaction of this thread, if it has one. The outbox may be null. */
    static void watch(final Movement movement, final Coordinator coordinator, final Outbox outbox, final Runnable undo) {
        if (LedgerWallets.isInTransaction()) {
            final LocalEnd end = new LocalEnd(movement, coordinator, outbox == null ? null : outbox.writable(), undo);
            TransactionSynchronizationManager.registerSynchronization(end);
            if (end.table != null) {
                end.table.addWitness(end.witness);
            }
        }
    }

    /** Undoes the calls with the numbers of a movement that a savepoint has rolled back, so that it does not count as their repeat. */
    static void undoBefore(final Movement next) {
        if (LedgerWallets.isInTransaction()) {
            TransactionSynchronizationManager.getSynchronizations().stream().filter(LocalEnd.class::isInstance).map(LocalEnd.class::cast)
                .filter(end -> end.movement.number.equals(next.number) || end.movement.paymentNumber.equals(next.paymentNumber))
                .forEach(end -> end.check(true));
        }
    }

    @Override
    public void beforeCommit(final boolean isReadOnly) {
        check(false);
    }

    @Override
    public void afterCompletion(final int status) {
        try {
            follow(status);
        } finally {
            allowCommit.run();
        }
    }

    private void follow(final int status) {
        try {
            if (status == STATUS_ROLLED_BACK && !isUndone) {
                undo.run();
            }
            if (status != STATUS_UNKNOWN) {
                return;
            }
        } catch (final RuntimeException e) {
            LOG.warn("{} may not be cancelled, so its global transaction must not commit: {}", movement, e.getMessage());
        }
        try {
            coordinator.rollBack(xid);
        } catch (final RuntimeException e) {
            LOG.error("The database transaction of {} has failed, but its money moves if another service commits {}", movement, xid, e);
        }
    }

    private void check(final boolean goesOn) {
        if (table == null || isUndone) {
            return;
        }
        if (!table.removeWitness(witness)) {
            undo.run();
            isUndone = true;
        } else if (goesOn) {
            table.addWitness(witness);
        }
    }
}
