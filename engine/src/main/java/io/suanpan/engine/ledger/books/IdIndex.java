package io.suanpan.engine.ledger.books;

import io.suanpan.engine.state.StateTable;
import java.util.Arrays;

/**
 * Index of records by 128-bit id. A bucket is one cache line: seven entries, and a word about entries that did not fit
 * and went to the next bucket. The index stores no ids; {@link RecordTable} confirms each candidate.
 *
 * <p>An entry consists of 23 bits of the id's hash and one of two values: the ordinal of a record in the ring, or the
 * slot of a live hold whose record the ring has overwritten. The ordinal itself tells whether the record is still
 * remembered. So nothing is removed when the ring forgets a record: the entry becomes invalid, and the next entry in
 * its bucket takes its place. The word about moved entries holds the newest ordinal that went on, and becomes invalid
 * in the same way.
 */
public final class IdIndex {
    public static final int NONE = -1;
    /** Name of the table in a snapshot. */
    public static final String NAME = "ids";

    private static final int BUCKET = 8;
    private static final int ENTRIES = 7;
    private static final int WENT_ON = 7;
    private static final int PADDING = 6;
    private static final double ENTRIES_A_BUCKET = 3.5;

    private static final int HASH_SHIFT = 41;
    private static final long KEPT = 1L << 40;
    private static final long ONE_KEPT_WENT_ON = 1L << 40;

    private final RecordTable records;
    private final UndoLog undo;
    private long[] words;
    public StateTable state;
    private int buckets;

    public IdIndex(final RecordTable records, final UndoLog undo, final int capacity) {
        this.records = records;
        this.undo = undo;
        allocate(capacity);
    }

    private void allocate(final int capacity) {
        buckets = (int) (capacity / ENTRIES_A_BUCKET) + 1;
        words = new long[PADDING + buckets * BUCKET];
        state = new StateTable(NAME, words, PADDING);
    }

    /** Distributes all valid entries over more buckets. The records may have other rows than before. */
    void enlarge(final int capacity) {
        final long[] before = words;
        allocate(capacity);
        for (int bucket = PADDING; bucket < before.length; bucket += BUCKET) {
            for (int i = bucket; i < bucket + ENTRIES; i++) {
                if (isLive(before[i])) {
                    move(before[i]);
                }
            }
        }
    }

    /** Removes all entries. No capture may run. */
    void clear() {
        Arrays.fill(words, 0);
    }

    /** Checksum of the entries in a copy of some buckets, for a ring that begins after an ordinal. Their places do not count. */
    public static long checksum(final long[] copy, final int from, final int to, final long after, final int ringRows) {
        long sum = 0;
        for (int bucket = from; bucket < to; bucket += BUCKET) {
            for (int i = bucket; i < bucket + ENTRIES; i++) {
                final long entry = copy[i];
                final boolean counts = (entry & KEPT) != 0 || RecordTable.isAmong(entry, after, ringRows);
                sum += counts ? Mixing.mix(entry) : 0;
            }
        }
        return sum;
    }

    /** The {@linkplain #checksum(long[], int, int, long, int) checksum} of all entries. */
    public long checksum() {
        return checksum(words, PADDING, words.length, records.inserted() - records.size(), records.ringRows());
    }

    /** Sum of all words, which are checksums while a restart point is loaded. */
    public long sum() {
        return Arrays.stream(words).sum();
    }

    private void move(final long entry) {
        final int record = record(entry);
        final long hash = records.hash(records.at(record));
        if ((entry & KEPT) != 0) {
            addKept(hash, (int) entry);
        } else {
            add(hash, record);
        }
    }

    public long bytes() {
        return (long) words.length * Long.BYTES;
    }

    /** Reads the cache line where the search for an id starts, so that it is loaded before the search. */
    public long touch(final long hash) {
        return words[home(hash)];
    }

    /**
     * Reads the memory that {@link #mayHave} needs for some hashes. A loop either calculates or reads, so that many reads overlap.
     *
     * @param places memory that this method overwrites, as long as the hashes
     */
    public long touch(final long[] hashes, final int from, final int to, final int[] places) {
        for (int i = from; i < to; i++) {
            places[i] = home(hashes[i]);
        }
        final long seen = touch(places, from, to);
        int further = from;
        for (int i = from; i < to; i++) {
            final int bucket = places[i];
            places[further] = next(bucket);
            further += wentOn(bucket) ? 1 : 0;
        }
        return seen + touch(places, from, further);
    }

    private long touch(final int[] places, final int from, final int to) {
        long seen = 0;
        for (int i = from; i < to; i++) {
            seen += words[places[i]];
        }
        return seen;
    }

    /**
     * The record of an id, or {@link #NONE}. There can be two: a hold that is live again because its chain was undone, and a
     * declined command that used the same id meanwhile. The hold counts first; after its end, the declined command.
     */
    public int find(final long hash, final long idLo, final long idHi) {
        int found = NONE;
        int bucket = home(hash);
        while (true) {
            for (int rest = matches(bucket, hash); rest != 0; rest &= rest - 1) {
                final long entry = words[bucket + Integer.numberOfTrailingZeros(rest)];
                if (isLive(entry)) {
                    final int record = record(entry);
                    if (records.hasId(record, idLo, idHi)) {
                        final int at = records.at(record);
                        if (records.isLiveHold(at)) {
                            return record;
                        }
                        found = found == NONE || records.isDeclined(at) ? record : found;
                    }
                }
            }
            if (!wentOn(bucket)) {
                return found;
            }
            bucket = next(bucket);
        }
    }

    /** False if no id with a hash has a record. Quicker than {@link #find}, and true for about one of a million other hashes. */
    public boolean mayHave(final long hash) {
        for (int bucket = home(hash); !hasMatch(bucket, hash); bucket = next(bucket)) {
            if (!wentOn(bucket)) {
                return false;
            }
        }
        return true;
    }

    /** The record that the first bucket names for a hash, which the record may not confirm, or {@link #NONE}. */
    public int candidate(final long hash) {
        final int bucket = home(hash);
        for (int rest = matches(bucket, hash); rest != 0; rest &= rest - 1) {
            final long entry = words[bucket + Integer.numberOfTrailingZeros(rest)];
            if (isLive(entry)) {
                return record(entry);
            }
        }
        return NONE;
    }

    /** Adds a record of the ring. */
    public void add(final long hash, final int record) {
        final long ordinal = records.ordinalOf(record);
        int bucket = home(hash);
        while (!placed(bucket, hash << HASH_SHIFT | ordinal)) {
            final long word = words[bucket + WENT_ON];
            put(bucket + WENT_ON, (word & ~RecordTable.ORDINALS) | records.youngest());
            bucket = next(bucket);
        }
    }

    /** Removes the entry of a record that the ring still has, so that a younger one with the same id can take over. */
    public void removeRemembered(final long hash, final int record) {
        final long entry = hash << HASH_SHIFT | records.ordinalOf(record);
        int bucket = home(hash);
        while (true) {
            for (int i = bucket; i < bucket + ENTRIES; i++) {
                if (words[i] == entry) {
                    put(i, 0);
                    return;
                }
            }
            if (!wentOn(bucket)) {
                throw new IllegalStateException("id index: record " + record + " is missing");
            }
            bucket = next(bucket);
        }
    }

    /** Adds the record of a live hold whose place in the ring was overwritten. */
    public void addKept(final long hash, final int holdSlot) {
        int bucket = home(hash);
        while (!placed(bucket, hash << HASH_SHIFT | KEPT | holdSlot)) {
            put(bucket + WENT_ON, words[bucket + WENT_ON] + ONE_KEPT_WENT_ON);
            bucket = next(bucket);
        }
    }

    /** Removes what {@link #addKept} has added. */
    public void removeKept(final long hash, final int holdSlot) {
        final long entry = hash << HASH_SHIFT | KEPT | holdSlot;
        int bucket = home(hash);
        while (true) {
            for (int i = bucket; i < bucket + ENTRIES; i++) {
                if (words[i] == entry) {
                    put(i, 0);
                    return;
                }
            }
            if (words[bucket + WENT_ON] < ONE_KEPT_WENT_ON) {
                throw new IllegalStateException("id index: the record kept for hold slot " + holdSlot + " is missing");
            }
            put(bucket + WENT_ON, words[bucket + WENT_ON] - ONE_KEPT_WENT_ON);
            bucket = next(bucket);
        }
    }

    /** Undoes one {@link #put}. */
    public void restore(final int at, final long word) {
        words[at] = word;
    }

    /** A bit for each entry of a bucket that has a hash. Constant bounds let the compiler unroll the loop, and it has no branch. */
    private int matches(final int bucket, final long hash) {
        int matches = 0;
        for (int i = 0; i < ENTRIES; i++) {
            matches |= (int) ((((words[bucket + i] ^ (hash << HASH_SHIFT)) >>> HASH_SHIFT) - 1) >>> (Long.SIZE - 1)) << i;
        }
        return matches;
    }

    /** As {@link #matches}, for hashes that nearly never match. A branch that is predicted takes fewer instructions. */
    private boolean hasMatch(final int bucket, final long hash) {
        for (int i = 0; i < ENTRIES; i++) {
            if ((words[bucket + i] ^ (hash << HASH_SHIFT)) >>> HASH_SHIFT == 0) {
                return true;
            }
        }
        return false;
    }

    private boolean placed(final int bucket, final long entry) {
        for (int i = ENTRIES - 1; i >= 0; i--) {
            if (!isLive(words[bucket + i])) {
                put(bucket + i, entry);
                return true;
            }
        }
        return false;
    }

    private void put(final int at, final long word) {
        if (undo.isWanted()) {
            undo.pushWord(UndoLog.INDEX_WORD, at, state);
        }
        words[at] = word;
    }

    @SuppressWarnings("ShortCircuitBoolean") // no branch, because a processor cannot predict which entries are invalid
    private boolean isLive(final long entry) {
        return records.isRemembered(entry) | (entry & KEPT) != 0;
    }

    private int record(final long entry) {
        return (entry & KEPT) != 0
            ? records.keptRow((int) entry)
            : records.rowOf(entry & RecordTable.ORDINALS);
    }

    @SuppressWarnings("ShortCircuitBoolean") // as above
    private boolean wentOn(final int bucket) {
        final long word = words[bucket + WENT_ON];
        return word >= ONE_KEPT_WENT_ON | records.isRemembered(word);
    }

    private int home(final long hash) {
        return PADDING + Mixing.place(hash, buckets) * BUCKET;
    }

    private int next(final int bucket) {
        final int next = bucket + BUCKET;
        return next == words.length ? PADDING : next;
    }
}
