package io.suanpan.journal;

import io.suanpan.engine.command.FrameWindow;

/** Applies a journal's commands to a new, empty state, so that the journaled digests can be checked. */
public interface DigestReplay {
    /**
     * Prepares the empty state, before the first entry.
     *
     * @param firstDigest digest in that entry; it says with which rules the journal began
     */
    default void begin(final long firstDigest) {}

    /**
     * Applies one entry.
     *
     * @param frames numbered and stamped frames that follow the previous entry; valid only during this call
     */
    void apply(FrameWindow frames);

    /** Digest of the current state. */
    long digest();
}
