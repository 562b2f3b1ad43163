package io.suanpan.node.config;

import io.suanpan.replication.member.Timeouts;
import java.util.Locale;

/** Timeouts between members of a cluster, by their name in the configuration. */
public enum TimeoutsName {
    /** Another leader in 3 seconds or less. */
    DEFAULT,
    /** Another leader in 1 second or less. */
    FAST,
    /** For many members on few and noisy cores. */
    PATIENT;

    /** The name in settings, options and reports. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The timeouts of this name. */
    public Timeouts timeouts() {
        return switch (this) {
            case DEFAULT -> Timeouts.DEFAULT;
            case FAST -> Timeouts.FAST;
            case PATIENT -> Timeouts.PATIENT;
        };
    }
}
