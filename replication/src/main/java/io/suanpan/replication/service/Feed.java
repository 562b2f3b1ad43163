package io.suanpan.replication.service;

import io.suanpan.journal.entry.JournalPoint;
import org.agrona.concurrent.IdleStrategy;

/** Journal of the commands that the service has applied. The cluster deletes its own log. Service's thread. */
public interface Feed extends AppliedHandler {
    /**
     * Starts after the state with which the service begins.
     *
     * @param sequence last command in that state; 0 = none
     * @param digest   digest of that state
     * @throws RuntimeException if the journal ends before that state
     */
    void start(long sequence, long digest);

    /**
     * Forces all commands so far to disk.
     *
     * @param idle idle strategy for waiting
     * @return end of the journal; null = there is no journal
     */
    JournalPoint force(IdleStrategy idle);

    /** Throws an exception if the journal cannot be written. */
    default void requireHealthy() {}

    /** Writes the commands that wait, and closes the journal. */
    void close();
}
