package io.suanpan.input.bill;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Totals of a bill, after they were found to agree with the bill's own summary.
 *
 * @param rows    number of payments, refunds and disputes
 * @param fees    all fees that the channel keeps, of columns and of rows, in major units; negative = it gives more back than it keeps;
 *                null = the bill has none, or some in another currency
 * @param ignored number of other rows, such as fees and payouts
 */
public record BillTotals(long rows, BigDecimal fees, long ignored) {
    /** Totals of two files together. */
    public BillTotals plus(final BillTotals other) {
        return new BillTotals(rows + other.rows, Stream.of(fees, other.fees).filter(Objects::nonNull).reduce(BigDecimal::add).orElse(null),
            ignored + other.ignored);
    }
}
