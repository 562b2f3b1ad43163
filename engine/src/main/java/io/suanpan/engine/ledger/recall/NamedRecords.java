package io.suanpan.engine.ledger.recall;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ids.AttemptIds;
import io.suanpan.engine.ids.ChannelIds;
import io.suanpan.engine.ids.OrderIds;
import io.suanpan.engine.ledger.books.BookSizes;
import io.suanpan.engine.ledger.books.OrderMarks;
import io.suanpan.engine.ledger.books.OrderNotes;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Lists the ids whose records the ledger reads for a batch. The ledger's guard and all readers of the history use this one list, so
 * nothing is read that was not recalled. One thread; allocates nothing after construction.
 *
 * <p>The ids of the legs that a command makes are not among them. An order is paid once because its first leg is.
 */
public final class NamedRecords {
    private static final int REFERENCE = Operation.REFERENCE.number();
    private static final int HOLD = Operation.HOLD.number();
    private static final int LOOKUP = Operation.LOOKUP_TRANSFER.number();

    /** Receiver of ids. */
    @FunctionalInterface
    public interface Visitor {
        /** Takes an id. Returns the {@link RecordRows#lead} of its record, or {@link RecordRows#UNKNOWN}. */
        int visit(long idLo, long idHi);
    }

    /** Floors of the frames. They are 0 unless a reader of the history has taken them. */
    private final NumberFloors floors;
    private final AttemptIds attempts = new AttemptIds();
    private final OrderIds orderIds = new OrderIds();
    private final ChannelIds channelIds = new ChannelIds();
    private final OrderWalk walk = new OrderWalk(orderIds, this::visitWalked, this::visitedWord);

    private Visitor visitor;
    private IntToLongFunction visited;
    private boolean heedsOrders;
    private boolean failsCancellations;
    private boolean hasFeesByPayee;
    private boolean undoesCaptures;
    private boolean hasWall;
    private boolean isKeyNote;
    private boolean hasOlderRecords;
    private boolean hasOrders;
    private int legs;
    private long floor;

    /** Creates a list whose visitors ask for no {@link #floor}. */
    public NamedRecords() {
        this(new NumberFloors(0));
    }

    /** Creates a list for frames with floors. */
    public NamedRecords(final NumberFloors floors) {
        this.floors = floors;
    }

    /** Ids at which the searches of some frames begin. The argument visits those frames. Allocates. */
    public List<RecordHistory.Wanted> firstIds(final RulesVersion rules, final Consumer<NamedRecords> frames) {
        final NamedRecords other = new NamedRecords(floors);
        final List<RecordHistory.Wanted> ids = new ArrayList<>();
        other.begin(rules, hasOlderRecords, (idLo, idHi) -> {
            ids.add(new RecordHistory.Wanted(idLo, idHi, other.floor));
            return RecordRows.UNKNOWN;
        }, _ -> 0);
        frames.accept(other);
        return ids;
    }

    /**
     * Begins a batch.
     *
     * @param lastRecord reads a word of the record that the visitor has found last
     */
    public void begin(final RulesVersion rules, final boolean withOlderRecords, final Visitor target, final IntToLongFunction lastRecord) {
        visited = lastRecord;
        heedsOrders = rules.has(RuleChange.NUMBERS_ARE_ORDERS);
        failsCancellations = rules.has(RuleChange.ALL_FACTS);
        hasFeesByPayee = rules.has(RuleChange.PAYEES_PAY_OWN_FEES);
        hasWall = rules.has(RuleChange.ORDERS_STAND_APART);
        undoesCaptures = rules.has(RuleChange.CAPTURE_CAN_BE_UNDONE);
        walk.compareWholeNumbers(rules.has(RuleChange.REFUND_RECALLED_BY_WHOLE_NUMBER));
        hasOlderRecords = withOlderRecords;
        visitor = target;
        hasOrders = rules.has(RuleChange.LEGS_AND_FEES);
        isKeyNote = false;
        legs = 0;
    }

    /** Lists the ids for one frame of the batch. */
    public void visit(final FrameWindow commands, final int index) {
        final UnsafeBuffer buffer = commands.buffer();
        final int offset = commands.offset(index);
        final int operation = CommandFrame.operation(buffer, offset);
        if (Operation.namesRecord(operation)) {
            visit(CommandFrame.idLo(buffer, offset), CommandFrame.idHi(buffer, offset), floors.of(index),
                operation == LOOKUP ? RecordRows.CHAINED : RecordRows.MADE);
            final long lo = CommandFrame.referenceLo(buffer, offset);
            final long hi = CommandFrame.referenceHi(buffer, offset);
            final boolean namesLegs = CommandFrame.namesLegs(buffer, offset);
            if (namesLegs && undoesCaptures && Operations.isOnOriginal(operation) && LegIds.mayBeLaterLeg(hi, hi)) {
                visitOriginal(lo, hi);
            } else {
                visit(lo, hi, 0, namesLegs ? RecordRows.CHAINED : Integer.MAX_VALUE);
            }
        } else if (operation == REFERENCE && hasOrders) {
            visitAttempts(commands, index);
        }
    }

    /** As {@link #visit(FrameWindow, int)}, with the ids that were prepared for the frame at a place, if it has some. */
    public void visit(final FrameWindow commands, final int index, final FrameIds frameIds, final int place) {
        if (!frameIds.hasKey(place) || (hasWall && isOfHold(commands, index))) {
            visit(commands, index);
        } else if (hasOrders && Extension.ORDER_NUMBER.isAt(commands.buffer(), commands.offset(index))) {
            final int call = index - ReferenceFrames.distance(commands.buffer(), commands.offset(index));
            frameIds.giveTo(place, orderIds.of(commands, call, index));
            visitCall(commands, commands.offset(call), index);
        } else if (Extension.CHANNEL_NUMBER.isAt(commands.buffer(), commands.offset(index))) {
            visitChannelNumber(frameIds.giveTo(place, channelIds));
        } else if (hasOrders) {
            visitOne(frameIds.lo(place, AttemptIds.OTHER_FORM), frameIds.hi(place, AttemptIds.OTHER_FORM), floors.of(index));
            visitOne(frameIds.lo(place, AttemptIds.NEXT), frameIds.hi(place, AttemptIds.NEXT), floors.of(index));
            if (heedsOrders
                && visitOne(frameIds.lo(place, FrameIds.HOLD), frameIds.hi(place, FrameIds.HOLD), floors.of(index)) != RecordRows.UNKNOWN) {
                visitOrder(commands, index - ReferenceFrames.distance(commands.buffer(), commands.offset(index)), index);
            }
        }
    }

    /** {@linkplain RecordHistory#floor Floor} of the id that is visited. A visitor that asks must also call {@link #onOld}. */
    public long floor() {
        return floor;
    }

    /** Returns true if the visited id can lead to older records. So a reader of the history must find it however young it is. */
    public boolean leadsBack() {
        return isKeyNote;
    }

    /** See {@link OrderWalk#onOld}. */
    public void onOld() {
        walk.onOld();
    }

    /** Whether the batch names too many legs and earlier attempts, so that some were left out. */
    public boolean areLegsMissing() {
        return legs > BookSizes.MOST_LEGS;
    }

    /** Lists an original with its legs, and the order of a capture that shares its fees. One that is not found can be such a capture. */
    private void visitOriginal(final long lo, final long hi) {
        final int lead = visitOne(lo, hi, 0);
        final boolean isCapture = lead != RecordRows.UNKNOWN && OrderMarks.mayBeOfCapture(visitedWord(RecordTable.KIND));
        final boolean sharesFees = isCapture && (visitedWord(RecordTable.KIND) & RecordTable.ORDER_FEES_BIT) != 0;
        final long holdLo = sharesFees ? visitedWord(RecordTable.REFERENCE_LO) : 0;
        final long holdHi = sharesFees ? visitedWord(RecordTable.REFERENCE_HI) : 0;
        visitLegs(lo, hi, lead, RecordRows.CHAINED);
        if ((isCapture || lead == RecordRows.UNKNOWN) && visitKeyNote(lo, hi)) {
            visitByKey(visitedWord(OrderNotes.KEY_LO), visitedWord(OrderNotes.KEY_HI), visitedWord(OrderNotes.MADE_LO),
                visitedWord(OrderNotes.MADE_HI));
        } else if ((holdLo | holdHi) != 0) {
            visitByKey(holdLo, holdHi, holdLo, holdHi);
        }
    }

    private boolean visitKeyNote(final long captureLo, final long captureHi) {
        isKeyNote = true;
        final int lead = visitOne(OrderIds.keyNoteLo(captureHi, captureLo), OrderIds.keyNoteHi(captureHi, captureLo), 0);
        isKeyNote = false;
        return lead != RecordRows.UNKNOWN && OrderNotes.isKey(visitedWord(RecordTable.KIND), visitedWord(RecordTable.TERMS));
    }

    private void visitByKey(final long keyLo, final long keyHi, final long madeLo, final long madeHi) {
        orderIds.ofKey(keyLo, keyHi, madeLo, madeHi);
        walk.begin(0, 0);
        walk.onOld();
        walk.wantRefundsWithoutFees();
        walk.all(false);
    }

    private void visitAttempts(final FrameWindow commands, final int index) {
        final UnsafeBuffer buffer = commands.buffer();
        final int offset = commands.offset(index);
        final Extension type = Extension.of(buffer, offset);
        final int command = index - ReferenceFrames.distance(buffer, offset);
        if (type == Extension.PREVIOUS_ID) {
            visit(CommandFrame.idLo(buffer, offset), CommandFrame.idHi(buffer, offset), 0, Integer.MAX_VALUE);
        } else if (type == Extension.ORDER_NUMBER && command >= 0) {
            orderIds.of(commands, command, index);
            visitCall(commands, commands.offset(command), index);
        } else if (type == Extension.CHANNEL_NUMBER && command >= 0) {
            visitChannelNumber(channelIds.of(commands, index));
        } else if (type == Extension.REFERENCE && command >= 0) { // the batch may not be checked yet
            if (heedsOrders) {
                visitOrder(commands, command, index);
            }
            attempts.guess(buffer, commands.offset(command), offset);
            for (int which = 0; which < AttemptIds.COUNT; which++) {
                visit(attempts.lo(which), attempts.hi(which), floors.of(index), Integer.MAX_VALUE);
            }
            for (int i = 0; i < attempts.earlierIds() && ++legs <= BookSizes.MOST_LEGS; i++) {
                attempts.earlier(i);
                visit(attempts.lo(AttemptIds.EARLIER), attempts.hi(AttemptIds.EARLIER), floors.of(index), Integer.MAX_VALUE);
            }
        }
    }

    private void visitChannelNumber(final ChannelIds ids) {
        int lead = RecordRows.MADE;
        for (int note = 0; lead == RecordRows.MADE && note < ChannelIds.MOST_NOTES; note++) {
            lead = visitCounted(ids.lo(note), ids.hi(), 0);
        }
        if (lead != RecordRows.UNKNOWN) {
            visitCounted(ids.lo(ChannelIds.STEP_NOTE), ids.hi(), 0);
        }
    }

    /** Lists the order, and the call's own attempt. That can have been reversed long before the decline that leads to it. */
    private void visitCall(final FrameWindow commands, final int call, final int number) {
        final UnsafeBuffer buffer = commands.buffer();
        walk.begin(floors.of(number), floors.of(number + 1));
        if (hasFeesByPayee) {
            walk.wantRefundsWithoutFees();
        }
        final boolean isFailure = CommandFrame.operation(buffer, call) == Operation.FAIL_REFUND.number();
        final boolean isNotice = CommandFrame.operation(buffer, call) == Operation.REFUND_ORDER.number()
            && (CommandFrame.flags(buffer, call) & OrderFrames.INCLUDES_FEES) != 0;
        if (CommandFrame.operation(buffer, call) == Operation.FAIL_CANCELLATION.number()) {
            walk.withRefund(hasOlderRecords, buffer, commands.offset(number), true);
        } else if ((isFailure || isNotice) && number + 1 < commands.count()) {
            walk.withRefund(hasOlderRecords, buffer, commands.offset(number + 1),
                isFailure && failsCancellations && haveSameText(buffer, commands.offset(number), commands.offset(number + 1)));
        } else {
            walk.all(hasOlderRecords);
        }
        final int attempt = OrderFrames.attempt(buffer, call);
        if (attempt > 1 && attempt <= OrderFrames.MOST_ATTEMPTS && CommandFrame.operation(buffer, call) == Operation.PAY_ORDER.number()) {
            visitCounted(orderIds.lo(OrderIds.Form.ORDER, attempt), orderIds.hi(OrderIds.Form.ORDER, attempt), floors.of(number));
            visitCounted(orderIds.lo(OrderIds.Form.TRANSFER, attempt), orderIds.hi(OrderIds.Form.TRANSFER, attempt), floors.of(number));
        }
    }

    private static boolean haveSameText(final UnsafeBuffer buffer, final int one, final int other) {
        for (int at = ReferenceFrames.TEXT; at < ReferenceFrames.TEXT + ReferenceFrames.MAX_BYTES; at++) {
            if (buffer.getByte(one + at) != buffer.getByte(other + at)) {
                return false;
            }
        }
        return true;
    }

    /** Returns true if a frame can lead to the records of an order. Its batch need not be checked yet. */
    public static boolean mayNameOrder(final UnsafeBuffer buffer, final int offset) {
        final int command = offset - ReferenceFrames.distance(buffer, offset) * CommandFrame.BYTES;
        return Extension.ORDER_NUMBER.isAt(buffer, offset) || Extension.CHANNEL_NUMBER.isAt(buffer, offset)
            || (Extension.REFERENCE.isAt(buffer, offset) && command >= 0 && NumberUse.of(buffer, command) != NumberUse.NONE);
    }

    /** Returns true if a number with prepared ids is that of a {@code hold}. They lack the first attempt of its order. */
    static boolean isOfHold(final FrameWindow commands, final int number) {
        final int command = number - ReferenceFrames.distance(commands.buffer(), commands.offset(number));
        return CommandFrame.operation(commands.buffer(), commands.offset(command)) == HOLD;
    }

    /** Lists what a command with a reference reads of the order with that number. */
    private void visitOrder(final FrameWindow commands, final int command, final int reference) {
        final UnsafeBuffer buffer = commands.buffer();
        final int offset = commands.offset(command);
        final NumberUse use = NumberUse.of(buffer, offset);
        if (use == NumberUse.REFUND) {
            visitOne(NumberUse.refundLo(buffer, offset), NumberUse.refundHi(buffer, offset), 0);
        } else if (use != NumberUse.NONE) {
            orderIds.of(commands, command, reference);
            walk.begin(floors.of(reference), 0);
            if (use == NumberUse.PAYMENT && areLegsMissing()) { // the rules refuse the payment only if there is a hold
                visitOne(orderIds.lo(OrderIds.Form.HOLD, 1), orderIds.hi(OrderIds.Form.HOLD, 1), floors.of(reference));
            }
            use.walk(walk, hasOlderRecords);
            if (use == NumberUse.CAPTURE) {
                NumberUse.PAYMENT.walk(walk, hasOlderRecords);
            } else if (hasWall && CommandFrame.operation(buffer, offset) == HOLD) {
                NumberUse.CAPTURE.walk(walk, hasOlderRecords);
            }
        }
    }

    private long visitedWord(final int word) {
        return visited.applyAsLong(word);
    }

    private int visitWalked(final long idLo, final long idHi) {
        return visitCounted(idLo, idHi, walk.floor());
    }

    /** Only records that exist count as legs, so new orders cost none. */
    private int visitCounted(final long idLo, final long idHi, final long itsFloor) {
        final int lead = areLegsMissing() ? RecordRows.UNKNOWN : visitOne(idLo, idHi, itsFloor);
        legs += lead == RecordRows.UNKNOWN ? 0 : 1;
        return lead;
    }

    /** Lists an id, and its further legs if its link is at least a given one. */
    private void visit(final long idLo, final long idHi, final long itsFloor, final int leastLink) {
        visitLegs(idLo, idHi, (idLo | idHi) == 0 ? RecordRows.UNKNOWN : visitOne(idLo, idHi, itsFloor), leastLink);
    }

    private void visitLegs(final long idLo, final long idHi, final int lead, final int leastLink) {
        final int declined = RecordRows.DECLINED - lead;
        if (heedsOrders && declined > 1) {
            visitOne(LegIds.legLo(idHi, idLo, declined), LegIds.legHi(idHi, idLo, declined), 0);
        }
        boolean goesOn = lead >= leastLink && hasOrders;
        for (int leg = 2; goesOn && leg <= Payment.MAX_LEGS && ++legs <= BookSizes.MOST_LEGS; leg++) {
            goesOn = visitOne(LegIds.legLo(idHi, idLo, leg), LegIds.legHi(idHi, idLo, leg), 0) > RecordRows.LAST;
        }
    }

    private int visitOne(final long idLo, final long idHi, final long itsFloor) {
        floor = itsFloor;
        return visitor.visit(idLo, idHi);
    }
}
