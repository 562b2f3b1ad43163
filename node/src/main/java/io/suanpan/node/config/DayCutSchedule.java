package io.suanpan.node.config;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;

/**
 * Times at which book dates begin. A book date has the name of the calendar day on which most of it falls: a cut before noon begins
 * that day, and a later one begins the next.
 *
 * @param at local time of each cut
 */
public record DayCutSchedule(LocalTime at, ZoneId zone) {
    /** First moment at which the local clock shows the time of a book date's cut, or has jumped over it. */
    public Instant begin(final LocalDate bookDate) {
        final LocalDateTime local = bookDate.minusDays(at.isBefore(LocalTime.NOON) ? 0 : 1).atTime(at);
        final ZoneOffsetTransition change = zone.getRules().getTransition(local);
        return change != null && change.isGap() ? change.getInstant() : local.atZone(zone).withEarlierOffsetAtOverlap().toInstant();
    }

    /** Newest book date that has begun at a moment. */
    public LocalDate dateAt(final Instant now) {
        LocalDate date = LocalDate.ofInstant(now, zone).plusDays(2);
        while (begin(date).isAfter(now)) {
            date = date.minusDays(1);
        }
        return date;
    }

    @Override
    public String toString() {
        return at + " in " + zone;
    }
}
