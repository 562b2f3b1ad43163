package io.suanpan.node.site;

/** Knowledge of a member about other sites. The members tell it to each other. */
public enum SiteState {
    /** It knows a standby that has not called since the member started. That standby may have been promoted. */
    WAITS,
    /** It knows no reason to refuse payments, and has not taken any yet. */
    CLEAR,
    /** Its site has been in service since the last outage of all members. */
    RUNS,
    /** A promoted cluster has called. */
    REPLACED
}
