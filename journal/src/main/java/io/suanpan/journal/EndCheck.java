package io.suanpan.journal;

import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.entry.EntryOrder;
import io.suanpan.journal.entry.JournalPlace;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.TailScan;
import io.suanpan.journal.ring.RingScan;
import java.nio.file.Path;

/**
 * Result of checking the end of a stopped journal, after its last complete entry: in its newest file and in its commit
 * ring.
 *
 * @param tornBytes    bytes of an entry that was never published
 * @param ringSequence last sequence in the commit ring; 0 = there is none
 * @param fault        description of the fault; null = none
 * @param place        place of the fault; null = none
 */
record EndCheck(long tornBytes, long ringSequence, String fault, JournalPlace place) {
    /** Checks the end at a place. Its point is null if the journal has no preamble. */
    static EndCheck of(final JournalPlace end, final JournalPoint point, final boolean ended, final Path ringFile) {
        long tornBytes = 0;
        if (end.file() != null && !ended && !JournalFile.isArchived(end.file())) {
            final TailScan tail = TailScan.of(end.file(), end.offset());
            tornBytes = tail.end() - end.offset();
            if (tail.highestSequence() > end.sequence()) {
                return new EndCheck(tornBytes, 0, "a document is missing", end);
            }
        }
        try {
            final RingScan ring = RingScan.of(ringFile);
            if (ring != null && end.sequence() <= ring.syncedThrough()) {
                throw DamagedJournalException.endsEarly(end, end.sequence() - 1, RingScan.TEXT, ring.lastSequence());
            }
            if (ring != null && point != null) {
                final EntryOrder order = new EntryOrder();
                order.begin(point);
                ring.continueJournal(order, (memory, buffer, offset, entry) -> {});
            }
            return new EndCheck(tornBytes, ring == null ? 0 : ring.lastSequence(), null, null);
        } catch (final DamagedJournalException e) {
            return new EndCheck(tornBytes, 0, e.reason(), e.place());
        }
    }
}
