package io.suanpan.engine.state;

import java.time.Instant;
import java.util.HexFormat;

/**
 * Identity of a ledger, and its last restore. Part of the state, but not of its digest: it follows from the commands.
 *
 * @param identity      0 = none yet. The first command under rules with {@link io.suanpan.engine.command.RuleChange#IDENTITY} decides
 * @param epoch         time of the last restore, nanoseconds since 1970; 0 = there was none
 * @param keptSequence  last command before that restore
 * @param keptTimestamp timestamp of that command
 * @param isClosed      whether the books refuse changes, because no operator has opened them since the restore
 */
public record Lineage(long identity, long epoch, long keptSequence, long keptTimestamp, boolean isClosed) {
    /** Lineage of an empty ledger. */
    public static final Lineage NONE = new Lineage(0, 0, 0, 0, false);

    private static final String IDENTITY = "books.identity";
    private static final String EPOCH = "books.epoch";
    private static final String KEPT_SEQUENCE = "books.kept.sequence";
    private static final String KEPT_TIMESTAMP = "books.kept.timestamp";
    private static final String CLOSED = "books.closed";

    /** Reads the lineage of a captured state. */
    public static Lineage of(final StateScalars scalars) {
        return new Lineage(scalars.getOrZero(IDENTITY), scalars.getOrZero(EPOCH), scalars.getOrZero(KEPT_SEQUENCE),
            scalars.getOrZero(KEPT_TIMESTAMP), scalars.getOrZero(CLOSED) != 0);
    }

    /** An identity as 16 hexadecimal digits. */
    public static String text(final long identity) {
        return HexFormat.of().toHexDigits(identity);
    }

    /** The identity as 16 hexadecimal digits. */
    public String identityText() {
        return text(identity);
    }

    /** Whether both identities are known, and differ. */
    public boolean isForeign(final long otherIdentity) {
        return identity != 0 && otherIdentity != 0 && identity != otherIdentity;
    }

    /** Sentence which says that a part with this lineage does not belong to another; null = it may. */
    public String foreignTo(final String part, final Lineage other) {
        return isForeign(other.identity) ? part + " belongs to other books: to " + describe() + ", not to " + other.describe() : null;
    }

    /** Identity and epoch, for operators. */
    public String describe() {
        return "ledger " + identityText() + (epoch == 0 ? "" : " (restored at " + Instant.EPOCH.plusNanos(epoch) + ")");
    }

    /** Stores what is known, so that a state of older rules stays as older builds wrote it. */
    public void note(final StateScalars scalars) {
        if (identity != 0) {
            scalars.put(IDENTITY, identity);
        }
        if (epoch != 0) {
            scalars.put(EPOCH, epoch);
            scalars.put(KEPT_SEQUENCE, keptSequence);
            scalars.put(KEPT_TIMESTAMP, keptTimestamp);
            scalars.put(CLOSED, isClosed ? 1 : 0);
        }
    }
}
