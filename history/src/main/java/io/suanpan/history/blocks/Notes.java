package io.suanpan.history.blocks;

import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Notes about rows, by time. An account's debits are one chain, and its credits another. About every 128th posting of a chain
 * has a note, so that a search can begin near it. Short chains need none. Records that were appended again also have notes,
 * because their first row is out of date. A note can be wrong after a crash or a return to an earlier ordinal, so the row
 * itself decides. {@code ReferenceNotes} are in the same place.
 */
public final class Notes {
    /** Chain of the records that were appended again. */
    public static final long CHANGED = 0;
    /** Chain of the notes about blocks. No account and no text has it. */
    public static final long REFERENCE_BLOCKS = 1L << 62;
    /** Chain whose only note, at time 0, is the catalog of the references. */
    public static final long REFERENCE_CATALOG = REFERENCE_BLOCKS + 1;
    private static final long DISPUTES = 1L << 61;
    /** Chain of the disputes of all accounts. The next one has the times from which on it is complete. */
    private static final long ALL_DISPUTES = DISPUTES | 1L << Integer.SIZE;
    private static final int AT_ONCE = 64;
    /** One row of this many is counted. A hash selects them, so that no regular pattern of payments can avoid it. */
    private static final int SAMPLED = 8;
    /** Counted postings from one note of a chain to the next. */
    private static final int DISTANCE = 16;
    private static final int COUNTERS = 1 << 22;

    private final List<Note> notes = new ArrayList<>();
    /** Counted postings until each chain's next note; 0 = none came since the start. Chains with the same place share a counter. */
    private final byte[] left = new byte[COUNTERS];
    private final int[] selected = new int[RowBlock.MOST_ROWS];

    /** Receives the values of reads, so that the compiler does not remove them. */
    long sink;
    private volatile boolean promisesDisputes;
    private boolean hasPromised;
    private volatile boolean promisesAll;
    private boolean hasPromisedAll;

    /** Chain of an account's debits or credits. */
    public static long chain(final int account, final int side) {
        return (long) account << 1 | side;
    }

    /** Chain of the postings of disputes in an account or in {@link RecordHistory#ALL_ACCOUNTS}, by 2^63-1 less their time. */
    public static long disputes(final int account) {
        return account == RecordHistory.ALL_ACCOUNTS ? ALL_DISPUTES : DISPUTES | account;
    }

    /** Chain of the times from which on every dispute has its note in that chain. */
    public static long disputesSince(final int account) {
        return account == RecordHistory.ALL_ACCOUNTS ? ALL_DISPUTES + 1 : DISPUTES;
    }

    /** Says whether only builds that note disputes can write further rows: by account, and for all accounts. Any thread. */
    public void promiseDisputes(final boolean byAccount, final boolean ofAll) {
        promisesDisputes = byAccount;
        promisesAll = ofAll;
    }

    public static byte[] key(final long chain, final long timestamp) {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(chain).putLong(timestamp).array();
    }

    /** Takes the notes about the rows of a block, whose first has an ordinal. */
    public void add(final RowView rows, final long ordinal) {
        if (!hasPromised && promisesDisputes && !rows.isAgain(0)) {
            hasPromised = true;
            notes.add(new Note(disputesSince(0), rows.word(0, RecordTable.TIMESTAMP), ordinal));
        }
        if (!hasPromisedAll && promisesAll && !rows.isAgain(0)) {
            hasPromisedAll = true;
            notes.add(new Note(disputesSince(RecordHistory.ALL_ACCOUNTS), rows.word(0, RecordTable.TIMESTAMP), ordinal));
        }
        final int count = select(rows, ordinal);
        int seen = 0;
        for (int i = 0; i < count; i++) { // so that the processor waits for all counters at once
            final long accounts = rows.word(selected[i], RecordTable.ACCOUNTS);
            seen += left[counter(chain((int) accounts, 0))] + left[counter(chain((int) (accounts >>> Integer.SIZE), 1))];
        }
        sink += seen;
        for (int i = 0; i < count; i++) {
            add(rows, selected[i], ordinal + selected[i]);
        }
    }

    /** Lists the few rows that can change a counter or need a note. Without a branch, because a processor cannot predict them. */
    private int select(final RowView rows, final long ordinal) {
        int count = 0;
        for (int row = 0; row < rows.count(); row++) {
            final long links = rows.word(row, RecordTable.LINKS);
            // Only 0 becomes negative.
            final long any = ((Mixing.mix(ordinal + row) & (SAMPLED - 1)) - 1) | (Integer.toUnsignedLong((int) links) - 1)
                | ((links >>> Integer.SIZE) - 1);
            selected[count] = row;
            count += rows.isAgain(row) || rows.isOfDispute(row) ? 1 : (int) (any >>> (Long.SIZE - 1));
        }
        return count;
    }

    private void add(final RowView rows, final int row, final long ordinal) {
        if (rows.isAgain(row)) {
            notes.add(new Note(CHANGED, rows.word(row, RecordTable.TIMESTAMP), ordinal));
            return;
        }
        final long random = Mixing.mix(ordinal);
        final long accounts = rows.word(row, RecordTable.ACCOUNTS);
        final long links = rows.word(row, RecordTable.LINKS);
        if (rows.isOfDispute(row)) {
            final long key = Long.MAX_VALUE - rows.word(row, RecordTable.TIMESTAMP);
            notes.add(new Note(disputes((int) accounts), key, ordinal));
            notes.add(new Note(disputes((int) (accounts >>> Integer.SIZE)), key, ordinal));
            if ((int) accounts != 0) { // a record without accounts can have the time of a posting, and would replace its note
                notes.add(new Note(ALL_DISPUTES, key, ordinal));
            }
        }
        if (needsNote(chain((int) accounts, 0), (int) links, random)) {
            notes.add(new Note(chain((int) accounts, 0), rows.word(row, RecordTable.TIMESTAMP), ordinal));
        }
        if (needsNote(chain((int) (accounts >>> Integer.SIZE), 1), (int) (links >>> Integer.SIZE), random)) {
            notes.add(new Note(chain((int) (accounts >>> Integer.SIZE), 1), rows.word(row, RecordTable.TIMESTAMP), ordinal));
        }
    }

    private boolean needsNote(final long chain, final int link, final long random) {
        if (link == 0) {
            left[counter(chain)] = DISTANCE; // the chain begins here
            return false;
        }
        return (random & (SAMPLED - 1)) == 0 && count(counter(chain), random);
    }

    private static int counter(final long chain) {
        return (int) chain & (COUNTERS - 1);
    }

    /**
     * Counts a posting, and returns whether it needs a note. After a restart, each counter begins at a random value. Otherwise a
     * node that restarts often would never note an account that is seldom used.
     */
    private boolean count(final int counter, final long random) {
        final int before = left[counter] == 0 ? 1 + Mixing.place(random, DISTANCE) : left[counter];
        left[counter] = (byte) (before == 1 ? DISTANCE : before - 1);
        return before == 1;
    }

    /** Writes what was taken, in the order of the keys: so RocksDB finds the place of each note next to the last. */
    public void write(final BlockFiles files) throws RocksDBException {
        notes.sort((a, b) -> a.chain == b.chain ? Long.compare(a.timestamp, b.timestamp) : Long.compare(a.chain, b.chain));
        for (int from = 0; from < notes.size(); from += AT_ONCE) {
            files.writeNotes(notes.subList(from, Math.min(notes.size(), from + AT_ONCE)));
        }
        notes.clear();
    }

    /** Adds notes to a batch for the database. */
    public static void add(final List<Note> some, final WriteBatch batch, final ColumnFamilyHandle family) throws RocksDBException {
        final ByteBuffer key = ByteBuffer.allocate(2 * Long.BYTES);
        final ByteBuffer value = ByteBuffer.allocate(Long.BYTES);
        for (final Note note : some) {
            batch.put(family, key.putLong(0, note.chain).putLong(Long.BYTES, note.timestamp).array(),
                value.putLong(0, note.ordinal).array());
        }
    }

    /** Place of a record in a chain. */
    public record Note(long chain, long timestamp, long ordinal) {}
}
