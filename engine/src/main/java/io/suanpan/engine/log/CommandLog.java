package io.suanpan.engine.log;

import io.suanpan.engine.command.FrameWindow;

/**
 * Durable, ordered log of commands, which the ring writes before any answer leaves.
 *
 * <p>Used by one thread at a time: first {@link #replay}, once, on the opening thread; then {@link #append},
 * {@link #commit} and {@link #doDeferredWork} on the journal stage's thread; {@link #close} after that thread has ended.
 * Allocates nothing in steady state. Any exception from {@code append}, {@code commit} or {@code doDeferredWork} stops the
 * node, so that it never answers a command that the log may not have kept.
 */
public interface CommandLog extends AutoCloseable {
    /**
     * Replays all entries after a given state, oldest first. Call it once, before the first append.
     *
     * @param after   last sequence of the existing state; 0 = no state: all entries are replayed
     * @param handler receives each entry; its exception ends the replay and is passed on
     */
    void replay(long after, EntryHandler handler);

    /**
     * Appends one entry: numbered and stamped frames of complete batches. Its first {@code sequence} follows the end of
     * the last entry.
     *
     * @param frames         frames of the entry; valid only during this call
     * @param digestSequence last sequence that the ledger had applied when it published {@code digest}. It is at most
     *                       the entry's first sequence - 1
     * @param digest         state digest after {@code digestSequence}
     * @param bookDate       the ledger's book date at that time, as an epoch day; 0 before the first day-cut
     */
    void append(FrameWindow frames, long digestSequence, long digest, int bookDate);

    /**
     * Returns when everything appended so far has the guarantee of {@link #durability()}. After that, answers may
     * leave.
     */
    void commit();

    /**
     * Does work that no answer waits for, such as copying entries to the files behind a commit ring.
     *
     * @return units of work done; 0 = none
     */
    default int doDeferredWork() {
        return 0;
    }

    /** Whether the oldest entries were written in format 1, so that a replay of all entries begins with its rules. */
    default boolean beginsInFormatOne() {
        return false;
    }

    /** Fsyncs all committed entries, so that a power failure cannot leave a snapshot without them. Any thread; appends continue. */
    default void fsyncCommitted() {}

    /** Whether other threads may take turns with the journal stage's thread. Nobody interrupts them, and one follows the other. */
    default boolean allowsGuests() {
        return false;
    }

    /**
     * Returns true if an application's thread may append and commit the next small entry: that only writes to memory, and leaves no
     * deferred work.
     */
    default boolean appendsAtOnce() {
        return false;
    }

    /** Guarantee of {@link #commit}. */
    Durability durability();

    /** Does all deferred work, makes everything durable and closes the files. */
    @Override
    void close();
}
