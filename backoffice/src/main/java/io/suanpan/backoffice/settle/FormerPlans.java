package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Payout;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.PayoutReader;
import io.suanpan.backoffice.settle.stored.Remark;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.Step;
import io.suanpan.client.Reason;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Payouts that other plans have made before a merchant moved. They hold it back as those of its present plan do. One thread. */
final class FormerPlans {
    /** Days before a plan's start whose payouts are read, if the rows do not show the former plan. */
    private static final int DAYS = 45;

    private final Books books;
    private final long control;
    private final LocalDate start;
    /** Dates whose payouts can hold back a merchant, by the control accounts of their plans. */
    private final Map<Long, List<LocalDate>> watched = new HashMap<>();

    FormerPlans(final Books books, final Plan plan) {
        this.books = books;
        this.control = plan.controlAccount();
        this.start = plan.start();
    }

    /** Reason why a merchant must not be paid; null = there is none. */
    String heldBack(final long merchant, final Takings takings) {
        final List<LocalDate> ofPlan = takings.formerPlan() != 0 ? watched.computeIfAbsent(takings.formerPlan(), this::read)
            : takings.endsAtStart && takings.balance() > 0 ? start.minusDays(DAYS).datesUntil(start).toList() : List.of();
        if (ofPlan.isEmpty() && takings.cameBack.isEmpty()) {
            return null;
        }
        final List<Payout> payouts = books
            .records(
                Stream.concat(ofPlan.stream(), takings.cameBack.stream()).distinct().map(date -> Step.PAYOUT.id(date, merchant)).toList())
            .stream().filter(hold -> hold.result() == Reason.OK && hold.amount() > 0 && hold.userData64() != control)
            .map(hold -> new Payout(PayoutNumber.ofStep(hold.id(), merchant), hold)).toList();
        return new PayoutReader(books).complete(payouts).stream().filter(Payout::holdsBackMerchant).findFirst()
            .map(payout -> "payout " + payout.number + " of the plan with control-account " + payout.hold.userData64() + ": "
                + payout.problem())
            .orElse(null);
    }

    private List<LocalDate> read(final long former) {
        final Runs runs = new Runs(books, former);
        return runs.all().stream().filter(run -> runs.isWatched(run, Remark.HARMLESS)).map(Run::bookDate).toList();
    }
}
