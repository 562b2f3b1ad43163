package io.suanpan.backoffice.settle.calculation;

import java.time.LocalDate;
import java.util.List;
import java.util.function.Predicate;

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
     * @param cutoff      last book date whose proceeds are due
     * @param free        balance less holds
     * @param sales       sum of the sales that have become due
     * @param notDue      sum of the postings after the cutoff
     * @param laterDebits sum of the debits among those, without fees
     * @param reserve     balance of the reserve
     * @param reserveDue  part of it whose time is over
     */
    public record Sums(LocalDate cutoff, long free, long sales, long notDue, long laterDebits, long reserve, long reserveDue) {}

    /**
     * Calculates a settlement.
     *
     * @param most largest payout that the bank takes
     */
    public static Calculation of(final Sums sums, final Terms terms, final List<Claim> claims, final long most) {
        final long due = sums.free - sums.notDue;
        final long shortfall = terms.refundsFromReserve() ? -Math.max(due, sums.free) : 0;
        final long released = Math.max(0, Math.min(sums.reserve, Math.max(shortfall, sums.reserveDue)));
        final long payable = payable(sums, claims) + released;
        // A sale that is confirmed later is only brought forward then, so its reserve is kept now.
        final long reservable = payable(sums, claims.stream().filter(claim -> !claim.cause().isSale()).toList()) + released;
        final long kept = Math.min(Math.max(0, reservable), terms.reserveOf(sums.sales));
        return new Calculation(due, released, kept, payable - kept < terms.minimum() ? 0 : Math.min(most, payable - kept));
    }

    /** Part of the due money that claims take. One that was charged after the cutoff counts, so that no later sale covers it. */
    public static long withheld(final List<Claim> claims, final LocalDate cutoff, final long laterDebits) {
        return Math.addExact(sum(claims, claim -> claim.isOpen() && claim.reduces(cutoff)),
            Math.min(laterDebits, sum(claims, claim -> !claim.isOpen() && claim.reduces(cutoff))));
    }

    /** The account also keeps enough for all later debits and all open claims. */
    private static long payable(final Sums sums, final List<Claim> claims) {
        return Math.min(Math.subtractExact(sums.free - sums.notDue, withheld(claims, sums.cutoff, sums.laterDebits)),
            Math.subtractExact(sums.free, sum(claims, Claim::isOpen)));
    }

    private static long sum(final List<Claim> claims, final Predicate<Claim> which) {
        return claims.stream().filter(which).mapToLong(Claim::amount).reduce(0, Math::addExact);
    }
}
