package io.suanpan.engine.command;

import io.suanpan.engine.api.Internal;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Version of the rules and formats that a ledger follows. It is a part of the ledger's state, and only the journaled
 * operation {@link Operation#UPGRADE} raises it. The constants are the range that this build supports, the oldest first.
 * {@link RuleChange} lists their differences.
 */
public enum RulesVersion {
    /** Rules of the release 79e2dab6, which wrote format 1. Only {@code suanpan migrate} raises them. */
    V1(1),
    /** Rules of the release 0a681893. A state that names no version has this one. */
    V2(2),
    /** Rules of the release 5dd34a37. */
    V3(3),
    /** Rules of the release 781be79a. */
    V4(4),
    /** Rules of the release 4f2ba305. */
    V5(5),
    /** Rules of the release e46d3ddf. */
    V6(6),
    /** Rules of the release 24474777. */
    V7(7),
    /** Rules that no release has yet. */
    V8(8);

    /** Oldest version that this build supports. */
    public static final RulesVersion OLDEST = values()[0];
    /** Newest version that this build supports. A new ledger begins with it. */
    public static final RulesVersion NEWEST = values()[values().length - 1];
    /** Advice if a request needs newer rules than a ledger follows. */
    @Internal
    public static final String ADVICE = "Install this build on all members and standbys; after a restore, open the books";

    private static final RulesVersion[] ALL = values();

    private final int number;
    private final int operations;
    @SuppressWarnings("ImmutableEnumChecker") // it is immutable, but has no annotation that says so
    private final Set<Operation> known = EnumSet.allOf(Operation.class);

    RulesVersion(final int number) {
        this.number = number;
        Stream.of(RuleChange.values()).filter(change -> change.since() > number).forEach(change -> known.removeAll(change.operations()));
        this.operations = Operation.bits(known::contains);
    }

    /**
     * Finds a version by its number.
     *
     * @throws UnknownRulesException if this build does not support it
     */
    public static RulesVersion of(final long number) {
        if (!isSupported(number)) {
            throw new UnknownRulesException(number);
        }
        return ALL[(int) number - OLDEST.number];
    }

    /** Whether this build can follow the rules with a number. */
    public static boolean isSupported(final long number) {
        return number >= OLDEST.number && number <= NEWEST.number;
    }

    /** Number of this version in journals, snapshots and messages. */
    public int number() {
        return number;
    }

    /** Whether a change applies under this version. */
    public boolean has(final RuleChange change) {
        return number >= change.since();
    }

    /** Operations up to number 31 that a node accepts under this version: one bit for each, 1 shifted by its number. */
    public int operations() {
        return operations;
    }

    /** Returns true if a node accepts an operation under this version. */
    public boolean knows(final Operation operation) {
        return known.contains(operation);
    }
}
