package io.suanpan.benchmarks.report;

import java.util.Locale;
import java.util.Map;

/**
 * One figure of two sides that were measured in turns.
 *
 * @param base  figure of the base: payments a second, or nanoseconds of CPU time for one
 * @param own   the same of the other side
 * @param times how many times as fast the other side is; 0 = unknown
 * @param low   lower end of the spread of that ratio
 * @param high  upper end of it
 */
public record Gain(double base, double own, double times, double low, double high) {
    static Gain read(final Report members) {
        return new Gain(members.number("base"), members.number("own"), members.number("times"), members.number("low"),
            members.number("high"));
    }

    Map<String, Object> members() {
        return Report.of("gain", Map.of()).put("base", base).put("own", own).put("times", times).put("low", low).put("high", high)
            .members();
    }

    /** The ratio with its spread. */
    String text() {
        return String.format(Locale.ROOT, "%.2f times as fast (%.2f to %.2f)", times, low, high);
    }
}
