package io.suanpan.client;

import java.nio.ByteBuffer;
import java.util.AbstractList;

/** Legs of a payment in their order, the first included. Empty for a command with one leg and no fee rule. Immutable. */
public final class Legs extends AbstractList<Transfer> {
    static final Legs NONE = new Legs(false, new ByteBuffer[0]);

    private final boolean areOmitted;
    private final ByteBuffer[] rows;

    Legs(final boolean areOmitted, final ByteBuffer[] rows) {
        this.areOmitted = areOmitted;
        this.rows = rows;
    }

    @Override
    public Transfer get(final int index) {
        return new Transfer(rows[index], null, NONE);
    }

    @Override
    public int size() {
        return rows.length;
    }

    /** Name of the fee rule that the payment has used; null = none. */
    public String rule() {
        return isEmpty() ? null : Layout.text(rows[0], Layout.RESULT_BYTES, Layout.RULE_BYTES);
    }

    /** Version of that rule, from 1; 0 = none. */
    public int ruleVersion() {
        return rule() == null ? 0 : rows[0].getInt(116);
    }

    /** Whether there are legs, but the node had no room for them in its answer. {@link Transfer#read} finds them. */
    public boolean areOmitted() {
        return areOmitted;
    }
}
