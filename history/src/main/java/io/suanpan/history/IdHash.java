package io.suanpan.history;

import io.suanpan.engine.ledger.books.Mixing;

/**
 * Hash by which a history finds an id. It is much shorter than the id, so two ids can have the same one; the row then decides.
 * The files contain it, so another formula needs a new format number in {@link Catalog}.
 *
 * @param salt random number of this history, so that no caller can choose ids with the same hash
 */
record IdHash(long salt) {
    /** Bits of a hash. In the largest run, about one of 10,000 ids shares its hash with another. */
    static final int BITS = 40;

    long of(final long hi, final long lo) {
        return Mixing.mix(lo + Mixing.mix(hi + salt)) >>> (Long.SIZE - BITS);
    }
}
