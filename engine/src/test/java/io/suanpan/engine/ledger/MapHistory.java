package io.suanpan.engine.ledger;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.ledger.books.Postings;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * History in memory. Its rows can be found only after {@link #write} or {@link #fsync}, as on a slow disk. Then it checks that
 * the ledger has kept them for it.
 */
public final class MapHistory implements RecordHistory {
    private final TreeMap<Long, long[]> rows = new TreeMap<>();
    private final Map<Id128, List<Long>> ordinals = new HashMap<>();
    /** Ordinals by time, for each chain of postings. */
    private final Map<Long, TreeMap<Long, Long>> places = new HashMap<>();
    private final MapReferences references = new MapReferences();
    private final ArrayDeque<Source> unwritten = new ArrayDeque<>();
    private long written;
    private long lost;
    private long damaged;
    private long found;
    private long reads;
    private long searches;
    private long mostSearchedAhead;
    private boolean wasReadAhead;
    private long keptSinceNs;
    private long unreadableNs;
    private boolean hasLost;
    private boolean hasFilter = true;
    private volatile boolean isLedgerBusy;
    private volatile boolean wasLedgerBusy;

    /** Lets a ledger have only a few records in memory, and all others in its history. */
    public static void configure(final LedgerContext ledger, final int recordsInMemory) {
        ledger.remembersAll(true).transfers(recordsInMemory).leastWithHistory(1);
    }

    @Override
    public void ledgerBusy(final boolean value) {
        isLedgerBusy = value;
        wasLedgerBusy |= value;
    }

    public boolean isLedgerBusy() {
        return isLedgerBusy;
    }

    public boolean wasLedgerBusy() {
        return wasLedgerBusy;
    }

    /** Lets rows up to an ordinal be found. */
    synchronized void write(final long ordinal) {
        written = Math.max(written, Math.min(ordinal, last()));
        while (!unwritten.isEmpty() && unwritten.peek().ordinal <= written) {
            final Source source = unwritten.remove();
            final long[] appended = rows.get(source.ordinal);
            final long[] now = source.read();
            now[RecordTable.KIND] = appended[RecordTable.KIND];
            now[RecordTable.REFUNDED] = appended[RecordTable.REFUNDED];
            if (!Arrays.equals(appended, now)) {
                throw new AssertionError("record " + source.ordinal + " has changed before it was written");
            }
        }
    }

    /** Place of a row in the ledger's memory. */
    @SuppressWarnings("ArrayRecordComponent") // it is never compared
    private record Source(long ordinal, long[] words, int at, long[] balances, int balancesAt, long[] unconfirmed, int unconfirmedAt) {
        long[] read() {
            final long[] row = new long[ROW];
            System.arraycopy(words, at, row, 0, RecordTable.ROW);
            System.arraycopy(balances, balancesAt, row, RecordTable.ROW, RecordTable.BALANCES);
            System.arraycopy(unconfirmed, unconfirmedAt, row, UNCONFIRMED_AT, RecordTable.UNCONFIRMED);
            return row;
        }
    }

    /** Lets every id that is not there be one whose row may be lost. */
    public synchronized void lose() {
        hasLost = true;
    }

    /** Makes the rows up to an ordinal unreadable, while searches for ids still work; 0 = all are whole. */
    public synchronized void damageUpTo(final long ordinal) {
        damaged = ordinal;
    }

    /** Loses the newest state of the record with a timestamp. */
    public synchronized void loseStateOf(final long timestamp) {
        unreadableNs = timestamp;
    }

    /** Lets rows of no account follow, up to an ordinal. They take no memory. */
    synchronized void skipTo(final long ordinal, final long timestamp) {
        final long[] row = new long[ROW];
        row[RecordTable.TIMESTAMP] = timestamp;
        rows.put(ordinal, row);
        written = ordinal;
    }

    /** Number of rows that were asked for by their ordinals. */
    public synchronized long reads() {
        return reads;
    }

    /** Returns true if a thread that prepares messages has found a row. */
    public synchronized boolean wasReadAhead() {
        return wasReadAhead;
    }

    /** Number of all searches. */
    public synchronized long searches() {
        return searches;
    }

    /** Number of searches that found a row. */
    public synchronized long found() {
        return found;
    }

    @Override
    public synchronized void append(
        final long ordinal, final int count, final long[] words, final int at, final long[] balances, final int balancesAt,
        final long[] unconfirmed, final int unconfirmedAt) {
        for (int i = 0; i < count; i++) {
            append(new Source(ordinal + i, words, at + i * RecordTable.ROW, balances, balancesAt + i * RecordTable.BALANCES,
                unconfirmed, unconfirmedAt + i * RecordTable.UNCONFIRMED));
        }
    }

    private void append(final Source source) {
        final long ordinal = source.ordinal;
        if (ordinal != last() + 1) {
            throw new AssertionError("record " + ordinal + " after " + last());
        }
        final long[] row = source.read();
        unwritten.add(source);
        rows.put(ordinal, row);
        ordinals.computeIfAbsent(new Id128(row[ID_HI], row[ID_LO]), id -> new ArrayList<>()).add(ordinal);
        for (int side = Postings.DEBIT; side <= Postings.CREDIT; side++) {
            final int account = (int) (row[RecordTable.ACCOUNTS] >>> (side * Integer.SIZE));
            if (Postings.isNoted(ordinal, side) && RecordTable.isPosting(row, account, side)) {
                places.computeIfAbsent((long) account << 1 | side, chain -> new TreeMap<>()).put(row[RecordTable.TIMESTAMP], ordinal);
            }
        }
    }

    @Override
    public synchronized boolean read(final long ordinal, final long[] row) {
        reads++;
        if (ordinal > written) {
            throw new AssertionError("record " + ordinal + " is not written; the last one is " + written);
        }
        if (ordinal > lost) {
            System.arraycopy(rows.ceilingEntry(ordinal).getValue(), 0, row, 0, ROW);
        }
        return ordinal > Math.max(lost, damaged) && RecordTable.insertionTime(row, 0) >= keptSinceNs;
    }

    @Override
    public synchronized boolean tryRefresh(final long[] row) {
        refresh(row);
        return row[RecordTable.TIMESTAMP] != unreadableNs;
    }

    @Override
    public synchronized void refresh(final long[] row) {
        final long[] newest = new long[ROW];
        if (find(row[ID_LO], row[ID_HI], newest) > 0) {
            System.arraycopy(newest, 0, row, 0, RecordTable.ROW);
        }
    }

    @Override
    public synchronized long after(final int account, final int side, final long timestamp) {
        final Map.Entry<Long, Long> place = places.getOrDefault((long) account << 1 | side, new TreeMap<>())
            .higherEntry(Math.max(timestamp, keptSinceNs - 1)); // a file is deleted with its places
        return place == null || place.getValue() > written ? 0 : place.getValue();
    }

    @Override
    public long find(final long idLo, final long idHi, final long[] row) {
        return find(idLo, idHi, Long.MAX_VALUE, row);
    }

    @Override
    public synchronized long find(final long idLo, final long idHi, final long upTo, final long[] row) {
        searches++;
        final List<Long> all = ordinals.getOrDefault(new Id128(idHi, idLo), List.of());
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i) <= Math.min(written, upTo)) {
                System.arraycopy(rows.get(all.get(i)), 0, row, 0, ROW);
                found++;
                wasReadAhead = wasReadAhead || Thread.currentThread().getName().equals("suanpan-preparer");
                return RecordTable.insertionTime(row, 0) < keptSinceNs ? 0 : all.get(i);
            }
        }
        return lost == 0 && !hasLost ? 0 : LOST;
    }

    /** Fails for a note that a history with an index of old ids would skip. */
    @Override
    public long find(final long idLo, final long idHi, final long floor, final long upTo, final long[] row) {
        final long ordinal = find(idLo, idHi, upTo, row);
        if (ordinal > 0 && ordinal <= floor && (row[RecordTable.KIND] >>> Integer.SIZE & 31) == RecordTable.NOTE) {
            throw new AssertionError("note " + ordinal + " is below its floor");
        }
        return ordinal;
    }

    /** Lets {@link #sift} pass every id. Otherwise it passes as few as it may. */
    public synchronized void dropFilter() {
        hasFilter = false;
    }

    @Override
    public synchronized long sift(final long[] ids, final int count, final long upTo) {
        long passed = 0;
        for (int id = 0; id < count; id++) {
            final List<Long> all = ordinals.getOrDefault(new Id128(ids[SIFTED_WORDS * id + 1], ids[SIFTED_WORDS * id]), List.of());
            if (!hasFilter || lost != 0 || hasLost || (!all.isEmpty() && all.get(0) <= Math.min(written, upTo))) {
                passed |= 1L << id;
            }
        }
        return passed;
    }

    @Override
    public synchronized void searchAhead(final Supplier<List<Wanted>> ids, final long upTo) {
        mostSearchedAhead = Math.max(mostSearchedAhead,
            ids.get().stream().distinct().filter(id -> ordinals.containsKey(new Id128(id.idHi(), id.idLo()))).count());
    }

    /** Most known ids that one batch has named to {@link #searchAhead}. */
    public synchronized long mostSearchedAhead() {
        return mostSearchedAhead;
    }

    @Override
    public synchronized void deleteBefore(final long timeNs) {
        keptSinceNs = Math.max(keptSinceNs, timeNs);
    }

    @Override
    public synchronized long keptSinceNs() {
        return keptSinceNs;
    }

    private long last() {
        return rows.isEmpty() ? lost : rows.lastKey();
    }

    @Override
    public MapReferences references() {
        return references;
    }

    @Override
    public synchronized long written() {
        return written;
    }

    @Override
    public synchronized long durable() {
        return written;
    }

    @Override
    public synchronized void fsync() {
        write(last());
    }

    @Override
    public synchronized void continueAfter(final long ordinal) {
        while (last() > ordinal) {
            final long[] row = rows.pollLastEntry().getValue();
            final List<Long> all = ordinals.get(new Id128(row[ID_HI], row[ID_LO]));
            all.remove(all.size() - 1);
            places.values().forEach(chain -> chain.remove(row[RecordTable.TIMESTAMP]));
        }
        unwritten.clear(); // they belong to the ledger before
        written = Math.min(written, ordinal);
    }

    @Override
    public synchronized void beginAfter(final long ordinal) {
        rows.clear();
        unwritten.clear();
        ordinals.clear();
        places.clear();
        lost = ordinal;
        written = ordinal;
    }

    @Override
    public synchronized long lost() {
        return Math.max(lost, damaged);
    }

    @Override
    public synchronized void close() {
        // nothing is open
    }
}
