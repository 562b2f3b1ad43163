package io.suanpan.node.roster;

/** Knowledge of a member about the other members and sites. Any thread; no method blocks. */
public interface Peers {
    /** Knowledge of a member that asks nobody. */
    Peers NONE = new Peers() {};

    /** See {@link io.suanpan.replication.member.ClusterMemberContext#mayConnect}. */
    default boolean mayConnect() {
        return true;
    }

    /** Returns true if the others are a majority with room on their disks. */
    default boolean canPayAlone() {
        return false;
    }

    /** Returns true if another site has replaced this one, so that even its reads are out of date. */
    default boolean isSiteReplaced() {
        return false;
    }

    /** Returns true if another site runs with these books, and neither has replaced the other. */
    default boolean hasRivalSite() {
        return false;
    }

    /** Reason why this site takes no payments, with its fix; null = it takes them. */
    default String siteRefusal() {
        return null;
    }
}
