package io.suanpan.node.site;

/** Knowledge of a member about other sites. The members tell it to each other. */
public enum SiteState {
    /** It knows a standby that has not called since the member started. That standby may have been promoted. */
    WAITS,
    /** All standbys that it knows have called. */
    CLEAR,
    /** A majority has been clear since the last outage of all members. */
    RUNS,
    /** A promoted cluster has called. */
    REPLACED
}
