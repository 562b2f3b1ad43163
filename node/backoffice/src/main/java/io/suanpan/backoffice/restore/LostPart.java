package io.suanpan.backoffice.restore;

import io.suanpan.journal.JournalProgress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Files with the commands after a backup. They can overlap each other and the backup, and can be in any order.
 *
 * @param events       saved events of feeds
 * @param requests     saved requests with their answers
 * @param beforeNs     commands from this time on are left out
 * @param isIncomplete whether the requests are known to lack commands, so that balances differ and declines can have lost their cause
 */
public record LostPart(List<Path> events, List<Path> requests, long beforeNs, boolean isIncomplete) {
    /**
     * Result of a replay.
     *
     * @param commands number of commands that were applied again
     * @param gaps     sentences about what the books can still lack, with the cure
     */
    public record Replayed(long commands, List<String> gaps) {}

    /** Returns true if there is no file. */
    public boolean isEmpty() {
        return events.isEmpty() && requests.isEmpty();
    }

    /**
     * Reads all files, and then applies what the books lack.
     *
     * @param scratch directory for temporary files, which the caller deletes
     * @throws io.suanpan.input.file.BadInputException if a file is not valid
     * @throws DifferenceException if a command has another outcome than at first
     */
    public Replayed replay(final RestoredBooks books, final Path scratch, final JournalProgress progress) throws IOException {
        try (SavedFiles files = new SavedFiles(books.ledger(), beforeNs, scratch)) {
            for (final Path file : events) {
                files.read(file, true, progress);
            }
            for (final Path file : requests) {
                files.read(file, false, progress);
            }
            final Instant end = Instant.EPOCH.plusNanos(books.ledger().timestamp());
            books.grow();
            return new Replayed(new LostReplay(books, files, isIncomplete).run(progress), gaps(files, end));
        }
    }

    private List<String> gaps(final SavedFiles files, final Instant end) {
        final List<String> gaps = new ArrayList<>();
        if (!files.overlaps) {
            gaps.add("Make sure that the files have all commands since " + end + ". They have nothing from before that time.");
        }
        final List<String> leftOut = files.unanswered.leftOut();
        if (!leftOut.isEmpty()) {
            gaps.add("Let the gateways repeat the requests without a result, which were left out: " + leftOut.size() + ", the first in "
                + leftOut.get(0) + ".");
        }
        if (requests.isEmpty() && !files.hasDeclines) {
            gaps.add("Let no gateway repeat a declined payment: it could be paid now. The events have no declines (feed --declines).");
        }
        if (!requests.isEmpty()) {
            gaps.add("Check the book date, freezes, limits and fee rules. Requests do not show what others have sent.");
        }
        if (isIncomplete) {
            gaps.add("BALANCES WERE NOT COMPARED. Book what the files lack, such as settlements, before any gateway starts.");
        }
        return gaps;
    }
}
