package io.suanpan.spring;

import io.suanpan.client.SuanpanClient;
import io.suanpan.spring.tables.Tables;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.ResultSetExtractor;

/**
 * One table of {@code suanpan.rows} while the application goes live. It only ever adds to a row, as the application's old code does. So
 * it overwrites no change of another writer. Methods use the transaction of the calling thread. Thread-safe.
 */
final class WalletTable {
    static final int PAGE = 1_000;

    private final SuanpanProperties.Rows rows;
    private final DataSource dataSource;
    private final JdbcTemplate jdbc;
    private final Currency currency;
    private final String columns;
    private final String select;
    private final boolean isOwnerText;

    /** The {@link RowWriter} has checked the settings and the columns. */
    WalletTable(final DataSource dataSource, final SuanpanProperties.Rows rows) {
        this.rows = rows;
        this.dataSource = dataSource;
        jdbc = new JdbcTemplate(dataSource);
        currency = LedgerWallets.currency("currency", rows.getCurrency());
        columns = rows.getOwnerColumn() + " AS owner, COALESCE(" + rows.getBalanceColumn() + ", 0) AS balance, COALESCE("
            + rows.getFrozenColumn() + ", 0) AS frozen";
        select = "SELECT " + columns + " FROM " + rows.getTable();
        isOwnerText = String.class.getName().equals(jdbc.query(select + " WHERE 1 = 0",
            (ResultSetExtractor<String>) result -> result.getMetaData().getColumnClassName(1)));
    }

    static WalletTable of(final List<WalletTable> tables, final Wallet wallet) {
        return tables.stream().filter(table -> table.isFor(wallet)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("suanpan.rows: has no table for the wallet " + wallet
                + "; each kind and currency needs one until suanpan.mode is done"));
    }

    boolean isFor(final Wallet wallet) {
        return rows.getKind() == wallet.kind() && currency.equals(wallet.currency());
    }

    /** Kind and currency of the wallets. */
    String key() {
        return rows.getKind() + " " + currency;
    }

    /** Whether the {@link RowWriter} has ever written a row. */
    boolean hasCopies() {
        return !jdbc.queryForList("SELECT 1 FROM " + rows.getTable() + " WHERE " + rows.getVersionColumn() + " <> 0 LIMIT 1").isEmpty();
    }

    QueryImport importer(final SuanpanClient client) {
        return new QueryImport(client, dataSource, currency.getCurrencyCode(), select).kind(rows.getKind()).decimal(rows.isDecimal())
            .allowEmpty();
    }

    /** Reads a row; null = there is none. A row whose owner only the database calls equal ("a" and "A") is another wallet's. */
    Funds read(final Wallet wallet, final boolean locks) {
        return query(select + " WHERE " + rows.getOwnerColumn() + " = ?" + (locks ? " FOR UPDATE" : ""), owner(wallet)).get(wallet);
    }

    /** Reads rows and the keys of the queued bookings. It is one statement, so both are of one moment. */
    Map<Wallet, Funds> readWithQueue(final Collection<Wallet> wallets, final LongConsumer queued) {
        final Map<Wallet, Funds> found = new LinkedHashMap<>();
        jdbc.query("SELECT " + columns + ", 0 AS seq FROM " + rows.getTable() + " WHERE " + rows.getOwnerColumn() + " IN ("
            + String.join(", ", Collections.nCopies(wallets.size(), "?")) + ") UNION ALL SELECT NULL, 0, 0, seq FROM suanpan_bookings",
            row -> {
                if (row.getString(1) == null) {
                    queued.accept(row.getLong("seq"));
                } else {
                    put(found, row);
                }
            }, wallets.stream().map(this::owner).toArray());
        return found;
    }

    /** Lists all wallets, page by page. */
    void scan(final Consumer<List<Wallet>> pages) {
        final String where = select + " WHERE " + rows.getOwnerColumn();
        final String order = " ORDER BY " + rows.getOwnerColumn() + " LIMIT " + PAGE;
        List<Wallet> page = new ArrayList<>(query(where + " IS NOT NULL" + order).keySet());
        while (!page.isEmpty()) {
            pages.accept(page);
            page = new ArrayList<>(query(where + " > ?" + order, owner(page.get(page.size() - 1))).keySet());
        }
    }

    void add(final Wallet wallet, final Funds change) {
        final String sql = String.format(Locale.ROOT, "UPDATE %s SET %s = COALESCE(%2$s, 0) + ?, %s = COALESCE(%3$s, 0) + ? WHERE %s = ?",
            rows.getTable(),
            rows.getBalanceColumn(), rows.getFrozenColumn(), rows.getOwnerColumn());
        if (!change.isNone() && jdbc.update(sql, amount(wallet, change.balance), amount(wallet, change.frozen), owner(wallet)) != 1) {
            throw new IllegalStateException(rows.getTable() + " must have exactly one row for the wallet " + wallet);
        }
    }

    private Map<Wallet, Funds> query(final String sql, final Object... arguments) {
        final Map<Wallet, Funds> found = new LinkedHashMap<>();
        jdbc.query(sql, row -> {
            put(found, row);
        }, arguments);
        return found;
    }

    private void put(final Map<Wallet, Funds> found, final ResultSet row) throws SQLException {
        final Wallet wallet = new Wallet(Tables.owner(row, 1), rows.getKind(), currency);
        if (found.put(wallet, new Funds(minorUnits(wallet, row.getBigDecimal("balance")),
            minorUnits(wallet, row.getBigDecimal("frozen")))) != null) {
            throw new IllegalStateException(rows.getTable() + " has several rows for the wallet " + wallet + "; keep one");
        }
    }

    private long minorUnits(final Wallet wallet, final BigDecimal amount) {
        try {
            return amount.scaleByPowerOfTen(rows.isDecimal() ? currency.getDefaultFractionDigits() : 0)
                .longValueExact();
        } catch (final ArithmeticException e) {
            throw new IllegalStateException(rows.getTable() + ": the wallet " + wallet + " has " + amount
                + ", which is no whole number of minor units; correct the row, or the setting decimal", e);
        }
    }

    private BigDecimal amount(final Wallet wallet, final long minorUnits) {
        return rows.isDecimal() ? wallet.decimal(minorUnits) : BigDecimal.valueOf(minorUnits);
    }

    private Object owner(final Wallet wallet) {
        try {
            return isOwnerText ? wallet.owner() : Long.valueOf(wallet.owner());
        } catch (final NumberFormatException e) {
            throw new IllegalArgumentException("owner: must be an integer in " + rows.getTable() + ", is " + wallet.owner(), e);
        }
    }
}
