package io.suanpan.engine.command;

import java.util.Locale;

/**
 * Act of an operator that is not a command to the ledger. The journal has it as an {@link Operation#ACT}, whose id is the
 * number of the act in the lower half, and the number of a key in the upper half. Numbers never change.
 */
public enum Act {
    /** The key has asked for a snapshot. */
    SNAPSHOT(1),
    /** The key has asked for larger tables. */
    GROW(2),
    /** The key has asked a member to purge its log. */
    PURGE(3),
    /** The key has asked the leader to step down. */
    STEP_DOWN(4),
    /** A node accepts the key from now on. */
    KEY_ACCEPTED(5),
    /** A node refuses the key from now on. */
    KEY_REVOKED(6),
    /** The key has asked to release a hold. The command follows; it has no room for a key. */
    RELEASE(7),
    /** The key has asked for newer rules. */
    UPGRADE(8);

    private final int number;

    Act(final int number) {
        this.number = number;
    }

    /** Appends this act of a key to a batch. */
    public void encode(final int key, final CommandBatch batch) {
        batch.lookup(Operation.ACT).idLo(number).idHi(key);
    }

    /** Name of an act in the text format; its number if this version does not know it. */
    public static String text(final long number) {
        for (final Act act : values()) {
            if (act.number == number) {
                return act.name().toLowerCase(Locale.ROOT);
            }
        }
        return Long.toUnsignedString(number);
    }
}
