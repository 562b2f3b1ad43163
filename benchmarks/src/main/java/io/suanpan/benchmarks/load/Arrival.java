package io.suanpan.benchmarks.load;

import java.util.Locale;

/** Pattern in which payments arrive. All patterns have the same mean rate. */
public enum Arrival {
    /** Equal distances. */
    CONSTANT,
    /** Random distances, as from many independent customers. */
    POISSON,
    /** Half of each second's payments arrive in its first tenth. */
    BURSTY,
    /** An invented day of a sale, from noon to noon. The hour after midnight has five times the mean rate. */
    DAY;

    /** Relative rates in the equal parts of one period. */
    double[] weights() {
        return switch (this) {
            case CONSTANT, POISSON -> new double[] {1};
            case BURSTY -> new double[] {9, 1, 1, 1, 1, 1, 1, 1, 1, 1};
            case DAY -> new double[] {10, 9, 8, 8, 8, 9, 10, 11, 13, 13, 11, 9, 50, 20, 7, 3, 1, 1, 2, 4, 6, 8, 9, 10};
        };
    }

    /** The name in options and reports. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
