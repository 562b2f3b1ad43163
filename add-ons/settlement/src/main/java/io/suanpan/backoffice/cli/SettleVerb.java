package io.suanpan.backoffice.cli;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.night.NightPlan;
import io.suanpan.backoffice.settle.HeldBackMerchants;
import io.suanpan.backoffice.settle.SettleReport;
import io.suanpan.backoffice.settle.Settlement;
import io.suanpan.backoffice.settle.UnpaidItems;
import io.suanpan.backoffice.settle.bank.AnswerReport;
import io.suanpan.backoffice.settle.bank.BankAnswers;
import io.suanpan.backoffice.settle.bank.LostPayouts;
import io.suanpan.backoffice.settle.bank.SettleProgress;
import io.suanpan.backoffice.settle.confirm.Confirmations;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Decision;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.UnpaidReason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.NodeAddresses;
import io.suanpan.node.cli.OutputFormat;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.text.JsonBytes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan settle}: pays merchants for a closed book date, books the bank's answers, or lists the settlements. */
@Command(name = "settle", sortOptions = false,
    description = "Pays merchants what they are owed for a closed book date, and books the bank's responses.",
    footer = {"", "The command is idempotent. You can kill it at any moment and run it again: nothing is paid twice.",
        "Exit codes: 0 done, 1 a failure or problems that the report lists, 2 wrong usage or bad input, 4 an operator must act, "
            + "75 no settlement report (bill) of the date is reconciled yet."})
public final class SettleVerb extends Verb {
    /** Further payouts are listed once these are decided. */
    private static final int MOST_TASKS = 100;

    @Option(names = "--plan", paramLabel = "FILE", defaultValue = "plan.conf", description = "Settlement plan (default: ./plan.conf).")
    private Path planFile;

    @Option(names = "--book-date", paramLabel = "D", description = "Settle this closed book date, YYYY-MM-DD.")
    private String bookDate;

    @Option(names = "--dry-run", description = "With --book-date: show the totals, and change nothing.")
    private boolean isDry;

    @Option(names = "--answers", paramLabel = "FILE", arity = "1..*", description = "Book these responses from the bank: CSV or pain.002.")
    private List<Path> answers;

    @Option(names = "--decide", paramLabel = "ID",
        description = "Resolve this payout whose status is unclear, or the unclear payouts of this bank file. Ask the bank first.")
    private String decided;

    @Option(names = "--as", paramLabel = "STATE",
        description = "With --decide: paid, rejected or returned.")
    private Decision decision;

    @Option(names = "--confirm-payee", paramLabel = "ACCOUNT",
        description = "Let this merchant be paid to a bank account that is new, or that the bank has called closed.")
    private Long payee;

    @Option(names = "--bank-account", paramLabel = "NUMBER",
        description = "With --confirm-payee: the number that the merchant has confirmed.")
    private String bankAccount;

    @Option(names = "--confirm-source", paramLabel = "ACCOUNT",
        description = "Confirm all that this account has paid to merchants, although no settlement report has it.")
    private Long source;

    @Option(names = "--until", paramLabel = "D", description = "With --confirm-source: the last book date that you have checked.")
    private String until;

    @Option(names = "--status", description = "List the settled book dates, and the payouts that wait for the bank.")
    private boolean showsStatus;

    @Mixin
    private NodeAddresses node;

    @Mixin
    private OutputFormat.Choice output;

    @Option(names = "--changed-plan", order = Verb.RARE,
        description = "With --book-date: finish an interrupted run, even if the plan or the merchants have changed since.")
    private boolean takesChangedPlan;

    @Option(names = "--unreconciled", hidden = true)
    private boolean paysUnreconciled;

    @Option(names = "--rewrite", order = Verb.RARE, paramLabel = "statements|bank-file",
        description = "With --book-date: write lost files again. Never give the bank a file that it already has.")
    private String rewrite;

    @Option(names = "--after-restore", order = Verb.RARE, paramLabel = "D|none",
        description = "Let a restored ledger settle again. D is the newest book date whose file the bank has received.")
    private String sent;

    @Option(names = "--confirm-restore", order = Verb.RARE, paramLabel = "FILE", arity = "1..*",
        description = "Compare the dates that a restore has lost with these bank files, and resume the payouts if they agree.")
    private List<Path> sentFiles;

    @Override
    public Integer call() throws IOException, InterruptedException {
        checkOptions();
        final LocalDate date = date("--book-date", bookDate);
        final LocalDate sentDate = "none".equals(sent) ? null : date("--after-restore", sent);
        final LocalDate last = date("--until", until);
        final SettlementPlan plan = source == null ? SettlementPlan.read(planFile) : null;
        try (SuanpanClient client = node.connect()) {
            if (source != null) {
                Confirmations.confirmSource(new Books(client), source, last);
                return confirmed("the money from account " + source + " until " + last);
            }
            if (payee != null) {
                new Settlement(client, plan, SettleProgress.NONE).confirmPayee(payee, bankAccount);
                return confirmed("bank account " + bankAccount + " of account " + payee);
            }
            if (sentFiles != null) {
                new Settlement(client, plan, SettleProgress.NONE).confirmRestore(sentFiles);
                return confirmed("the payouts before the restore");
            }
            if (sent != null) {
                new Settlement(client, plan, SettleProgress.NONE).afterRestore(sentDate);
                err().println("If the ledger has declined a withdrawal that you sent again, book it by a pay_order by_channel before you "
                    + "settle. Otherwise its money is paid twice.");
            }
            if (showsStatus || sent != null) {
                return status(Runs.read(client, plan.controlAccount()));
            }
            if (decided != null) {
                return show(new BankAnswers(client, plan).decide(PayoutNumber.parse(decided), decision)) == 0 ? ExitCode.OK
                    : ExitCode.FAILED;
            }
            return date == null ? answer(client, plan) : settle(client, plan, date);
        }
    }

    private void checkOptions() {
        if (Stream.of(bookDate, answers, decided, payee, source, sent, sentFiles).filter(Objects::nonNull).count()
            != (showsStatus ? 0 : 1)) {
            throw usage("specify one of --book-date, --answers, --decide, --confirm-payee, --confirm-source, --status, --after-restore "
                + "and --confirm-restore");
        }
        if ((payee == null) != (bankAccount == null) || (source == null) != (until == null)) {
            throw usage("--confirm-payee goes with --bank-account, and --confirm-source with --until");
        }
        if ((decided == null) != (decision == null) || (decided != null && PayoutNumber.parse(decided) == null)) {
            throw usage("--decide needs the id of a payout or bank file, such as 20261124-20010001, and --as");
        }
        if (Stream.of(isDry, takesChangedPlan, rewrite != null).filter(given -> given).count() > (bookDate == null ? 0 : 1)) {
            throw usage("--dry-run, --changed-plan and --rewrite need --book-date, and cannot be combined");
        }
        if (paysUnreconciled) {
            throw usage(
                "--unreconciled no longer exists: a late bill delays only its own money. A plan without bills needs missing-bill = pay");
        }
        if (rewrite != null && !rewrite.matches("statements|bank-file")) {
            throw usage("--rewrite: must be statements or bank-file, is " + rewrite);
        }
    }

    private int confirmed(final String subject) {
        out().println(output.isJson() ? new JsonBytes(128).startObject().name("confirmed").escaped(subject).endObject()
            : "confirmed: " + subject + ". The next settlement pays what has waited");
        return ExitCode.OK;
    }

    /** Null = the option is left out. */
    private LocalDate date(final String option, final String text) {
        if (text != null && NightPlan.date(text) == null) {
            throw usage(option + ": must be a date such as 2026-11-24, is " + text);
        }
        return text == null ? null : NightPlan.date(text);
    }

    private int settle(final SuanpanClient client, final SettlementPlan plan, final LocalDate date) throws IOException {
        final SettleReport report;
        try (ProgressReport progress = ProgressReport.ofThings("settling", "merchants", isInteractive());
            TaskReports reading = new TaskReports(isInteractive())) {
            final DayPostings days = new DayPostings(
                isDry || rewrite != null ? null : planFile.resolveSibling(".postings-" + plan.controlAccount()), reading);
            final Settlement settlement = new Settlement(client, plan, (done, all) -> {
                reading.end();
                progress.onProgress(0, done, done, all);
            }).reading(days);
            if (rewrite != null) {
                report = settlement.rewrite(date, rewrite.equals("bank-file"));
            } else {
                report = isDry ? settlement.dryRun(date) : (takesChangedPlan ? settlement.takingChangedPlan() : settlement).run(date);
            }
            if (report.outcome() == SettleReport.Outcome.SETTLED) {
                days.forgetBefore(new Books(client), () -> plan.firstUnsettled(date));
            }
        }
        final Map<String, String> tasks = isDry || rewrite != null ? Map.of() : tasks(client, plan, report);
        if (output.isJson()) {
            out().println(report.json(tasks));
        } else {
            report.print(out());
            tasks.forEach((text, command) -> out().println("To do: " + text + "\n    " + command));
        }
        if (report.problems() > 0 && rewrite == null) {
            return ExitCode.FAILED;
        }
        if (!tasks.isEmpty()) {
            return ExitCode.NEEDS_PERSON;
        }
        return report.outcome() == SettleReport.Outcome.WAITS_FOR_NIGHT ? ExitCode.TRY_AGAIN : ExitCode.OK;
    }

    /** Things that an operator must confirm, each with its command. */
    private Map<String, String> tasks(final SuanpanClient client, final SettlementPlan plan, final SettleReport report)
        throws IOException {
        final String command = "suanpan settle --plan " + planFile;
        final Books books = new Books(client);
        final Map<String, String> tasks = new LinkedHashMap<>();
        if (report.task() != null) {
            tasks.put(report.task(), command + " --book-date " + report.date());
        }
        new Confirmations(books, plan.ledger(), List.of(plan), report.date().plusDays(1)).unreconciled()
            .forEach(each -> tasks.put(each.text(plan.money(each.amount())), command + each.options()));
        final Runs runs = new Runs(books, plan.controlAccount());
        if (runs.awaitsComparison()) {
            tasks.put(LostPayouts.TASK, command + LostPayouts.OPTIONS);
        }
        new HeldBackMerchants(books, plan, runs, _ -> false).list(UnpaidReason::isOfPayee, item -> {
            if (item.options() != null) {
                tasks.put("account " + item.account() + " is not paid: " + item.reason(), command + item.options());
            }
        });
        final LocalDate today = runs.last() == null ? null : runs.last().begin().bookDate();
        final List<Run> overdue = runs.all().stream()
            .filter(run -> run.state() == Run.State.SETTLED && plan.isOverdue(run.begin().bookDate(), today)).toList();
        for (final Run run : overdue) {
            if (runs.isUnheard(plan, run, today)) {
                tasks.put(UnpaidItems.unheard(plan, run.bookDate()), command + " --answers FILE");
            }
        }
        if (!overdue.isEmpty()) {
            new UnpaidItems(books, plan, today, item -> {
                if (item.needsPerson() && tasks.size() < MOST_TASKS) {
                    tasks.put(item.task(), command + Objects.requireNonNullElse(item.options(), " --book-date " + report.date()));
                }
            }).listPayouts();
        }
        return tasks;
    }

    private int answer(final SuanpanClient client, final SettlementPlan plan) throws IOException {
        long problems = 0;
        for (final Path file : answers) {
            final AnswerReport report;
            try (ProgressReport progress = ProgressReport.ofThings("booking", "answers", isInteractive())) {
                report = new BankAnswers(new Books(client), plan, (done, all) -> progress.onProgress(0, done, done, all)).apply(file);
            }
            problems += show(report);
        }
        return problems == 0 ? ExitCode.OK : ExitCode.FAILED;
    }

    /** Returns the number of problems. */
    private long show(final AnswerReport report) {
        if (output.isJson()) {
            out().println(report.json());
        } else {
            report.print(out());
        }
        return report.problems();
    }

    private int status(final Runs runs) {
        final JsonBytes json = new JsonBytes(1_024).startObject().name("runs").startArray();
        final String columns = "%-10s  %-8s  %10s  %18s  %10s  %8s%n";
        final StringBuilder text = new StringBuilder(
            String.format(Locale.ROOT, columns, "book date", "state", "payouts", "minor units", "unanswered", "problems"));
        for (final Run run : runs.all()) {
            final String state = run.state().name().toLowerCase(Locale.ROOT);
            final long open = run.state() == Run.State.SETTLED ? runs.answers(run).open() : 0;
            json.startObject().name("book_date").text(run.bookDate().toString()).name("state").text(state).name("payouts")
                .plain(run.payouts())
                .name("total").plain(run.total()).name("unanswered").plain(open).name("problems").plain(run.problems()).endObject();
            text.append(String.format(Locale.ROOT, columns, run.bookDate(), state.replace('_', ' '), run.payouts(), run.total(), open,
                run.problems()));
        }
        out().print(output.isJson() ? json.endArray().endObject().newLine() : text);
        out().flush();
        return ExitCode.OK;
    }
}
