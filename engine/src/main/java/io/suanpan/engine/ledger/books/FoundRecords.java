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
    public static final FoundRecords NONE = new FoundRecords();

    /** Open addressing, at most half full. */
    private Found[] places = new Found[1];
    private int size;

    @SuppressWarnings("ArrayRecordComponent") // nobody compares results
    private record Found(long idLo, long idHi, long[] row) {}

    /** Takes over rows that a batch of reads sees as if they were recalled. */
    public static FoundRecords of(final List<long[]> rows) {
        final FoundRecords found = rows.isEmpty() ? NONE : new FoundRecords();
        for (int i = 0; i < rows.size(); i++) {
            final long[] row = rows.get(i);
            FormatOneBooks.endIfOpen(row);
            found.add(new Found(row[RecordTable.ID_LO], row[RecordTable.ID_HI], row));
        }
        return found;
    }

    /** Row of an id; null = there is none. */
    public long[] row(final long idLo, final long idHi) {
        final Found found = size == 0 ? null : places[placeOf(idLo, idHi)];
        return found == null ? null : found.row;
    }

    private void add(final Found found) {
        if (2 * ++size > places.length) {
            final Found[] before = places;
            places = new Found[4 * before.length];
            Arrays.stream(before).filter(Objects::nonNull).forEach(this::put);
        }
        put(found);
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
