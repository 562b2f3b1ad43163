package io.suanpan.client;

import io.suanpan.client.api.Internal;

/**
 * Coordinator of global transactions, in the manner try, confirm, cancel. The module {@code suanpan-seata} has one for Seata.
 *
 * <p>It stores each branch and its decision durably. Then it confirms or cancels each branch until that succeeds, also after a restart of
 * the application or of itself. Implementations are thread-safe.
 */
public interface Coordinator {
    /** Id of this thread's global transaction; null = there is none. */
    String current();

    /**
     * Runs work in a new global transaction, and commits. If the work throws, it rolls back and throws the same exception. It also throws
     * if the coordinator fails; the decision is then unknown.
     */
    void run(String name, Runnable work);

    /**
     * Adds a branch to this thread's global transaction, or throws. Call it before the try.
     *
     * @param branch all that the second phase needs, in up to 1,500 characters
     */
    void enlist(String resource, String branch);

    /** Rolls a global transaction back, unless it is decided already. Any of its participants may do that. */
    void rollBack(String transaction);

    /**
     * Makes a commit of a global transaction in this process roll back and throw, until the returned task has run. A participant calls
     * it for a database transaction that can still roll back.
     */
    @Internal
    default Runnable forbidCommit(final String transaction) {
        return () -> {};
    }

    /** Lets this process do the second phase of a resource, also for the branches of other processes. */
    void serve(String resource, Participant participant);

    /** Second phase of branches. A call can be repeated, and can come before the try. If it throws, the coordinator calls again later. */
    interface Participant {
        /** Makes the effect of a branch final. */
        void confirm(String branch);

        /** Undoes a branch, and refuses its try from now on. */
        void cancel(String branch);
    }
}
