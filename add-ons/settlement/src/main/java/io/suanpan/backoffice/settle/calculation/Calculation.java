package io.suanpan.backoffice.settle.calculation;

/**
 * Amounts of one merchant's settlement. They follow from plain figures alone, and no other code decides them.
 *
 * @param due      money that the books owe on this payday
 * @param released amount from the reserve
 * @param kept     amount to the reserve
 */
public record Calculation(long due, long released, long kept, long payout) {

    /**
     * Figures of a merchant's account and reserve.
     *
     * @param free       balance less holds
     * @param available  part of it that is confirmed
     * @param sales      sum of the sales that have become due
     * @param notDue     sum of the postings after the cutoff
     * @param reserve    balance of the reserve
     * @param reserveDue part of it whose time is over
     */
    public record Sums(long free, long available, long sales, long notDue, long reserve, long reserveDue) {}

    /**
     * Calculates a settlement.
     *
     * @param most largest payout that the bank takes
     */
    public static Calculation of(final Sums sums, final Terms terms, final long most) {
        final long due = sums.free - sums.notDue;
        final long shortfall = terms.refundsFromReserve() ? -Math.max(due, sums.free) : 0;
        final long released = Math.max(0, Math.min(sums.reserve, Math.max(shortfall, sums.reserveDue)));
        // A sale that is confirmed later is only brought forward then, so its reserve is kept now.
        final long kept = Math.clamp(Math.min(due, sums.free) + released, 0, terms.reserveOf(sums.sales));
        // Confirmed money is not due if the cycle has become longer since.
        final long payable = Math.min(due, sums.available) + released - kept;
        return new Calculation(due, released, kept, payable < terms.minimum() ? 0 : Math.min(most, payable));
    }
}
