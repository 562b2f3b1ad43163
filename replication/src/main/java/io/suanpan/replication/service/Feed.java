package io.suanpan.replication.service;

import io.suanpan.journal.entry.JournalPoint;
import org.agrona.concurrent.IdleStrategy;

/** Journal of the commands that the service has applied. The cluster deletes its own log. Service's thread. */
public interface Feed extends AppliedHandler {
    /** Feed of a node without a journal, for capacity studies and tests. */
    Feed NONE = (frames, digestSequence, digest, bookDate, logPosition) -> {};

    /**
     * Starts after the state with which the service begins.
     *
     * @param sequence last command in that state; 0 = none
     * @param digest   digest of that state
     * @throws RuntimeException if the journal ends before that state
     */
    default void start(final long sequence, final long digest) {}

    /**
     * Syncs all commands so far to disk.
     *
     * @param idle idle strategy for waiting
     * @return end of the journal; null = there is no journal
     */
    default JournalPoint fsync(final IdleStrategy idle) {
        return null;
    }

    /**
     * Marks the place after the last applied command, without waiting. Use one mark at a time.
     *
     * @param sequence  that command
     * @param timestamp its timestamp, nanoseconds since 1970
     */
    default Mark mark(final long sequence, final long timestamp) {
        return idle -> null;
    }

    /** Throws an exception if the journal cannot be written. */
    default void requireHealthy() {}

    /** Writes the commands that wait, and closes the journal. */
    default void close() {}

    /** Place in the journal, for one other thread, which waits while the service continues. */
    interface Mark {
        /** End of the journal at the mark; null = there is no journal. */
        JournalPoint point(IdleStrategy idle);

        /** Syncs all commands up to the mark to disk. */
        default void fsync(final IdleStrategy idle) {}
    }
}
