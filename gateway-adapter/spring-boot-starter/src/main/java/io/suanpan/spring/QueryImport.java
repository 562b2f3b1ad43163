package io.suanpan.spring;

import io.suanpan.client.Clusters;
import io.suanpan.client.ImportException;
import io.suanpan.client.ImportListener;
import io.suanpan.client.ImportReport;
import io.suanpan.client.OpeningBalance;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.UnansweredException;
import io.suanpan.client.WalletImport;
import io.suanpan.spring.tables.Tables;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Import of opening balances from an SQL query into wallets. {@code docs/operate/import.md} is the guide.
 *
 * <pre>{@code
 * new QueryImport(client, dataSource, "CNY", "SELECT id AS owner, balance, freeze_price AS frozen FROM pay_wallet").run();
 * }</pre>
 *
 * <p>The query runs once, on a connection of its own. It has the columns {@code owner} and {@code balance}, and may have {@code frozen}.
 * The balance is without the frozen amount. {@link WalletImport} says what an import promises. Not thread-safe.
 */
public final class QueryImport {
    private static final Logger LOG = LoggerFactory.getLogger(QueryImport.class);
    private static final List<String> COLUMNS = Arrays.asList("owner", "balance", "frozen");
    private static final int FETCHED_ROWS = 5_000;
    private static final int FAULTS_IN_MESSAGE = 20;
    private static final long TELL_NS = TimeUnit.SECONDS.toNanos(2);

    private final SuanpanClient client;
    private final DataSource dataSource;
    private final Currency currency;
    private final String query;
    private int kind = Wallet.USER;
    private boolean isDecimal;
    private boolean keepsUsed;
    private boolean isDry;
    private boolean allowsEmpty;

    /**
     * Prepares an import.
     *
     * @param currency code of ISO 4217, such as {@code CNY}
     */
    public QueryImport(final SuanpanClient client, final DataSource dataSource, final String currency, final String query) {
        this.client = client;
        this.dataSource = dataSource;
        this.currency = LedgerWallets.currency("currency", currency);
        this.query = query;
    }

    /** Sets the kind of all wallets. The default is {@link Wallet#USER}. */
    public QueryImport kind(final int value) {
        kind = LedgerWallets.wallet("any", value, currency.getCurrencyCode()).kind();
        return this;
    }

    /** Says whether the query has amounts in the main unit (99.40) instead of minor units (9940). */
    public QueryImport decimal(final boolean value) {
        isDecimal = value;
        return this;
    }

    /** Leaves wallets as they are that have another opening balance, or postings without one. Otherwise each of them is a fault. */
    public QueryImport keepUsed(final boolean value) {
        keepsUsed = value;
        return this;
    }

    /** Only checks, and books nothing. */
    public QueryImport dryRun(final boolean value) {
        isDry = value;
        return this;
    }

    /** Accepts a query without rows. */
    QueryImport allowEmpty() {
        allowsEmpty = true;
        return this;
    }

    /**
     * Checks all rows, books the wallets that are due, and compares all. It logs its progress and every fault.
     *
     * @throws ImportException with the first faults or differences, if the query returns no rows, or if the database or the node fails
     */
    public ImportReport run() {
        final Log log = new Log();
        final ImportReport report;
        try (WalletImport wallets = open(client, new Wallet("any", kind, currency), log).keepUsed(keepsUsed)) {
            read(wallets, log);
            wallets.expectTotal(wallets.total()); // unlike a file, the result of a query cannot end early without an error
            report = isDry ? wallets.check() : wallets.run();
        } catch (final SQLException e) {
            throw new ImportException("the query of the import fails, and nothing was booked: " + e.getMessage(), e);
        } catch (final IOException e) {
            throw new ImportException("the import cannot use its temporary file: " + e + ". Make room in java.io.tmpdir, and repeat it", e);
        }
        if (!log.faults.isEmpty()) {
            throw new ImportException("import: " + report + ". The log has all faults. The first are:\n" + String.join("\n", log.faults),
                null);
        }
        LOG.info("Import: {}", report);
        return report;
    }

    /** Opens one wallet with its money, unless it has a posting. Returns whether this call has done it. */
    static boolean importOne(final SuanpanClient client, final Wallet wallet, final long balance, final long frozen) {
        return open(client, wallet, (row, text) -> {}).bookOne(opening(1, wallet, balance, frozen).owner(wallet.label()));
    }

    private static WalletImport open(final SuanpanClient client, final Wallet any, final ImportListener listener) {
        final Wallet outside = any.outside();
        return new WalletImport(client, any.currency().getNumericCode(), outside.accountId(), listener).againstUserData128(outside.hash);
    }

    private static OpeningBalance opening(final long row, final Wallet wallet, final long balance, final long frozen) {
        return new OpeningBalance(row, wallet.accountId(), wallet.kind(), balance).frozen(frozen).frozenAccountId(wallet.frozenAccountId())
            .userData128(wallet.hash);
    }

    /** PostgreSQL streams rows only inside a transaction, and the driver of MySQL only with its special fetch size. */
    private void read(final WalletImport wallets, final Log log) throws SQLException, IOException {
        final Predicate<String> isOwn = kind == Wallet.FEES ? owner -> true : owners();
        try (Connection connection = dataSource.getConnection()) {
            final boolean commitsEach = connection.getAutoCommit();
            connection.setAutoCommit(false);
            try (Statement statement = connection.createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_READ_ONLY)) {
                statement.setFetchSize(connection.getMetaData().getDriverName().startsWith("MySQL") ? Integer.MIN_VALUE : FETCHED_ROWS);
                try (ResultSet rows = statement.executeQuery(query)) {
                    final int[] columns = columns(rows.getMetaData());
                    long row = 0;
                    while (rows.next()) {
                        row++;
                        add(wallets, rows, row, columns, isOwn);
                        log.tell("checking", row, 0);
                    }
                    if (row == 0 && !allowsEmpty) {
                        throw new ImportException("the query of the import returns no rows; check its conditions, and that this is the "
                            + "right database", null);
                    }
                }
            } finally {
                if (commitsEach) {
                    connection.setAutoCommit(true);
                }
            }
        }
    }

    private Predicate<String> owners() {
        try {
            return Clusters.owners(client);
        } catch (final UnansweredException e) {
            throw new ImportException("the node does not take the import: " + e.getMessage() + ". Fix the cause, and repeat the import", e);
        }
    }

    /** Numbers of the columns in the order of {@link #COLUMNS}; 0 = the query lacks it. A misspelt one must not lose frozen money. */
    private int[] columns(final ResultSetMetaData result) throws SQLException {
        final String rule = "the query of the import must have the columns owner and balance, and may have frozen; name them with AS";
        final int[] columns = new int[COLUMNS.size()];
        for (int column = 1; column <= result.getColumnCount(); column++) {
            final String label = result.getColumnLabel(column).toLowerCase(Locale.ROOT);
            final int index = COLUMNS.indexOf(label);
            if (index < 0 || columns[index] != 0) {
                throw new ImportException(rule + ". It has " + (index < 0 ? "" : "a second ") + label, null);
            }
            if (index > 0 && !isDecimal && result.getScale(column) > 0) {
                throw new ImportException("the column " + label + " of the import has decimals, but must have minor units. Set decimal = "
                    + "true if 99.40 means 9940 minor units; otherwise cast it to an integer", null);
            }
            columns[index] = column;
        }
        if (columns[0] == 0 || columns[1] == 0) {
            throw new ImportException(rule, null);
        }
        return columns;
    }

    private void add(final WalletImport wallets, final ResultSet rows, final long row, final int[] columns,
        final Predicate<String> isOwn) throws SQLException, IOException {
        Wallet wallet = null;
        final OpeningBalance opening;
        try {
            wallet = new Wallet(Tables.owner(rows, columns[0]), kind, currency);
            final BigDecimal frozen = columns[2] == 0 ? null : rows.getBigDecimal(columns[2]);
            opening = opening(row, wallet, minor("balance", rows.getBigDecimal(columns[1])), frozen == null ? 0 : minor("frozen", frozen));
        } catch (final IllegalArgumentException e) {
            wallets.fault(row, (wallet == null ? "" : "owner " + wallet.owner() + ": ") + e.getMessage());
            return;
        }
        if (isOwn.test(wallet.owner())) {
            wallets.add(opening.owner(wallet.label()));
        } else {
            wallets.fault(row, "owner " + wallet.owner() + ": belongs to another shard. Give each shard only the rows of its owners");
        }
    }

    private long minor(final String column, final BigDecimal amount) {
        if (amount == null) {
            throw new IllegalArgumentException(column + ": must not be NULL. Write COALESCE(..., 0) if that means no money");
        }
        final int decimals = isDecimal ? currency.getDefaultFractionDigits() : 0;
        try {
            return amount.movePointRight(decimals).longValueExact();
        } catch (final ArithmeticException e) {
            throw new IllegalArgumentException(column + ": must have at most " + decimals + " decimals and less than 2^63 minor units, is "
                + amount + (isDecimal ? ". Round it in your table" : ". Set decimal = true if 99.40 means 9940 minor units"), e);
        }
    }

    /** Log of one run, with its first faults. */
    private static final class Log implements ImportListener {
        final List<String> faults = new ArrayList<>();
        private long nextNs = System.nanoTime() + TELL_NS;

        @Override
        public void onFault(final long row, final String text) {
            final String fault = (row == 0 ? "" : place(row) + ": ") + text;
            LOG.error("Import: {}", fault);
            if (faults.size() < FAULTS_IN_MESSAGE) {
                faults.add(fault);
            }
        }

        @Override
        public void onProgress(final ImportListener.Step step, final long done, final long all) {
            tell(step == ImportListener.Step.BOOKING ? "booking" : "comparing", done, all);
        }

        /** Logs every few seconds. The number of all wallets is 0 while it is not known. */
        void tell(final String step, final long done, final long all) {
            if (System.nanoTime() - nextNs >= 0) {
                nextNs = System.nanoTime() + TELL_NS;
                LOG.info("Import: {}, {}{} wallets", step, done, all == 0 ? "" : " of " + all);
            }
        }
    }
}
