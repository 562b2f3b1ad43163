package io.suanpan.spring.tables;

import io.suanpan.client.SuanpanClient;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.UUID;
import javax.sql.DataSource;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Table {@code suanpan_books}, with the newest state of the ledger that any instance has seen. So an application that starts again still
 * notices books that are foreign, or have gone back. The thread of the outbox.
 */
public final class BooksTable {
    private static final String CREATE = "CREATE TABLE IF NOT EXISTS suanpan_books (id INT NOT NULL PRIMARY KEY, "
        + "last_sequence BIGINT NOT NULL, seen VARCHAR(64) NOT NULL)";
    private static final String SELECT = "SELECT seen FROM suanpan_books WHERE id = 1";

    private final String name;
    private final SuanpanClient client;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;

    /** Last state that was stored or read; null = the application does not remember its books. */
    private String stored;
    /** Last state of the client that the table has had or was offered. A stopped client must not bring it back after a delete. */
    private String offered;

    public BooksTable(final SuanpanClient client, final JdbcTemplate jdbc, final TransactionTemplate transaction, final String suffix) {
        this.name = "suanpan_books" + suffix;
        this.client = client;
        this.jdbc = jdbc;
        this.transaction = transaction;
    }

    /** Whether the row was deleted, as operators do after a restore. Ask before {@link #load} inserts it again. */
    public static boolean isEmptied(final JdbcTemplate jdbc) {
        return Tables.exists(jdbc, "suanpan_books") && jdbc.queryForList(SELECT).isEmpty();
    }

    /** Whether any instance has had a command judged by the ledger. */
    public static boolean hasSeenAny(final JdbcTemplate jdbc) {
        return Tables.exists(jdbc, "suanpan_books") && !jdbc.queryForList(SELECT + " AND last_sequence > 0").isEmpty();
    }

    /** Tells a client the stored state, if there is one. Changes nothing in the database. */
    public static void tell(final SuanpanClient client, final DataSource dataSource) {
        final String state = read(new JdbcTemplate(dataSource), SELECT);
        if (state != null) {
            client.expect(state);
        }
    }

    /** Creates the table if it is missing, and tells the client what it has. */
    public void load() {
        DataAccessException failure = null;
        for (final String sql : new String[] {Tables.withOptions(jdbc, CREATE),
            "INSERT INTO suanpan_books (id, last_sequence, seen) VALUES (1, 0, '0-0-0')"}) {
            try {
                if (read() == null) {
                    transaction.executeWithoutResult(status -> jdbc.execute(named(sql)));
                }
            } catch (final DataAccessException e) { // another instance may have been faster
                failure = failure == null ? e : failure;
            }
        }
        stored = read();
        offered = stored;
        if (stored == null) {
            throw new IllegalStateException("the table " + name + " is missing or not writable, so a restart would not notice a ledger "
                + "that is foreign or has gone back; run: " + named(CREATE), failure);
        }
        client.expect(stored);
    }

    /**
     * Stores the first scope of an application in a row of its own, and refuses every other from then on. Call it after {@link #load}.
     *
     * @param scope null = none
     */
    public void requireScope(final String application, final String scope) {
        final int id = Integer.MIN_VALUE | application.hashCode();
        final String select = named("SELECT seen FROM suanpan_books WHERE id = " + id);
        final String own = scope == null ? null : UUID.nameUUIDFromBytes(scope.getBytes(StandardCharsets.UTF_8)).toString();
        if (own != null && read(jdbc, select) == null) {
            try {
                transaction.executeWithoutResult(
                    status -> jdbc.update(named("INSERT INTO suanpan_books (id, last_sequence, seen) VALUES (?, 0, ?)"), id, own));
            } catch (final DuplicateKeyException e) {
                // Another instance was faster.
            }
        }
        if (!Objects.equals(own, read(jdbc, select))) {
            throw new IllegalStateException("suanpan.scope: this application has run with another scope, so it would pay its numbers "
                + "again; restore the setting. If it is another application, give it its own spring.application.name. Only if no old "
                + "number can come again, run: DELETE FROM " + name + " WHERE id = " + id);
        }
    }

    private String named(final String sql) {
        return sql.replace("suanpan_books", name);
    }

    private String read() {
        return read(jdbc, named(SELECT));
    }

    private static String read(final JdbcTemplate jdbc, final String select) {
        try {
            return jdbc.queryForList(select, String.class).stream().findFirst().orElse(null);
        } catch (final BadSqlGrammarException e) {
            return null;
        }
    }

    /** Tells the client what other instances have stored. Then stores what it has seen, unless the table has a newer state. */
    public void store() {
        if (stored == null) {
            return;
        }
        final String current = read();
        if (current != null && !current.equals(stored)) {
            client.expect(current);
            stored = current;
        }
        final String seen = client.seen(); // the expected state, until a node has confirmed it
        final long sequence = Long.parseLong(seen.split("-", -1)[1]);
        if (sequence > 0 && !seen.equals(stored) && !seen.equals(offered)) {
            transaction.executeWithoutResult(status -> jdbc.update(
                "UPDATE " + name + " SET last_sequence = ?, seen = ? WHERE id = 1 AND last_sequence <= ?", sequence, seen, sequence));
            stored = seen;
        }
        offered = seen;
    }
}
