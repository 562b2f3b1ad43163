package io.suanpan.backoffice.reconcile.bill;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Days that a bill says it covers.
 *
 * @param last last day, inclusive
 * @param line line that says so
 */
public record BillDays(LocalDate first, LocalDate last, long line) {
    /** Year first; or year last, where day and month can stand in either order. */
    private static final Pattern DATE = Pattern.compile("(?<!\\d)(?:(\\d{4})[-/.年](\\d\\d?)[-/.月](\\d\\d?)(?!\\d)"
        + "|((?:19|20)\\d\\d)(\\d\\d)(\\d\\d)(?:\\d{6})?(?!\\d)|(\\d\\d?)[-/.](\\d\\d?)[-/.](\\d{4})(?!\\d))");
    private static final int COMPACT = 4;
    private static final int YEAR_LAST = 7;
    private static final int MONTHS = 12;

    /** Days that the first date in a text can mean: none, one, or two for a date such as 01/02/2026. */
    static List<LocalDate> readings(final String text) {
        final Matcher date = DATE.matcher(text);
        final List<LocalDate> days = new ArrayList<>(2);
        if (!date.find()) {
            return days;
        }
        if (date.start(YEAR_LAST) >= 0) {
            add(days, date, YEAR_LAST + 2, YEAR_LAST + 1, YEAR_LAST);
            add(days, date, YEAR_LAST + 2, YEAR_LAST, YEAR_LAST + 1);
        } else {
            final int year = date.start(1) >= 0 ? 1 : COMPACT;
            add(days, date, year, year + 1, year + 2);
        }
        return days;
    }

    private static void add(final List<LocalDate> days, final Matcher date, final int yearGroup, final int monthGroup, final int dayGroup) {
        final int year = Integer.parseInt(date.group(yearGroup));
        final int month = Integer.parseInt(date.group(monthGroup));
        final int day = Integer.parseInt(date.group(dayGroup));
        if (month >= 1 && month <= MONTHS && YearMonth.of(year, month).isValidDay(day)) {
            days.add(LocalDate.of(year, month, day));
        }
    }

    @Override
    public String toString() {
        return first.equals(last) ? first.toString() : first + " to " + last;
    }
}
