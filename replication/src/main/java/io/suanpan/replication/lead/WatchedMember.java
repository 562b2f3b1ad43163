package io.suanpan.replication.lead;

/** Member, as its {@link LeaderWatch} sees it. No method uses the disk. */
public interface WatchedMember {
    /** Progress of the member now. */
    Positions positions();

    /** Returns true while the member writes the state of a snapshot. */
    boolean isWritingSnapshot();

    /** Stops the heartbeats for some time, so that the others elect a leader. Returns at once. */
    void fallSilent();
}
