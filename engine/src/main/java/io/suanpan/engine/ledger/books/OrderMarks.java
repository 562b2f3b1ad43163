package io.suanpan.engine.ledger.books;

import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.wire.OrderFrames;

/**
 * Marks by which a posting or a declined attempt leads to its order. Each has its <em>step</em>: the number of its
 * {@link OrderEvent.Kind}. Those of {@code pay_order} have the scope too, in words that they do not need; later postings refer to them.
 */
public final class OrderMarks {
    public static final int SCOPE_WORDS = OrderFrames.SCOPE_BYTES / Long.BYTES;
    private static final int STEP_SHIFT = 57;
    private static final int DISPUTE = OrderEvent.Kind.DISPUTE.number();
    private static final int CAPTURE = OrderEvent.Kind.CAPTURE.number();

    private OrderMarks() {}

    /** Bits of a step in the word {@link RecordTable#KIND}. */
    public static long step(final OrderEvent.Kind step) {
        return (long) step.number() << STEP_SHIFT;
    }

    /** Marks a record whose other words are written. */
    public static void put(final RecordTable records, final int at, final OrderEvent.Kind step, final long[] scope) {
        records.words[at + RecordTable.KIND] |= step(step);
        for (int word = 0; word < SCOPE_WORDS && OrderFrames.hasScope(step.number()); word++) {
            records.words[place(records, at, word)] = scope[word];
        }
    }

    /** Step of a record; 0 = no call on an order has made it. */
    public static int step(final RecordTable records, final int at) {
        return records.overcaptureBps(at) != 0 ? 0 : (int) (records.words[at + RecordTable.KIND] >>> STEP_SHIFT);
    }

    /** Place from 1 of the payee that a posting or a hold belongs to, in an order whose payees have their own rules; otherwise 0. */
    public static int payee(final RecordTable records, final int at) {
        return step(records, at) == 0 ? 0 : records.userData32(at);
    }

    /** Returns false if the word {@link RecordTable#KIND} is of no posting of a dispute. The over-capture of a hold has the same bits. */
    public static boolean mayBeOfDispute(final long kind) {
        return kind >>> STEP_SHIFT == DISPUTE;
    }

    /** The same for a capture. */
    public static boolean mayBeOfCapture(final long kind) {
        return kind >>> STEP_SHIFT == CAPTURE;
    }

    /** Returns true if a record has a scope, which can be empty, and so has no user data and refers to no other. */
    public static boolean hasScope(final RecordTable records, final int at) {
        return OrderFrames.hasScope(step(records, at));
    }

    /** Little-endian word of that scope. */
    public static long scope(final RecordTable records, final int at, final int word) {
        return records.words[place(records, at, word)];
    }

    private static int place(final RecordTable records, final int at, final int word) {
        return at + (word == 0 && records.isDeclined(at) ? RecordTable.USER_DATA_32_TIMEOUT : RecordTable.REFERENCE_HI + word);
    }
}
