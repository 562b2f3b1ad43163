package io.suanpan.seata;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.seata.core.exception.TransactionException;
import org.apache.seata.core.model.GlobalStatus;
import org.apache.seata.core.model.TransactionManager;
import org.apache.seata.tm.TransactionManagerHolder;

/**
 * Seata's transaction manager, with a commit that throws if a participant has rolled the transaction back. Seata's own only returns the
 * status, and {@code @GlobalTransactional} then returns as if it had committed. Thread-safe.
 */
final class CheckedCommits implements TransactionManager {
    private static final int MAX_DOOMED = 100_000;
    /** Wallet calls in this JVM whose database transactions are open, by their global transaction. */
    private static final Map<String, Integer> OPEN_CALLS = new ConcurrentHashMap<>();

    private final TransactionManager real;
    /** Transactions whose rollback has not reached the server, the oldest first. Guarded by this object. */
    private final Set<String> doomed = new LinkedHashSet<>();

    private CheckedCommits(final TransactionManager real) {
        this.real = real;
    }

    /** Checks all global transactions that this JVM begins from now on. */
    static synchronized void install() {
        if (!(TransactionManagerHolder.get() instanceof CheckedCommits)) {
            TransactionManagerHolder.set(new CheckedCommits(TransactionManagerHolder.get()));
        }
    }

    /** Refuses the commit of a transaction until the returned task has run once. */
    static Runnable forbid(final String xid) {
        OPEN_CALLS.merge(xid, 1, Integer::sum);
        return () -> OPEN_CALLS.computeIfPresent(xid, (key, calls) -> calls == 1 ? null : calls - 1);
    }

    @Override
    public String begin(final String applicationId, final String group, final String name, final int timeoutMs)
        throws TransactionException {
        return real.begin(applicationId, group, name, timeoutMs);
    }

    @Override
    public GlobalStatus commit(final String xid) throws TransactionException {
        if (OPEN_CALLS.containsKey(xid)) {
            rollback(xid);
            throw new TransactionException("the global transaction " + xid + " is rolled back, because the database transaction of a "
                + "wallet call is still open, and could not undo the money; let the global transaction enclose the database transaction");
        }
        final GlobalStatus status = isDoomed(xid) ? real.rollback(xid) : real.commit(xid);
        // Each release of Seata has more of these. It throws itself after a timeout, and for a transaction that it has forgotten.
        if (status.name().contains("Rollback") && !GlobalStatus.isOnePhaseTimeout(status)) {
            throw new TransactionException("the global transaction " + xid + " is rolled back, and cannot commit; its status is " + status);
        }
        return status;
    }

    @Override
    public GlobalStatus rollback(final String xid) throws TransactionException {
        try {
            return real.rollback(xid);
        } catch (final TransactionException | RuntimeException e) {
            doom(xid);
            throw e;
        }
    }

    @Override
    public GlobalStatus getStatus(final String xid) throws TransactionException {
        return real.getStatus(xid);
    }

    @Override
    public GlobalStatus globalReport(final String xid, final GlobalStatus status) throws TransactionException {
        return real.globalReport(xid, status);
    }

    private synchronized boolean isDoomed(final String xid) {
        return doomed.contains(xid);
    }

    private synchronized void doom(final String xid) {
        if (doomed.add(xid) && doomed.size() > MAX_DOOMED) {
            doomed.remove(doomed.iterator().next());
        }
    }
}
