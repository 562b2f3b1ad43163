package io.suanpan.node.cli.books;

import io.suanpan.backoffice.export.LineFormat;
import io.suanpan.backoffice.export.Selection;
import io.suanpan.node.cli.TimeText;
import java.io.IOException;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code suanpan statement}: writes all postings of one account, of any age. */
@Command(name = "statement", description = "Writes the postings of an account from the journal, one line each.",
    footer = {"", "T is an instant such as 2026-11-11T00:00:00Z, or nanoseconds since 1970.",
        "The last line is a footer with counts and the SHA-256 of all lines before it. A file without a footer is incomplete."})
public final class StatementVerb extends PostingVerb {
    @Option(names = "--account", required = true, paramLabel = "N", description = "Account of the statement.")
    private long account;

    @Option(names = "--from", paramLabel = "T", description = "Start time of the statement (default: the beginning).")
    private String from;

    @Option(names = "--to", paramLabel = "T", description = "End time of the statement, inclusive (default: the end).")
    private String to;

    @Option(names = "--format", paramLabel = "csv|ndjson|xlsx|spreadsheet", description = FORMATS)
    private LineFormat format;

    @Override
    LineFormat chosenFormat() {
        return format;
    }

    @Override
    public Integer call() throws IOException {
        final long fromNs = from == null ? 0 : TimeText.nanoseconds("--from", from);
        final long toNs = to == null ? Long.MAX_VALUE : TimeText.nanoseconds("--to", to);
        return write(Selection.ofTime(fromNs, toNs), Set.of(account));
    }
}
