package io.suanpan.replication.lead;

import java.util.List;

/** Member, as its {@link LeaderWatch} sees it. No method uses the disk. */
public interface WatchedMember {
    /** Progress of the member now. */
    Positions positions();

    /** Asks the leader's consensus module for the other members that are up and have written the log to a position. Waits. */
    List<Integer> followersAt(long position);

    /** Stops the heartbeats for some time, so that the others elect a leader. Returns at once. */
    void fallSilent();
}
