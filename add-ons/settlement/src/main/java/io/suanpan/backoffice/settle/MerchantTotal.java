package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.calculation.Calculation;
import io.suanpan.backoffice.settle.calculation.Claim;
import java.time.LocalDate;
import java.util.List;

/**
 * Control total of one merchant. Its balance in the ledger must be its payout, plus what is not due, reserved, withheld or below the
 * minimum. It shares no code with {@link Calculation}, and decides no amount.
 *
 * @param posted    balance when the run began, from the ledger's account
 * @param counted   the same, from the rows that the settlement has read
 * @param held      money that holds reserve
 * @param toReserve negative = from the reserve
 * @param most      largest payout that the bank takes
 */
record MerchantTotal(long posted, long counted, long held, long notDue, long toReserve, long payout, long minimum, long most) {
    /** Amount that is not explained; 0 = there is none. */
    long unexplained(final List<Claim> claims, final LocalDate cutoff) {
        if (posted != counted) {
            return posted - counted;
        }
        final long left = posted - held - toReserve - payout;
        long open = 0;
        long openAndDue = 0;
        long all = 0;
        for (final Claim claim : claims) {
            all += claim.amount();
            open += claim.isOpen() ? claim.amount() : 0;
            openAndDue += claim.isOpen() && !claim.since().isAfter(cutoff) ? claim.amount() : 0;
        }
        final long least = Math.max(open, notDue + openAndDue);
        if (payout > 0 && left < least) {
            return left - least;
        }
        final long surplus = left - Math.max(0, notDue) - all;
        return payout == most || surplus <= (payout == 0 ? minimum : 0) ? 0 : surplus;
    }
}
