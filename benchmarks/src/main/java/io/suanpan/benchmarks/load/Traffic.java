package io.suanpan.benchmarks.load;

/**
 * Size and arrival of payments.
 *
 * @param legs       commands of one payment; they are due at the same time
 * @param arrival    pattern of the arrivals, if the load has a rate
 * @param daySeconds time into which {@link Arrival#DAY} compresses a day
 * @param seed       seed of random arrivals
 */
public record Traffic(int legs, Arrival arrival, double daySeconds, long seed) {
    /** Most legs of a payment. */
    public static final int MOST_LEGS = 254;

    /** Single commands at equal distances. */
    static final Traffic EVEN = new Traffic(1, Arrival.CONSTANT, 1, 0);
}
