package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.settle.calculation.Claim;
import java.util.List;
import java.util.UUID;

/**
 * Break with all that the run needs to withhold its money, and to decide it.
 *
 * @param item        id of its item or exception
 * @param rows        null = the present bills have no such item
 * @param uncorrected amount by which the channel owes more than its account shows
 * @param stops       whether the channel confirms nothing from the break's date on
 */
record Finding(Break shown, UUID item, OpenItem rows, long uncorrected, List<Claim> claims, boolean stops) {
    /** Returns true if nothing but an operator can end it, or if other money waits for it. */
    boolean needsPerson() {
        return !shown.isWaiting() && (stops || shown.state() != Break.State.CARRIED);
    }
}
