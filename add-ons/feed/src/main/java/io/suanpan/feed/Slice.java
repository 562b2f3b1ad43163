package io.suanpan.feed;

import io.suanpan.backoffice.events.BookEvent;
import io.suanpan.feed.format.Cursor;
import java.util.List;

/**
 * Work that the reading thread hands to the delivering one: the events of a journal entry, or only a sign.
 *
 * @param place      place after the entry
 * @param timestamp  timestamp of the last command, nanoseconds since 1970
 * @param completeMs no earlier event follows: milliseconds since 1970
 */
record Slice(Kind kind, List<BookEvent> events, Cursor place, long timestamp, int bookDate, long completeMs) {
    /** Kinds of slices. */
    enum Kind {
        /** Events of an entry. */
        ENTRY,
        /** The journal has no further entry now. */
        END,
        /** A heartbeat is due. */
        HEARTBEAT,
        /** The reader waits until the receiver has everything, and the cursor survives a crash. */
        BARRIER
    }
}
