package io.suanpan.node.site;

import java.util.List;

/**
 * Knowledge of a member about other sites.
 *
 * @param laterEpoch newest takeover that a cluster has told it; 0 = none. A member that replays older epochs can hear that of its own
 * @param standbys   addresses of the standbys that it knows
 */
public record SiteView(SiteState state, long laterEpoch, List<String> standbys) {
    /** Creates the view of a member that knows no other site. */
    public SiteView(final SiteState state) {
        this(state, 0, List.of());
    }
}
