package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.calculation.Terms;
import io.suanpan.backoffice.settle.confirm.Confirmer;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Payout;
import io.suanpan.backoffice.settle.stored.PayoutRecord;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.RunAttribute;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.backoffice.settle.stored.Sources;
import io.suanpan.client.StatementRow;
import java.time.LocalDate;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Dates and moments of one run, which all its merchants share. Thread-safe. */
final class Schedule {
    /** Dates before its cutoff that the first run of a plan expects to settle. */
    private static final int FIRST_RUN_DAYS = 31;

    final SettlementPlan plan;
    final LocalDate date;
    /** Postings from this time on do not count. */
    final long untilNs;
    /** Beginning of the run before; 0 = there is none. */
    final long previousNs;

    final Runs runs;
    /** Earlier payouts that need an operator, by the accounts of their merchants. */
    final Map<Long, List<Payout>> unclear;
    final Confirmer.Rules rules;
    final UnbilledSales unbilledSales;

    private final Map<String, LocalDate> cutoffs = new HashMap<>();
    private final Map<String, Long> settledNs = new HashMap<>();
    private final Map<String, LocalDate> unsettled = new HashMap<>();

    Schedule(final SettlementPlan plan, final Runs runs, final LocalDate date, final Sources sources,
        final Map<Long, List<Payout>> unclear) {
        rules = Confirmer.Rules.of(plan, sources, date);
        unbilledSales = new UnbilledSales(sources.claims());
        this.unclear = unclear;
        this.plan = plan;
        this.runs = runs;
        this.date = date;
        final Run previous = runs.before(date);
        untilNs = runs.of(date) == null ? Long.MAX_VALUE : runs.of(date).begunNs();
        final long waiting = previous == null ? -1 : runs.attribute(previous, RunAttribute.WAITING);
        previousNs = previous == null ? 0 : previous.begunNs();
        for (final Terms terms : plan.terms()) {
            final LocalDate cutoff = terms.cycle().cutoff(date, plan.calendar());
            final LocalDate before = terms.cycle().cutoff(dateBefore(), plan.calendar());
            if (cutoff.isAfter(before)) {
                cutoffs.put(terms.name(), cutoff);
                settledNs.put(terms.name(), dueNs(before));
                final LocalDate first = previous != null ? before.plusDays(1) : firstOfFirstRun(plan, cutoff);
                unsettled.put(terms.name(), waiting < 0 ? first
                    : LocalDate.ofEpochDay(Math.min(first.toEpochDay(), Math.max(waiting, date.toEpochDay() - FIRST_RUN_DAYS))));
            }
        }
    }

    /** Last book date whose proceeds are due; null = these merchants have had no payday since the run before. */
    LocalDate cutoff(final Terms terms) {
        return cutoffs.get(terms.name());
    }

    /** First book date whose postings these merchants are likely to need, if they have a {@link #cutoff}. */
    LocalDate firstUnsettled(final Terms terms) {
        return unsettled.get(terms.name());
    }

    /** The same for the first run of a plan. */
    static LocalDate firstOfFirstRun(final SettlementPlan plan, final LocalDate cutoff) {
        return Collections.max(List.of(plan.start().minusDays(1), cutoff.minusDays(FIRST_RUN_DAYS)));
    }

    /** Returns true if a restore has lost the run, and the bank has its file. */
    boolean isLost() {
        return !date.isAfter(runs.sentBeforeRestore());
    }

    /** Date of the run before, or else the day before. */
    LocalDate dateBefore() {
        return runs.before(date) == null ? date.minusDays(1) : runs.before(date).bookDate();
    }

    /** Dates of the runs since the last payday of some terms, without this run, oldest first. */
    List<LocalDate> sincePayday(final Terms terms) {
        final LocalDate cutoff = terms.cycle().cutoff(date, plan.calendar());
        return runs.all().stream().map(Run::bookDate)
            .filter(each -> each.isBefore(date) && !each.isBefore(cutoff) && terms.cycle().cutoff(each, plan.calendar()).equals(cutoff))
            .toList();
    }

    /** Time before which all postings of these merchants were due in earlier runs; 0 = none is known. */
    long settledNs(final Terms terms) {
        return settledNs.getOrDefault(terms.name(), 0L);
    }

    /** Time up to which all that went into a reserve is due; 0 = nothing is. */
    long reserveDueNs(final Terms terms) {
        final Run run = runs.before(firstKept(terms));
        return run == null ? 0 : run.settledNs();
    }

    /** First book date whose reserve is not due yet. */
    LocalDate firstKept(final Terms terms) {
        return date.minusDays(Math.max(0, terms.reserveDays() - 1));
    }

    /** Beginning of the run that has made a record; that of the record itself, if the run is unknown. */
    long begunNs(final StatementRow record) {
        final Run run = PayoutRecord.of(record).controlAccount() == plan.controlAccount() ? runs.of(SettlementStep.date(record.id()))
            : null;
        return run == null ? record.timestampNs() : run.begunNs();
    }

    /** Returns true if all postings before a time are known to have a book date that is not after the cutoff. */
    boolean isDue(final long timeNs, final LocalDate cutoff) {
        return dueNs(cutoff) >= timeNs;
    }

    private long dueNs(final LocalDate cutoff) {
        return runs.all().stream().filter(run -> !run.begin().bookDate().isAfter(cutoff)).mapToLong(Run::begunNs).max().orElse(0);
    }
}
