package io.suanpan.benchmarks.report;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Unit of a figure. The figure's name contains it, so that programs, people and comparisons read figures alike. */
public enum Unit {
    /** Events per second. More is better. */
    RATE("(^|_)(tps|rate|per_s|per_second)$", 1),
    /** Microseconds. */
    MICROSECONDS("_us$", -1),
    /** Milliseconds. */
    MILLISECONDS("_ms$", -1),
    /** Nanoseconds of CPU time. */
    NANOSECONDS("_ns(?=_|$)", -1),
    /** Seconds. The run decides how long it takes. */
    SECONDS("(^|_)seconds$|^tasks$", 0),
    /** Bytes of memory or disk. */
    BYTES("(^|_)bytes(?=_|$)", -1),
    /** CPU cores. */
    CORES("_cores$", 0),
    /** A plain number. */
    NONE("$", 0);

    private static final List<String> BYTE_UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB");

    private final Pattern pattern;
    private final int direction;

    Unit(final String pattern, final int direction) {
        this.pattern = Pattern.compile(pattern);
        this.direction = direction;
    }

    /** Finds the unit in a figure's name. */
    static Unit of(final String figure) {
        return Stream.of(values()).filter(unit -> unit.pattern.matcher(figure).find()).findFirst().orElseThrow();
    }

    /** Writes a value with its unit. */
    public String text(final double value) {
        return switch (this) {
            case RATE -> NONE.text(value) + "/s";
            case MICROSECONDS -> time(value);
            case MILLISECONDS -> time(value * 1e3);
            case NANOSECONDS -> NONE.text(value) + " ns";
            case SECONDS -> time(value * 1e6);
            case BYTES -> bytes(value);
            case CORES -> format("%.2f cores", value);
            case NONE -> format(value == Math.rint(value) || Math.abs(value) >= 100 ? "%,.0f" : "%.2f", value);
        };
    }

    /** Rounds to three significant digits. */
    public static double round(final double value) {
        return BigDecimal.valueOf(value).round(new MathContext(3)).doubleValue();
    }

    /** Tells whether more is better (1), less is better (-1), or neither (0). */
    int direction() {
        return direction;
    }

    /** Removes the unit from a figure's name. */
    String without(final String figure) {
        final Matcher matcher = pattern.matcher(figure);
        return matcher.replaceFirst("");
    }

    private static String bytes(final double value) {
        final int unit = Math.max(0, Math.min(BYTE_UNITS.size() - 1, Math.getExponent(value) / 10));
        final double rest = Math.scalb(value, -10 * unit);
        return format(rest >= 100 || rest == Math.rint(rest) ? "%.0f %s" : "%.1f %s", rest, BYTE_UNITS.get(unit));
    }

    private static String time(final double micros) {
        if (micros < 1e3) {
            return format(micros > 0 && micros < 10 ? "%.1f µs" : "%.0f µs", micros);
        }
        if (micros < 1e6) {
            return format(micros < 1e4 ? "%.2f ms" : "%.0f ms", micros / 1e3);
        }
        return format("%.2f s", micros / 1e6);
    }

    private static String format(final String pattern, final Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
