package io.suanpan.benchmarks.report;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Comparison of the figures of two builds, each from the repetitions of a run.
 * A figure has changed if its medians differ by more than noise, and if no repetition before is within those after.
 */
public final class Comparison {
    /** Repetitions on each side from which on their own spread shows the noise. */
    private static final int ENOUGH = 5;
    private static final double LEAST_NOISE = 0.02;
    /** Figures of the machine, single extreme values, and traces of allocation. */
    private static final String IGNORED = "(force|hiccup|empty_pipeline|gc|client_cpu)_.*|.*_allocated_.*|p9999_us|max_us"
        + "|(half_per|due_per)_s|server_.*_bytes|(echo|restart)_.*|(at|callers|first)_.*_(p9999|max)_us|commands_per_s|heap_bytes|bytes";

    private final List<String> lines = new ArrayList<>();
    private boolean isWorse;

    private Comparison() {}

    /**
     * Compares the repeated runs of two builds.
     *
     * @throws IOException if they cannot be compared
     */
    public static Comparison of(final Report before, final Report after) throws IOException {
        final String difference = before.isValid() ? difference(before, after) : "it was INVALID before";
        if (difference != null) {
            throw new IOException(after.text("scenario") + ": not compared: " + difference);
        }
        final Comparison comparison = new Comparison();
        comparison.compare(after.text("scenario"), before, after);
        return comparison;
    }

    private void compare(final String run, final Report before, final Report after) {
        if (!after.isGood() && before.isGood()) {
            isWorse = true;
            lines.add(run + ": WORSE: " + after.headline());
        }
        if (after.isValid()) {
            before.members().keySet().stream().filter(name -> Unit.of(name).direction() != 0 && !name.matches(IGNORED))
                .forEach(name -> compare(run, name, values(before, name), values(after, name)));
        }
    }

    /** Finds a condition that differs, so that the figures cannot be compared. */
    private static String difference(final Report before, final Report after) {
        return Report.CONDITIONS.stream().sorted().filter(name -> !"version".equals(name) && !"seed".equals(name))
            .filter(name -> before.members().containsKey(name) && after.members().containsKey(name))
            .filter(name -> !String.valueOf(before.members().get(name)).equals(String.valueOf(after.members().get(name))))
            .map(name -> name + " was " + before.members().get(name) + " and is " + after.members().get(name)).findFirst().orElse(null);
    }

    private static double[] values(final Report report, final String figure) {
        return Repetitions.values(report, figure).filter(value -> value > 0).sorted().toArray();
    }

    private void compare(final String run, final String figure, final double[] before, final double[] after) {
        if (before.length == 0 || after.length == 0) {
            return;
        }
        final double old = before[before.length / 2];
        final double fresh = after[after.length / 2];
        final double noise = before.length >= ENOUGH && after.length >= ENOUGH ? LEAST_NOISE : noise(figure);
        final boolean overlap = after[0] <= before[before.length - 1] && before[0] <= after[after.length - 1];
        if (!overlap && Math.max(old, fresh) > (1 + noise) * Math.min(old, fresh)) {
            final Unit unit = Unit.of(figure);
            final boolean worse = fresh > old != unit.direction() > 0;
            isWorse |= worse;
            lines.add(String.format(Locale.ROOT, "%s: %s: %s was %s and is %s (%+.0f %%)", run, worse ? "WORSE" : "better", figure,
                unit.text(old), unit.text(fresh), 100 * (fresh / old - 1)));
        }
    }

    /** Usual difference between two single runs of the same program on the same machine, from the runs in perf-reports. */
    private static double noise(final String figure) {
        return switch (figure) {
            case "p999_us" -> 3;
            case "p99_us" -> 1;
            case "p50_us", "p90_us" -> 0.5;
            default -> figure.contains("bytes") ? LEAST_NOISE : 0.2;
        };
    }

    /**
     * Lists all changes.
     *
     * @return one line for each figure that changed
     */
    public List<String> lines() {
        return lines;
    }

    /** States the result in a sentence. */
    public String verdict() {
        return isWorse ? "Worse than before." : "Nothing is worse than before.";
    }

    /** Tells whether anything became worse; true = a regression. */
    public boolean isWorse() {
        return isWorse;
    }
}
