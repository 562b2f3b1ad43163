package io.suanpan.engine.ledger;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.ledger.books.HoldTable;
import io.suanpan.engine.ledger.books.RecordKeys;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.rules.CaptureRules;
import java.util.BitSet;

/**
 * Iterator over the live holds of a ledger, in no particular order. Use it on the ledger's thread, between commands.
 */
public final class HoldWalk {
    private final HoldTable holds;
    private final RecordTable records;
    private final BitSet live;
    private int slot = HoldTable.NONE;
    private int at;

    /**
     * Creates a walk, before the first hold.
     *
     * @param ledger the ledger
     * @throws io.suanpan.engine.state.StateException if the table of holds is damaged
     */
    public HoldWalk(final Ledger ledger) {
        holds = ledger.books.holds;
        records = ledger.books.records;
        live = holds.slots.used();
    }

    /** Time at which the next hold of a ledger is due, in nanoseconds since 1970; {@link Long#MAX_VALUE} = none will expire. */
    public static long nextExpiryNs(final Ledger ledger) {
        return ledger.books.expiries.nextNs();
    }

    /** Moves to the next hold; false = there is no further hold. */
    public boolean next() {
        slot = live.nextSetBit(slot + 1);
        if (slot < 0) {
            return false;
        }
        at = records.at(holds.record(slot));
        return true;
    }

    /** The hold's id, a copy. */
    public Id128 id() {
        return new Id128(records.words[at + RecordTable.ID_HI], records.words[at + RecordTable.ID_LO]);
    }

    /** Sequence of the command that has placed the hold. */
    public long sequence() {
        return RecordKeys.sequence(records, at);
    }

    /** Amount that is still held, in minor units. */
    public long remaining() {
        return holds.remaining(slot);
    }

    /** Amount that was captured so far, in minor units. */
    public long captured() {
        return holds.captured(slot);
    }

    /**
     * Most that captures can take together: the initial amount, all increments, and the share above them that the hold
     * allows.
     *
     * @return minor units
     */
    public long ceiling() {
        return CaptureRules.ceiling(holds.total(slot), records.overcaptureBps(at));
    }

    /** Rank of opening of the debited account, from 1. */
    public int debitOrdinal() {
        return records.debitOrdinal(at);
    }

    /** Rank of opening of the credited account, from 1. */
    public int creditOrdinal() {
        return records.creditOrdinal(at);
    }
}
