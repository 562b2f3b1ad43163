package io.suanpan.backoffice.reconcile.bill;

import java.math.BigDecimal;

/**
 * Totals of a bill, after they were found to agree with the bill's own summary.
 *
 * @param rows    number of payments and refunds
 * @param fees    fees that the channel keeps, in major units; negative = it gives more back than it keeps; null = the bill has none
 * @param ignored number of other rows, such as fees and payouts
 */
public record BillTotals(long rows, BigDecimal fees, long ignored) {}
