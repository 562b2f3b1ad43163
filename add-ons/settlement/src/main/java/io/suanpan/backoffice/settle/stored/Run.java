package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Transfer;
import java.time.LocalDate;

/**
 * Settlement of one book date, as the marks in the ledger show it.
 *
 * @param begin     its first mark
 * @param turn      its newest mark that changed the plan, withdrew payouts or ended it; null = there is none
 * @param paidOutNs time at which the bank had answered all payouts; 0 = not yet
 */
public record Run(Transfer begin, Transfer turn, long paidOutNs) {
    /** Progress of a run. */
    public enum State {
        /** Payouts are being reserved, or the run was interrupted. There is no bank file. */
        BEGUN,
        /** All payouts are reserved, and the bank file is fixed. */
        SETTLED,
        /** The bank has answered every payout. */
        PAID_OUT
    }

    public LocalDate bookDate() {
        return LocalDate.ofEpochDay(begin.userData32());
    }

    public State state() {
        if (nonce() == 0) {
            return State.BEGUN;
        }
        return paidOutNs != 0 || payouts() == 0 ? State.PAID_OUT : State.SETTLED;
    }

    /** Number of payouts in the bank file; 0 until the run is settled. */
    public long payouts() {
        return nonce() == 0 ? 0 : turn.userData128().getLeastSignificantBits() >>> Integer.SIZE;
    }

    /** Sum of the payouts, in the smallest unit. */
    public long total() {
        return nonce() == 0 ? 0 : turn.userData64();
    }

    /** Number of merchants that could not be settled. */
    public long problems() {
        return nonce() == 0 ? 0 : Integer.toUnsignedLong((int) turn.userData128().getLeastSignificantBits());
    }

    /** Moment whose books the run settles, in nanoseconds since 1970. Later postings change none of its figures. */
    public long begunNs() {
        return begin.timestampNs();
    }

    /** Time at which the last payout was reserved; 0 = not yet. */
    public long settledNs() {
        return nonce() == 0 ? 0 : turn.timestampNs();
    }

    /** Mirror of the bank account that pays. */
    public long bankAccount() {
        return begin.debitAccountId();
    }

    /** Number of the process that has ended the run, and whose files count; 0 = none has. */
    public int nonce() {
        return turn == null ? 0 : turn.userData32();
    }

    /** Returns true if the run has ended, and can have had another plan or other payouts before. */
    public boolean wasReplanned() {
        return nonce() != 0 && SettlementStep.attempt(turn.id()) > 0;
    }

    /** Fingerprint of the plan of a run that is not settled. */
    public long plan() {
        return (turn == null ? begin : turn).userData64();
    }

    /** Fingerprint of the plan with which it has begun. */
    public long firstPlan() {
        return begin.userData64();
    }

    /** Fingerprint of the bank file of a settled run. */
    public long bankFile() {
        return turn.userData128().getMostSignificantBits();
    }

    /** Sequence of the newest mark. */
    public long sequence() {
        return (turn == null ? begin : turn).sequence();
    }
}
