package io.suanpan.backoffice.settle.calculation;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Rhythm of a merchant's payouts. The settlement of a book date makes the payouts of the day after it.
 *
 * @param number business days of {@code T+n}, day of the week from 1, or day of the month
 */
public record Cycle(Kind kind, int number) {
    public static final String RULE = "must be T+0 to T+365, \"weekly monday\" to \"weekly sunday\", "
        + "\"monthly 1\" to \"monthly 31\", or paused";

    private static final Pattern FORM = Pattern.compile("t\\+([0-9]{1,3})|weekly ([a-z]+)|monthly ([0-9]{1,2})|paused");
    private static final int MOST_DAYS = 365;
    private static final int LAST_OF_MONTH = 31;

    /** Ledgers store the positions. */
    public enum Kind {
        DAILY, WEEKLY, MONTHLY, PAUSED
    }

    /** Reads a cycle; null = the text is none. */
    public static Cycle parse(final String text) {
        final java.util.regex.Matcher form = FORM.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!form.matches()) {
            return null;
        }
        if (form.group(1) != null) {
            return of(Kind.DAILY, Integer.parseInt(form.group(1)), 0, MOST_DAYS);
        }
        if (form.group(2) != null) {
            final DayOfWeek day = day(form.group(2));
            return day == null ? null : new Cycle(Kind.WEEKLY, day.getValue());
        }
        return form.group(3) == null ? new Cycle(Kind.PAUSED, 0) : of(Kind.MONTHLY, Integer.parseInt(form.group(3)), 1, LAST_OF_MONTH);
    }

    /** Reads the English name of a day of the week; null = the text is none. */
    public static DayOfWeek day(final String name) {
        return Stream.of(DayOfWeek.values()).filter(day -> day.name().equalsIgnoreCase(name)).findAny().orElse(null);
    }

    private static Cycle of(final Kind kind, final int number, final int least, final int most) {
        return number < least || number > most ? null : new Cycle(kind, number);
    }

    /** Last book date whose proceeds are due when a date is settled. It never goes back from one date to the next. */
    public LocalDate cutoff(final LocalDate settled, final BankCalendar calendar) {
        final LocalDate payday = calendar.atOrBefore(settled.plusDays(1));
        return switch (kind) {
            case DAILY -> number == 0 ? settled : businessDaysBefore(payday, number - 1, calendar).minusDays(1);
            case WEEKLY -> payday.with(TemporalAdjusters.previousOrSame(DayOfWeek.of(number))).minusDays(1);
            case MONTHLY -> inMonth(inMonth(payday).isAfter(payday) ? payday.minusMonths(1) : payday).minusDays(1);
            case PAUSED -> LocalDate.MIN;
        };
    }

    private static LocalDate businessDaysBefore(final LocalDate date, final int days, final BankCalendar calendar) {
        LocalDate day = date;
        for (int i = 0; i < days; i++) {
            day = calendar.atOrBefore(day.minusDays(1));
        }
        return day;
    }

    private LocalDate inMonth(final LocalDate date) {
        return date.withDayOfMonth(Math.min(number, date.lengthOfMonth()));
    }
}
