package io.suanpan.history;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.DisputeIds;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.history.blocks.Notes;
import java.util.ArrayList;
import java.util.List;

/** Searches in the {@link Notes} of a store. Damaged notes make a statement slower, but not wrong. Any thread. */
final class NoteSearch {
    private NoteSearch() {}

    /** Whether a record with a timestamp was appended again. If the notes are damaged, it may have been. */
    static boolean hasChanged(final RowStore store, final long timestamp) {
        try {
            return store.files().note(Notes.CHANGED, timestamp) != null;
        } catch (final DamagedHistoryException e) {
            store.report(e);
            return true;
        }
    }

    /** Ordinal of a posting after a time, with few other postings of the account between; 0 = none is known. */
    static long after(final RowStore store, final int account, final int side, final long timestamp) {
        final long chain = Notes.chain(account, side);
        final long[] row = new long[RecordHistory.ROW];
        try {
            long[] note = timestamp == Long.MAX_VALUE ? null : store.files().noteAfter(chain, Math.max(timestamp, deletedUpTo(store, row)));
            while (note != null) {
                if (note[1] <= store.last() && store.read(note[1], row) && row[RecordTable.TIMESTAMP] == note[0]
                    && RecordTable.isPosting(row, account, side)) {
                    return note[1];
                }
                note = store.files().noteAfter(chain, note[0]);
            }
        } catch (final DamagedHistoryException e) {
            store.report(e);
        }
        return 0;
    }

    /** As {@link RecordHistory#disputes}. */
    static DisputeIds disputes(final RowStore store, final int account, final long toNs, final int most) {
        final long[] row = new long[RecordHistory.ROW];
        final long last = store.last();
        try {
            final long[] since = store.files().noteAfter(Notes.disputesSince(account), -1);
            final long endNs = since != null && store.read(last, row) ? Math.min(toNs, RecordTable.insertionTime(row, 0) - 1) : -1;
            if (endNs < 0 || endNs < since[0]) {
                return null;
            }
            final List<Id128> ids = new ArrayList<>();
            long[] note = store.files().noteAfter(Notes.disputes(account), Long.MAX_VALUE - endNs - 1);
            while (note != null && Long.MAX_VALUE - note[0] >= since[0] && ids.size() < most) {
                if (note[1] <= last && store.read(note[1], row) && row[RecordTable.TIMESTAMP] == Long.MAX_VALUE - note[0]) {
                    ids.add(new Id128(row[RecordTable.ID_HI], row[RecordTable.ID_LO]));
                }
                note = store.files().noteAfter(Notes.disputes(account), note[0]);
            }
            final long fromNs = note == null ? since[0] : Math.max(since[0], Long.MAX_VALUE - note[0] + 1);
            return store.lost() == 0 ? new DisputeIds(ids, fromNs, endNs) : null;
        } catch (final DamagedHistoryException e) {
            store.report(e);
            return null;
        }
    }

    /** Time up to which the notes are about deleted rows; -1 = none are. */
    private static long deletedUpTo(final RowStore store, final long[] row) {
        final long deleted = store.deleted().last();
        return deleted > 0 && deleted < store.last() && store.read(deleted + 1, row) ? RecordTable.insertionTime(row, 0) - 1 : -1;
    }
}
