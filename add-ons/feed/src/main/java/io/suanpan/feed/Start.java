package io.suanpan.feed;

import io.suanpan.feed.format.Cursor;
import io.suanpan.node.cli.VerbException;
import io.suanpan.snapshot.format.SnapshotFacts;
import java.time.DateTimeException;
import java.time.LocalDate;

/**
 * Place at which a feed begins.
 *
 * @param cursor   it begins after this place; null = at a book date, or now
 * @param bookDate it begins with the day-cut that has reached this epoch day; 0 = now, or after the cursor
 */
record Start(Cursor cursor, int bookDate) {
    static Start after(final Cursor cursor) {
        return new Start(cursor, 0);
    }

    /** Reads the option {@code --from}. */
    static Start parse(final String text) {
        final Cursor cursor = text.equals("beginning") ? Cursor.BEGINNING : Cursor.parse(text);
        if (cursor != null || text.equals("now")) {
            return after(cursor);
        }
        try {
            final long epochDay = LocalDate.parse(text).toEpochDay();
            if (epochDay > 0 && epochDay <= Integer.MAX_VALUE) {
                return new Start(null, (int) epochDay);
            }
        } catch (final DateTimeException e) {
            // See the exception below.
        }
        throw VerbException.badInput("--from: must be beginning, now, a book date such as 2026-12-01, or the id of an event; is " + text);
    }

    /** Whether this is the id of an event, which the books must have. */
    boolean isEvent() {
        return cursor != null && !cursor.equals(Cursor.BEGINNING);
    }

    /** Whether a replay from a snapshot reaches this place. */
    boolean follows(final SnapshotFacts snapshot) {
        return cursor != null ? snapshot.sequence() <= cursor.wholeSequence() : bookDate == 0 || snapshot.bookDate() < bookDate;
    }
}
