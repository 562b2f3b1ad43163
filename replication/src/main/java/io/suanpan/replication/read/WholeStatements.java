package io.suanpan.replication.read;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.ring.PastStatements;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;

/**
 * Submitter that completes the statements which went through the cluster's log. The leader answers with the rows that it
 * has in memory. This member adds the older ones from its own history. Thread-safe.
 */
public final class WholeStatements implements Submitter {
    private static final int STATEMENTS = 1 << Operation.ACCOUNT_TRANSFERS.number() | 1 << Operation.ACCOUNT_BALANCES.number();

    private final Submitter leader;
    private final LocalReads own;

    /**
     * Creates a submitter.
     *
     * @param leader receives all batches
     * @param own    reads of this member
     */
    public WholeStatements(final Submitter leader, final LocalReads own) {
        this.leader = leader;
        this.own = own;
    }

    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        return leader.submit(batch, (batch.operations() & STATEMENTS) == 0 ? handler : new Completing(own, handler));
    }

    private record Completing(LocalReads own, ResultHandler handler) implements ResultHandler {
        @Override
        public void onResults(final ResultBatch results) {
            if (PastStatements.areNeeded(results)) {
                own.addOldRows(results.copy(), handler);
            } else {
                handler.onResults(results);
            }
        }

        @Override
        public void onUnknown(final Throwable cause) {
            handler.onUnknown(cause);
        }
    }
}
