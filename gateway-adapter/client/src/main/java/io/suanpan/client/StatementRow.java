package io.suanpan.client;

import io.suanpan.client.wire.Layout;
import java.nio.ByteBuffer;

/** Transfer in a statement, with the balances of the statement's account after it. */
public final class StatementRow extends Transfer {
    private final Balances after;

    StatementRow(final ByteBuffer row, final String reference) {
        this(row, reference, null);
    }

    StatementRow(final ByteBuffer row, final String reference, final String scope) {
        super(row, reference, scope, Legs.NONE);
        after = new Balances(row, Layout.RESULT_BYTES);
    }

    /** Amount that holds reserve after this row. */
    public long debitsPending() {
        return after.debitsPending();
    }

    /** Amount that was spent until this row. */
    public long debitsPosted() {
        return after.debitsPosted();
    }

    /** Amount that holds of others reserve for the account after this row. */
    public long creditsPending() {
        return after.creditsPending();
    }

    /** Amount that was received until this row. */
    public long creditsPosted() {
        return after.creditsPosted();
    }
}
