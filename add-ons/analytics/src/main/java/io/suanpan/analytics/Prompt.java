package io.suanpan.analytics;

import io.suanpan.analytics.tables.Database;
import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.completer.StringsCompleter;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** Dialogue at a terminal. A wrong statement does not end it, and Ctrl-C ends only the running statement. */
final class Prompt {
    private static final Pattern EXIT = Pattern.compile("(?i)\\s*[.\\\\]?(q|quit|exit)\\s*;?\\s*");

    private final Database books;
    private final Queries queries;
    private final PrintWriter err;
    private final Statements statements = new Statements();

    Prompt(final Database books, final Queries queries, final PrintWriter err) {
        this.books = books;
        this.queries = queries;
        this.err = err;
    }

    /** Whether standard input and output are a terminal. */
    @SuppressWarnings("SystemConsoleNull") // since Java 25, it is null again without a terminal
    static boolean isPossible() {
        final Console console = System.console();
        return console != null && console.isTerminal();
    }

    void run() throws IOException, SQLException {
        final List<String> words = books.duck().list("select table_name from information_schema.columns where table_schema = 'main' union"
            + " select column_name from information_schema.columns where table_schema = 'main'", row -> row.getString(1));
        try (Terminal terminal = TerminalBuilder.builder().system(true).dumb(true).build()) {
            terminal.handle(Terminal.Signal.INT, signal -> queries.cancel());
            final LineReader reader = LineReaderBuilder.builder().terminal(terminal).completer(new StringsCompleter(words))
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true).build();
            err.println("End each statement with a semicolon. Try \"show tables;\" or \"describe postings;\". Ctrl-D ends.");
            err.flush();
            for (String line = read(reader); line != null; line = read(reader)) {
                for (final String statement : statements.add(line)) {
                    run(statement);
                }
            }
        }
    }

    /** Next line; null = the user has ended. */
    private String read(final LineReader reader) {
        try {
            final String line = reader.readLine(statements.isOpen() ? "      -> " : "suanpan> ");
            return !statements.isOpen() && EXIT.matcher(line).matches() ? null : line;
        } catch (final UserInterruptException e) {
            statements.end();
            return "";
        } catch (final EndOfFileException e) {
            return null;
        }
    }

    private void run(final String sql) throws IOException {
        try {
            queries.run(sql);
        } catch (final SQLException e) {
            err.println(Queries.message(e));
            err.flush();
        }
    }
}
