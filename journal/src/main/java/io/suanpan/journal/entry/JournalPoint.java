package io.suanpan.journal.entry;

/**
 * Point between two entries of a journal, as a preamble names it: the last command before it, and the expected next
 * one.
 *
 * @param nextSequence  sequence of the next command
 * @param lastTimestamp timestamp of the previous command, nanoseconds since 1970; 0 = none
 * @param chain         link that the next entry carries
 */
public record JournalPoint(long nextSequence, long lastTimestamp, long chain) {
    /**
     * Checks whether a file that begins at another point can follow this one.
     *
     * @param begin beginning of the file
     * @return short description of the fault; null = none
     */
    public String fault(final JournalPoint begin) {
        if (begin.nextSequence != nextSequence) {
            return "sequence " + begin.nextSequence + " instead of " + nextSequence;
        }
        if (begin.chain != chain) {
            return "the hash of the previous entry does not match";
        }
        return begin.lastTimestamp == lastTimestamp ? null : "timestamp " + begin.lastTimestamp + " is not later than " + lastTimestamp;
    }
}
