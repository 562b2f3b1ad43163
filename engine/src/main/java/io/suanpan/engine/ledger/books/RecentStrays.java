package io.suanpan.engine.ledger.books;

import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.ReferenceIds;
import java.util.Arrays;

/**
 * Ordinals of the newest strays. A stray is a record whose id may be the other form or the next attempt of some order: it looks derived,
 * and nobody has {@linkplain #prove proven} another origin. So a search of a history up to an ordinal holds for the later records too,
 * unless one of them is a stray with the same slot.
 *
 * <p>The top bits of an id choose its slot, so ids that begin alike, such as those of a settlement, take only one. The slots change no
 * result, and are no part of the state. The ledger's thread; allocates only when it is created.
 */
public final class RecentStrays {
    /** Bits of a slot's number. */
    public static final int SLOT_BITS = 14;

    private final RecordTable records;
    private final long[] slots;

    private boolean isWatching;
    /** Largest ordinal in the slots. */
    private long newest;
    private long provenLo;
    private long provenHi;
    private long provenSequence;
    /** Last leg of the proven id that has come as a command of its own; 0 = no id is proven yet. */
    private int leg;

    RecentStrays(final RecordTable records) {
        this.records = records;
        this.slots = new long[1 << SLOT_BITS];
    }

    /** Slot of an id. */
    public static int slot(final long idHi) {
        return (int) (idHi >>> (Long.SIZE - SLOT_BITS));
    }

    /** Notes the strays from now on. All earlier records count as strays of every slot. Between two entries. */
    public void watch() {
        if (!isWatching) {
            isWatching = true;
            newest = records.inserted();
            Arrays.fill(slots, newest);
        }
    }

    /** Whether two slots have no stray after an ordinal. Only after {@link #watch}. */
    public boolean lackAfter(final long ordinal, final int slot, final int other) {
        return newest <= ordinal || (slots[slot] <= ordinal && slots[other] <= ordinal);
    }

    /**
     * Notes that the id of a command follows from its reference as a first attempt, and not as a {@code transfer}. Neither it nor the id
     * of one of its legs is a stray.
     */
    public void prove(final long idLo, final long idHi, final long sequence) {
        provenLo = idLo;
        provenHi = idHi;
        provenSequence = sequence;
        leg = 1;
    }

    /** Notes the youngest record. If a chain undoes it, its slot only spares fewer searches. */
    void onRecord(final int at) {
        if (isWatching && (RecordKeys.sequence(records, at) != provenSequence || records.isBare(at))) { // all others are its legs
            onOther(records.words[at + RecordTable.ID_LO], records.words[at + RecordTable.ID_HI]);
        }
    }

    private void onOther(final long idLo, final long idHi) {
        if (!ReferenceIds.mayBeDerived(idHi, idLo) || (idLo == provenLo && idHi == provenHi)) {
            return;
        }
        if (leg > 0 && LegIds.mayBeLaterLeg(provenHi, idHi) && idLo == LegIds.legLo(provenHi, provenLo, leg + 1)
            && idHi == LegIds.legHi(provenHi, provenLo, leg + 1)) {
            leg++;
        } else {
            slots[slot(idHi)] = records.inserted();
            newest = Math.max(newest, records.inserted());
        }
    }
}
