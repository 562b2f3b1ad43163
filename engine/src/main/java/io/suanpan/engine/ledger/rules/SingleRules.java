package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.ResultCode;
import org.agrona.concurrent.UnsafeBuffer;

/** Finds the rules for a transfer-like command that has one leg, or for one leg of a command. */
public final class SingleRules {
    private static final int REFUND = Operation.REFUND.number();

    private final TransferRules transferRules;
    private final ConfirmationRules confirmationRules;
    private final HoldRules holdRules;
    private final RefundRules refundRules;
    private final ReverseRules reverseRules;

    public SingleRules(
        final TransferRules transferRules,
        final ConfirmationRules confirmationRules,
        final HoldRules holdRules,
        final RefundRules refundRules,
        final ReverseRules reverseRules) {
        this.transferRules = transferRules;
        this.confirmationRules = confirmationRules;
        this.holdRules = holdRules;
        this.refundRules = refundRules;
        this.reverseRules = reverseRules;
    }

    /** Checks a command with a new id, and applies it if all checks pass. */
    public ResultCode apply(final UnsafeBuffer buffer, final int offset, final int operation) {
        if (Operations.isConfirmation(operation)) {
            return confirmationRules.apply(buffer, offset);
        }
        return Operations.isPayment(operation) ? transferRules.apply(buffer, offset)
            : Operations.isOnHold(operation) ? holdRules.apply(buffer, offset)
            : operation == REFUND ? refundRules.apply(buffer, offset)
            : reverseRules.apply(buffer, offset);
    }

    /** As {@link #apply}, for one of several legs. */
    ResultCode applyLeg(final UnsafeBuffer buffer, final int offset) {
        final int operation = CommandFrame.operation(buffer, offset);
        return operation == Operation.REVERSE.number() ? reverseRules.applyLeg(buffer, offset) : apply(buffer, offset, operation);
    }

    /** See {@link TransferRules#applyFee}. */
    ResultCode applyFee(final UnsafeBuffer buffer, final int offset) {
        return transferRules.applyFee(buffer, offset);
    }
}
