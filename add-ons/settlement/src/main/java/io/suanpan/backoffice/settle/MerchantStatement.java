package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.calculation.Line;
import io.suanpan.backoffice.settle.stored.Breakdown;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;

/** Figures of one merchant's statement, once its payout is booked. Immutable. */
final class MerchantStatement {
    /** Part of the money carried forward that is not available. */
    final long withheld;
    /** Reasons for that. */
    final List<Claim> claims;

    private final long[] lines;

    /** Null as stored figures = the ledger has none yet. */
    MerchantStatement(final MerchantSettlement settlement, final Breakdown stored, final LocalDate date) {
        lines = settlement.proceeds().statementLines(settlement.figures(), settlement.amounts().held());
        final List<Claim> waiting = settlement.confirmed().waiting();
        final long lacking = settlement.amounts().lacking() < 0 ? Claim.sum(waiting) : settlement.amounts().lacking();
        withheld = stored != null ? stored.withheld() : Math.clamp(-line(Line.CARRIED_FORWARD), 0, lacking);
        final Claim rest = Claim.ofDates(settlement.merchant().account(), withheld - Claim.sum(waiting), Claim.Cause.LATER_DEBIT, 0, date,
            date);
        claims = Stream.concat(waiting.stream(), Stream.of(rest)).filter(claim -> withheld > 0 && claim.amount() > 0).toList();
    }

    long line(final Line line) {
        return lines[line.ordinal()];
    }

    /** All lines, in the order of {@link Line}. They add up to the payout. */
    long[] lines() {
        return lines.clone();
    }
}
