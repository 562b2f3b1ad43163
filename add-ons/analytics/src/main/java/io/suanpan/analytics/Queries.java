package io.suanpan.analytics;

import io.suanpan.analytics.output.ResultFormat;
import io.suanpan.analytics.tables.Duck;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Pattern;

/**
 * Runs a user's statements, and writes their results. The driver can end a streamed result early without an error. So a query first fills
 * a table, which can spill to disk, and only that is streamed.
 */
final class Queries {
    /** Beginnings of DuckDB's messages about a statement that is wrong. */
    private static final Pattern WRONG = Pattern.compile("(Parser|Syntax|Binder|Catalog) Error");
    private static final String CAUSE = "\nError: ";
    private static final String RESULT = "results.last";

    private final Duck duck;
    private final ResultFormat format;
    private final OutputStream out;
    private int results;
    private volatile Statement running;

    Queries(final Duck duck, final ResultFormat format, final OutputStream out) throws SQLException {
        duck.run("create schema results");
        this.duck = duck;
        this.format = format;
        this.out = out;
    }

    /** DuckDB's message, without the driver's words around it. */
    static String message(final SQLException failure) {
        final String whole = failure.getMessage();
        return whole.contains(CAUSE) ? whole.substring(whole.indexOf(CAUSE) + CAUSE.length()) : whole;
    }

    /** Whether a statement has failed before it ran. */
    static boolean isWrong(final SQLException failure) {
        return WRONG.matcher(message(failure)).lookingAt();
    }

    /** Number of statements that had a result. */
    int results() {
        return results;
    }

    void run(final String sql) throws SQLException, IOException {
        if (fillsTable(sql)) {
            streamTable();
        } else {
            execute(sql, ResultFormat.UNCOUNTED);
        }
    }

    /** Ends the running statement. Any thread. */
    void cancel() {
        final Statement statement = running;
        try {
            if (statement != null) {
                statement.cancel();
            }
        } catch (final SQLException e) {
            // It has ended meanwhile.
        }
    }

    /** Returns false for a statement that is no query, or is wrong. Run alone, it then gets its own message. */
    private boolean fillsTable(final String sql) throws SQLException, IOException {
        try {
            execute("create or replace table " + RESULT + " as " + sql, ResultFormat.UNCOUNTED);
            return true;
        } catch (final SQLException e) {
            if (!isWrong(e)) {
                throw e;
            }
            return false;
        }
    }

    private void streamTable() throws SQLException, IOException {
        final long count = duck.list("select count(*) from " + RESULT, row -> row.getLong(1)).get(0);
        duck.run("set jdbc_stream_results = true");
        try {
            execute("select * from " + RESULT, count);
        } finally {
            duck.run("set jdbc_stream_results = false; drop table " + RESULT);
        }
    }

    private void execute(final String sql, final long count) throws SQLException, IOException {
        try (Statement statement = duck.statement()) {
            running = statement;
            if (statement.execute(sql)) {
                results++;
                format.write(statement.getResultSet(), count, out);
            }
        } finally {
            running = null;
        }
    }
}
