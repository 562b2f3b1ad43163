package io.suanpan.backoffice.cli;

import io.suanpan.backoffice.export.LineFormat;
import io.suanpan.backoffice.export.PostingExport;
import io.suanpan.backoffice.export.Selection;
import io.suanpan.backoffice.export.WholeFile;
import io.suanpan.backoffice.reconcile.ReconcileSettings;
import io.suanpan.backoffice.reconcile.Reconciliation;
import io.suanpan.backoffice.reconcile.Summary;
import io.suanpan.backoffice.reconcile.SummaryReport;
import io.suanpan.backoffice.reconcile.WorkDirectory;
import io.suanpan.backoffice.sheet.SheetFormat;
import io.suanpan.journal.JournalFiles;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.JournalChoice;
import io.suanpan.node.cli.OutputFormat;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.compose.ProgressReport;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan reconcile}: compares a book date's postings with a channel's bill. */
@Command(name = "reconcile", sortOptions = false,
    description = "Reconciles the postings of a book date with a channel's settlement report (the bill).",
    footer = {"", "Exit codes: 0 no breaks, 1 breaks found, 2 wrong usage or bad input, 5 the comparison could not run.",
        "Reconciliation changes no balance. Check the corrections, then run them with suanpan exec."})
public final class ReconcileVerb extends Verb {
    @Mixin
    private JournalChoice journal;

    @Option(names = "--ours", order = Verb.RARE, paramLabel = "EXPORT.csv",
        description = "Read this export of the book date instead of the journal.")
    private Path ours;

    @Mixin
    private BillOptions bill;

    @Mixin
    private MatchOptions matching;

    @Option(names = "--differences", paramLabel = "FILE",
        description = "Write all breaks to this file, as a workbook if its name ends in .xlsx, and otherwise as CSV.")
    private Path differences;

    @Option(names = "--differences-format", order = Verb.RARE, paramLabel = "xlsx|spreadsheet|csv",
        description = "spreadsheet: CSV in which text stays text (default); csv: exact, for programs (default with --output json).")
    private TableFormat differencesFormat;

    @Option(names = "--corrections", paramLabel = "FILE",
        description = "Write commands that post the breaks to the --suspense account into this file, one per line.")
    private Path corrections;

    @Option(names = "--suspense", paramLabel = "ACCOUNT", description = "With --corrections: the suspense account.")
    private Long suspense;

    @Option(names = "--work", order = Verb.RARE, paramLabel = "DIR",
        description = "Directory for temporary files. It needs twice the size of both inputs (default: the system's temporary directory).")
    private Path work;

    @Option(names = "--output", paramLabel = "text|json", defaultValue = "text", description = "Format of the summary (default: text).")
    private OutputFormat output;

    /** Formats of the differences, named as those of an export. */
    enum TableFormat {
        /** Workbook. */
        XLSX,
        /** CSV for spreadsheets. */
        SPREADSHEET,
        /** Exact CSV. */
        CSV
    }

    @Override
    public Integer call() throws IOException {
        if ((corrections == null) != (suspense == null)) {
            throw VerbException.badInput("--corrections needs --suspense, and --suspense needs --corrections");
        }
        try (WorkDirectory directory = new WorkDirectory(work)) {
            final ReconcileSettings context = matching.settings(directory.path());
            final Summary summary = reconcile(context, ours == null ? export(directory.path().resolve("ours.csv")) : ours);
            final SummaryReport report = new SummaryReport(context, summary);
            switch (output) {
                case TEXT -> report.print(out());
                case JSON -> out().println(report.json());
            }
            return summary.isEqual() ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private SheetFormat sheetFormat() {
        if (differencesFormat == null) {
            final SheetFormat named = SheetFormat.of(differences);
            return named == SheetFormat.CSV && output == OutputFormat.JSON ? SheetFormat.PLAIN : named;
        }
        return switch (differencesFormat) {
            case XLSX -> SheetFormat.XLSX;
            case SPREADSHEET -> SheetFormat.CSV;
            case CSV -> SheetFormat.PLAIN;
        };
    }

    private Path export(final Path file) throws IOException {
        final JournalFiles files = journal.files();
        final Selection selection = Selection.ofBookDate(matching.epochDay());
        try (ProgressReport progress = progress("reading the journal");
            OutputStream out = Files.newOutputStream(file)) {
            new PostingExport(selection, Set.of(matching.account()), progress).run(JournalChoice.states(files), LineFormat.CSV, out);
        }
        return file;
    }

    /** The files get their names only when both are complete. */
    private Summary reconcile(final ReconcileSettings context, final Path export) throws IOException {
        try (TaskReports progress = new TaskReports(isInteractive());
            WholeFile differenceFile = differences == null ? null : new WholeFile(differences);
            WholeFile correctionFile = corrections == null ? null : new WholeFile(corrections)) {
            final Reconciliation reconciliation = new Reconciliation(context, progress);
            if (differenceFile != null) {
                reconciliation.differences(differenceFile.stream(), sheetFormat());
            }
            if (correctionFile != null) {
                reconciliation.corrections(suspense, correctionFile.stream());
            }
            final Summary summary = reconciliation.run(export, bill.files(matching.currency(), context.bookDate()));
            if (correctionFile != null && !summary.isComplete()) {
                throw VerbException.badInput("--corrections: book date " + matching.bookDate() + " is still open");
            }
            if (differenceFile != null) {
                differenceFile.complete();
            }
            if (correctionFile != null) {
                correctionFile.complete();
            }
            return summary;
        }
    }

    @Override
    public int failureCode(final Throwable failure) {
        return ExitCode.NOT_CHECKED;
    }
}
