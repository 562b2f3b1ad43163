package io.suanpan.replication.member;

/** Failures that an acknowledged command survives in a cluster. */
public enum ClusterDurability {
    /**
     * Answered commands survive the loss of any minority of members, and kill -9 of all. They do not survive if a
     * majority loses power at once.
     */
    CLUSTER(0),
    /** Answered commands survive the loss of power of all members too, because each member syncs its log to disk. */
    CLUSTER_DISK(1);

    private final int fileSyncLevel;

    ClusterDurability(final int fileSyncLevel) {
        this.fileSyncLevel = fileSyncLevel;
    }

    /** Level in Aeron's settings: 0 = written, 1 = synced to disk. */
    public int fileSyncLevel() {
        return fileSyncLevel;
    }

    /** Name in settings, answers and metrics: {@code cluster} or {@code cluster+disk}. */
    public String text() {
        return this == CLUSTER ? "cluster" : "cluster+disk";
    }
}
