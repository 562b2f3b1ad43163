package io.suanpan.replication.lead;

/**
 * Progress of one member at one moment. Positions are bytes of the log.
 *
 * @param place     part that its consensus module plays
 * @param cycles    duty cycles of its consensus module
 * @param received  end of what it has accepted as the leader, or received as a follower; 0 = it records no log now
 * @param written   end of what it has written of that
 * @param committed end of what a majority has written, as far as this member has it
 * @param applied   end of what its ledger has applied
 */
public record Positions(Place place, long term, long cycles, long received, long written, long committed, long applied) {
    /** Part of a member in the cluster. */
    public enum Place {
        /** It starts, votes, catches up or gives way. */
        OUTSIDE,
        FOLLOWER,
        /** It has won an election, and waits for a majority to join its term. */
        ELECTED,
        LEADER
    }
}
