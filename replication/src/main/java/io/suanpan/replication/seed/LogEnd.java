package io.suanpan.replication.seed;

import java.util.List;

/**
 * End of a cluster's log, with all that a log needs which continues it.
 *
 * @param terms         terms up to the end, oldest first
 * @param position      position after the last message
 * @param initialTermId Aeron's first term buffer of the log
 * @param termBytes     size of its term buffers
 * @param mtuBytes      size of its largest datagram
 * @param segmentBytes  size of its files
 */
public record LogEnd(List<Term> terms, long position, int initialTermId, int termBytes, int mtuBytes, int segmentBytes) {
    /**
     * Term of one leader.
     *
     * @param id           number of the term
     * @param basePosition position at which it begins
     * @param timestamp    time at which it begins
     */
    public record Term(long id, long basePosition, long timestamp) {}

    /** Term of the last message. */
    public Term term() {
        return terms.get(terms.size() - 1);
    }

    /** Whether an election prefers this log to another. Only then it can have acknowledged commands that the other lacks. */
    public boolean isAfter(final LogEnd other) {
        return term().id() == other.term().id() ? position > other.position : term().id() > other.term().id();
    }
}
