package io.suanpan.journal.entry;

import java.nio.ByteBuffer;

/** Expected sequence, timestamp and link of the next entry of a journal. Single thread; does not allocate. */
public final class EntryOrder {
    private long nextSequence = 1;
    private long lastTimestamp;
    private long chain;

    /** Starts after entries that are elsewhere, or at the first point of a journal. */
    public void begin(final JournalPoint point) {
        nextSequence = point.nextSequence();
        lastTimestamp = point.lastTimestamp();
        chain = point.chain();
    }

    /**
     * Checks whether an entry follows the previous one.
     *
     * @param entry an entry that {@link EntryCheck} accepted
     * @return short description of the fault; null = none
     */
    public String fault(final EntryView entry) {
        if (entry.firstSequence() != nextSequence) {
            return "sequence " + entry.firstSequence() + " instead of " + nextSequence;
        }
        if (entry.chain() != chain) {
            return "the hash of the previous entry does not match";
        }
        if (entry.kind() == EntryLayout.PREAMBLE ? entry.timestamp() != lastTimestamp : entry.timestamp() <= lastTimestamp) {
            return "timestamp " + entry.timestamp() + " is not later than " + lastTimestamp;
        }
        return null;
    }

    /**
     * Moves past an entry of commands.
     *
     * @param memory memory with the entry
     * @param offset start of the entry
     * @param entry  view over it
     */
    public void advance(final ByteBuffer memory, final int offset, final EntryView entry) {
        nextSequence = entry.lastSequence() + 1;
        lastTimestamp = entry.lastTimestamp();
        chain = EntryChain.next(memory, offset);
    }

    /** Point after the last entry of the journal. Allocates. */
    public JournalPoint point() {
        return new JournalPoint(nextSequence, lastTimestamp, chain);
    }

    /** Sequence that the next command must have, from 1. */
    public long nextSequence() {
        return nextSequence;
    }

    /** Timestamp of the last command: nanoseconds since 1970; 0 = none yet. */
    public long lastTimestamp() {
        return lastTimestamp;
    }

    /** Link that the next entry must carry. */
    public long chain() {
        return chain;
    }
}
