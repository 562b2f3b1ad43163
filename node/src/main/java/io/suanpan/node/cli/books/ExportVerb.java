package io.suanpan.node.cli.books;

import io.suanpan.backoffice.export.LineFormat;
import io.suanpan.backoffice.export.Selection;
import io.suanpan.journal.JournalFiles;
import io.suanpan.node.cli.DateText;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.FolderExport;
import io.suanpan.node.cli.Tools;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.standalone.notes.Task;
import io.suanpan.standalone.notes.TaskNotes;
import java.io.IOException;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code suanpan export}: writes all postings of one book date. */
@Command(name = "export",
    description = "Exports the postings of a book date from the journal in double-entry form: one debit line and one credit line each.",
    footer = {"", "The last line is a footer with counts and the SHA-256 of all lines before it. A file without a footer is incomplete.",
        "--format parquet adds all closed dates to the folder --out (default: parquet in the data directory), for suanpan sql and Spark."})
public final class ExportVerb extends PostingVerb {
    @Option(names = "--book-date", paramLabel = "D",
        description = "A closed book date or the current one, as YYYY-MM-DD. Use none for the time before the first day-cut. For parquet "
            + "it is optional, and is the last date to export.")
    private String bookDate;

    @Option(names = "--from", order = RARE, paramLabel = "D",
        description = "For parquet: first date of a new folder. Required if the oldest journal files were deleted.")
    private String from;

    @Option(names = "--account", paramLabel = "N", arity = "1..*", description = "Write only the lines of these accounts.")
    private Set<Long> accounts = Set.of();

    @Option(names = "--format", paramLabel = "csv|ndjson|xlsx|spreadsheet|parquet", description = FORMATS + " For SQL: parquet.")
    private Format format;

    /** Each {@link LineFormat}, and the folder of tables. */
    enum Format {
        CSV, NDJSON, XLSX, SPREADSHEET, PARQUET
    }

    @Override
    LineFormat chosenFormat() {
        return format == null ? null : LineFormat.valueOf(format.name());
    }

    @Override
    public Integer call() throws IOException {
        if (format == Format.PARQUET) {
            return writeFolder();
        }
        if (bookDate == null || from != null) {
            throw usage(bookDate == null ? "Missing required option: '--book-date=D'" : "--from: needs --format parquet");
        }
        return write(Selection.ofBookDate(DateText.epochDay("--book-date", bookDate)), accounts);
    }

    private int writeFolder() throws IOException {
        if (!accounts.isEmpty()) {
            throw usage("--account: Parquet has all accounts. Select some with suanpan sql");
        }
        final int first = from == null ? 0 : DateText.epochDay("--from", from);
        final Integer last = bookDate == null ? null : DateText.epochDay("--book-date", bookDate);
        final FolderExport export = Tools.load(FolderExport.class).findFirst().orElseThrow(
            () -> VerbException.failed("--format parquet: needs the directory tools beside the program's jars. Use the whole package",
                null));
        final JournalFiles files = files();
        boolean isWritten = false;
        try (ProgressReport progress = progress("reading")) {
            export.write(files, outPath(), first, last, progress, out());
            isWritten = true;
        } finally {
            new TaskNotes(files.directory()).note(Task.EXPORT, isWritten);
        }
        return ExitCode.OK;
    }
}
