package io.suanpan.replication.upkeep;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import java.io.File;
import java.util.List;

/** Member, as its upkeep sees it. Any thread. */
public interface UpkeptMember {
    /** Id of the member. */
    int id();

    /** Whether this member is the leader; true from the moment in which it takes commands. */
    boolean leads();

    /** Whether the member is the leader or a follower, and has recovered its log. False during an election. */
    boolean hasJoined();

    /** Whether the leader knows that a member's disk is almost full. A snapshot could fill it then. */
    boolean isReadOnly();

    /** Member id of the last known leader; -1 before the first term. */
    int leader();

    /** Sequence of the last applied command. */
    long sequence();

    /** As {@link #sequence}, less the references and details that the member has applied since its start. */
    default long commands() {
        return sequence();
    }

    /** Sequence of the snapshot from which the member started; 0 = it started without a snapshot. */
    long startedFrom();

    /** Number of cluster snapshots that the member has taken since its start. */
    long snapshots();

    /** Requests a snapshot of the cluster; false = the member is not the leader, or a snapshot is in progress. */
    boolean requestSnapshot();

    /** Whether a snapshot that this member has requested or begun is in progress. */
    boolean isTakingSnapshot();

    /** Lets the consensus module mark snapshots without recordings as invalid. */
    void validateSnapshots();

    /** Time without a sign of life after which another member counts as down. */
    long silenceNs();

    /** Directory of the consensus module's terms and snapshots. */
    File clusterDirectory();

    /** Opens a connection to this member's media driver. The caller must close it. */
    Aeron connect();

    /** New settings for a client of this member's archive. */
    AeronArchive.Context archive();

    /** Ids of the other members. */
    List<Integer> others();

    /** New settings for a client of another member's archive. */
    AeronArchive.Context archiveOf(int id);

    /** Called when this member can no longer join without help. */
    void onOutOfReach(OutOfReachException fault);
}
