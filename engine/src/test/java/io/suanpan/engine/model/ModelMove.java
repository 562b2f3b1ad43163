package io.suanpan.engine.model;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/**
 * Posting or hold of an order, or one that a call wants to make.
 *
 * @param kind   kind of its record
 * @param role   {@link #SALE}, that + the number of a fee, or another constant
 * @param debit  id of the debited account
 * @param credit id of the credited account
 * @param amount minor units
 * @param code   code of its record
 * @param target its own record if it was made; otherwise its hold or original, or null
 */
record ModelMove(Operation kind, int role, long debit, long credit, long amount, int code, ModelRecord target, boolean endsHold) {
    static final int SALE = 1;
    static final int PASSED_ON = 17;
    static final int DISPUTE_FEE = 18;
    static final int COVER = 19;

    ModelMove(final Operation kind, final int role, final long debit, final long credit, final long amount, final int code,
        final ModelRecord target) {
        this(kind, role, debit, credit, amount, code, target, false);
    }

    /** Move that a record has made. */
    static ModelMove of(final ModelRecord record, final int role) {
        final Command content = record.content();
        return new ModelMove(record.kind(), role, content.debitAccountId(), content.creditAccountId(), content.amount(), content.code(),
            record);
    }

    /** The same accounts and role, for a move on the record of this one. */
    ModelMove again(final Operation as, final long part) {
        return new ModelMove(as, role, debit, credit, part, code, target);
    }

    ModelMove back(final Operation as, final long part) {
        return new ModelMove(as, role, /* debit= */ credit, /* credit= */ debit, part, code, target);
    }

    ModelMove capture(final long part, final boolean isLast) {
        return new ModelMove(Operation.CAPTURE, role, debit, credit, part, code, target, isLast);
    }

    /** Part of a posting that was not given back. Disputes can make it negative. */
    long left() {
        return target.content().amount() - target.settled();
    }

    /** Part that was given back. */
    long given() {
        return amount - left();
    }

    /** Returns true if it is a part of the sale between the parties that a step names. */
    boolean isNamedBy(final Command step) {
        return isSale() && (step.debitAccountId() == 0 || step.debitAccountId() == debit)
            && (step.order().stepPayee() == 0 || step.order().stepPayee() == credit);
    }

    boolean isSale() {
        return role == SALE;
    }

    boolean isFee() {
        return role > SALE && role <= PASSED_ON;
    }

    /** Change of an account, if an amount takes the way of this move. */
    BigInteger gain(final long account, final long moved) {
        return BigInteger.valueOf(account == credit ? moved : account == debit ? -moved : 0);
    }

    /** Divides an amount by weights. */
    static List<Long> divide(final long amount, final List<Long> weights) {
        final List<Long> parts = new ArrayList<>();
        long rest = amount;
        long restOfWeights = weights.stream().reduce(0L, Math::addExact);
        for (final long weight : weights) {
            final long part = weight == 0 ? 0 : part(rest, weight, restOfWeights, RoundingMode.DOWN);
            parts.add(part);
            rest -= part;
            restOfWeights -= weight;
        }
        return parts;
    }

    static long part(final long amount, final long share, final long whole, final RoundingMode rounding) {
        return share == whole
            ? amount
            : BigDecimal.valueOf(amount).multiply(BigDecimal.valueOf(share)).divide(BigDecimal.valueOf(whole), 0, rounding)
                .longValueExact();
    }
}
