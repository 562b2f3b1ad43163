package io.suanpan.analytics;

import io.suanpan.analytics.output.ResultFormat;
import io.suanpan.analytics.tables.Database;
import io.suanpan.backoffice.export.WholeFile;
import io.suanpan.input.file.InputFile;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.Terminal;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code suanpan sql}: runs SQL on the books. */
@Command(name = "sql", description = "Runs SQL on the books, offline: payments, postings, holds, declines, accounts and closing balances.",
    footer = {"", "Without a query it reads SQL from standard input, or shows a prompt. Amounts are in minor units.",
        "Try: suanpan sql \"show tables\", suanpan sql \"describe postings\""})
public final class SqlVerb extends Verb {
    @Parameters(arity = "0..1", paramLabel = "QUERY", description = "Statements in DuckDB's dialect, separated by semicolons.")
    private String query;

    @Mixin
    private BookOptions books;

    @Option(names = "--file", paramLabel = "FILE", description = "Reads the statements from a file.")
    private Path file;

    @Option(names = "--format", paramLabel = "table|csv|json|xlsx|spreadsheet",
        description = "Output format (default: table, or the format of the --out file's extension). spreadsheet is a CSV in which text "
            + "stays text when a spreadsheet program opens it.")
    private ResultFormat format;

    @Option(names = "--out", paramLabel = "FILE", description = "Writes the result to a file, which appears when it is complete.")
    private Path out;

    @Option(names = "--show", order = RARE, paramLabel = "REPORT", description = "Prints the SQL of a built-in report.")
    private String shown;

    @Override
    public Integer call() throws IOException {
        if (shown != null) {
            return show();
        }
        if (query != null && file != null) {
            throw usage("give a query or --file, not both");
        }
        format = format != null ? format : out == null ? ResultFormat.TABLE : ResultFormat.of(out.toString());
        if (format == ResultFormat.XLSX && out == null && Terminal.of(spec).outInteractive()) {
            throw usage("--format xlsx: name a file with --out");
        }
        final boolean isPrompt = query == null && file == null && out == null && Prompt.isPossible();
        final List<String> statements = isPrompt ? List.of() : statements();
        try (WholeFile whole = out == null ? null : new WholeFile(out); Database opened = books.open(progress("reading"))) {
            final Queries queries = new Queries(opened.duck(), format,
                whole == null ? new FileOutputStream(FileDescriptor.out) : whole.stream());
            if (isPrompt) {
                new Prompt(opened, queries, err()).run();
            }
            run(statements, queries);
            if (whole != null) {
                whole.complete();
            }
            return ExitCode.OK;
        } catch (final SQLException e) {
            throw Queries.isWrong(e) ? VerbException.badInput(Queries.message(e)) : VerbException.failed(Queries.message(e), e);
        }
    }

    private void run(final List<String> statements, final Queries queries) throws SQLException, IOException {
        for (final String statement : statements) {
            queries.run(statement);
            if (queries.results() > 1 && format != ResultFormat.TABLE) {
                throw VerbException.badInput("only --format table takes several results. Run each query separately");
            }
        }
        if (out != null && queries.results() == 0) {
            throw VerbException.badInput("--out: no statement has a result");
        }
    }

    private int show() throws IOException {
        if (!Database.VIEWS.contains(shown)) {
            throw usage("--show: name one of " + String.join(", ", Database.VIEWS));
        }
        out().print(Database.source(shown));
        out().flush();
        return ExitCode.OK;
    }

    private List<String> statements() throws IOException {
        final Statements splitter = new Statements();
        final List<String> all = new ArrayList<>();
        if (query != null) {
            query.lines().forEach(line -> all.addAll(splitter.add(line)));
        } else {
            try (InputFile input = InputFile.open(file == null ? Path.of("/dev/stdin") : file)) {
                for (String line = input.reader().readLine(); line != null; line = input.reader().readLine()) {
                    all.addAll(splitter.add(line));
                }
            }
        }
        all.addAll(splitter.end());
        if (all.isEmpty()) {
            throw usage((file != null ? file : query != null ? "the query" : "standard input") + ": has no statement");
        }
        return all;
    }
}
