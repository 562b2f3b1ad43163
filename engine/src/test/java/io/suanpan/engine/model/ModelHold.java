package io.suanpan.engine.model;

import java.math.BigInteger;
import java.util.concurrent.TimeUnit;

/**
 * Live hold.
 *
 * @param record    its record at the insertion
 * @param remaining amount still held, minor units; may be 0
 * @param captured  amount captured so far
 * @param inAll     first amount plus all increments
 * @param expiryNs  nanoseconds since 1970, 0 = never
 */
record ModelHold(ModelRecord record, long remaining, long captured, long inAll, long expiryNs) {
    private static final BigInteger MOST = BigInteger.valueOf(Long.MAX_VALUE);
    private static final BigInteger BASIS = BigInteger.valueOf(10_000);

    static ModelHold placed(final ModelRecord record, final long expiryNs) {
        final long amount = record.content().amount();
        return new ModelHold(record, amount, 0, amount, expiryNs);
    }

    ModelHold taking(final long amount) {
        return new ModelHold(
            record, Math.max(0, remaining - amount), Math.addExact(captured, amount), inAll, expiryNs);
    }

    ModelHold raised(final long amount) {
        return new ModelHold(
            record, Math.addExact(remaining, amount), captured, Math.addExact(inAll, amount), expiryNs);
    }

    ModelHold expiring(final long dueNs) {
        return new ModelHold(record, remaining, captured, inAll, dueNs);
    }

    /** Negative = it would pass 2^63-1. */
    static long dueNs(final long timestamp, final int timeoutS) {
        return timestamp + TimeUnit.SECONDS.toNanos(Integer.toUnsignedLong(timeoutS));
    }

    boolean isDue(final long now) {
        return expiryNs != 0 && expiryNs <= now;
    }

    /** Most that all captures of a hold can take together. */
    static BigInteger ceiling(final long inAll, final int overcaptureBps) {
        final BigInteger all = BigInteger.valueOf(inAll);
        return all.add(all.multiply(BigInteger.valueOf(overcaptureBps)).divide(BASIS)).min(MOST);
    }
}
