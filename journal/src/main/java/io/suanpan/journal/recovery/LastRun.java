package io.suanpan.journal.recovery;

/**
 * Facts about the run that has written a journal's end.
 *
 * @param powerFailed    whether unforced pages may be missing, including Chronicle's own index
 * @param hadRing        whether it ended with a commit ring in use
 * @param followedLog    whether a cluster's log has its commands too
 * @param forcedSequence sequence up to which it had certainly forced the journal, without the help of a ring; 0 = unknown
 */
public record LastRun(boolean powerFailed, boolean hadRing, boolean followedLog, long forcedSequence) {
    /** Whether any entry after the forced sequence can be missing, while later ones are there. */
    boolean mayHaveGaps() {
        return powerFailed && !hadRing;
    }
}
