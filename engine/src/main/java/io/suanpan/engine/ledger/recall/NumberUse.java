package io.suanpan.engine.ledger.recall;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.ids.OrderIds;
import org.agrona.concurrent.UnsafeBuffer;

/** Way in which a command with an id and a reference depends on the order that has the reference as its number. */
public enum NumberUse {
    /** It does not. */
    NONE,
    /** A payment must not follow a captured hold. */
    PAYMENT,
    /** The capture of a hold must not follow a payment. With the id of a payment, it is checked as one. */
    CAPTURE,
    /** A refund must not repeat one of the order. */
    REFUND,
    /** A reversal cancels the order. */
    REVERSAL;

    /** Use of a command that has a reference. It need not be checked yet. */
    public static NumberUse of(final UnsafeBuffer buffer, final int offset) {
        final int operation = CommandFrame.operation(buffer, offset);
        final boolean isDerived = ReferenceIds.mayBeDerived(CommandFrame.idHi(buffer, offset), CommandFrame.idLo(buffer, offset));
        final boolean namesDerived = ReferenceIds.mayBeDerived(CommandFrame.referenceHi(buffer, offset),
            CommandFrame.referenceLo(buffer, offset));
        if (operation == Operation.REVERSE.number()) {
            return isDerived || namesDerived ? REVERSAL : NONE;
        }
        if (operation == Operation.CAPTURE.number()) {
            return isDerived || namesDerived ? CAPTURE : NONE;
        }
        return !isDerived ? NONE : Operations.isPayment(operation) ? PAYMENT : operation == Operation.REFUND.number() ? REFUND : NONE;
    }

    /** Low half of the id that a {@code refund} would have as a refund of its order. */
    public static long refundLo(final UnsafeBuffer buffer, final int offset) {
        return OrderIds.refundLo(CommandFrame.referenceHi(buffer, offset), CommandFrame.referenceLo(buffer, offset),
            CommandFrame.idLo(buffer, offset));
    }

    /** Its high half. */
    public static long refundHi(final UnsafeBuffer buffer, final int offset) {
        return OrderIds.refundHi(CommandFrame.referenceHi(buffer, offset), CommandFrame.referenceLo(buffer, offset),
            CommandFrame.idLo(buffer, offset));
    }

    /** Lists the records of the order that a payment, a capture or a reversal reads. */
    public void walk(final OrderWalk walk, final boolean hasOlderRecords) {
        switch (this) {
            case PAYMENT -> walk.holds();
            case CAPTURE -> walk.withoutHolds();
            default -> walk.all(hasOlderRecords);
        }
    }
}
