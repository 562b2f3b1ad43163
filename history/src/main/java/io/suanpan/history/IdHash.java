package io.suanpan.history;

/**
 * Hash by which a history finds an id. It is much shorter than the id, so two ids can have the same one; the row then decides.
 *
 * @param salt random number of this history, so that no caller can choose ids with the same hash
 */
record IdHash(long salt) {
    /** Bits of a hash. In the largest run, about one of 10,000 ids shares its hash with another. */
    static final int BITS = 40;

    long of(final long hi, final long lo) {
        return mixed(lo + mixed(hi + salt)) >>> (Long.SIZE - BITS);
    }

    /** Finaliser of MurmurHash3. */
    private static long mixed(final long value) {
        long h = (value ^ value >>> 33) * 0xFF51AFD7ED558CCDL;
        h = (h ^ h >>> 33) * 0xC4CEB9FE1A85EC53L;
        return h ^ h >>> 33;
    }
}
