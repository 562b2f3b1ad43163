package io.suanpan.engine.ledger.books;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Rows that another thread has found in the history, by their ids, so that the ledger's thread need not search. They enter no table, and
 * are no part of the state. One thread at a time; allocates only in {@link #add}.
 */
public final class FoundRecords {
    /** Result of a search that has found nothing. Never add to it. */
    public static final FoundRecords NONE = new FoundRecords(0);

    /** Last row of the history that the search has covered. */
    final long upTo;
    /** Open addressing, at most half full. */
    private Found[] places = new Found[1];
    private int size;

    /** Result of the search for one id, with a floor. Its row is null if it has found none. */
    @SuppressWarnings("ArrayRecordComponent") // nobody compares results
    record Found(long idLo, long idHi, long floor, long[] row) {}

    /** Begins a search of a history up to a row, which it has written. */
    public FoundRecords(final long upTo) {
        this.upTo = upTo;
    }

    /** Takes over rows that a batch of reads sees as if they were recalled. */
    public static FoundRecords of(final List<long[]> rows) {
        final FoundRecords found = rows.isEmpty() ? NONE : new FoundRecords(0);
        for (int i = 0; i < rows.size(); i++) {
            final long[] row = rows.get(i);
            FormatOneBooks.endIfOpen(row);
            found.add(row[RecordTable.ID_LO], row[RecordTable.ID_HI], 0, row);
        }
        return found;
    }

    /** Notes the result of a search that has not failed. Keeps the row; null = the id has none. */
    public void add(final long idLo, final long idHi, final long floor, final long[] row) {
        if (2 * ++size > places.length) {
            final Found[] before = places;
            places = new Found[4 * before.length];
            Arrays.stream(before).filter(Objects::nonNull).forEach(this::put);
        }
        put(new Found(idLo, idHi, floor, row));
    }

    /** Number of results that were added. */
    public int size() {
        return size;
    }

    /** Null = nothing is known of the id. */
    Found of(final long idLo, final long idHi) {
        return size == 0 ? null : places[placeOf(idLo, idHi)];
    }

    private void put(final Found found) {
        places[placeOf(found.idLo, found.idHi)] = found;
    }

    private int placeOf(final long idLo, final long idHi) {
        int place = (int) Mixing.mix(idLo, idHi) & (places.length - 1);
        while (places[place] != null && (places[place].idLo != idLo || places[place].idHi != idHi)) {
            place = (place + 1) & (places.length - 1);
        }
        return place;
    }
}
