package io.suanpan.node.roster;

import io.suanpan.engine.command.RulesVersion;
import io.suanpan.replication.driver.LogCopy;
import io.suanpan.replication.wire.LoggedSettings;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether all members and connected standbys can follow the newest rules of this build. The roster's thread calls
 * {@link #look}. Times are nanoseconds.
 */
final class BuildWatch {
    /** An older member tells nothing about its standbys. So they get this time to connect to another one. */
    static final long RECONNECT_NS = TimeUnit.SECONDS.toNanos(20);

    private static final int NEWEST = RulesVersion.NEWEST.number();

    private String olderMember;
    private long olderMemberNs;
    private volatile Build own = new Build(NEWEST, "", Map.of());

    /** Build of this member, for the others. Any thread. */
    Build own() {
        return own;
    }

    /**
     * Takes the newest answers. Returns the obstacle that they show, or null. A silent member shows none.
     *
     * @param others   builds of the other members that have answered, by id
     * @param copies   standbys and backups that receive the log from this member
     * @param settings parameters of this member's ledger
     * @param logsThem whether the switch puts the leader's settings into the log. Members with others would stop there
     */
    String look(final Map<Integer, Build> others, final List<LogCopy> copies, final Map<String, String> settings,
        final boolean logsThem, final long nowNs) {
        if (nowNs - olderMemberNs >= RECONNECT_NS) {
            olderMember = null;
        }
        others.forEach((id, other) -> {
            if (other.rules() < NEWEST) {
                olderMember = "member " + id + " runs an older build, or has done so until a moment ago";
                olderMemberNs = nowNs;
            }
        });
        own = new Build(NEWEST, olderMember == null ? olderCopy(copies) : olderMember, settings);
        if (!own.obstacle().isEmpty()) {
            return own.obstacle();
        }
        for (final Map.Entry<Integer, Build> other : others.entrySet()) {
            if (!other.getValue().obstacle().isEmpty()) {
                return other.getValue().obstacle();
            }
            final String differences = logsThem ? LoggedSettings.differences(settings, other.getValue().settings()) : "";
            if (!differences.isEmpty()) {
                return other.getValue().settings().isEmpty() ? "member " + other.getKey() + " is starting"
                    : differences + "'s member " + other.getKey() + ". Correct the member that is wrong, and seed it again";
            }
        }
        return null;
    }

    private static String olderCopy(final List<LogCopy> copies) {
        return copies.stream().filter(copy -> copy.newestRules() < NEWEST).findFirst()
            .map(copy -> "the standby or backup at " + copy.address() + " runs an older build").orElse("");
    }
}
