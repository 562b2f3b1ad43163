package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultCode;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/** Connection to PostgreSQL. Each batch is one call of a prepared statement, and one transaction. */
final class PostgresCaller extends RivalCaller {
    static final String USER = "suanpan";

    /** Types of number, original, customer, merchant and amount. */
    private static final List<String> ORDER_TYPES = List.of("text", "text", "int8", "int8", "int8");

    private final Connection connection;
    private PreparedStatement oneOrder;
    private PreparedStatement manyOrders;

    PostgresCaller(final int port) throws IOException {
        try {
            connection = DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/postgres?prepareThreshold=1", USER, "");
        } catch (final SQLException e) {
            throw new IOException(e);
        }
    }

    void createTables() throws IOException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(RivalTarget.text("postgresql-orders.sql"));
        } catch (final SQLException e) {
            throw new IOException(e);
        }
    }

    @Override
    void open(final CommandBatch batch) throws SQLException {
        final UnsafeBuffer frames = batch.buffer();
        try (PreparedStatement insert = connection
            .prepareStatement("INSERT INTO accounts (id, credit_limit) SELECT * FROM unnest(?::bigint[], ?::bigint[])")) {
            insert.setArray(1, connection.createArrayOf("int8", all(batch, offset -> CommandFrame.idLo(frames, offset))));
            insert.setArray(2, connection.createArrayOf("int8", all(batch, offset -> CommandFrame.creditLimit(frames, offset))));
            insert.execute();
        }
        for (int i = 0; i < batch.count(); i++) {
            answers.add(ResultCode.OK);
        }
    }

    @Override
    void look(final CommandBatch batch) throws SQLException {
        try (PreparedStatement select = connection
            .prepareStatement("SELECT id, debits, credits FROM balances WHERE id = ANY(?::bigint[]) ORDER BY id")) {
            select.setArray(1, connection.createArrayOf("int8", all(batch, offset -> CommandFrame.idLo(batch.buffer(), offset))));
            try (ResultSet accounts = select.executeQuery()) {
                while (accounts.next()) {
                    answers.addAccount(accounts.getLong(1), accounts.getLong(2), accounts.getLong(3));
                }
            }
        }
    }

    @Override
    void order(final CommandBatch batch) throws SQLException {
        final List<LoadOrder> orders = IntStream.range(0, batch.count()).mapToObj(i -> LoadOrder.of(batch, i)).toList();
        final Object[][] columns = new Object[ORDER_TYPES.size()][orders.size()];
        for (int i = 0; i < orders.size(); i++) {
            final LoadOrder order = orders.get(i);
            columns[0][i] = LoadOrder.number(order.id());
            if (order.original() == null) {
                columns[2][i] = order.customer();
                columns[3][i] = order.merchant();
                columns[4][i] = order.amount();
            } else {
                columns[1][i] = LoadOrder.number(order.original());
            }
        }
        if (orders.size() == 1) {
            orderOne(columns);
        } else {
            orderAll(columns);
        }
    }

    private void orderOne(final Object[][] columns) throws SQLException {
        oneOrder = oneOrder != null ? oneOrder : connection.prepareStatement("SELECT pay_order(?, ?, ?, ?, ?)");
        for (int i = 0; i < columns.length; i++) {
            oneOrder.setObject(i + 1, columns[i][0], "text".equals(ORDER_TYPES.get(i)) ? Types.VARCHAR : Types.BIGINT);
        }
        try (ResultSet result = oneOrder.executeQuery()) {
            result.next();
            answers.add(ResultCode.valueOf(result.getString(1)));
        }
    }

    private void orderAll(final Object[][] columns) throws SQLException {
        manyOrders = manyOrders != null ? manyOrders : connection.prepareStatement("SELECT * FROM pay_orders(?, ?, ?, ?, ?)");
        for (int i = 0; i < columns.length; i++) {
            manyOrders.setArray(i + 1, connection.createArrayOf(ORDER_TYPES.get(i), columns[i]));
        }
        try (ResultSet result = manyOrders.executeQuery()) {
            result.next();
            final Set<Object> fresh = Set.of((Object[]) result.getArray(1).getArray());
            final Set<Object> declined = Set.of((Object[]) result.getArray(2).getArray());
            for (final Object number : columns[0]) {
                answers.add(declined.contains(number) ? ResultCode.EXCEEDS_CREDITS : fresh.contains(number) ? ResultCode.OK
                    : ResultCode.EXISTS);
            }
        }
    }

    @Override
    boolean finds(final LoadOrder order) throws IOException {
        try (PreparedStatement select = connection
            .prepareStatement("SELECT customer, merchant, amount FROM orders WHERE number = ? AND NOT declined")) {
            select.setString(1, LoadOrder.number(order.id()));
            try (ResultSet row = select.executeQuery()) {
                return row.next() && row.getLong(1) == order.customer() && row.getLong(2) == order.merchant()
                    && row.getLong(3) == order.amount();
            }
        } catch (final SQLException e) {
            throw new IOException(e);
        }
    }

    /** One field of all commands. */
    private static Object[] all(final CommandBatch batch, final IntFunction<Object> field) {
        final Object[] values = new Object[batch.count()];
        for (int i = 0; i < values.length; i++) {
            values[i] = field.apply(i << CommandFrame.SHIFT);
        }
        return values;
    }

    @Override
    long transfers() throws IOException {
        try (Statement statement = connection.createStatement();
            ResultSet count = statement.executeQuery("SELECT count(*) FROM orders")) {
            count.next();
            return count.getLong(1);
        } catch (final SQLException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (final SQLException e) {
            throw new IllegalStateException("a connection cannot be closed", e);
        }
    }
}
