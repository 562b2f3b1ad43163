package io.suanpan.backoffice.settle.calculation;

/**
 * Amounts of one merchant's settlement. They follow from plain figures alone, and no other code decides them.
 *
 * @param due      money that the books owe on this payday
 * @param released amount from the reserve
 * @param kept     amount to the reserve
 * @param deferred amount that a later settlement is to keep, because its money is not available yet; negative = to keep less
 */
public record Calculation(long due, long released, long kept, long deferred, long payout) {

    /**
     * Figures of a merchant's account and reserve.
     *
     * @param free        balance less holds
     * @param available   part of it that is confirmed
     * @param notDue      sum of the postings after the cutoff
     * @param sales       sum of the sales that have become due, less their failures
     * @param unconfirmed part of these and of earlier sales that is not confirmed, or has failed after the cutoff
     * @param deferred    that of the last settlement
     * @param reserve     balance of the reserve
     * @param reserveDue  part of it whose time is over
     */
    public record Sums(long free, long available, long notDue, long sales, long unconfirmed, long deferred, long reserve,
        long reserveDue) {}

    /**
     * Calculates a settlement.
     *
     * @param most largest payout that the bank takes
     */
    public static Calculation of(final Sums sums, final Terms terms, final long most) {
        final long due = sums.free - sums.notDue;
        final long shortfall = terms.refundsFromReserve() ? -Math.max(due, sums.free) : 0;
        final long released = Math.max(0, Math.min(sums.reserve, Math.max(shortfall, sums.reserveDue)));
        final long owed = terms.reservePpm() == 0 ? 0 : sums.deferred + terms.reserveOf(sums.sales);
        final long later = Math.min(owed, terms.reserveOf(sums.unconfirmed));
        // Nothing is kept of money that refunds have taken.
        final long ripe = Math.clamp(Math.min(due, sums.free) + released, 0, owed - later);
        // Confirmed money is not due if the cycle has become longer since.
        final long available = Math.min(due, sums.available) + released;
        final long kept = Math.clamp(available, 0, ripe);
        final long payable = available - kept;
        return new Calculation(due, released, kept, later + ripe - kept, payable < terms.minimum() ? 0 : Math.min(most, payable));
    }
}
