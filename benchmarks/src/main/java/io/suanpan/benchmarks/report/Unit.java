package io.suanpan.benchmarks.report;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Unit of a figure. The figure's name contains it, so that programs, people and comparisons read figures alike. */
public enum Unit {
    /** Events per second. More is better. */
    RATE("(^|_)(tps|rate|per_s|per_second)$", 1) {
        @Override
        public String text(final double value) {
            return NONE.text(value) + "/s";
        }
    },
    /** Microseconds. */
    MICROSECONDS("_us$", -1) {
        @Override
        public String text(final double value) {
            return time(value);
        }
    },
    /** Milliseconds. */
    MILLISECONDS("_ms$", -1) {
        @Override
        public String text(final double value) {
            return time(value * 1e3);
        }
    },
    /** Nanoseconds of CPU time. */
    NANOSECONDS("_ns(?=_|$)", -1) {
        @Override
        public String text(final double value) {
            return NONE.text(value) + " ns";
        }
    },
    /** Seconds. The run decides how long it takes. */
    SECONDS("(^|_)seconds$|^tasks$", 0) {
        @Override
        public String text(final double value) {
            return time(value * 1e6);
        }
    },
    /** Bytes of memory or disk. */
    BYTES("(^|_)bytes(?=_|$)", -1) {
        @Override
        public String text(final double value) {
            double rest = value;
            int unit = 0;
            while (rest >= 1024 && unit < BYTE_UNITS.size() - 1) {
                rest /= 1024;
                unit++;
            }
            return format(rest >= 100 || rest == Math.rint(rest) ? "%.0f %s" : "%.1f %s", rest, BYTE_UNITS.get(unit));
        }
    },
    /** CPU cores. */
    CORES("_cores$", 0) {
        @Override
        public String text(final double value) {
            return format("%.2f cores", value);
        }
    },
    /** A plain number. */
    NONE("$", 0) {
        @Override
        public String text(final double value) {
            return format(value == Math.rint(value) || Math.abs(value) >= 100 ? "%,.0f" : "%.2f", value);
        }
    };

    private static final List<String> BYTE_UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB");

    private final Pattern pattern;
    private final int direction;

    Unit(final String pattern, final int direction) {
        this.pattern = Pattern.compile(pattern);
        this.direction = direction;
    }

    /** Finds the unit in a figure's name. */
    static Unit of(final String figure) {
        Unit found = NONE;
        for (int i = values().length - 1; i >= 0; i--) {
            found = values()[i].pattern.matcher(figure).find() ? values()[i] : found;
        }
        return found;
    }

    /** Writes a value with its unit. */
    public abstract String text(double value);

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
