package io.suanpan.backoffice.settle.plan;

import io.suanpan.backoffice.settle.calculation.Line;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.StatementRow;
import io.suanpan.client.Transfer;
import io.suanpan.engine.ledger.books.PostingRole;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;

/**
 * Transfer codes of a plan.
 *
 * @param payout  code of payouts and marks
 * @param reserve code of transfers to and from reserves
 * @param named   codes that the plan itself lists. They count before the roles of postings
 * @param areNamed whether it lists the codes of payments. Otherwise a posting with the role of a sale is one with any code
 */
public record Codes(SortedSet<Integer> payments, SortedSet<Integer> fees, SortedSet<Integer> chargebacks, int payout, int reserve,
    Set<Integer> named, boolean areNamed) {
    private static final Map<OrderEvent.Kind, io.suanpan.engine.command.OrderEvent.Kind> STEPS = new EnumMap<>(OrderEvent.Kind.class);

    static {
        EnumSet.complementOf(EnumSet.of(OrderEvent.Kind.OTHER))
            .forEach(step -> STEPS.put(step, io.suanpan.engine.command.OrderEvent.Kind.valueOf(step.name())));
    }
    /** Line of a statement for a posting that changes the merchant's balance by an amount. */
    public Line line(final StatementRow posting, final long change) {
        final PostingRole role = role(posting);
        if (role == PostingRole.CHARGEBACK || role == PostingRole.DISPUTE_FEE) { // both can have the code of the order
            return role == PostingRole.CHARGEBACK ? Line.CHARGEBACKS : Line.FEES;
        }
        final int code = posting.code();
        if (role == PostingRole.FAILED_SALE && payments.contains(code) && change < 0) {
            return Line.PAYMENTS;
        }
        // An earlier release does not tell fees from sales.
        final Line ofRole = named.contains(code) || (posting.role() == 0 && fees.contains(code)) ? null : switch (role) {
            case SALE -> change > 0 && !areNamed ? Line.PAYMENTS : null;
            case FAILED_SALE -> change < 0 && !areNamed ? Line.PAYMENTS : null;
            case REFUND -> change < 0 && !areNamed ? Line.REFUNDS : null;
            case FAILED_REFUND -> change > 0 && !areNamed ? Line.REFUNDS : null;
            case FEE, FAILED_FEE_RETURN -> change <= 0 ? Line.FEES : ofReceiver(code);
            case FEE_RETURN -> change >= 0 ? Line.FEES : ofReceiver(code);
            case COVER -> ofReceiver(code);
            default -> null;
        };
        return ofRole != null ? ofRole : ofCode(code, change < 0 || posting.step() == OrderEvent.Kind.REFUND_FAILED);
    }

    /** Role of a record, as its node has told it, or else as far as its step does. */
    public static PostingRole role(final Transfer record) {
        if (record instanceof StatementRow row && row.role() != 0) {
            return PostingRole.ofNumber(row.role());
        }
        return PostingRole.ofStep(step(record), record.kind().equals("refund") || record.reversed().equals("posting"));
    }

    /** Step of a record; null = it has none, or one of a later build. */
    public static io.suanpan.engine.command.OrderEvent.Kind step(final Transfer record) {
        return STEPS.get(record.step());
    }

    /** The words that the fingerprints of earlier releases have. */
    String essence() {
        return "Codes[payments=" + payments + ", fees=" + fees + ", chargebacks=" + chargebacks + ", payout=" + payout + ", reserve="
            + reserve + ']';
    }

    /** A fee that an account receives is never its sale. */
    private Line ofReceiver(final int code) {
        return fees.contains(code) ? Line.FEES : Line.OTHER;
    }

    private Line ofCode(final int code, final boolean isBack) {
        if (payments.contains(code)) {
            return isBack ? Line.REFUNDS : Line.PAYMENTS;
        }
        if (fees.contains(code)) {
            return Line.FEES;
        }
        return chargebacks.contains(code) ? Line.CHARGEBACKS : Line.OTHER;
    }
}
