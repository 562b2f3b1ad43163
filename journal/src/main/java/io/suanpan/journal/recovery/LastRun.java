package io.suanpan.journal.recovery;

/**
 * Facts about the run that has written a journal's end.
 *
 * @param powerFailed    whether unsynced pages may be missing, including Chronicle's own index
 * @param hadRing        whether it ended with a commit ring in use
 * @param followedLog    whether a cluster's log has its commands too
 * @param syncedSequence sequence up to which it had certainly synced the journal, without the help of a ring; 0 = unknown
 * @param endedCleanly   whether it has synced and closed its files
 */
public record LastRun(boolean powerFailed, boolean hadRing, boolean followedLog, long syncedSequence, boolean endedCleanly) {
    /**
     * Whether any entry after the synced sequence can be missing, while later ones are there. A failed write and a new mount leave that
     * too, so it is expected wherever a log has the entries.
     */
    boolean mayHaveGaps() {
        return (powerFailed || (followedLog && !endedCleanly)) && !hadRing;
    }
}
