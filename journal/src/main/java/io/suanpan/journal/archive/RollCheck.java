package io.suanpan.journal.archive;

import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalWalk;
import java.util.Collections;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Checks one roll file by itself: every byte, link, sequence and timestamp between its preamble and its end. So files
 * can be checked in any order and in parallel. Afterwards the preamble is compared with the end of the previous file.
 */
public final class RollCheck {
    private static final long STEP_BYTES = 8L << 20;

    private RollCheck() {}

    /**
     * Checks a file up to the first fault.
     *
     * @param file     a file of Chronicle, or an archive of one
     * @param progress receives the bytes that were checked since the last call, every few MiB, on this thread
     * @return summary of its contents
     */
    public static RollSummary of(final JournalFile file, final LongConsumer progress) {
        try (JournalWalk walk = new JournalWalk(List.of(file))) {
            long firstTimestamp = 0;
            int schemaVersion = 0;
            long told = 0;
            while (walk.next()) {
                firstTimestamp = firstTimestamp == 0 ? walk.entry().timestamp() : firstTimestamp;
                schemaVersion = Math.max(schemaVersion, walk.entry().schemaVersion());
                if (walk.bytes() - told >= STEP_BYTES) {
                    progress.accept(walk.bytes() - told);
                    told = walk.bytes();
                }
            }
            progress.accept(walk.bytes() - told);
            final JournalPoint begin = walk.begin();
            return new RollSummary(file.path(), begin, walk.beginPlace(), begin == null ? null : walk.order().point(), walk.place(),
                firstTimestamp, walk.documents(), walk.documentsInFile(), walk.bytes(), walk.ended(), schemaVersion,

                walk.parameters() == null ? Collections.emptySortedMap() : walk.parameters(), walk.fault(),
                walk.fault() == null ? null : walk.place());
        }
    }
}
