package io.suanpan.replication.wire;

import io.suanpan.engine.command.RulesVersion;
import org.agrona.SemanticVersion;

/**
 * Version that a leader writes into the log at the beginning of its term: Aeron's {@code appVersion}. The major number never
 * changes, because Aeron also compares it when it replays old terms. The minor number is that of the leader's newest rules.
 * The patch number is 1 if the leader has its log from a backup, and no running cluster has confirmed it.
 */
public final class LogVersion {
    /** Version of this build. */
    public static final int OWN = SemanticVersion.compose(1, RulesVersion.NEWEST.number(), 0);

    private LogVersion() {}

    /** A version for a term with which a restored cluster begins. */
    public static int restored(final int version) {
        return version | 1;
    }

    /** Whether a version is {@link #restored}. */
    public static boolean isRestored(final int version) {
        return SemanticVersion.patch(version) == 1;
    }

    /**
     * Newest rules of the leader that has written a version. The release with version 2 of the rules writes the minor number 0.
     *
     * @throws io.suanpan.engine.command.UnknownRulesException if this build does not support them
     */
    public static RulesVersion rules(final int version) {
        return RulesVersion.of(Math.max(RulesVersion.V2.number(), SemanticVersion.minor(version)));
    }
}
