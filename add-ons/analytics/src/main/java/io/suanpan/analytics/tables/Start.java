package io.suanpan.analytics.tables;

import io.suanpan.backoffice.events.DayCutEvent;
import io.suanpan.backoffice.events.EventReplay;
import io.suanpan.backoffice.past.PastStates;
import io.suanpan.journal.JournalFiles;
import io.suanpan.node.cli.JournalChoice;
import io.suanpan.node.cli.VerbException;
import io.suanpan.snapshot.format.SnapshotFacts;
import java.util.List;

/**
 * Place in a journal from which rows are wanted.
 *
 * @param folder folder with the earlier book dates
 * @param after  last of them; null = it has none
 * @param from   first book date if the folder has none, as an epoch day; 0 = the beginning
 */
public record Start(ParquetFolder folder, Day after, int from) {
    /** Creates the start behind the days of a folder. */
    public static Start behind(final ParquetFolder folder, final List<Day> days, final int from) {
        return new Start(folder, days.isEmpty() ? null : days.get(days.size() - 1), from);
    }

    boolean isBeginning() {
        return after == null && from == 0;
    }

    /** Creates a replay from the newest state before this place. */
    EventReplay load(final JournalFiles files) {
        final PastStates states = JournalChoice.states(files);
        final EventReplay replay = EventReplay.open(states, folder.states(), this::follows);
        if (replay == null) {
            throw VerbException.failed("the journal begins at sequence " + states.firstSequence() + ", and has no state before " + text()
                + ". Add the earlier files with --archive" + (after == null ? ", or name a later book date with --from" : ""), null);
        }
        return replay;
    }

    private boolean follows(final SnapshotFacts state) {
        return after != null ? state.sequence() < after.closingSequence() : state.bookDate() < from;
    }

    /** Whether a day-cut begins the first wanted book date. */
    boolean isAt(final DayCutEvent cut) {
        return after == null ? cut.bookDate() >= from
            : cut.sequence() == after.closingSequence() && cut.timestamp() == after.closingTimestamp()
                && cut.closedBookDate() == after.date();
    }

    /** Whether a replay that has not found this place by now never will. */
    boolean isMissedAt(final long sequence) {
        return after != null && sequence >= after.closingSequence();
    }

    /** Creates the exception for a journal that lacks this place. */
    VerbException missing(final JournalFiles files) {
        if (after == null) {
            return VerbException.badInput("--from: the books have not reached " + Day.text(from));
        }
        return VerbException.failed(folder.root() + ": belongs to other books than " + files.directory() + ", or these are behind or have"
            + " gone back: they lack " + text() + " at sequence " + after.closingSequence()
            + ". Check --data. After a restore, move the folder away and export again", null);
    }

    private String text() {
        return after != null ? "the close of book date " + Day.text(after.date()) : from == 0 ? "that" : "book date " + Day.text(from);
    }
}
