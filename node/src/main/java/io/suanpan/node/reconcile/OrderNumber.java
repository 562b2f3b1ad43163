package io.suanpan.node.reconcile;

import io.suanpan.engine.command.Id128;

/**
 * Encoding of an order number in a field of 128 or 64 bits.
 *
 * @deprecated use {@link io.suanpan.backoffice.reconcile.OrderNumber}
 */
@Deprecated
public enum OrderNumber {
    /** First 128 bits of the SHA-256 of the number. */
    HASH,
    /** The bits of a number that is a UUID. */
    UUID,
    /** Value of a decimal number. */
    DECIMAL;

    /** First 128 bits of the SHA-256 of a text. */
    public static Id128 hash(final String text) {
        return io.suanpan.backoffice.reconcile.OrderNumber.hash(text);
    }
}
