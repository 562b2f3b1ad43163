package io.suanpan.engine.command;

import java.util.UUID;

/**
 * 128-bit id of a transfer or payment. Immutable.
 *
 * @param hi high half, unsigned
 * @param lo low half, unsigned
 */
public record Id128(long hi, long lo) {
    /** Id with the value 0, which means no id. */
    public static final Id128 ZERO = new Id128(0, 0);
    /** Id with all bits set, which is not allowed either. */
    public static final Id128 MAX = new Id128(-1L, -1L);

    /**
     * Creates an id below 2^64.
     *
     * @param lo unsigned
     * @return the id
     */
    public static Id128 of(final long lo) {
        return lo == 0 ? ZERO : new Id128(0, lo);
    }

    /**
     * Creates an id from a UUID, bit for bit.
     *
     * @return the id
     */
    public static Id128 of(final UUID uuid) {
        return new Id128(uuid.getMostSignificantBits(), uuid.getLeastSignificantBits());
    }

    /**
     * Text format of the id: decimal below 2^64, otherwise a UUID.
     *
     * @return text such as {@code 7} or {@code 01932c07-209c-7f3e-8a5e-5d1f0a5b6c7d}
     */
    @Override
    public String toString() {
        return hi == 0 ? Long.toUnsignedString(lo) : new UUID(hi, lo).toString();
    }
}
