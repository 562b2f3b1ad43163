package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.Withholding;
import io.suanpan.backoffice.settle.stored.Withholding.Part;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;

/**
 * Decision whether channel reconciliation allows the payouts of a book date. A channel's money is due only up to the date to which its
 * account is reconciled. The plan or an operator can allow one exception: the money of a bill that is missing.
 *
 * @param heldBack     channels whose unreconciled money is withheld, while all other money is paid
 * @param unreconciled first date that would be paid by the books alone; null = none
 * @param waitsFor     reason why the date must wait; null = there is none
 */
record ReconciliationGate(Withholding withholding, List<Part> heldBack, LocalDate unreconciled, String waitsFor) {
    /** Finds the answer. */
    static ReconciliationGate of(final Books books, final Plan plan, final Runs runs, final LocalDate date, final Reconciler reconciler,
        final boolean publishes) throws IOException {
        final Withholding known = Withholding.current(books, runs);
        if (runs.of(date) != null) {
            return ofBegun(books, runs, runs.of(date), known);
        }
        // Also for a reconciled date: a bill or the list of merchants can have changed since.
        final Reconciler.Result result = reconciler.reconcile(known, date, !date.isAfter(runs.sentBeforeRestore()), publishes);
        final List<Part> behind = result.withholding().parts().stream().filter(part -> !part.next().isAfter(date))
            .filter(part -> !result.isWhole() || result.lacking().contains(part.account()) || part.hasUnreconciledMoney(books)).toList();
        final LocalDate from = first(behind);
        if (result.obstacle() != null) {
            return new ReconciliationGate(result.withholding(), List.of(), Objects.requireNonNullElse(from, date), result.obstacle());
        }
        for (final Part part : behind) {
            final String reason = result.unexplained().contains(part.account()) ? null
                : reasonToWait(books, plan, runs, date, part, result);
            if (reason != null) {
                return new ReconciliationGate(result.withholding(), List.of(), from, reason);
            }
        }
        // The ledger records only whether a run pays by the books, so one run cannot do both.
        if (behind.stream().anyMatch(part -> result.unexplained().contains(part.account()))) {
            return new ReconciliationGate(result.withholding(), behind, null, null);
        }
        return new ReconciliationGate(result.withholding(), List.of(), from, null);
    }

    /** A run that has begun can no longer wait. It pays unreconciled money only if the ledger has that decision. */
    static ReconciliationGate ofBegun(final Books books, final Runs runs, final Run run, final Withholding known) {
        if (runs.unreconciledFrom(run) != null) {
            return new ReconciliationGate(known, List.of(), runs.unreconciledFrom(run), null);
        }
        return new ReconciliationGate(known, known.parts().stream().filter(part -> part.account() != Withholding.UNNAMED)
            .filter(part -> !part.next().isAfter(run.bookDate()) && part.hasUnreconciledMoney(books)).toList(), null, null);
    }

    /** The answer if an operator has decided to pay by the books. */
    ReconciliationGate byTheBooks() {
        return new ReconciliationGate(withholding, List.of(), heldBack.isEmpty() ? unreconciled : first(heldBack), null);
    }

    /** Null = the money of the channel's missing bills is paid by the books. */
    private static String reasonToWait(final Books books, final Plan plan, final Runs runs, final LocalDate date, final Part part,
        final Reconciler.Result result) throws IOException {
        final String name = part.account() == Withholding.UNNAMED ? "its channels" : "account " + part.account();
        if (!result.lacking().contains(part.account())) {
            return "no end-of-day run has reconciled " + name + " from " + part.next() + " on";
        }
        final String missing = "the bill of " + part.next() + " for " + name + " is missing, and ";
        if (plan.waitsForBills()) {
            return missing + "the plan has missing-bill = wait";
        }
        if (plan.paysWithoutBills() || !date.isAfter(runs.sentBeforeRestore())) {
            return null;
        }
        return hasGoneBack(books, runs, part) ? missing + "an earlier run has read it" : null;
    }

    /** Returns true if the bills of a channel were reconciled further at the last settlement. */
    private static boolean hasGoneBack(final Books books, final Runs runs, final Part part) {
        final Withholding then = runs.last() == null ? Withholding.NONE : Withholding.read(books, runs, runs.last().begunNs());
        return then != null && then.unreconciled().isBefore(LocalDate.MAX) && then.unreconciled().isAfter(part.next());
    }

    private static LocalDate first(final List<Part> parts) {
        return parts.stream().map(Part::next).min(LocalDate::compareTo).orElse(null);
    }
}
