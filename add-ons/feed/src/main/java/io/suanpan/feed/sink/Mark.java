package io.suanpan.feed.sink;

import io.suanpan.feed.format.Cursor;

/**
 * Record that a feed writes into the cursor's topic with each transaction.
 *
 * @param process     random id of the feed's process
 * @param transaction number of the transaction in that process
 * @param eventsEnd   offset after the last event in the topic of events; 0 = it has none; or {@link #UNKNOWN}
 */
public record Mark(Cursor cursor, String process, long transaction, long eventsEnd) {
    /** The marks of release 5dd34a37 have no offset. */
    static final long UNKNOWN = -1;

    /** Null = the text is no mark. Later releases may add words. */
    static Mark parse(final String text) {
        final String[] words = text.split(" ", -1);
        final Cursor cursor = Cursor.parse(words[0]);
        try {
            return cursor == null || words.length < 3 ? null
                : new Mark(cursor, words[1], Long.parseLong(words[2]), words.length > 3 ? Long.parseLong(words[3]) : UNKNOWN);
        } catch (final NumberFormatException e) {
            return null;
        }
    }

    @Override
    public String toString() {
        return cursor + " " + process + ' ' + transaction + ' ' + eventsEnd;
    }
}
