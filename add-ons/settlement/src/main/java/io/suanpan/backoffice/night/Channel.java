package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.ReconcileSettings;
import io.suanpan.input.bill.BillChoice;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.SortedSet;

/**
 * Payment channel of the end-of-day plan. Amounts are minor units.
 *
 * @param isDated   whether a bill must be of its book date
 * @param suspense  account on which decisions book their differences; 0 = there is none
 * @param carryDays number of later bills in which a payment may still arrive before it is a break
 * @param stopAbove largest sum of losses without a known merchant that does not stop the channel
 * @param ignored   kinds of {@link ChannelExceptions} that need no operator
 * @param shops     table with the cluster of each shop; null = no other cluster shares the bill
 * @param cluster   number of this cluster in it
 */
record Channel(String name, LocalDate firstDate, long account, Money money, SortedSet<DatedPath> bill, BillChoice format, boolean isDated,
    SortedSet<Integer> codes,
    int correctionCode, ReconcileSettings.Keys keys, long suspense, int carryDays, long stopAbove, BillRules rules,
    SortedSet<String> ignored, Path shops, int cluster) {

    ReconcileSettings settings(final LocalDate date, final Path work) {
        return new ReconcileSettings(date, account, money.ledger(), codes, correctionCode, keys, work, ReconcileSettings.SORT_BYTES,
            rules.kinds());
    }

    /** The settings that decide which rows match. */
    String essence() {
        return account + " " + money.ledger() + ' ' + format.format() + ' ' + format.amount() + ' ' + codes + ' ' + correctionCode + ' '
            + keys.field() + ' ' + keys.form() + ' ' + keys.byChannelNo() + ' ' + keys.addLegs() + ' ' + rules.essence();
    }
}
