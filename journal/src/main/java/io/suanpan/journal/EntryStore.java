package io.suanpan.journal;

import io.suanpan.engine.command.FrameWindow;
import io.suanpan.journal.entry.EntryOrder;
import io.suanpan.journal.queue.EntryAppender;
import io.suanpan.journal.queue.UnsyncedFiles;

/**
 * Storage of journal entries, with one implementation for each level of durability. Used by the journal stage's thread.
 */
interface EntryStore extends AutoCloseable {
    /** Encodes an entry, updates the order, and stores the entry for the next {@link #commit}. */
    void append(FrameWindow frames, long digestSequence, long digest, int bookDate, long logPosition, EntryOrder order);

    /** Returns when all appended entries have the durability of this storage. */
    void commit();

    /** Returns when all appended entries survive a loss of power. */
    void fsync();

    /** Does work that no answer waits for. Returns the units of work done. */
    int doDeferredWork();

    /** Appender that has all entries; null = some are still on their way to it. */
    EntryAppender caughtUp();

    /** Chronicle's files, for an fsync on any thread. */
    UnsyncedFiles files();

    /** Does all deferred work and fsyncs everything. */
    void finish();

    /** Closes all files. */
    @Override
    void close();
}
