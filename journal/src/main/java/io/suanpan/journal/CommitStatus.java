package io.suanpan.journal;

import io.suanpan.engine.metrics.Durations;

/** Speed and use of the commit ring, for operators. Any thread. */
public interface CommitStatus {
    /** Times to write and fsync the entries that answers wait for. */
    Durations fsyncs();

    /** Bytes of the ring that the journal's files do not have on disk yet. When these fill the ring, commands wait. */
    long usedBytes();
}
