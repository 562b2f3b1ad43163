package io.suanpan.node.cli.books;

import io.suanpan.backoffice.export.Selection;
import io.suanpan.node.cli.VerbException;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code suanpan export}: writes all postings of one book date. */
@Command(name = "export",
    description = "Writes the postings of a book date from the journal: two lines each, one for the debit and one for the credit.",
    footer = {"", "The last line is a footer with counts and the SHA-256 of all lines before it. A file without a footer is incomplete."})
public final class ExportVerb extends PostingVerb {
    private static final String NONE = "none";

    @Option(names = "--book-date", required = true, paramLabel = "D",
        description = "YYYY-MM-DD, a closed day or the current one; none: before the first day-cut.")
    private String bookDate;

    @Option(names = "--account", paramLabel = "N", arity = "1..*", description = "Write only the lines of these accounts.")
    private Set<Long> accounts = Set.of();

    @Override
    public Integer call() throws IOException {
        return write(Selection.ofBookDate(epochDay(bookDate)), accounts);
    }

    /** The book date of an option as an epoch day; 0 before the first day-cut. */
    static int epochDay(final String bookDate) {
        if (bookDate.equals(NONE)) {
            return 0;
        }
        try {
            final long epochDay = LocalDate.parse(bookDate).toEpochDay();
            if (epochDay > 0 && epochDay <= Integer.MAX_VALUE) {
                return (int) epochDay;
            }
        } catch (final DateTimeException e) {
            // See the exception below, which also reports dates outside the range.
        }
        throw VerbException.badInput("--book-date: must be YYYY-MM-DD after 1970-01-01, or none; is " + bookDate);
    }
}
