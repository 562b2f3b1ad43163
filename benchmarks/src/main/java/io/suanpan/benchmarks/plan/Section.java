package io.suanpan.benchmarks.plan;

import io.suanpan.benchmarks.report.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Section of a plan: lines with a figure, its basis, and its formula. */
final class Section {
    private static final List<String> BYTE_UNITS = List.of("bytes", "kB", "MB", "GB", "TB", "PB");

    private final String title;
    private final List<Map<String, String>> lines = new ArrayList<>();

    /** Origin of a figure. */
    enum Basis {
        /** A run of the calibration showed it. */
        MEASURED,
        /** It follows from the wish and from known sizes. */
        CALCULATED,
        /** A measurement was carried over to other conditions. */
        EXTRAPOLATED,
        /** The planner chose it. */
        ASSUMED,
        /** Others have published it. */
        PUBLISHED
    }

    Section(final String title) {
        this.title = title;
    }

    Section add(final String name, final String value, final Basis basis, final String formula) {
        lines.add(new TreeMap<>(Map.of("name", name, "value", value, "basis", basis.name().toLowerCase(Locale.ROOT), "formula", formula)));
        return this;
    }

    Map<String, Object> members() {
        return new TreeMap<>(Map.of("title", title, "lines", lines));
    }

    /** Writes a number with three significant digits: a plan is not more exact. */
    static String number(final double value) {
        return Unit.NONE.text(Unit.round(value)).replaceFirst("(\\.\\d)0$", "$1");
    }

    static String count(final long count, final String thing) {
        return Unit.NONE.text((double) count) + " " + thing + (count == 1 ? "" : "s");
    }

    static String rate(final double transfers) {
        return number(transfers) + " transfers/s";
    }

    static String time(final double micros) {
        return micros < 1e3 ? number(micros) + " µs" : micros < 1e6 ? number(micros / 1e3) + " ms" : number(micros / 1e6) + " s";
    }

    /** Writes a size in powers of 1000, as disks are sold. */
    static String bytes(final double value) {
        final int unit = (int) Math.max(0, Math.min(BYTE_UNITS.size() - 1, Math.log10(value) / 3));
        return number(value / Math.pow(1e3, unit)) + " " + BYTE_UNITS.get(unit);
    }
}
