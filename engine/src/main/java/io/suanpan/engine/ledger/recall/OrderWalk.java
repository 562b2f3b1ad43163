package io.suanpan.engine.ledger.recall;

import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.ids.OrderIds;
import io.suanpan.engine.ledger.books.OrderNotes;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.wire.FrameMemory;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import java.util.function.IntToLongFunction;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Lists the ids of all records of one order. Both the readers of the history and the rules walk with it, so nothing is read that was
 * not recalled. Each record leads only to younger ones: where the history has none, the rest is in memory.
 *
 * <p>One thread; allocates nothing.
 */
public final class OrderWalk {
    /** Most refunds without fees whose postings are listed although their notes do not lead to them. One batch must recall them all. */
    public static final int MOST_FOLLOWED_REFUNDS = 16;

    private final OrderIds ids;
    private final NamedRecords.Visitor visitor;

    private OrderIds.Form form;
    private int attempt;
    private int leg;
    private long floorOfOrder;
    private long floorOfRefund;
    private long floorOfNotes;
    /** Reads the record that was visited last. */
    private final IntToLongFunction visited;
    /** Frames with the number of the refund whose postings are wanted, and its offset; null = none are. */
    private UnsafeBuffer refund;
    private int refundAt;
    /** Whether the postings of cancellations are wanted too. */
    private boolean wantsCancellations;
    /** Number of further refunds without fees whose postings are wanted. */
    private int refundsToFollow;
    /** First posting of the refund whose number is being compared; 0 = there is none. */
    private long refundLo;
    private long refundHi;
    /** Words of that number so far. */
    private int equalWords;
    private boolean comparesWholeNumbers;

    public OrderWalk(final OrderIds ids, final NamedRecords.Visitor visitor, final IntToLongFunction visited) {
        this.visited = visited;
        this.ids = ids;
        this.visitor = visitor;
    }

    /** Returns true if a note with a code and flags is that of a refund without fees. */
    public static boolean isRefundToFollow(final int code, final int flags) {
        return code == OrderEvent.Kind.REFUND.number() && (flags & OrderFrames.KEEP_FEES) != 0;
    }

    /** Turns to another order, whose number and whose refund's number have these {@linkplain RecordHistory#floor floors}. */
    public void begin(final long ofOrder, final long ofRefund) {
        floorOfOrder = ofOrder;
        floorOfRefund = ofRefund;
        floorOfNotes = Long.MAX_VALUE;
        refundsToFollow = 0;
    }

    /** Sets whether more than the first note of a refund's number must be equal. */
    void compareWholeNumbers(final boolean value) {
        comparesWholeNumbers = value;
    }

    /** Adds the postings of the order's first refunds without fees. They tell what each payee has refunded with its fees. */
    void wantRefundsWithoutFees() {
        refundsToFollow = MOST_FOLLOWED_REFUNDS;
    }

    /** Notes that the visitor has found a record that is not {@linkplain Recalls#isYoung young}. So notes can be in the history. */
    public void onOld() {
        floorOfNotes = 0;
    }

    /** Floor of the id that is visited. */
    public long floor() {
        if (form == null || leg != 1) {
            return leg == 0 ? floorOfNotes : 0;
        }
        return form == OrderIds.Form.REFUND ? floorOfRefund : floorOfOrder;
    }

    /**
     * Lists the attempts, and then the notes.
     *
     * @param hasGaps whether a declined attempt may have no record of its id, and each form may have been paid
     */
    public void all(final boolean hasGaps) {
        final boolean isKnown = payments(hasGaps);
        holds();
        if (isKnown) {
            notes();
        }
        if (ids.hasRefund()) {
            series(OrderIds.Form.REFUND);
        }
    }

    /** As {@link #all}, with the postings of the refunds whose number is in the frame at an offset. Few notes lead to them. */
    void withRefund(final boolean hasGaps, final UnsafeBuffer buffer, final int frame, final boolean withCancellations) {
        wantsCancellations = withCancellations;
        refund = buffer;
        refundAt = frame;
        endRefund(false);
        all(hasGaps);
        refund = null;
    }

    /** Lists the attempts to pay, and the notes. Only these lead to the captures of an authorized order. */
    public void withoutHolds() {
        if (payments(false)) {
            notes();
        }
    }

    /** Lists the attempts to pay. Returns true if one may be known. */
    private boolean payments(final boolean hasGaps) {
        final int least = hasGaps && !ids.isScoped() ? ReferenceIds.FOUND_ATTEMPTS : 1;
        boolean isKnown = false;
        boolean follows = true;
        for (attempt = 1; attempt <= least || (follows && attempt <= OrderFrames.MOST_ATTEMPTS); attempt++) {
            final int order = visit(OrderIds.Form.ORDER);
            final int transfer = follows && !ids.isScoped() ? visit(OrderIds.Form.TRANSFER) : RecordRows.UNKNOWN;
            isKnown |= order != RecordRows.UNKNOWN || transfer != RecordRows.UNKNOWN;
            follows = Math.min(order, transfer) <= RecordRows.DECLINED && ids.hasNumber();
        }
        return isKnown;
    }

    /** Lists what {@code hold} and {@code capture} have made with the number. */
    public void holds() {
        if (!ids.isScoped() && series(OrderIds.Form.HOLD)) {
            series(OrderIds.Form.CAPTURE);
        }
    }

    /** Form of the id that is visited; null = it is a note, or a posting of the last note. */
    public OrderIds.Form form() {
        return form;
    }

    /** Attempt of the id that is visited. */
    public int attempt() {
        return attempt;
    }

    /** Leg of the id that is visited, from 1; 0 = it is a note. */
    public int leg() {
        return leg;
    }

    private void notes() {
        form = null;
        int lead = RecordRows.LAST;
        for (int note = 1; lead != RecordRows.UNKNOWN; note++) {
            leg = 0;
            final long lo = ids.noteLo(note);
            final long hi = ids.noteHi(note);
            lead = visitor.visit(lo, hi);
            if (lead == RecordRows.LAST && refundsToFollow > 0 && isOfRefundToFollow()) {
                refundsToFollow--;
                lead = RecordRows.MADE;
            }
            final boolean isRefund = lead == RecordRows.MADE // the id of its first posting can follow from its number
                && OrderNotes.code(visited.applyAsLong(RecordTable.TERMS)) == OrderEvent.Kind.REFUND.number();
            final long firstLo = isRefund ? visited.applyAsLong(OrderNotes.FIRST_LO) : OrderIds.postingLo(hi, lo);
            final long firstHi = isRefund ? visited.applyAsLong(OrderNotes.FIRST_HI) : OrderIds.postingHi(hi, lo);
            if (refund != null && lead != RecordRows.UNKNOWN) {
                followRefund();
            } else if (refund != null) {
                endRefund(equalWords > 0); // the rest of its number can be in memory
            }
            if (lead == RecordRows.MADE) {
                withLegs(firstLo, firstHi);
            }
        }
    }

    private boolean isOfRefundToFollow() {
        final long terms = visited.applyAsLong(RecordTable.TERMS);
        return isRefundToFollow(OrderNotes.code(terms), OrderNotes.flags(terms))
            && (visited.applyAsLong(OrderNotes.FIRST_LO) | visited.applyAsLong(OrderNotes.FIRST_HI)) != 0;
    }

    /** The notes behind that of a refund have its number. Its postings are listed when the last of them has been compared. */
    private void followRefund() {
        final int kind = OrderNotes.code(visited.applyAsLong(RecordTable.TERMS));
        final long firstLo = visited.applyAsLong(OrderNotes.FIRST_LO);
        final long firstHi = visited.applyAsLong(OrderNotes.FIRST_HI);
        if (kind == OrderNotes.TEXT) {
            final boolean isEqual = (refundLo | refundHi) != 0 && continuesNumber();
            if (!isEqual || !comparesWholeNumbers) {
                endRefund(isEqual);
            }
            return;
        }
        endRefund(equalWords > 0 && wantedWord(equalWords) == 0);
        if (kind == OrderEvent.Kind.REFUND.number()) {
            refundLo = firstLo;
            refundHi = firstHi;
        } else if (wantsCancellations && kind == OrderEvent.Kind.CANCELLATION.number()) {
            followCancellation(firstLo, firstHi);
        }
    }

    private boolean continuesNumber() {
        boolean isEqual = true;
        for (int word = 0; word < OrderNotes.TEXT_WORDS; word++) {
            isEqual &= visited.applyAsLong(OrderNotes.TEXT_AT + word) == wantedWord(equalWords++);
        }
        return isEqual;
    }

    private long wantedWord(final int word) {
        final int bytes = Math.min(Long.BYTES, ReferenceFrames.MAX_BYTES - word * Long.BYTES);
        return bytes <= 0 ? 0
            : FrameMemory.getLong(refund, refundAt, ReferenceFrames.TEXT + word * Long.BYTES) & -1L >>> (Long.SIZE - Byte.SIZE * bytes);
    }

    private void endRefund(final boolean isWanted) {
        if (isWanted) {
            withLegs(refundLo, refundHi);
        }
        refundLo = 0;
        refundHi = 0;
        equalWords = 0;
    }

    private void followCancellation(final long lo, final long hi) {
        if ((lo | hi) != 0) {
            withLegs(lo, hi);
        }
    }

    /** Returns true if the attempt after the declines is known. */
    private boolean series(final OrderIds.Form of) {
        int lead = RecordRows.DECLINED;
        for (attempt = 1; lead <= RecordRows.DECLINED && attempt <= OrderFrames.MOST_ATTEMPTS; attempt++) {
            lead = visit(of);
        }
        return lead > RecordRows.UNKNOWN;
    }

    private int visit(final OrderIds.Form of) {
        form = of;
        return withLegs(ids.lo(of, attempt), ids.hi(of, attempt));
    }

    private int withLegs(final long lo, final long hi) {
        leg = 1;
        final int first = visitor.visit(lo, hi);
        if (RecordRows.DECLINED - first > 1) {
            leg = RecordRows.DECLINED - first;
            visitor.visit(LegIds.legLo(hi, lo, leg), LegIds.legHi(hi, lo, leg));
        }
        int lead = first;
        while (lead > RecordRows.LAST && leg < Payment.MAX_LEGS) {
            leg++;
            lead = visitor.visit(LegIds.legLo(hi, lo, leg), LegIds.legHi(hi, lo, leg));
        }
        return first;
    }
}
