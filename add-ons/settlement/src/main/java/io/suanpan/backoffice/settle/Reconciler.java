package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.stored.Withholding;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Set;

/** Source of what the channels' bills say at the time of a settlement. */
@FunctionalInterface
public interface Reconciler {
    /** Has no bills to read. */
    Reconciler NONE = (known, date, isAsOfThen, publishes) -> new Result(known, false, Set.of(), Set.of(), null);

    /**
     * State of the channels.
     *
     * @param isWhole  whether all channels that still have a plan were tried. Any other one matters only if it has moved money
     * @param lacking  accounts of the channels that only lack bills up to the date. All their other bills are compared
     * @param unexplained accounts of the channels whose control total has failed up to the date
     * @param obstacle reason why bills could not be compared; null = there is none
     */
    record Result(Withholding withholding, boolean isWhole, Set<Long> lacking, Set<Long> unexplained, String obstacle) {}

    /**
     * Compares the bills that no end-of-day run has compared in their present form, and judges all open items.
     *
     * @param known      what the ledger has
     * @param isAsOfThen whether to leave out the bills after the date
     * @param publishes  whether the ledger gets the result
     */
    Result reconcile(Withholding known, LocalDate date, boolean isAsOfThen, boolean publishes) throws IOException;
}
