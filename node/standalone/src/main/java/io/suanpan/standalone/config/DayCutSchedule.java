package io.suanpan.standalone.config;

import io.suanpan.settings.SettingsException;
import io.suanpan.settings.SettingsReader;
import java.time.DateTimeException;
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
    /** Null = the settings have no schedule. */
    static DayCutSchedule read(final SettingsReader reader) {
        final LocalTime at = reader.converted("day-cut.at", text -> text.isEmpty() ? null : timeOfDay(text));
        final ZoneId zone = reader.converted("day-cut.zone", text -> text.isEmpty() ? null : zoneOf(text));
        if ((at == null) != (zone == null)) {
            throw new SettingsException("day-cut.at and day-cut.zone: set both or none", null);
        }
        return at == null ? null : new DayCutSchedule(at, zone);
    }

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

    private static LocalTime timeOfDay(final String text) {
        if (!text.matches("([01][0-9]|2[0-3]):[0-5][0-9](:[0-5][0-9])?")) {
            throw new IllegalArgumentException("must be a time from \"00:00\" to \"23:59:59\", is " + text);
        }
        return LocalTime.parse(text);
    }

    private static ZoneId zoneOf(final String text) {
        try {
            return ZoneId.of(text);
        } catch (final DateTimeException e) {
            throw new IllegalArgumentException("must be a time zone such as Asia/Shanghai, Europe/Berlin or UTC, is " + text, e);
        }
    }
}
