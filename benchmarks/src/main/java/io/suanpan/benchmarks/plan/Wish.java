package io.suanpan.benchmarks.plan;

import io.suanpan.benchmarks.load.CallKind;
import io.suanpan.benchmarks.load.Mix;

/**
 * Requirements that a plan must meet.
 *
 * @param payments     new orders a second at the peak
 * @param legs         transfers in a payment
 * @param p99Us        time within which 99 % of the payments must be answered
 * @param accounts     number of accounts
 * @param daily        payments a day; 0 = unknown
 * @param keepDays     time for which the journal is kept
 * @param historyDays  days of history for which a machine has room
 * @param members      members of a cluster; 1 = a standalone node
 * @param fsyncUs      time of an fsync on the planned disk; 0 = as on the measured disk
 * @param crossing     share of the payments that cross between clusters, if there are several
 * @param hasRandomNumbers false = the order numbers rise with time
 * @param forgets      nodes delete older history; false = they keep all, as by default
 * @param mix          shares of all calls
 * @param holdSeconds  mean time for which an authorization stays open
 */
public record Wish(
    double payments, int legs, double p99Us, long accounts, double daily, double keepDays, double historyDays, int members,
    double fsyncUs, double crossing, boolean hasRandomNumbers, boolean forgets, Mix mix, double holdSeconds) {
    static final double DAY_SECONDS = 86_400;

    /** Assumed ratio of the mean rate to the peak. */
    private static final double MEAN_SHARE = 0.1;

    double dailyPayments() {
        return daily > 0 ? daily : MEAN_SHARE * payments * DAY_SECONDS;
    }

    /** Days of history that a node has some days after its start. */
    double historyAfter(final double days) {
        return forgets ? Math.min(days, historyDays) : days;
    }

    /** Size of the history in days, with the option that sets it. */
    String history() {
        return Section.count(Math.round(historyDays), "day") + (forgets ? " (--remember)" : " (--lifetime)");
    }

    /** Transfers a second at the peak. */
    double transfers() {
        return payments * legs;
    }

    /** Calls of all kinds for each new order. */
    double callsAnOrder() {
        return 1 / mix.share(CallKind::isNewOrder);
    }

    /** Postings, holds and releases of all calls for each new order. */
    double recordsAnOrder() {
        return callsAnOrder() * mix.mean(kind -> kind.postings(legs));
    }

    /** Authorizations that are open at once: those of their mean time at the peak, but no more than their days have. */
    double openHolds() {
        return callsAnOrder() * mix.share(CallKind.AUTHORIZE::equals)
            * Math.min(payments * holdSeconds, dailyPayments() * Math.max(1, holdSeconds / DAY_SECONDS));
    }

    boolean isCluster() {
        return members > 1;
    }

    /** The same wish with another load. */
    Wish with(final double otherPayments, final int otherLegs, final double otherCrossing) {
        return new Wish(otherPayments, otherLegs, p99Us, accounts, daily, keepDays, historyDays, members, fsyncUs, otherCrossing,
            hasRandomNumbers, forgets, mix, holdSeconds);
    }
}
