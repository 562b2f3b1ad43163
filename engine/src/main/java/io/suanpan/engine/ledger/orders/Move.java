package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.ledger.rules.Leg;

/** Posting that a call will make. Reused. */
final class Move {
    /** Way in which a posting changes its accounts, with the kind and the status of its record. */
    enum Kind {
        TRANSFER(Operation.TRANSFER, 0),
        HOLD(Operation.HOLD, HoldStatus.HELD.number()),
        /** Adds to a hold. */
        INCREMENT(Operation.INCREMENT, 0),
        /** Takes a part of a hold. */
        CAPTURE(Operation.CAPTURE, 0),
        /** Takes a part of a hold, and frees the rest. The channel's captures can take more, also of a hold that has ended. */
        LAST_CAPTURE(Operation.CAPTURE, 0),
        /** Frees a hold, or in a reversal a part of it. */
        RELEASE(Operation.REVERSE, Reversed.HOLD.number()),
        REFUND(Operation.REFUND, 0),
        REVERSAL(Operation.REVERSE, Reversed.POSTING.number()),
        /** Undoes a refund, or the one that a dispute has made. */
        RESTITUTION(Operation.REFUND, 0);

        final int operation;
        final int status;

        Kind(final Operation operation, final int status) {
            this.operation = operation.number();
            this.status = status;
        }
    }

    Kind kind;
    /** Rows of its accounts. */
    int debit;
    int credit;
    long amount;
    int role;
    int code;
    /** See {@link Leg#payee}. */
    int payee;
    /** Hold or posting that it changes; null = none. */
    Leg leg;
    /** Id that its record refers to. */
    long referenceLo;
    long referenceHi;

    /** Its own id, and the hash of that in the index. */
    long idLo;
    long idHi;
    long idHash;
    /** Whether certainly no record has that id, not even a tombstone or an expired one. */
    boolean hasNewId;

    boolean leavesHoldOpen() {
        return kind == Kind.CAPTURE || (kind == Kind.RELEASE && amount < leg.left);
    }
}
