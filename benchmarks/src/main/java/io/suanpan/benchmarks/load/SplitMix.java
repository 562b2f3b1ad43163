package io.suanpan.benchmarks.load;

/**
 * SplitMix64 (Steele, Lea, Flood: Fast Splittable Pseudorandom Number Generators, 2014). Owned by one thread; allocates nothing.
 */
public final class SplitMix {
    private static final long GAMMA = 0x9E3779B97F4A7C15L;

    private long state;

    public SplitMix(final long seed) {
        this.state = mix(seed);
    }

    /** Begins the sequence of another seed. */
    void restart(final long seed) {
        state = mix(seed);
    }

    long next() {
        state += GAMMA;
        return mix(state);
    }

    /** A number from 0 to {@code bound} - 1. The bias is below 2^-32 * bound. */
    int below(final int bound) {
        return (int) (((next() >>> 32) * bound) >>> 32);
    }

    /** Decides at random, with a probability in 2^32 parts. */
    boolean happens(final long share) {
        return next() >>> 32 < share;
    }

    /** The n-th number of a seed's sequence, from 0 to below 1. */
    static double fraction(final long seed, final long n) {
        return (mix(seed + n * GAMMA) >>> 11) * 0x1p-53;
    }

    public static long mix(final long value) {
        long z = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}
