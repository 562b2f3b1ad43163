package io.suanpan.backoffice.night;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.settle.AccountLists;
import io.suanpan.backoffice.settle.UnlistedAccounts;
import io.suanpan.backoffice.settle.bank.SettleProgress;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.acts.NightNote.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One end-of-day run. It performs every step that a closed book date still lacks, oldest first, so it can be killed and repeated. It reads
 * no clock. A failed step blocks only the steps that depend on it. For one use, on one thread.
 */
public final class NightRun {
    private static final int MOST_TASKS = 10;

    private final SuanpanClient client;
    private final Books books;
    private final AccountLists accounts;
    private final NightPlan plan;
    private final ReconcileProgress progress;
    private final SettleProgress settling;
    private final NightReport report;
    private final DayPostings days;

    private final List<PayoutSteps> payouts = new ArrayList<>();
    private Channels channels;
    private LocalDate last;
    private LocalDate accepted;
    private Set<String> cleared = Set.of();

    /**
     * Creates a run. The client stays open.
     *
     * @param today current book date of the ledger
     */
    public NightRun(final SuanpanClient client, final AccountLists accounts, final NightPlan plan, final LocalDate today,
        final ReconcileProgress progress,
        final SettleProgress settling) {
        this.client = client;
        this.books = new Books(client);
        this.accounts = accounts;
        this.plan = plan;
        this.progress = progress;
        this.settling = settling;
        days = new DayPostings(plan.directory().resolve("postings"), progress);
        report = new NightReport(plan.firstDate(), today);
        report.name(plan.file(), "");
        last = report.newest();
    }

    /** Leaves out the dates after one. */
    public NightRun until(final LocalDate date) {
        last = closed("--book-date", date);
        return this;
    }

    /** Lets the items that are open up to a date no longer stop a settlement. They stay open. */
    public NightRun accepting(final LocalDate date) {
        accepted = closed("--accept", date);
        return this;
    }

    /** Ends open items, by their ids, without a correction, and releases what is withheld for them. */
    public NightRun clearing(final List<String> ids) {
        cleared = Set.copyOf(ids.stream().map(id -> id.strip().toLowerCase(Locale.ROOT)).toList());
        return this;
    }

    /** Adds options to the commands that the report proposes. */
    public NightRun naming(final String options) {
        report.name(plan.file(), options);
        return this;
    }

    /**
     * Performs the run.
     *
     * @throws BadInputException if the directory is that of other books, or an item to clear is not open
     * @throws IOException       if the directory cannot be used
     */
    public NightReport run() throws IOException {
        try (NightDirectory directory = new NightDirectory(plan.directory())) {
            plan.plans().forEach(each -> payouts.add(new PayoutSteps(client, each, directory, report, days, settling)));
            channels = new Channels(books, plan, directory, report, settled());
            channels.clear(cleared);
            payouts.forEach(each -> report.attempt("settlement", Step.PAID_OUT, report::newest, each::setAsideReturnedFiles));
            channels.reconcile(last, days, progress);
            if (accepted != null) {
                channels.accept(accepted);
            }
            channels.review();
            final List<PayoutSteps> informed = payouts.stream()
                .filter(each -> report.attempt("settlement", Step.SETTLED, report::newest, () -> withhold(each.plan()))).toList();
            report.attempt("breaks", Step.DIFFERENCES, report::newest, this::listBreaks);
            hearBanks(directory);
            informed.forEach(this::settle);
            payouts.stream().filter(each -> plan.searchesUnlisted()).map(each -> each.plan().ledger()).distinct().forEach(
                ledger -> report.attempt("merchants", Step.SETTLED, report::newest,
                    () -> new UnlistedAccounts(books, plan.plans(ledger)).search(accounts)));
            payouts.forEach(this::note);
            report.attempt("postings", Step.SETTLED, report::newest, () -> days.forgetBefore(books, this::firstNeeded));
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

    private LocalDate closed(final String option, final LocalDate date) {
        if (date.isBefore(plan.firstDate()) || !date.isBefore(report.today())) {
            throw new BadInputException(
                option + ": must be a closed book date from " + plan.firstDate() + " on; the current one is " + report.today());
        }
        return date;
    }

    /** Newest date that all plans have settled. Without a plan, or if they cannot be read, the one before the newest. */
    private LocalDate settled() {
        final List<LocalDate> dates = new ArrayList<>();
        for (final PayoutSteps each : List.copyOf(payouts)) {
            if (!report.attempt("settlement", Step.SETTLED, report::newest, () -> dates.add(each.settled()))) {
                payouts.remove(each);
                report.unknown(Step.SETTLED, Step.PAID_OUT);
            }
        }
        return dates.isEmpty() ? report.newest().minusDays(1) : Collections.min(dates);
    }

    /** Before the settlement, so that it pays again what the bank has given back. */
    private void hearBanks(final NightDirectory directory) {
        final Set<PayoutSteps> unread = new HashSet<>();
        final List<Path> answers = new ArrayList<>();
        if (plan.answers() != null) {
            report.attempt("answers", Step.PAID_OUT, report::newest, () -> answers.addAll(PayoutSteps.answers(plan.answers())));
        }
        for (final PayoutSteps each : payouts) {
            for (final Path file : answers) {
                if (!report.attempt("answers", Step.PAID_OUT, report::newest, () -> each.answer(file))) {
                    unread.add(each);
                }
            }
        }
        final Map<Integer, LocalDate> agreed = new HashMap<>();
        plan.banks().forEach(bank -> agreed.put(bank.money().ledger(), prove(bank, directory)));
        for (final PayoutSteps each : payouts) { // without statements, an answer that cannot be read may be the one that contradicts
            report.attempt("answers", Step.PAID_OUT, report::newest,
                () -> each.confirm(agreed.getOrDefault(each.plan().ledger(), unread.contains(each) ? LocalDate.EPOCH : null)));
        }
    }

    /**
     * Books and reconciles the bank's statements. Returns the newest date up to which they show all that the bank has paid; 1970 = none.
     */
    private LocalDate prove(final Bank bank, final NightDirectory directory) {
        final int ledger = bank.money().ledger();
        final BankReconciliation reconciliation = new BankReconciliation(bank, books, accounts, plan.plans(ledger), directory, report);
        final LocalDate open = Stream
            .concat(channels.all.stream().filter(each -> each.channel().money().ledger() == ledger).map(ChannelReconciliation::next),
                channels.openBreaks.stream().filter(each -> each.channel().money().ledger() == ledger).map(OpenBreaks::oldest))
            .min(LocalDate::compareTo).orElse(LocalDate.MAX);
        final LocalDate proved = reconciliation.newest();
        report.attempt("bank reconciliation", Step.PROVED, report::newest, () -> {
            directory.forgetProofs(ledger, open, report.today());
            reconciliation.forgetOutdated();
        });
        boolean isBooked = true;
        for (final PayoutSteps each : payouts) {
            for (final LocalDate date : report.dates()) {
                if (each.plan().ledger() == ledger && date.isAfter(proved.minusDays(BankReconciliation.MOST_DAYS)) && !date.isAfter(last)) {
                    isBooked &= report.attempt("statements", Step.PAID_OUT, () -> date,
                        () -> each.statements(new BankDays(bank, books), date, proved));
                }
            }
        }
        final BankBookings bookings = bank.rules() == null ? null : new BankBookings(books, bank, directory, channels.all);
        final LocalDate first = Collections.max(List.of(reconciliation.newest(), last.minusDays(BankReconciliation.MOST_DAYS - 1)));
        for (final LocalDate date : report.dates()) {
            if (bookings != null && !date.isBefore(first) && !date.isAfter(last)) {
                report.attempt("statements", Step.PROVED, () -> date, () -> bookings.book(date));
            }
        }
        report.attempt("bank reconciliation", Step.PROVED, report::newest, () -> {
            final LocalDate overdue = bookings == null ? LocalDate.MAX : bookings.overdue(last, reconciliation.newest(), report);
            directory.forgetProofs(ledger, overdue, report.today());
            final LocalDate unexplained = payouts.stream().filter(each -> each.plan().ledger() == ledger).map(PayoutSteps::unexplained)
                .min(LocalDate::compareTo).orElse(LocalDate.MAX);
            reconciliation.run(last, channels.isChecked() ? Collections.min(List.of(open, overdue, unexplained)) : plan.firstDate(),
                payouts.stream().anyMatch(each -> each.plan().ledger() == ledger && each.hasUnusualPayouts()));
        });
        return isBooked ? Collections.min(List.of(reconciliation.agreed(), last)) : LocalDate.EPOCH;
    }

    private void withhold(final Plan of) throws IOException {
        channels.inform(of);
        if (!channels.of(of).isEmpty() && of.billWarning() != null) {
            report.warn(of.billWarning());
        }
    }

    /** Ends the report with the breaks that an operator must decide. Those of another plan's channel are that plan's tasks. */
    private void listBreaks() throws IOException {
        channels.writeLists();
        final String command = report.command("breaks");
        final List<Break> open = channels.breaks().stream().filter(each -> each.state() != Break.State.CARRIED && !each.isWaiting())
            .filter(each -> each.state() != Break.State.KEPT || plan.channels().stream().anyMatch(own -> own.name().equals(each.channel())))
            .filter(each -> each.state() != Break.State.UNRECONCILED || !each.since().isAfter(last)).toList();
        open.stream().limit(MOST_TASKS).forEach(each -> report.task(each.text(),
            command + " --decide " + each.id() + " --as CHOICE"));
        if (open.size() > MOST_TASKS) {
            report.task("and " + (open.size() - MOST_TASKS) + " more", command);
        }
    }

    private void settle(final PayoutSteps each) {
        final LocalDate[] date = {report.newest()};
        report.attempt("settlement", Step.SETTLED, () -> date[0], () -> {
            final LocalDate settled = each.settled();
            if (settled.isAfter(LocalDate.EPOCH)) {
                each.settle(settled, Set.of());
            }
            date[0] = Collections.max(List.of(plan.firstDate(), settled.plusDays(1)));
            while (!date[0].isAfter(last) && channels.maySettle(each.plan(), date[0])
                && each.settle(date[0], channels.unexplained(date[0]))) {
                date[0] = date[0].plusDays(1);
            }
            each.publish(plan.plans());
        });
    }

    private void note(final PayoutSteps each) {
        report.attempt("settlement", Step.PAID_OUT, report::newest, each::listUnpaid);
        if (!report.attempt("settlement", Step.SETTLED, report::newest, each::note)) {
            report.unknown(Step.SETTLED, Step.PAID_OUT);
        }
    }

}
