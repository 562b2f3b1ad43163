package io.suanpan.history.index;

import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.log.RecordHistory;
import java.util.List;

/**
 * Part of the index for one kind of rows. A search asks only the sections that can have its id.
 *
 * <p>A <em>family</em> are the ids with the same top 48 bits: a payment, its fees, and the steps of its order. The key of a row depends
 * only on that row. Its section also depends on its order number, which can get lost.
 */
public enum Section {
    /** Families of calls on orders: attempts whose number is in the marks, and all steps. */
    ORDERS(true, 1 << 5 | 1 << 8),
    /** Families of the attempts whose number is not in the marks. */
    UNMARKED_ORDERS(true, 1 << 5 | 1 << 8),
    /** Families of ids that begin with about the time of their row. */
    TIMED(true, 1 << 7 | 1 << 8),
    /** Ids of other commands that follow from a reference in the marks. */
    MARKED(false, 1 << 8),
    /** The later legs of these commands. */
    MARKED_LEGS(false, 1 << 8),
    /** Other ids that may follow from a number with a scope. */
    MAYBE_SCOPED(false, 1 << 5),
    /** Other ids that may follow from a number without one. */
    MAYBE_UNSCOPED(false, 1 << 8),
    /** Ids that follow from no number. */
    PLAIN(false, ~(1 << 5 | 1 << 8));

    /** Bits of a key. */
    static final int KEY_BITS = 44;
    static final List<Section> ALL = List.of(values());

    private static final int VERSION_SHIFT = 12;

    private final boolean isOfFamilies;
    /** A bit for each version of UUIDs that the section can have. */
    private final int versions;

    Section(final boolean isOfFamilies, final int versions) {
        this.isOfFamilies = isOfFamilies;
        this.versions = versions;
    }

    /** Section for a row of which only the id is known. */
    public static Section ofUnknown(final long hi) {
        if (PLAIN.takes(hi)) {
            return PLAIN;
        }
        return MAYBE_SCOPED.takes(hi) ? MAYBE_SCOPED : MAYBE_UNSCOPED;
    }

    /** Returns true if the section can have an id, by its high half. */
    public boolean takes(final long hi) {
        return (versions >>> (hi >>> VERSION_SHIFT & 0xF) & 1) != 0;
    }

    /** Returns true if it has the rows that calls on orders have made. */
    boolean isOfOrders() {
        return this == ORDERS || this == UNMARKED_ORDERS;
    }

    long key(final long salt, final long hi, final long lo) {
        return Mixing.mix(isOfFamilies ? (hi >>> Short.SIZE) + salt : lo + Mixing.mix(hi + salt)) >>> (Long.SIZE - KEY_BITS);
    }

    /** Last row that a search with a {@linkplain RecordHistory#floor floor} may skip in this section. */
    long skipped(final long floor) {
        if (this == MARKED_LEGS) {
            return floor > 0 ? Long.MAX_VALUE : 0;
        }
        return this == ORDERS || this == MARKED ? floor : 0;
    }
}
