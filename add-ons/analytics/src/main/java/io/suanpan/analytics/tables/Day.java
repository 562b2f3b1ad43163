package io.suanpan.analytics.tables;

import java.time.LocalDate;

/**
 * Book date that a folder has.
 *
 * @param date             epoch day; 0 = the time before the first day-cut
 * @param openingSequence  day-cut that has begun it; 0 = none
 * @param closingSequence  day-cut that has closed it; 0 = it is still open
 * @param closingTimestamp time of that day-cut, nanoseconds since 1970
 */
public record Day(int date, long openingSequence, long closingSequence, long closingTimestamp) {
    /** Formats an epoch day as YYYY-MM-DD, or as {@code none}. */
    public static String text(final int date) {
        return date == 0 ? "none" : LocalDate.ofEpochDay(date).toString();
    }

    public boolean isClosed() {
        return closingSequence != 0;
    }
}
