package io.suanpan.backoffice.night;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.settle.AccountLists;
import io.suanpan.backoffice.settle.UnlistedAccounts;
import io.suanpan.backoffice.settle.bank.SettleProgress;
import io.suanpan.backoffice.settle.confirm.Confirmations;
import io.suanpan.backoffice.settle.confirm.Unreconciled;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * One end-of-day run. It performs every step that a closed book date still lacks, oldest first, so it can be killed and repeated. It reads
 * no clock. A failed step blocks only the steps that depend on it. For one use, on one thread.
 */
public final class NightRun {
    private final Books books;
    private final AccountLists accounts;
    private final IntFunction<Confirmations.Accounts> withUnconfirmed;
    private final NightPlan plan;
    private final ReconcileProgress progress;
    private final SettleProgress settling;
    private final NightReport report;
    private final DayPostings days;

    private final List<PayoutSteps> payouts = new ArrayList<>();
    private Channels channels;
    private LocalDate last;

    /**
     * Creates a run. The client stays open.
     *
     * @param withUnconfirmed finds the accounts of a currency that have unconfirmed money
     * @param today           current book date of the ledger
     */
    public NightRun(final SuanpanClient client, final AccountLists accounts, final IntFunction<Confirmations.Accounts> withUnconfirmed,
        final NightPlan plan, final LocalDate today,
        final ReconcileProgress progress,
        final SettleProgress settling) {
        this.books = new Books(client);
        this.accounts = accounts;
        this.withUnconfirmed = withUnconfirmed;
        this.plan = plan;
        this.progress = progress;
        this.settling = settling;
        days = new DayPostings(plan.directory().resolve("postings"), progress);
        report = new NightReport(plan, today);
        last = report.newest();
    }

    /** Leaves out the dates after one. */
    public NightRun until(final LocalDate date) {
        if (date.isBefore(plan.firstDate()) || !date.isBefore(report.today())) {
            throw new BadInputException(
                "--book-date: must be a closed book date from " + plan.firstDate() + " on; the current one is " + report.today());
        }
        last = date;
        return this;
    }

    /** Adds options to the commands that the report proposes. */
    public NightRun naming(final String options) {
        report.nameNode(options);
        return this;
    }

    /**
     * Performs the run.
     *
     * @throws BadInputException if the directory is that of other books, or of another plan
     * @throws IOException       if the directory cannot be used
     */
    public NightReport run() throws IOException {
        try (NightDirectory directory = NightDirectory.open(plan)) {
            plan.plans().forEach(each -> payouts.add(new PayoutSteps(books, each, directory, report, days, settling)));
            if (payouts.removeIf(each -> !report.attempt("settlement", NightStep.SETTLED, report::newest, each::settled))) {
                report.unknown(NightStep.SETTLED, NightStep.PAID_OUT);
            }
            channels = new Channels(books, plan, directory, report);
            payouts.forEach(each -> report.attempt("settlement", NightStep.PAID_OUT, report::newest, each::setAsideReturnedFiles));
            channels.reconcile(last, days, progress);
            channels.review(true);
            report.attempt("breaks", NightStep.DIFFERENCES, report::newest, channels::list);
            channels.publish(new BankSteps(books, accounts, plan, directory, report, channels.all, payouts).run(last)::containsKey);
            payouts.forEach(this::settle);
            plan.ledgers()
                .forEach(ledger -> report.attempt("confirmations", NightStep.SETTLED, report::newest, () -> confirm(ledger, directory)));
            payouts.stream().filter(_ -> plan.searchesUnlisted()).map(each -> each.plan().ledger()).distinct()
                .forEach(ledger -> report.attempt("merchants", NightStep.SETTLED, report::newest,
                    () -> new UnlistedAccounts(books, plan.plans(ledger)).search(accounts)));
            payouts.forEach(this::note);
            report.attempt("postings", NightStep.SETTLED, report::newest, () -> days.forgetBefore(books, this::firstNeeded));
        }
        return report;
    }

    /** First book date whose postings a later run reads. */
    private LocalDate firstNeeded() {
        return Stream
            .concat(channels.all.stream().map(ChannelReconciliation::next),
                payouts.stream().map(each -> each.plan().firstUnsettled(each.settled())))
            .min(LocalDate::compareTo).orElse(report.today());
    }

    private void settle(final PayoutSteps each) {
        final LocalDate[] date = {report.newest()};
        report.attempt("settlement", NightStep.SETTLED, () -> date[0], () -> {
            final LocalDate settled = each.settled();
            if (settled.isAfter(LocalDate.EPOCH)) {
                each.settle(settled);
            }
            date[0] = Collections.max(List.of(plan.firstDate(), settled.plusDays(1)));
            while (!date[0].isAfter(last) && each.settle(date[0])) {
                date[0] = date[0].plusDays(1);
            }
            each.publish(plan.plans());
        });
    }

    /** Confirms for the accounts that no settlement has, and names the money that no channel reconciles. */
    private void confirm(final int ledger, final NightDirectory directory) throws IOException {
        final Confirmations confirmations = channels.confirmations(ledger);
        NightDirectory.once(directory.confirmed(ledger), confirmations.version() + '@' + books.epochNs(), () -> {
            final String task = Confirmations.task(confirmations.confirm(withUnconfirmed.apply(ledger), days));
            if (task != null) {
                report.stop(NightStep.SETTLED, report.newest());
                report.add(NightReport.Outcome.STOPPED, task);
            }
            return task == null;
        });
        for (final Unreconciled each : confirmations.unreconciled()) {
            report.stop(NightStep.SETTLED, Collections.max(List.of(plan.firstDate(), each.since())));
            report.task(each.text(Money.parse(Integer.toString(ledger)).text(each.amount())),
                report.settleCommand(null) + each.options());
        }
    }

    private void note(final PayoutSteps each) {
        report.attempt("settlement", NightStep.PAID_OUT, report::newest, () -> each.listUnpaid(plan.plans(each.plan().ledger())));
        if (!report.attempt("settlement", NightStep.SETTLED, report::newest, each::note)) {
            report.unknown(NightStep.SETTLED, NightStep.PAID_OUT);
        }
    }
}
