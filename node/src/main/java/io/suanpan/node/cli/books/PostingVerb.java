package io.suanpan.node.cli.books;

import io.suanpan.backoffice.export.ExportSummary;
import io.suanpan.backoffice.export.LineFormat;
import io.suanpan.backoffice.export.PostingExport;
import io.suanpan.backoffice.export.Selection;
import io.suanpan.backoffice.export.WholeFile;
import io.suanpan.backoffice.sheet.SheetFormat;
import io.suanpan.journal.JournalFiles;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.JournalChoice;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.compose.ProgressReport;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Subcommand that writes postings from a journal: {@code export} or {@code statement}. */
abstract class PostingVerb extends Verb {
    static final String FORMATS = "For programs: csv (default) or ndjson. For people: xlsx (default for --out FILE.xlsx), "
        + "or spreadsheet (a CSV).";

    private static final String STANDARD_OUTPUT = "-";

    @Mixin
    private JournalChoice journal;

    @Option(names = "--out", paramLabel = "FILE|-", defaultValue = STANDARD_OUTPUT,
        description = "Output file; - is standard output (default). The file appears when it is complete.")
    private String out;

    /** Format that the options name; null = none. */
    abstract LineFormat chosenFormat();

    final JournalFiles files() {
        return journal.files();
    }

    /** Path that {@code --out} names; null = none. */
    final Path outPath() {
        return out.equals(STANDARD_OUTPUT) ? null : Path.of(out);
    }

    final Integer write(final Selection selection, final Set<Long> accounts) throws IOException {
        final JournalFiles files = files();
        try (ProgressReport progress = progress("reading")) {
            final PostingExport export = new PostingExport(selection, accounts, progress);
            if (out.equals(STANDARD_OUTPUT)) {
                export.run(JournalChoice.states(files), format(), new FileOutputStream(FileDescriptor.out));
            } else {
                writeFile(export, files);
            }
            return ExitCode.OK;
        }
    }

    private LineFormat format() {
        if (chosenFormat() != null) {
            return chosenFormat();
        }
        return SheetFormat.of(Path.of(out)) == SheetFormat.XLSX ? LineFormat.XLSX : LineFormat.CSV;
    }

    private void writeFile(final PostingExport export, final JournalFiles files) throws IOException {
        try (WholeFile file = new WholeFile(Path.of(out))) {
            final ExportSummary summary = export.run(JournalChoice.states(files), format(), file.stream());
            file.complete();
            out().printf(Locale.ROOT, "%s: %,d lines of %,d postings, %s, sha256 %s%n",
                out, summary.lines(), summary.postings(), summary.complete() ? "complete" : "more postings may follow", summary.sha256());
        }
    }
}
