package io.suanpan.backoffice.night;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;

/**
 * Name of a file that comes each day.
 *
 * @param plan file to which the name is relative
 */
record DatedPath(Path plan, String pattern) implements Comparable<DatedPath> {
    static final String RULE = "must be the name of a file, in quotes, with {date} or {yyyymmdd} in it";

    /** Null = the text breaks the rule. */
    static DatedPath parse(final Path plan, final String text) {
        final DatedPath path = new DatedPath(plan, text);
        try {
            return path.of(LocalDate.EPOCH).equals(path.of(LocalDate.EPOCH.plusDays(1))) ? null : path;
        } catch (final InvalidPathException e) {
            return null;
        }
    }

    Path of(final LocalDate date) {
        return plan.resolveSibling(
            pattern.replace("{date}", date.toString()).replace("{yyyymmdd}", DateTimeFormatter.BASIC_ISO_DATE.format(date)));
    }

    @Override
    public int compareTo(final DatedPath other) {
        return pattern.compareTo(other.pattern);
    }
}
