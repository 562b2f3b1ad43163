package io.suanpan.backoffice.cli;

import io.suanpan.backoffice.night.NightPlan;
import io.suanpan.backoffice.night.NightReport;
import io.suanpan.backoffice.night.NightRun;
import io.suanpan.client.SuanpanClient;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.OutputFormat;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.compose.ProgressReport;
import java.io.IOException;
import java.time.LocalDate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan night}: does all that the closed book dates still lack, and tells the node how far each has come. */
@Command(name = "night", sortOptions = false,
    description = "Performs the end-of-day run for all closed book dates: channel reconciliation, settlement and bank reconciliation.",
    footer = {"", "The run is idempotent. You can repeat it, or kill it at any moment: nothing is paid twice.",
        "Exit codes: 0 done, 1 a failure, 2 wrong usage or bad input, 4 an operator has a task, 75 a channel's settlement report "
            + "(bill) has not arrived.",
        "See docs/operate/end-of-day.md."})
public final class NightVerb extends Verb {
    @Mixin
    private NightOptions night;

    @Mixin
    private OutputFormat.Choice output;

    @Option(names = "--book-date", order = Verb.RARE, paramLabel = "D", description = "Skip the book dates after this one.")
    private String bookDate;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (night.seconds < 1) {
            throw usage("--wait: must be at least 1, is " + night.seconds);
        }
        final LocalDate last = bookDate == null ? null : NightPlan.date(bookDate);
        if (bookDate != null && last == null) {
            throw usage("--book-date: must be a date such as 2026-11-24, is " + bookDate);
        }
        final NightPlan plan = NightPlan.read(night.planFile);
        final NodeNights nights = night.nights(err());
        final NightReport report;
        try (SuanpanClient client = night.connect(nights);
            TaskReports progress = new TaskReports(isInteractive());
            ProgressReport settling = ProgressReport.ofThings("settling", "merchants", isInteractive())) {
            final NightRun run = new NightRun(client, nights::accounts, nights::withUnconfirmed, plan, nights.today(), progress,
                (done, all) -> {
                    progress.end();
                    settling.onProgress(0, done, done, all);
                }).naming(night.ofNode());
            if (last != null) {
                run.until(last);
            }
            report = run.run();
        }
        if (output.isJson()) {
            out().println(report.json());
        } else {
            report.print(out());
        }
        nights.note(report);
        return switch (report.outcome()) {
            case DONE -> ExitCode.OK;
            case WAITING -> ExitCode.TRY_AGAIN;
            case STOPPED -> ExitCode.NEEDS_PERSON;
            case BAD_INPUT -> ExitCode.USAGE;
            case FAILED -> ExitCode.FAILED;
        };
    }
}
