package io.suanpan.node.cli;

import java.time.DateTimeException;
import java.time.LocalDate;

/** Book dates in options. */
public final class DateText {
    private static final String NONE = "none";

    private DateText() {}

    /** The value of an option as an epoch day; 0 before the first day-cut. */
    public static int epochDay(final String option, final String bookDate) {
        if (bookDate.equals(NONE)) {
            return 0;
        }
        try {
            final long epochDay = LocalDate.parse(bookDate).toEpochDay();
            if (epochDay > 0 && epochDay <= Integer.MAX_VALUE) {
                return (int) epochDay;
            }
        } catch (final DateTimeException e) {
            // See the exception below, which also reports dates outside the range.
        }
        throw VerbException.badInput(option + ": must be YYYY-MM-DD after 1970-01-01, or none; is " + bookDate);
    }
}
