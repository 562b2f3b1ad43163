package io.suanpan.engine.ids;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Ids of the records of one order. Its <em>key</em> is the id of its first attempt. Without a scope, the attempts have the ids that
 * {@code pay} derives from the number. With one, the lines are {@code order}, the attempt, the number and the scope, and the UUID has
 * version 5. All other ids follow from these as {@link LegIds} do.
 *
 * <p>One thread; allocates nothing after construction. Calculates each hash once.
 */
public final class OrderIds {
    private static final long VERSION_8_TO_5 = 0x8000L ^ 0x5000L;
    private static final int ATTEMPTS = OrderFrames.MOST_ATTEMPTS + 2;

    /** Series of ids, one for each attempt. Only numbers without a scope have others than the first. */
    public enum Form {
        ORDER(Operation.PAY), TRANSFER(Operation.TRANSFER), HOLD(Operation.HOLD), CAPTURE(Operation.CAPTURE), REVERSE(Operation.REVERSE),
        /** Follows from the number of the refund, not of the order. */
        REFUND(Operation.REFUND);

        private final int operation;

        Form(final Operation operation) {
            this.operation = operation.number();
        }
    }

    private final ReferenceHasher ofOrder = new ReferenceHasher();
    private final ReferenceHasher ofRefund = new ReferenceHasher();
    /** For each form, one bit for each attempt whose id is in the arrays. */
    private final long[] calculated = new long[Form.values().length];
    private final long[] los = new long[calculated.length * ATTEMPTS];
    private final long[] his = new long[los.length];

    private boolean isScoped;
    private boolean hasRefund;
    /** Key of an order whose number is not known; 0 = it is known. */
    private long keyLo;
    private long keyHi;

    /**
     * Turns to the order that an extension names. The batch need not be checked yet.
     *
     * @param command index of its command
     * @param number  index of the order's number, or of a reference
     */
    public OrderIds of(final FrameWindow frames, final int command, final int number) {
        final UnsafeBuffer buffer = frames.buffer();
        final int operation = CommandFrame.operation(buffer, frames.offset(command));
        Arrays.fill(calculated, 0);
        keyLo = 0;
        keyHi = 0;
        ofOrder.text(buffer, frames.offset(number) + ReferenceFrames.TEXT);
        isScoped = hasScope(buffer, frames.offset(command));
        hasRefund = !isScoped && operation == Operation.REFUND_ORDER.number() && number + 1 < frames.count();
        if (isScoped) {
            ofOrder.scope(buffer, frames.offset(command) + OrderFrames.SCOPE);
        } else if (hasRefund) {
            ofRefund.text(buffer, frames.offset(number + 1) + ReferenceFrames.TEXT);
        }
        return this;
    }

    /** Turns to an order without its number. The first attempt that was made counts as attempt 1, and there are no other forms. */
    public void ofKey(final long lo, final long hi, final long madeLo, final long madeHi) {
        keyLo = lo;
        keyHi = hi;
        isScoped = true;
        hasRefund = false;
        know(Form.ORDER, madeLo, madeHi);
    }

    public boolean hasNumber() {
        return (keyLo | keyHi) == 0;
    }

    /** Returns true if the command at an offset is a call on an order with a scope. */
    public static boolean hasScope(final UnsafeBuffer buffer, final int command) {
        return Operations.isOnOrder(CommandFrame.operation(buffer, command)) && buffer.getByte(command + OrderFrames.SCOPE) != 0;
    }

    /** Takes the id of a first attempt from another calculator that has hashed the same number. */
    public void know(final Form form, final long lo, final long hi) {
        los[form.ordinal() * ATTEMPTS + 1] = lo;
        his[form.ordinal() * ATTEMPTS + 1] = hi;
        calculated[form.ordinal()] |= 1L << 1;
    }

    public boolean isScoped() {
        return isScoped;
    }

    /** Returns true if the call is a refund whose number {@code refund} may have used. */
    public boolean hasRefund() {
        return hasRefund;
    }

    /** Low half of the id of an attempt, from 1 to one more than an order can have. */
    public long lo(final Form form, final int attempt) {
        return los[place(form, attempt)];
    }

    /** Its high half. */
    public long hi(final Form form, final int attempt) {
        return his[place(form, attempt)];
    }

    /** Low half of the id of a note of the order, from 1. */
    public long noteLo(final int note) {
        return hasNumber() ? LegIds.legLo(hi(Form.ORDER, 1), lo(Form.ORDER, 1), -note) : LegIds.legLo(keyHi, keyLo, -note);
    }

    /** Its high half. */
    public long noteHi(final int note) {
        return hasNumber() ? LegIds.legHi(hi(Form.ORDER, 1), lo(Form.ORDER, 1), -note) : LegIds.legHi(keyHi, keyLo, -note);
    }

    /** Low half of the id of the note that leads from the first posting of a capture to its order. */
    public static long keyNoteLo(final long captureHi, final long captureLo) {
        return LegIds.legLo(captureHi, captureLo, -1);
    }

    /** Its high half. */
    public static long keyNoteHi(final long captureHi, final long captureLo) {
        return LegIds.legHi(captureHi, captureLo, -1);
    }

    /** Low half of the id of the first posting of a step, from the id of its note. */
    public static long postingLo(final long noteHi, final long noteLo) {
        return LegIds.legLo(noteHi, noteLo, 0);
    }

    /** Its high half. */
    public static long postingHi(final long noteHi, final long noteLo) {
        return LegIds.legHi(noteHi, noteLo, 0);
    }

    /**
     * Low half of the id of a refund of an order without a scope. It follows from the two ids that {@code refund} has for the same job,
     * so that command finds it.
     */
    public static long refundLo(final long originalHi, final long originalLo, final long idLo) {
        return postingLo(originalHi, originalLo ^ idLo);
    }

    /** Its high half. */
    public static long refundHi(final long originalHi, final long originalLo, final long idLo) {
        return postingHi(originalHi, originalLo ^ idLo);
    }

    private int place(final Form form, final int attempt) {
        final int place = form.ordinal() * ATTEMPTS + attempt;
        if ((calculated[form.ordinal()] & 1L << attempt) == 0) {
            final ReferenceHasher hasher = form == Form.REFUND ? ofRefund : ofOrder;
            hasher.calculate(isScoped ? ReferenceHasher.SCOPED : form.operation, attempt);
            los[place] = hasher.lo;
            his[place] = isScoped ? hasher.hi ^ VERSION_8_TO_5 : hasher.hi;
            calculated[form.ordinal()] |= 1L << attempt;
        }
        return place;
    }
}
