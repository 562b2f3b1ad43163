package io.suanpan.analytics.tables;

import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.TimeZone;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBDriver;

/** DuckDB in memory, without a network. Beyond {@link #MEMORY} it uses a temporary directory. */
public final class Duck implements AutoCloseable {
    /** DuckDB would take most of the machine, which may also run a node. */
    private static final String MEMORY = "1GiB";

    private final DuckDBConnection connection;

    /** Reader of one row of a result. */
    @FunctionalInterface
    public interface RowReader<T> {
        /** Converts the current row. */
        T read(ResultSet row) throws SQLException;
    }

    /** Starts an empty database. It sets the time zone of the process to UTC, because the driver converts all times through that. */
    public Duck(final Path temporary) throws SQLException {
        TimeZone.setDefault(TimeZone.getTimeZone(ZoneOffset.UTC));
        final Properties settings = new Properties();
        settings.setProperty("autoinstall_known_extensions", "false");
        settings.setProperty("autoload_known_extensions", "false");
        settings.setProperty("memory_limit", MEMORY);
        settings.setProperty("temp_directory", temporary.toAbsolutePath().toString());
        connection = (DuckDBConnection) new DuckDBDriver().connect("jdbc:duckdb:", settings);
        run("set timezone = 'UTC'; set calendar = 'gregorian'"); // both would follow the machine
    }

    /** Text as a literal of SQL. */
    public static String literal(final Object text) {
        return "'" + text.toString().replace("'", "''") + "'";
    }

    /** Literal that names exactly one file where DuckDB expects a pattern. */
    static String pattern(final Path file) {
        return literal(file.toAbsolutePath().toString().replaceAll("[\\[*?]", "[$0]"));
    }

    /** Runs a statement that has no result. */
    public void run(final String sql) throws SQLException {
        try (Statement statement = statement()) {
            statement.execute(sql);
        }
    }

    /** Runs a query whose result is small. */
    public <T> List<T> list(final String sql, final RowReader<T> reader) throws SQLException {
        try (Statement statement = statement(); ResultSet rows = statement.executeQuery(sql)) {
            final List<T> all = new ArrayList<>();
            while (rows.next()) {
                all.add(reader.read(rows));
            }
            return all;
        }
    }

    /** Creates a statement, which the caller closes. */
    public Statement statement() throws SQLException {
        return connection.createStatement();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
