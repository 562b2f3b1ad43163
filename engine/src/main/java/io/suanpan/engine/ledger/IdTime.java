package io.suanpan.engine.ledger;

/**
 * Information that the ledger reads from a transfer id.
 *
 * @deprecated use {@link io.suanpan.engine.ledger.books.IdTime}
 */
@Deprecated
public enum IdTime {
    /** Nothing: ids are opaque. */
    NONE,
    /** The top 48 bits are milliseconds since 1970. */
    UUIDV7
}
