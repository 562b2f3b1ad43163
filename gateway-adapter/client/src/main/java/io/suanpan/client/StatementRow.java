package io.suanpan.client;

import io.suanpan.client.api.Internal;
import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;

/** Transfer in a statement, with the balances of the statement's account after it. */
public final class StatementRow extends Transfer {
    private static final int IN_BULK = Message.SEARCH | Message.POSTINGS;
    private static final int COUNT = 8;
    private static final int FIRST_DATE = 12;
    private static final int LAST_DATE = 16;

    private final Balances after;
    private final int role;
    private final long unconfirmed;
    private final long unconfirmedChange;

    StatementRow(final ByteBuffer row, final String reference) {
        this(row, reference, null);
    }

    StatementRow(final ByteBuffer row, final String reference, final String scope) {
        super(row, reference, scope, Legs.NONE);
        after = new Balances(row, Layout.RESULT_BYTES);
        role = row.get(Layout.RESULT_BYTES - 1) & 0xFF;
        unconfirmed = row.getLong(16);
        unconfirmedChange = row.getLong(24);
    }

    /** Row with these bytes. The reference can be null. */
    @Internal
    public static StatementRow of(final byte[] bytes, final String reference) {
        return new StatementRow(Layout.wrap(bytes), reference);
    }

    /** Asks whether the node takes the next two reads from this key. */
    @Internal
    public static Request<Boolean> areServedInBulk() {
        return Room.read(room -> room.servesPostings);
    }

    /** Finds the ordinals of the first and the last record of some epoch days, and the node's current day. */
    @Internal
    public static Request<LongBuffer> readRange(final int firstDate, final int lastDate) {
        return new Read<>(IN_BULK, answer -> Layout.wrap(answer.body()).asLongBuffer(),
            Layout.wrap(new byte[Layout.COMMAND_BYTES]).putInt(FIRST_DATE, firstDate).putInt(LAST_DATE, lastDate));
    }

    /** Reads the postings of all accounts among some records, as the protocol has them. */
    @Internal
    public static Request<byte[]> readInBulk(final long first, final int count) {
        return new Read<>(IN_BULK, Answer::body, Layout.wrap(new byte[Layout.COMMAND_BYTES]).putLong(0, first).putInt(COUNT, count));
    }

    /** Number of its role, such as sale or fee; 0 = it has none. */
    @Internal
    public int role() {
        return role;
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

    /** Amount that is not yet confirmed after this row. */
    public long unconfirmed() {
        return unconfirmed;
    }

    /** Amount by which this row has raised {@link #unconfirmed()}; negative = it has lowered it. */
    public long unconfirmedChange() {
        return unconfirmedChange;
    }
}
