package io.suanpan.benchmarks.load;

/**
 * Arrival of calls.
 *
 * @param arrival    pattern of the arrivals, if the load has a rate
 * @param daySeconds time into which {@link Arrival#DAY} compresses a day
 * @param seed       seed of random arrivals
 */
public record Traffic(Arrival arrival, double daySeconds, long seed) {
    /** Calls at equal distances. */
    static final Traffic EVEN = new Traffic(Arrival.CONSTANT, 1, 0);
}
