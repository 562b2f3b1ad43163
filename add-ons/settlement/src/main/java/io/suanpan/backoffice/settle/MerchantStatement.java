package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.calculation.Calculation;
import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.calculation.Line;
import java.time.LocalDate;
import java.util.List;

/** Figures of one merchant's statement, once its payout is booked. Immutable. */
final class MerchantStatement {
    /** Part of the money carried forward that is withheld. */
    final long withheld;
    /** Claims for which it is withheld. */
    final List<Claim> claims;

    private final long[] lines;

    MerchantStatement(final MerchantSettlement settlement, final Schedule schedule) {
        final Calculation figures = settlement.figures();
        final long laterDebits = settlement.proceeds().laterDebits();
        final List<Claim> all = settlement.allClaims(schedule);
        lines = settlement.proceeds().statementLines(figures, settlement.amounts().held());
        if (all.isEmpty()) {
            withheld = 0;
            claims = List.of();
        } else {
            final LocalDate cutoff = settlement.merchant().terms().cycle().cutoff(schedule.date, schedule.plan.calendar());
            withheld = Math.max(0, Math.min(-line(Line.CARRIED_FORWARD), Calculation.withheld(all, cutoff, laterDebits)));
            claims = all.stream().filter(claim -> withheld > 0 && claim.reduces(cutoff) && (claim.isOpen() || laterDebits > 0)).toList();
        }
    }

    long line(final Line line) {
        return lines[line.ordinal()];
    }

    /** All lines, in the order of {@link Line}. They add up to the payout. */
    long[] lines() {
        return lines.clone();
    }
}
