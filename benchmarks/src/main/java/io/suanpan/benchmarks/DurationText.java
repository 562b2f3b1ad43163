package io.suanpan.benchmarks;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;

/** Reads the time of an option, such as {@code 10ms} or {@code 5y}, as seconds. */
final class DurationText implements CommandLine.ITypeConverter<Double> {
    private static final Pattern TIME = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?) ?(us|ms|s|m|h|d|y)");
    private static final Map<String, Double> SECONDS = Map.of("us", 1e-6, "ms", 1e-3, "s", 1.0, "m", 60.0, "h", 3_600.0, "d", 86_400.0,
        "y", 365.25 * 86_400);

    @Override
    public Double convert(final String text) {
        final Matcher time = TIME.matcher(text);
        if (!time.matches() || Double.parseDouble(time.group(1)) == 0) {
            throw new CommandLine.TypeConversionException("must be a number above 0 with a unit (us, ms, s, m, h, d or y), such as 10ms");
        }
        return Double.parseDouble(time.group(1)) * SECONDS.get(time.group(2));
    }
}
