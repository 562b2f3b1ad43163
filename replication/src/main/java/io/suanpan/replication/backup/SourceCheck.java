package io.suanpan.replication.backup;

import io.aeron.exceptions.AeronException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.agrona.concurrent.AgentTerminationException;

/**
 * Keeps a backup from appending the log of a cluster that was restored while the backup had no connection. Aeron compares only positions.
 * Owned by the thread of the backup's agent.
 */
final class SourceCheck {
    /** The agent must come back before its own timeouts. */
    private static final long WAIT_S = 3;

    private final Runnable check;
    /** Null = the connection was lost since the last check. */
    private FutureTask<Void> result;

    /** Makes the agent begin again while the check goes on. */
    private static final class Pending extends AeronException {
        private static final long serialVersionUID = 1L;

        Pending() {
            super("it waits for the members to confirm that they have the same books", Category.WARN);
        }
    }

    SourceCheck(final Runnable check) {
        this.check = check;
    }

    void onFailure(final Exception failure) {
        if (!(failure instanceof Pending)) {
            result = null;
        }
    }

    /** Returns only if the check has passed. If it has failed, the agent ends. */
    void require() {
        if (result == null) {
            result = new FutureTask<>(check, null);
            Thread.ofPlatform().name("suanpan-source-check").daemon().start(result);
        }
        try {
            result.get(WAIT_S, TimeUnit.SECONDS);
        } catch (final TimeoutException e) {
            throw new Pending();
        } catch (final ExecutionException e) {
            throw new AgentTerminationException(e.getCause().getMessage(), e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Pending();
        }
    }
}
