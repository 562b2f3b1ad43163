package io.suanpan.engine.command;

/**
 * Ids of the legs of a payment.
 *
 * @deprecated use {@link LegIds}, which derives the same ids
 */
@Deprecated
public final class EntryIds {
    private EntryIds() {}

    /** See {@link LegIds#leg}. */
    public static Id128 leg(final Id128 entryId, final int leg) {
        return LegIds.leg(entryId, leg);
    }

    /** See {@link LegIds#legHi}. */
    public static long legHi(final long entryHi, final long entryLo, final int leg) {
        return LegIds.legHi(entryHi, entryLo, leg);
    }

    /** See {@link LegIds#legLo}. */
    public static long legLo(final long entryHi, final long entryLo, final int leg) {
        return LegIds.legLo(entryHi, entryLo, leg);
    }
}
