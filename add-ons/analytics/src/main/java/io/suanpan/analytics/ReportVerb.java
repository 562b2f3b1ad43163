package io.suanpan.analytics;

import io.suanpan.analytics.report.ReportPage;
import io.suanpan.analytics.tables.Database;
import io.suanpan.analytics.tables.Day;
import io.suanpan.backoffice.export.WholeFile;
import io.suanpan.backoffice.night.NightPlan;
import io.suanpan.node.cli.DateText;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.Tools;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan report}: writes the page of one book date. */
@Command(name = "report",
    description = "Writes one HTML page about a book date: volume, fees, declines, refunds, disputes, payouts and reserves.")
public final class ReportVerb extends Verb {
    @Mixin
    private BookOptions books;

    @Option(names = "--book-date", required = true, paramLabel = "D",
        description = "A closed book date or the current one, as YYYY-MM-DD. Use none for the time before the first day-cut.")
    private String bookDate;

    @Option(names = "--code", paramLabel = "N", arity = "1..*", split = ",",
        description = "Counts only payments with these transfer codes, for example to leave out top-ups and payouts.")
    private List<Integer> codes = List.of();

    @Option(names = "--night", paramLabel = "FILE",
        description = "Plan file of the end-of-day run (suanpan night). Adds the channels' settlement reports, breaks, unpaid merchants "
            + "and the bank reconciliation to the page.")
    private Path night;

    @Option(names = "--out", paramLabel = "FILE", description = "Output file (default: report-D.html).")
    private Path out;

    @Override
    public Integer call() throws IOException {
        Tools.requireSettlement();
        final int date = DateText.epochDay("--book-date", bookDate);
        final Path file = out == null ? Path.of("report-" + Day.text(date) + ".html") : out;
        final NightPlan nights = night == null ? null : NightPlan.read(night);
        try (WholeFile page = new WholeFile(file); Database opened = books.open(progress("reading"))) {
            final List<Day> days = opened.days();
            final Day day = days.stream().filter(each -> each.date() == date).findFirst().orElseThrow(() -> VerbException.badInput(
                "--book-date: there is no book date " + bookDate + (days.isEmpty() ? ""
                    : ". The first is " + Day.text(days.get(0).date()) + ", the last " + Day.text(days.get(days.size() - 1).date()))));
            page.stream().write(new ReportPage(opened.duck(), day, codes, nights).html().getBytes(StandardCharsets.UTF_8));
            page.complete();
        } catch (final SQLException e) {
            throw VerbException.failed(Queries.message(e), e);
        }
        out().println(file);
        out().flush();
        return ExitCode.OK;
    }
}
