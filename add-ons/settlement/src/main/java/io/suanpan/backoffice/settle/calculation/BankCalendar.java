package io.suanpan.backoffice.settle.calculation;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.SortedSet;

/**
 * Business days of the bank.
 *
 * @param weekend  days of the week on which it is closed; not all seven
 * @param holidays other dates on which it is closed
 * @param workdays dates of a weekend on which it is open
 */
public record BankCalendar(SortedSet<DayOfWeek> weekend, SortedSet<LocalDate> holidays, SortedSet<LocalDate> workdays) {
    /** Last business day that is not after a date. */
    LocalDate atOrBefore(final LocalDate date) {
        LocalDate day = date;
        while (isClosed(day)) {
            day = day.minusDays(1);
        }
        return day;
    }

    /** First business day that is not before a date. */
    public LocalDate atOrAfter(final LocalDate date) {
        LocalDate day = date;
        while (isClosed(day)) {
            day = day.plusDays(1);
        }
        return day;
    }

    private boolean isClosed(final LocalDate day) {
        return !workdays.contains(day) && (holidays.contains(day) || weekend.contains(day.getDayOfWeek()));
    }
}
