package io.suanpan.spring;

import java.sql.Connection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * SQL of the table {@code suanpan_outbox}. A committed row with a movement is a promise to make that movement. Methods
 * use the transaction of the calling thread, unless they say otherwise. Thread-safe.
 */
final class OutboxTable {
    static final int PAGE = 100;
    private static final String CREATE = "CREATE TABLE IF NOT EXISTS suanpan_outbox (id VARCHAR(36) NOT NULL PRIMARY KEY, "
        + "reservation VARCHAR(36) NOT NULL, due_ms BIGINT NOT NULL, movement TEXT, problem TEXT)";
    private static final String INSERT = "INSERT INTO suanpan_outbox (id, reservation, due_ms) VALUES (?, ?, 0)";
    private static final String SELECT = "SELECT id, reservation, movement FROM suanpan_outbox WHERE ";
    private static final String ONE = "id = ? AND reservation = ?";
    private static final String DELETE = "DELETE FROM suanpan_outbox WHERE " + ONE;
    private static final String POSTPONE = "UPDATE suanpan_outbox SET due_ms = ?, problem = COALESCE(?, problem) WHERE " + ONE;
    private static final RowMapper<Row> ROW = (row, index) -> new Row(row.getString(1), UUID.fromString(row.getString(2)),
        row.getString(3));

    /** Transactions of the outbox's own thread. A pool may give connections that do not commit automatically. */
    final TransactionTemplate background;
    private final DataSource dataSource;
    private final JdbcTemplate jdbc;

    OutboxTable(final DataSource dataSource) {
        this.dataSource = dataSource;
        jdbc = new JdbcTemplate(dataSource);
        jdbc.setMaxRows(PAGE);
        background = new TransactionTemplate(new DataSourceTransactionManager(dataSource));
        background.setIsolationLevel(TransactionDefinition.ISOLATION_READ_COMMITTED); // MySQL would lock the gaps between rows
    }

    /** Creates the table if it is missing, in a transaction of its own. */
    void create() {
        try {
            if (!exists()) {
                background.executeWithoutResult(status -> jdbc.execute(CREATE));
            }
        } catch (final DataAccessException e) {
            if (!exists()) { // otherwise another instance was faster
                throw new IllegalStateException("the table suanpan_outbox is missing and cannot be created; run: " + CREATE, e);
            }
        }
    }

    /** Fails if the row would not commit and roll back with the transaction of the thread. */
    void requireTransaction() {
        if (!isBound() || jdbc.execute((ConnectionCallback<Boolean>) Connection::getAutoCommit)) {
            throw new IllegalStateException("the transaction does not use the primary DataSource, which has suanpan_outbox; "
                + "no money moves. Call the wallet in a transaction of that DataSource, or outside transactions");
        }
    }

    /** Whether Spring keeps a connection of this database for the thread. */
    boolean isBound() {
        return TransactionSynchronizationManager.hasResource(dataSource);
    }

    /** Inserts a row without its movement. Waits for an open transaction with the same id; false = the id is taken. */
    boolean claim(final Row row) {
        return jdbc.execute((ConnectionCallback<Boolean>) connection -> {
            final String database = connection.getMetaData().getDatabaseProductName();
            if ("PostgreSQL".equals(database)) { // an error would abort the transaction
                return jdbc.update(INSERT + " ON CONFLICT DO NOTHING", row.key()) == 1;
            }
            if ("MySQL".equals(database) || "MariaDB".equals(database)) { // an error would leave a shared lock, which causes deadlocks
                jdbc.update(INSERT + " ON DUPLICATE KEY UPDATE id = id", row.key());
                return lock(row.id).filter(found -> found.reservation.equals(row.reservation)).isPresent();
            }
            try {
                jdbc.update(INSERT, row.key());
                return true;
            } catch (final DuplicateKeyException e) {
                return false;
            }
        });
    }

    Optional<Row> lock(final String id) {
        return jdbc.query(SELECT + "id = ? FOR UPDATE", ROW, id).stream().findFirst();
    }

    /** Adds the movement to a claimed row. */
    void promise(final Row row, final long dueMs) {
        if (jdbc.update("UPDATE suanpan_outbox SET movement = ?, due_ms = ? WHERE " + ONE, row.movement, dueMs, row.id,
            row.reservation.toString()) != 1) {
            throw new IllegalStateException("suanpan_outbox has lost the row of an open transaction; the table must support transactions");
        }
    }

    boolean isPromised(final Row row) {
        return jdbc.query(SELECT + ONE, ROW, row.key()).stream().anyMatch(found -> found.movement != null);
    }

    void delete(final Row row) {
        jdbc.update(DELETE, row.key());
    }

    /** Deletes rows in a transaction of its own. */
    void deleteAll(final List<Row> rows) {
        if (!rows.isEmpty()) {
            final List<Object[]> keys = rows.stream().sorted(Comparator.comparing(row -> row.id)).map(Row::key)
                .collect(Collectors.toList());
            background.executeWithoutResult(status -> jdbc.batchUpdate(DELETE, keys));
        }
    }

    /** Reads a page of committed rows, in a transaction of its own. */
    List<Row> due(final long nowMs) {
        return background.execute(status -> jdbc.query(SELECT + "due_ms <= ? ORDER BY due_ms", ROW, nowMs));
    }

    /** Sets the time of the next delivery, and the problem unless it is null, in a transaction of its own. */
    void postpone(final Row row, final long dueMs, final String problem) {
        background.executeWithoutResult(status -> jdbc.update(POSTPONE, dueMs, problem, row.id, row.reservation.toString()));
    }

    void count(final Counters counters) {
        jdbc.query("SELECT COUNT(*), COUNT(problem) FROM suanpan_outbox", row -> {
            counters.outboxRows = row.getLong(1);
            counters.stuckRows = row.getLong(2);
        });
    }

    private boolean exists() {
        try {
            jdbc.query(SELECT + "1 = 0", ROW);
            return true;
        } catch (final DataAccessException e) {
            return false;
        }
    }

    /** Row of the table. */
    static final class Row {
        final String id;
        final UUID reservation;
        /** Encoded movement; null = the row is only a lock. */
        final String movement;

        Row(final String id, final UUID reservation, final String movement) {
            this.id = id;
            this.reservation = reservation;
            this.movement = movement;
        }

        private Object[] key() {
            return new Object[] {id, reservation.toString()};
        }
    }
}
