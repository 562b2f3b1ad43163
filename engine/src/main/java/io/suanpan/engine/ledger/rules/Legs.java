package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.OrderMarks;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.books.Roles;
import java.util.Arrays;

/** List of the legs of a sale, and the arithmetic that divides an amount among them. Allocates nothing after construction. */
public final class Legs {
    private final Leg[] legs = new Leg[Payment.MAX_LEGS];
    private int count;

    public Legs() {
        Arrays.setAll(legs, index -> new Leg());
    }

    public void clear() {
        count = 0;
    }

    public int count() {
        return count;
    }

    public boolean isFull() {
        return count == legs.length;
    }

    public Leg get(final int index) {
        return legs[index];
    }

    /** Adds a record of any table as a posting. */
    public Leg add(final RecordTable records, final int record, final int role) {
        final int at = records.at(record);
        final Leg leg = legs[count++];
        leg.record = record;
        leg.slot = -1;
        leg.idLo = records.words[at + RecordTable.ID_LO];
        leg.idHi = records.words[at + RecordTable.ID_HI];
        leg.referenceLo = records.words[at + RecordTable.REFERENCE_LO];
        leg.referenceHi = records.words[at + RecordTable.REFERENCE_HI];
        leg.debit = records.debitRow(at);
        leg.credit = records.creditRow(at);
        leg.code = records.code(at);
        leg.bookDate = records.bookDate(at);
        leg.role = role;
        leg.base = Roles.NONE;
        leg.payee = OrderMarks.payee(records, at);
        leg.amount = records.words[at + RecordTable.AMOUNT];
        leg.left = leg.amount - records.words[at + RecordTable.REFUNDED];
        leg.raised = 0;
        leg.undone = 0;
        leg.isOfOrder = records.isHoldOfOrder(at);
        leg.hasExpired = false;
        leg.wasReleased = false;
        leg.isNotFinal = (records.flags(at) & TransferFlags.NOT_FINAL) != 0;
        leg.due = 0;
        leg.isKept = role == Roles.DISPUTE_FEE;
        leg.isOnTop = false;
        return leg;
    }

    /** Gives the fees the terms of their rule, which was calculated last. */
    public void takeTerms(final FeeAmounts fees) {
        takeTerms(fees, 0);
    }

    /** The same for the legs of one {@linkplain Leg#payee payee}. */
    public void takeTerms(final FeeAmounts fees, final int payee) {
        for (int i = 0; i < count; i++) {
            final Leg leg = legs[i];
            if (Roles.isFee(leg.role) && leg.payee == payee) {
                leg.isKept = fees.isKept(leg.role - Roles.SALE);
                leg.isOnTop = fees.isOnTop(leg.role - Roles.SALE);
                leg.base = Roles.SALE + fees.base(leg.role - Roles.SALE);
            }
        }
    }

    /** Sum of the amounts of the legs with a role; negative = it passes 2^63-1. */
    public long amount(final int role) {
        long sum = 0;
        for (int i = 0; i < count && sum >= 0; i++) {
            sum += legs[i].role == role ? legs[i].amount : 0;
        }
        return sum;
    }

    /** The same for the legs between two accounts. */
    public long amount(final int role, final int debit, final int credit) {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += legs[i].role == role && legs[i].debit == debit && legs[i].credit == credit ? legs[i].amount : 0;
        }
        return sum;
    }

    /** Sum of the parts of the sale that an account pays, with their raises. */
    public long amountFrom(final int payer) {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += legs[i].role == Roles.SALE && legs[i].debit == payer ? legs[i].amount + legs[i].raised : 0;
        }
        return sum;
    }

    /** Sum of what is due of the legs with a role. */
    public long due(final int role) {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += legs[i].role == role ? legs[i].due : 0;
        }
        return sum;
    }

    /** Sum of what is left of the legs with a role. */
    public long left(final int role) {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += legs[i].role == role ? legs[i].left : 0;
        }
        return sum;
    }

    /** Amount that a payer, or with {@link AccountTable#NONE} all, has got back beyond its parts of the sale. */
    public long excess(final int payer) {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += legs[i].role == Roles.SALE && (payer == AccountTable.NONE || legs[i].debit == payer) ? Math.max(0, -legs[i].left) : 0;
        }
        return sum;
    }

    /** Lowers what is due of the fees on top, so that they keep what their payer has already got as an excess. */
    public void keepExcessOnTop(final int payer) {
        long rest = Math.max(0, weighOnTop(false) + weighOnTop(true) - excess(payer));
        for (int i = 0; i < count; i++) {
            if (legs[i].isOnTop) {
                legs[i].due = Math.min(legs[i].due, rest);
                rest -= legs[i].due;
            }
        }
    }

    /** Returns true if something is left of a leg of the sale. */
    public boolean isSaleLeft() {
        boolean isLeft = false;
        for (int i = 0; i < count; i++) {
            isLeft |= legs[i].role == Roles.SALE && legs[i].left > 0;
        }
        return isLeft;
    }

    /** Leg with an id; null = there is none. */
    public Leg find(final long idLo, final long idHi) {
        for (int i = 0; i < count; i++) {
            if (legs[i].idLo == idLo && legs[i].idHi == idHi) {
                return legs[i];
            }
        }
        return null;
    }

    /** First leg with a role; null = there is none. */
    public Leg first(final int role) {
        for (int i = 0; i < count; i++) {
            if (legs[i].role == role) {
                return legs[i];
            }
        }
        return null;
    }

    /** Adds to what is due of each leg its part of an amount, by their weights. Without weights, it must be 0. */
    public void divide(final long amount) {
        long rest = amount;
        long whole = 0;
        for (int i = 0; i < count; i++) {
            whole += legs[i].weight;
        }
        for (int i = 0; i < count; i++) {
            final long part = FeeAmounts.proportion(rest, legs[i].weight, whole);
            legs[i].due += part;
            rest -= part;
            whole -= legs[i].weight;
        }
    }

    /** Lets the fees on top return exactly an amount, the kept ones last. It is at most what is left of them. */
    public void returnOnTop(final long amount) {
        for (int i = 0; i < count; i++) {
            if (legs[i].isOnTop) {
                legs[i].due = 0;
            }
        }
        final long first = Math.min(amount, weighOnTop(false));
        divide(first);
        weighOnTop(true);
        divide(amount - first);
    }

    /** Gives the fees on top that are kept, or the others, the weight of what is left of them. Returns the sum. */
    public long weighOnTop(final boolean areKept) {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            legs[i].weight = legs[i].isOnTop && legs[i].isKept == areKept ? legs[i].left : 0;
            sum += legs[i].weight;
        }
        return sum;
    }

    /** Sum of what is due of the fees on top. */
    public long dueOnTop() {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += legs[i].isOnTop ? legs[i].due : 0;
        }
        return sum;
    }

    /** Lets the fees follow a refund. It counts from the running total, so the parts of a fee add up to the fee. */
    public void returnFees(final long refunded, final long gross) {
        for (int i = 0; i < count; i++) {
            final Leg leg = legs[i];
            if (leg.role != Roles.SALE && !leg.isKept) {
                leg.due = Math.max(0, FeeAmounts.proportion(leg.amount, refunded, gross) - (leg.amount - leg.left));
            }
        }
    }

    /**
     * Lets each fee follow the part of the sale that it was paid for: a payee's fee its own part, and any other the whole. The dues of the
     * sale are set.
     *
     * @param isAllRefunded whether only refunds with fees have taken from the sale
     */
    public void returnFeesOfParts(final boolean isAllRefunded) {
        for (int i = 0; i < count; i++) {
            final Leg leg = legs[i];
            if (leg.role != Roles.SALE && !leg.isKept) {
                final boolean isOfPayee = leg.base == Roles.SALE && !leg.isOnTop;
                leg.due = feeOfPart(leg, isOfPayee, isAllRefunded);
            }
        }
    }

    private long feeOfPart(final Leg fee, final boolean isOfPayee, final boolean isAllRefunded) {
        long gross = 0;
        long before = 0;
        long due = 0;
        for (int i = 0; i < count; i++) {
            if (legs[i].role == Roles.SALE && (!isOfPayee || legs[i].credit == fee.debit)) {
                gross += legs[i].amount;
                before += legs[i].amount - Math.max(0, legs[i].left);
                due += legs[i].due;
            }
        }
        before = Math.min(before, gross - due); // a channel can refund what a dispute has taken
        final long part = FeeAmounts.proportion(fee.amount, before + due, gross) - FeeAmounts.proportion(fee.amount, before, gross);
        return isAllRefunded && due > 0 && before + due == gross ? fee.left : Math.min(fee.left, part);
    }

    /**
     * Rounds fees up instead of down, first to last, while their payer would give back more than it has kept.
     *
     * @param withoutFees part of the sale that has gone back without its fees, and does not count
     */
    public void roundUpWhereLacking(final long refunded, final long gross, final long withoutFees) {
        for (int i = 0; i < count && refunded < gross; i++) {
            raise(legs[i], FeeAmounts.proportion(legs[i].amount, gross - refunded, gross), withoutFees);
        }
    }

    /** Lets no fee catch up with a part of the sale that has gone back without it. */
    void keepWithheldFees(final long before, final long refunded, final long gross) {
        for (int i = 0; i < count; i++) {
            final Leg leg = legs[i];
            final long earlier = FeeAmounts.proportion(leg.amount, before, gross);
            if (leg.role != Roles.SALE && leg.amount - leg.left < earlier) {
                leg.due = Math.min(leg.due, FeeAmounts.proportion(leg.amount, refunded, gross) - earlier);
            }
        }
    }

    /** Raises fees further, until no account lacks anything. Rounding is not enough where a sale or a fee has several legs. */
    public void raiseWhereLacking(final long withoutFees) {
        for (int role = Roles.SALE + 1; role <= Roles.PASSED_ON; role++) {
            for (int i = 0; i < count; i++) {
                if (legs[i].role == role) {
                    raise(legs[i], 0, withoutFees);
                }
            }
        }
    }

    private void raise(final Leg leg, final long leastLeft, final long withoutFees) {
        if (leg.role != Roles.SALE && !leg.isKept) {
            final long lack = Math.max(lack(leg.debit, Roles.NONE, withoutFees), lack(leg.debit, leg.base, withoutFees));
            leg.due += Math.max(0, Math.min(leg.left - leg.due - leastLeft, lack));
        }
    }

    /**
     * Amount by which an account that has passed on only what it got would be left with less than nothing.
     *
     * @param base unless none, only this role and its shares count: what a later fee leaves the account can still be rounded away
     */
    private long lack(final int account, final int base, final long withoutFees) {
        boolean isPayee = false;
        long got = 0;
        long keeps = 0;
        for (int i = 0; i < count; i++) {
            final Leg leg = legs[i];
            final boolean gets = leg.credit == account && (base == Roles.NONE || leg.role == base);
            final boolean gives = leg.debit == account && (base == Roles.NONE || leg.base == base);
            final int sign = leg.isKept ? 0 : gets ? 1 : gives ? -1 : 0;
            isPayee |= leg.role == Roles.SALE && sign > 0;
            got += sign * leg.amount;
            keeps += sign * (leg.left - leg.due);
        }
        return got < 0 || keeps >= 0 ? 0 : -keeps - (isPayee ? withoutFees : 0);
    }
}
