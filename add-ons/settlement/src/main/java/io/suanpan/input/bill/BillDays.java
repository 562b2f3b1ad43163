package io.suanpan.input.bill;

import io.suanpan.input.file.BadInputException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Days that a bill says it covers.
 *
 * @param last last day, inclusive
 * @param line line that says so
 */
public record BillDays(LocalDate first, LocalDate last, long line) {
    /** Three parts with separators, of which the first two can be the name of a month; or eight digits, with or without a time. */
    private static final Pattern DATE = Pattern.compile("(?<![\\w:])(\\d{1,4}|[A-Z][a-z]{2,8})[-/.年 ](\\d\\d?|[A-Za-z]{3,9})(?:[-/.月 ]|, )"
        + "(\\d{1,4})(?![\\d:])|(?<!\\d)((?:19|20)\\d\\d)(\\d\\d)(\\d\\d)(?:\\d{6})?(?!\\d)");
    private static final Pattern MIDNIGHT = Pattern.compile("[ T]0?0:00(:00)?(?![:\\d])");
    private static final int COMPACT = 4;
    private static final int CENTURY = 2000;
    private static final int MONTH_LETTERS = 3;
    private static final List<String> MONTHS = List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");

    /**
     * Reads the start and the end of a bill. An end at midnight belongs to the day before.
     *
     * @throws BadInputException if one is no date, or can mean two days
     */
    static BillDays of(final String start, final String end, final String file, final long line) {
        final List<LocalDate> first = readings(start);
        final List<LocalDate> last = readings(end);
        if (first.size() != 1 || last.size() != 1) {
            throw new BadInputException(file, line, "the days of the bill must be dates that begin with the year; are "
                + BadInputException.quote(start) + " and " + BadInputException.quote(end) + ". Use the bill as it was downloaded");
        }
        final boolean midnight = MIDNIGHT.matcher(end).find() && last.get(0).isAfter(first.get(0));
        return new BillDays(first.get(0), last.get(0).minusDays(midnight ? 1 : 0), line);
    }

    /** These days and further ones, with the line of these. */
    BillDays and(final BillDays more) {
        return new BillDays(first.isBefore(more.first) ? first : more.first, last.isAfter(more.last) ? last : more.last, line);
    }

    /** Days that the first date in a text can mean: none, one, or several for a date such as 01/02/2026. */
    static List<LocalDate> readings(final String text) {
        final Matcher date = DATE.matcher(text);
        final List<LocalDate> days = new ArrayList<>(2);
        if (date.find()) {
            final int group = date.start(1) >= 0 ? 1 : COMPACT;
            final String left = date.group(group);
            final String middle = date.group(group + 1);
            final String right = date.group(group + 2);
            add(days, left, middle, right);
            add(days, right, middle, left);
            add(days, right, left, middle);
        }
        return days;
    }

    private static void add(final List<LocalDate> days, final String year, final String month, final String day) {
        if (year.length() % 2 != 0 || day.length() > 2 || !Character.isDigit(year.charAt(0)) || !Character.isDigit(day.charAt(0))) {
            return;
        }
        final int fullYear = Integer.parseInt(year) + (year.length() == 2 ? CENTURY : 0);
        final int number = Character.isDigit(month.charAt(0)) ? Integer.parseInt(month)
            : MONTHS.indexOf(month.substring(0, MONTH_LETTERS).toLowerCase(Locale.ROOT)) + 1;
        if (number >= 1 && number <= MONTHS.size() && YearMonth.of(fullYear, number).isValidDay(Integer.parseInt(day))) {
            days.add(LocalDate.of(fullYear, number, Integer.parseInt(day)));
        }
    }

    @Override
    public String toString() {
        return first.equals(last) ? first.toString() : first + " to " + last;
    }
}
