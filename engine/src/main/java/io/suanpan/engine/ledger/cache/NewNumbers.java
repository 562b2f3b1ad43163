package io.suanpan.engine.ledger.cache;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.OrderCodec;
import io.suanpan.engine.ids.OrderIds;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.ledger.recall.FrameIds;
import io.suanpan.engine.ledger.recall.PreparedIds;
import io.suanpan.engine.ledger.recall.Recalls;

/**
 * Ids that follow from the numbers of the {@link Lookahead}'s group, and the ledger's one test for a new number. The ids come with the
 * batch if the node has prepared it. Otherwise, as in a replay, they are hashed here.
 *
 * <p>A <em>place</em> is that of a command in the group.
 */
public final class NewNumbers {
    /** Most legs of an order whose ids are calculated and read ahead. */
    static final int LEGS = 5;

    private static final int PLACES = Lookahead.RUN;
    /** Most hashes of one command. */
    private static final int HASHES = LEGS + FrameIds.IDS + 2;

    private final Books books;
    private final IdIndex index;
    private final OpenBatch batch;
    private final Recalls recalls;
    private final PreparedIds preparer = new PreparedIds();
    private final FrameIds ids = new FrameIds(PLACES);
    /** Index in the entry of each command's number; one more, for the commands outside the group. */
    private final int[] numbers = new int[PLACES + 1];
    /** Hashes of each command: its first id, the further legs of an order, and then the other ids of its number. */
    private final long[] hashes = new long[HASHES * PLACES];
    private final int[] firstHashes = new int[PLACES];
    private final int[] firstOthers = new int[PLACES];
    private final int[] ends = new int[PLACES];
    /** Halves of the ids of the legs, at the places of their hashes. */
    private final long[] los = new long[hashes.length];
    private final long[] his = new long[hashes.length];
    private final int[] buckets = new int[hashes.length];
    private FrameIds prepared;
    private int count;
    /** Legs of each order of this group that are read ahead. */
    private int legs;
    private boolean isOff;

    NewNumbers(final Books books, final OpenBatch batch, final Recalls recalls) {
        this.books = books;
        this.index = books.ids;
        this.batch = batch;
        this.recalls = recalls;
        numbers[PLACES] = OpenBatch.NONE;
    }

    /** Leaves all commands to the general rules, so that a test can compare the two ways. */
    public void turnOff() {
        isOff = true;
    }

    /** Returns true if the number of a first payment certainly has no record: in no form, and as no attempt and no hold. */
    public boolean isNew(final int place, final int number) {
        if (numbers[place] != number || !ids.has(place) || index.mayHave(hashes[firstHashes[place]])) {
            return false;
        }
        for (int i = firstOthers[place]; i < ends[place]; i++) {
            if (index.mayHave(hashes[i])) {
                return false;
            }
        }
        return true;
    }

    /** Saves the calculator of an order the hashes that are known here. */
    public void giveTo(final int place, final int number, final OrderIds target) {
        if (numbers[place] == number) {
            ids.giveTo(place, target);
        }
    }

    /** Low half of the id of an order's leg, from 1. */
    public long lo(final int place, final int leg) {
        return leg <= legs ? los[firstHashes[place] + leg - 1] : LegIds.legLo(his[firstHashes[place]], los[firstHashes[place]], leg);
    }

    /** Its high half. */
    public long hi(final int place, final int leg) {
        return leg <= legs ? his[firstHashes[place] + leg - 1] : LegIds.legHi(his[firstHashes[place]], los[firstHashes[place]], leg);
    }

    /** Its hash in the index. */
    public long hash(final int place, final int leg) {
        return leg <= legs ? hashes[firstHashes[place] + leg - 1] : Mixing.mix(lo(place, leg), hi(place, leg));
    }

    /** Begins a group whose orders probably have a number of legs. */
    void begin(final int usualLegs) {
        prepared = recalls.frameIdsOf(batch.entry().buffer());
        legs = usualLegs;
        count = 0;
    }

    /** Takes a command whose number is of no interest. */
    void skip(final int place) {
        numbers[place] = OpenBatch.NONE;
    }

    /** Takes a call on an order, or a first payment, by its index in the entry. Returns false if it has no ids. */
    boolean take(final int place, final int command, final boolean isCall) {
        final int number = isOff ? OpenBatch.NONE : batch.number(command, isCall);
        if (number == OpenBatch.NONE || !prepare(place, number)) {
            skip(place);
            return false;
        }
        numbers[place] = number;
        firstHashes[place] = count;
        final long lo = ids.lo(place, FrameIds.KEY);
        final long hi = ids.hi(place, FrameIds.KEY);
        add(lo, hi);
        for (int leg = 2; isCall && leg <= legs; leg++) {
            add(LegIds.legLo(hi, lo, leg), LegIds.legHi(hi, lo, leg));
        }
        firstOthers[place] = count;
        for (int which = 1, all = ids.count(place); which < all; which++) {
            hashes[count++] = Mixing.mix(ids.lo(place, which), ids.hi(place, which));
        }
        ends[place] = count;
        return true;
    }

    /** Adds the lines for the channel's number of a call that it has just taken: its own, and that of a payment's first note. */
    void takeChannelNumber(final int place, final int command) {
        int last = numbers[place];
        while (OrderCodec.extendsSame(batch.entry(), last + 1, command)) {
            last++;
        }
        final int from = batch.entry().offset(last) >> CommandFrame.SHIFT;
        if (prepared != null && prepared.hasKey(from)) {
            hashes[count++] = Mixing.mix(prepared.lo(from, FrameIds.KEY), prepared.hi(from, FrameIds.KEY));
        }
        hashes[count++] = Mixing.mix(LegIds.legLo(hi(place, 1), lo(place, 1), -1), LegIds.legHi(hi(place, 1), lo(place, 1), -1));
    }

    /** Reads the lines of the index that the group needs. */
    long touch() {
        return index.touch(hashes, 0, count, buckets);
    }

    private boolean prepare(final int place, final int number) {
        final int from = batch.entry().offset(number) >> CommandFrame.SHIFT;
        if (prepared != null && prepared.hasKey(from)) {
            ids.copy(place, prepared, from);
            return true;
        }
        return preparer.prepareOne(batch.entry(), number, books.hasOlderRecords(), ids, place);
    }

    private void add(final long lo, final long hi) {
        los[count] = lo;
        his[count] = hi;
        hashes[count++] = Mixing.mix(lo, hi);
    }
}
