package io.suanpan.history.runs;

import io.suanpan.history.filters.IdHash;

/** Hashes under which a {@link Run} has the rows of orders. All other rows have the hash of their id. Catalogs store these numbers. */
public enum RunKeys {
    /** Each has the hash of its id too. */
    OWN,
    /**
     * Each has a hash that begins with that of its family, so one block has a whole order. A payment and the fees that follow it have one
     * entry, with the family's hash itself.
     */
    FAMILIES,
    /** The run was merged from both kinds. */
    BOTH;

    RunKeys and(final RunKeys other) {
        return this == other ? this : BOTH;
    }

    /** Part of a hash that the run's filter has. One look then answers for a whole family. */
    long filtered(final long hash) {
        return this == OWN ? hash : IdHash.familyOf(hash);
    }
}
