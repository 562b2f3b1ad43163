package io.suanpan.history;

import io.suanpan.engine.ledger.books.Postings;
import io.suanpan.engine.ledger.books.RecordTable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Notes about rows, by time. One posting of 64 in each account's debits and credits has a note, so that a search can
 * begin near it; but the first note of each chain is omitted. Records that were appended again also have notes, because
 * their first row is out of date. A note can be wrong after a crash or a return to an earlier ordinal, so the row
 * itself decides. {@link ReferenceNotes} are in the same place.
 */
final class Notes {
    /** Chain of the records that were appended again. */
    static final long CHANGED = 0;
    private static final int SIDES = 2;
    private static final int AT_ONCE = 64;
    private static final int SHORT_CHAINS = 1 << 22;

    private final List<Note> notes = new ArrayList<>();
    /** Chains without a note whose first posting came since the start. Chains with the same place share a bit. */
    private final BitSet shortChains = new BitSet(SHORT_CHAINS);

    /** Chain of an account's debits or credits. */
    static long chain(final int account, final int side) {
        return (long) account << 1 | side;
    }

    static byte[] key(final long chain, final long timestamp) {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(chain).putLong(timestamp).array();
    }

    /** Takes the notes about a row. */
    void add(final long[] words, final int at, final long ordinal) {
        if (RecordTable.isAgain(words, at)) {
            notes.add(new Note(CHANGED, words[at + RecordTable.TIMESTAMP], ordinal));
            return;
        }
        for (int side = 0; side < SIDES; side++) {
            final int account = (int) (words[at + RecordTable.ACCOUNTS] >>> (side * Integer.SIZE));
            if (account == 0) {
                continue;
            }
            final long chain = chain(account, side);
            if ((int) (words[at + RecordTable.LINKS] >>> (side * Integer.SIZE)) == 0) {
                shortChains.set((int) chain & (SHORT_CHAINS - 1));
            }
            if (Postings.isNoted(ordinal, side) && isLong(chain)) {
                notes.add(new Note(chain, words[at + RecordTable.TIMESTAMP], ordinal));
            }
        }
    }

    /** Whether a chain needs its next note. Most accounts have few postings, and never need one. */
    private boolean isLong(final long chain) {
        final int place = (int) chain & (SHORT_CHAINS - 1);
        final boolean isLong = !shortChains.get(place);
        shortChains.clear(place);
        return isLong;
    }

    /** Writes what was taken, in the order of the keys: so RocksDB finds the place of each note next to the last. */
    void write(final BlockFiles files) throws RocksDBException {
        notes.sort(Comparator.comparingLong(Note::chain).thenComparingLong(Note::timestamp));
        for (int from = 0; from < notes.size(); from += AT_ONCE) {
            files.writeNotes(notes.subList(from, Math.min(notes.size(), from + AT_ONCE)));
        }
        notes.clear();
    }

    /** Adds notes to a batch for the database. */
    static void add(final List<Note> some, final WriteBatch batch, final ColumnFamilyHandle family) throws RocksDBException {
        for (final Note note : some) {
            batch.put(family, key(note.chain, note.timestamp), ByteBuffer.allocate(Long.BYTES).putLong(note.ordinal).array());
        }
    }

    /** Place of a record in a chain. */
    record Note(long chain, long timestamp, long ordinal) {}
}
