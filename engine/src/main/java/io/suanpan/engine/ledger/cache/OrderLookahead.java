package io.suanpan.engine.ledger.cache;

import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.ids.OrderIds;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.ledger.books.RecordTable;

/**
 * Part of the {@link Lookahead} for steps and carts. It reads the records of their orders, and the lines of the index for the notes and
 * postings that they will check and write. It guesses that an order has as many legs as the one before. Only a hint.
 */
final class OrderLookahead {
    /** Notes that a step checks before it writes: one for its event, and two for its number. */
    private static final int NOTES = 3;
    private static final int MOST_CART_LEGS = 16;
    private static final int CALLS = Lookahead.RUN;

    private final IdIndex ids;
    private final RecordTable records;
    // Key of each step's order, and the place of the hash of its first note.
    private final long[] los = new long[CALLS];
    private final long[] his = new long[CALLS];
    private final int[] firstNotes = new int[CALLS];
    private final long[] hashes = new long[CALLS * Math.max(MOST_CART_LEGS, 2 * (NOTES + NewNumbers.LEGS))];
    private final int[] buckets = new int[hashes.length];
    /** Records with which the rows of an order, or those of its first step, begin. */
    private final int[] starts = new int[2 * CALLS];
    private int cartLegs;
    private int legs;
    private int steps;
    private int count;

    OrderLookahead(final Books books) {
        ids = books.ids;
        records = books.records;
    }

    /** Notes the number of postings of a payment with several parties. */
    void cartLegs(final int value) {
        cartLegs = Math.min(value, MOST_CART_LEGS);
    }

    /** Begins a group whose orders probably have a number of legs. The {@link NewNumbers} read their ids. */
    void begin(final int usualLegs) {
        legs = usualLegs;
        steps = 0;
        count = 0;
    }

    /** Takes a payment with several parties, by its key. */
    void cart(final long lo, final long hi) {
        addLegs(lo, hi, legs + 1, cartLegs);
    }

    /** Takes a later call on the order with a key. */
    void step(final long lo, final long hi) {
        los[steps] = lo;
        his[steps] = hi;
        firstNotes[steps++] = count;
        addStep(lo, hi, 1, 1);
    }

    /** Reads the memory. An order that has a step needs a second round, for the ids behind that. Returns a meaningless number. */
    long touch(final int[] firstRecords, final int orders) {
        if (count == 0) {
            return 0;
        }
        long seen = ids.touch(hashes, 0, count, buckets);
        final int first = count;
        System.arraycopy(firstRecords, 0, starts, 0, orders);
        int known = orders;
        for (int step = 0; step < steps; step++) {
            final int note = ids.candidate(hashes[firstNotes[step]]);
            if (note != IdIndex.NONE) {
                starts[known++] = note;
                addStep(los[step], his[step], NOTES + 1, ids.mayHave(hashes[firstNotes[step] + 1]) ? 3 : 2);
            }
        }
        seen += ids.touch(hashes, first, count, buckets);
        for (int i = 0; i < known; i++) {
            seen += touchRows(Math.max(starts[i], 0), i < orders ? legs : 2 + legs);
        }
        return seen;
    }

    private long touchRows(final int first, final int rows) {
        final long[] words = records.words;
        final int end = Math.min(records.at(first + rows), words.length);
        long seen = 0;
        for (int at = records.at(first); at < end; at += RecordTable.ROW / 2) {
            seen += words[at];
        }
        return seen;
    }

    /** Adds the ids that a step checks if it gets a certain note: the notes from a first one on, and its postings. */
    private void addStep(final long lo, final long hi, final int firstNote, final int ownNote) {
        addLegs(lo, hi, 1 - ownNote - NOTES, -firstNote);
        final long noteLo = LegIds.legLo(hi, lo, -ownNote);
        final long noteHi = LegIds.legHi(hi, lo, -ownNote);
        addLegs(OrderIds.postingLo(noteHi, noteLo), OrderIds.postingHi(noteHi, noteLo), 1, legs);
    }

    /** The last comes first. Notes have negative numbers, so they come in their order. */
    private void addLegs(final long lo, final long hi, final int least, final int most) {
        for (int leg = most; leg >= least; leg--) {
            hashes[count++] = Mixing.mix(LegIds.legLo(hi, lo, leg), LegIds.legHi(hi, lo, leg));
        }
    }
}
