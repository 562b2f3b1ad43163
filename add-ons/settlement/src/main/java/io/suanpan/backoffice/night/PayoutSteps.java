package io.suanpan.backoffice.night;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.night.NightReport.Outcome;
import io.suanpan.backoffice.reconcile.OrderNumber;
import io.suanpan.backoffice.settle.SettleReport;
import io.suanpan.backoffice.settle.Settlement;
import io.suanpan.backoffice.settle.UnpaidItems;
import io.suanpan.backoffice.settle.bank.AnswerReport;
import io.suanpan.backoffice.settle.bank.BankAnswers;
import io.suanpan.backoffice.settle.bank.LostPayouts;
import io.suanpan.backoffice.settle.bank.SettleProgress;
import io.suanpan.backoffice.settle.bank.StatementLines;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.plan.MerchantList;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PlanPublisher;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.RunAttribute;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.FileStamp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Steps of an end-of-day run for one settlement plan. Their state is in the ledger. */
final class PayoutSteps {
    private final Books books;
    private final SettlementPlan plan;
    private final NightDirectory directory;
    private final NightReport report;
    private final DayPostings days;
    private final SettleProgress progress;
    /** True if this run has left a merchant out, or has found that the cause of an earlier one lasts. */
    private boolean hasProblems;
    /** The {@link SettleReport#task} of the last date that this run has tried. */
    private String task;

    PayoutSteps(final Books books, final SettlementPlan plan, final NightDirectory directory, final NightReport report,
        final DayPostings days, final SettleProgress progress) {
        this.days = days;
        this.books = books;
        this.plan = plan;
        this.directory = directory;
        this.report = report;
        this.progress = progress;
    }

    /** Files of the bank in a directory, by name, without hidden ones and downloads that are under way. */
    static List<Path> answers(final Path directory) throws IOException {
        if (!FileLookup.isDirectory(directory)) {
            throw new BadInputException(directory + ": is not a directory. Create it, or fix settlement.answers");
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> FileLookup.isRegularFile(file) && !file.getFileName().toString().matches("\\..*|.*\\.(part|tmp)"))
                .sorted().toList();
        }
    }

    /** Newest book date that is settled; 1970 = none is. */
    LocalDate settled() {
        return runs().settled();
    }

    /** Books an answer of the bank, unless an earlier run has booked all of it. */
    void answer(final Path file) throws IOException {
        once(file.getFileName().toString(), FileStamp.of(file), () -> {
            final AnswerReport answer = bank().note(file);
            tell(answer);
            return answer.problems() == 0;
        });
    }

    /** Books the lines of a day's statements, unless an earlier run has. */
    void statements(final BankDays days, final LocalDate date, final LocalDate proved) throws IOException {
        final String stamp = days.stamp(date);
        if (!stamp.isEmpty()) {
            once("statements/" + date, stamp + days.essence(), () -> {
                try (StatementLines lines = new StatementLines(plan, date)) {
                    days.read(date, lines::add);
                    final AnswerReport answer = bank().note(lines, proved);
                    tellNews(answer);
                    return answer.problems() + answer.pending() == 0;
                }
            });
        }
    }

    /** See {@link BankAnswers#confirm}. */
    void confirm(final LocalDate agreed) throws IOException {
        tellNews(bank().confirm(agreed));
    }

    SettlementPlan plan() {
        return plan;
    }

    /** Tells the console the plan, once for each book date. See {@link PlanPublisher#publish}. */
    void publish(final List<SettlementPlan> all) throws IOException {
        once("notices/", report.today().toString(),
            () -> new PlanPublisher(books, plan).publish(all.indexOf(plan) + 1, all.size(),
                report.today(), directory.file(".notices-" + plan.controlAccount())));
    }

    /** Lists what is unpaid, given all plans of the currency. */
    void listUnpaid(final List<SettlementPlan> all) throws IOException {
        hasProblems |= new UnpaidList(plan, report).write(books, directory.file("unpaid-" + plan.controlAccount() + ".csv"),
            new Merchants(books, all)::has);
    }

    void setAsideReturnedFiles() throws IOException {
        for (final String returned : new Settlement(books.client(), plan, progress).setAsideReturnedFiles()) {
            report.add(Outcome.STOPPED, returned);
            report.stop(NightStep.PAID_OUT, report.newest());
        }
    }

    /** Settles a date. For a settled one, this only delivers files that a killed run has left behind. Returns false if the date waits. */
    boolean settle(final LocalDate date) throws IOException {
        final SettleReport settled = new Settlement(books.client(), plan, progress).reading(days).run(date);
        final boolean waits = settled.waits();
        task = settled.task();
        hasProblems |= settled.outcome() == SettleReport.Outcome.SETTLED && settled.problems() > 0;
        if (waits || settled.outcome() == SettleReport.Outcome.SETTLED || !settled.files().isEmpty()) {
            report.add(waits ? Outcome.WAITING : Outcome.DONE, settled::print);
        }
        return !waits;
    }

    /** Returns true if a rejection can be waiting for the bank's balance. */
    boolean hasUnusualPayouts() {
        return runs().hasUnusualPayouts();
    }

    /** Date of the newest settlement, if the control total of a merchant has failed in it; otherwise the last of all dates. */
    LocalDate unexplained() {
        final Runs runs = runs();
        final Run run = runs.last();
        return run != null && runs.attribute(run, RunAttribute.UNEXPLAINED) > 0 ? run.bookDate() : LocalDate.MAX;
    }

    /** Notes the state of each date. Merchants that a run has left out matter only until the next one, which tries them again. */
    void note() throws IOException {
        if (task != null) {
            report.stop(NightStep.SETTLED, report.newest());
            report.add(Outcome.STOPPED, task);
        }
        final LocalDate unexplained = unexplained();
        if (unexplained.isBefore(report.today())) {
            directory.forgetProofs(plan.ledger(), unexplained, report.today());
            report.dates().stream().filter(date -> !date.isBefore(unexplained)).forEach(date -> report.stop(NightStep.PROVED, date));
            report.audit(unexplained + ": the control totals of merchants have failed");
        }
        final Runs runs = runs();
        if (runs.awaitsComparison()) {
            report.stop(NightStep.PAID_OUT, runs.sentBeforeRestore());
            report.task(LostPayouts.TASK, report.settleCommand(plan.file()) + LostPayouts.OPTIONS);
        }
        for (final LocalDate date : report.dates()) {
            final Run run = runs.covering(date);
            if (run == null || run.state() == Run.State.BEGUN) {
                report.note(date, NightStep.SETTLED, State.WAITING, 0);
                report.note(date, NightStep.PAID_OUT, State.WAITING, 0);
                continue;
            }
            final boolean isOwn = run.bookDate().equals(date);
            final State done = isOwn ? State.DONE : State.COVERED;
            report.note(date, NightStep.SETTLED, done, isOwn ? run.payouts() : 0);
            report.note(date, NightStep.PAID_OUT, run.state() == Run.State.PAID_OUT ? done : State.WAITING, isOwn ? run.payouts() : 0);
            if (isOwn && runs.isUnheard(plan, run, report.today())) {
                report.stop(NightStep.PAID_OUT, date);
                report.add(Outcome.STOPPED, date + ": the bank has not answered its file");
                report.task(UnpaidItems.unheard(plan, date), report.settleCommand(plan.file()) + " --answers FILE");
            }
            if (isOwn && run.problems() > 0 && runs.covering(date.plusDays(1)) == null && (hasProblems || hasUnnamedProblems(runs))) {
                report.stop(NightStep.SETTLED, date);
                report.add(Outcome.STOPPED,
                    date + ": merchants that could not be settled: " + run.problems() + ". Their list is in " + plan.output()
                        + "; the next date tries them again");
            }
        }
    }

    /** A row without an account has no note in the ledger, and nor has a reserve whose age the node has forgotten. */
    private boolean hasUnnamedProblems(final Runs runs) throws IOException {
        final List<Merchant> unnamed = new ArrayList<>();
        MerchantList.forEach(plan, rows -> rows.stream().filter(row -> row.account() == 0).forEach(unnamed::add));
        return !unnamed.isEmpty() || (!runs.areWhole()
            && plan.terms().stream().anyMatch(terms -> runs.before(runs.settled().minusDays(terms.reserveDays() - 1L)) == null));
    }

    /** The mark only saves time: the ledger takes each piece of evidence once. */
    private void once(final String name, final String version, final NightDirectory.Work booking) throws IOException {
        NightDirectory.once(directory.file("answers").resolve(plan.controlAccount() + "-" + OrderNumber.hash(name)),
            version + '@' + books.epochNs(), booking); // a restore can have lost the bookings
    }

    private void tellNews(final AnswerReport answer) {
        if (answer.paid() + answer.givenBack() + answer.problems() > 0) {
            tell(answer);
        }
    }

    private void tell(final AnswerReport answer) {
        report.add(answer.problems() == 0 ? Outcome.DONE : Outcome.STOPPED, answer::print);
        if (answer.problems() > 0) {
            report.stop(NightStep.PAID_OUT, report.newest());
        }
    }

    private BankAnswers bank() {
        return new BankAnswers(books, plan, progress);
    }

    private Runs runs() {
        return new Runs(books, plan.controlAccount());
    }
}
