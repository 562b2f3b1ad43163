package io.suanpan.engine.command;

/**
 * Terms of a {@link Fee} for larger amounts. They replace the fee's own terms, for the whole amount.
 *
 * @param from    least amount to which they apply, minor units, from 1
 * @param fixed   fixed part, minor units
 * @param ratePpm millionths of the amount, 0 to {@link Fee#WHOLE_PPM}
 * @param min     least fee, minor units
 * @param max     largest fee, minor units; 0 = none
 */
public record FeeBand(long from, long fixed, int ratePpm, long min, long max) {
    /** Checks the ranges. */
    public FeeBand {
        if (from < 1) {
            throw new IllegalArgumentException("from: must be 1 to 2^63-1, is " + from);
        }
        Fee.requireTerms(fixed, ratePpm, min, max);
    }
}
