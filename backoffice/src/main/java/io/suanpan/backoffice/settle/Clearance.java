package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.Withholding;
import io.suanpan.backoffice.settle.stored.Withholding.Part;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;

/**
 * Answer to whether the channels let a book date be paid. Money of a channel is due only up to the date to which its account is
 * reconciled. The one exception is the money of a bill that is missing, if the plan or a person says so.
 *
 * @param unreconciled first date that would be paid by the books alone; null = none
 * @param waitsFor     reason why the date must wait; null = there is none
 */
record Clearance(Withholding withholding, LocalDate unreconciled, String waitsFor) {
    /** Finds the answer. A run that has begun can no longer wait. */
    static Clearance of(final Books books, final Plan plan, final Runs runs, final LocalDate date, final Reconciler reconciler,
        final boolean publishes) throws IOException {
        final Withholding known = Withholding.current(books, runs);
        if (runs.of(date) != null) {
            return new Clearance(known, runs.unreconciledFrom(runs.of(date)), null);
        }
        if (date.isBefore(known.unreconciled()) && !Withholding.mayBeLost(books, runs)) {
            return new Clearance(known, null, null);
        }
        final Reconciler.Result result = reconciler.reconcile(known, date, !date.isAfter(runs.sentBeforeRestore()), publishes);
        final List<Part> behind = result.withholding().parts().stream().filter(part -> !part.next().isAfter(date))
            .filter(part -> !result.isWhole() || result.lacking().contains(part.account()) || part.hasUnreconciledMoney(books)).toList();
        final LocalDate from = behind.stream().map(Part::next).min(LocalDate::compareTo).orElse(null);
        if (result.obstacle() != null) {
            return new Clearance(result.withholding(), Objects.requireNonNullElse(from, date), result.obstacle());
        }
        return new Clearance(result.withholding(), from,
            behind.stream().filter(part -> plan.waitsForBills() || !result.lacking().contains(part.account())).findFirst()
                .map(part -> result.lacking().contains(part.account())
                    ? "the bill of " + part.next() + " for account " + part.account() + " is missing, and the plan has missing-bill = wait"
                    : "no end-of-day run has reconciled "
                        + (part.account() == Withholding.UNNAMED ? "its channels" : "account " + part.account())
                        + " from " + part.next() + " on")
                .orElse(null));
    }
}
