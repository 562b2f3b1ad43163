package io.suanpan.spring;

import io.suanpan.client.OrderCommand;
import io.suanpan.client.Transfer;
import io.suanpan.spring.tables.Tables;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Currency;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.ResultSetExtractor;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Copies balances into the application's own wallet tables. Any thread marks wallets; the thread of the outbox writes
 * them. So many payments to one wallet become one update, and no payment waits for the lock of that row.
 */
final class RowWriter {
    private static final int MAX_MARKED = 1_000_000;
    private static final Logger LOG = LoggerFactory.getLogger(RowWriter.class);

    /** Whether somebody else keeps the rows. */
    volatile boolean isOff;
    private final Accounts accounts;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;
    private final List<Target> targets = new ArrayList<>();
    private final Set<Wallet> marked = ConcurrentHashMap.newKeySet();
    /** Movements whose other wallets only the ledger knows. */
    private final Queue<Movement> priced = new LinkedBlockingQueue<>(MAX_MARKED);
    /** Legs of crossings, whose wallets only the ledger knows. */
    private final Queue<Transfer> crossed = new LinkedBlockingQueue<>(MAX_MARKED);
    private boolean isFailing;
    private boolean hasWarnedOfOwner;

    RowWriter(final Accounts accounts, final JdbcTemplate jdbc, final TransactionTemplate transaction,
        final List<SuanpanProperties.Rows> tables) {
        this.accounts = accounts;
        this.jdbc = jdbc;
        this.transaction = transaction;
        for (final SuanpanProperties.Rows table : tables) {
            targets.add(new Target("suanpan.rows[" + targets.size() + "]", table));
        }
    }

    void mark(final Movement movement) {
        mark(movement.wallet);
        movement.shares.forEach(share -> mark(share.wallet));
        if ((movement.isLedgerPriced() || movement.scope.rule != null) && isCopying()) {
            priced.offer(movement);
        }
    }

    boolean isCopying() {
        return !isOff && !targets.isEmpty();
    }

    /** Marks all wallets that the order of a call has postings in. */
    void mark(final OrderCommand call) {
        if (isCopying()) {
            new WalletOrders(accounts).allLegs(call.orderScope(), call.orderNumber()).forEach(this::mark);
        }
    }

    void mark(final Transfer leg) {
        crossed.offer(leg);
    }

    void mark(final Wallet wallet) {
        if (!isOff && targets.stream().anyMatch(target -> target.has(wallet)) && wallet.isExact() && marked.size() < MAX_MARKED) {
            marked.add(wallet);
        }
    }

    /** Writes all marked wallets. A wallet that fails stays marked. */
    void flush() {
        for (Movement movement = priced.peek(); movement != null; movement = priced.peek()) {
            for (final Transfer leg : new WalletOrders(accounts).legs(movement)) {
                accounts.wallet(leg.creditAccountId(), movement.wallet.currency()).ifPresent(this::mark);
            }
            priced.remove();
        }
        markCrossed();
        boolean hasFailed = false;
        for (final Wallet wallet : new ArrayList<>(marked)) {
            marked.remove(wallet);
            try {
                write(wallet, accounts.balance(wallet));
            } catch (final OutcomeUnknownException e) {
                marked.add(wallet);
                throw e;
            } catch (final RuntimeException e) {
                marked.add(wallet);
                if (!isFailing && !hasFailed) {
                    LOG.warn("The row of the wallet {} cannot be written; the writer keeps trying", wallet, e);
                }
                hasFailed = true;
            }
        }
        isFailing = hasFailed;
    }

    /** Writes a balance, unless the row has the same version or a newer one. */
    void write(final Wallet wallet, final WalletBalance balance) {
        for (final Target target : targets) {
            if (target.has(wallet)) {
                transaction.executeWithoutResult(status -> target.write(wallet, balance));
            }
        }
    }

    /** Looks each account up once, however many legs have it. */
    private void markCrossed() {
        final Set<Long> seen = new HashSet<>();
        for (int left = crossed.size(); left > 0; left--) {
            final Transfer leg = crossed.element();
            targets.stream().map(target -> target.currency).filter(currency -> currency.getNumericCode() == leg.ledger()).findFirst()
                .ifPresent(currency -> LongStream.of(leg.debitAccountId(), leg.creditAccountId()).filter(seen::add)
                    .forEach(account -> accounts.wallet(account, currency).ifPresent(this::mark)));
            crossed.remove();
        }
    }

    /** Table for the wallets of one kind and currency. */
    private final class Target {
        private final int kind;
        private final Currency currency;
        private final boolean isDecimal;
        private final boolean isOwnerText;
        private final String update;
        /** Query for the owners that the database takes for equal to one; null = they are numbers. */
        private final String similar;
        /** Condition that only the bytes of an owner meet; null = the database has none. */
        private final String exact;

        Target(final String name, final SuanpanProperties.Rows rows) {
            kind = rows.getKind();
            currency = LedgerWallets.currency(name + ".currency", rows.getCurrency());
            isDecimal = rows.isDecimal();
            update = "UPDATE " + rows.getTable() + " SET " + rows.getBalanceColumn() + " = ?, " + rows.getFrozenColumn() + " = ?, "
                + rows.getVersionColumn() + " = ? WHERE " + rows.getOwnerColumn() + " = ? AND COALESCE(" + rows.getVersionColumn()
                + ", 0) < ?";
            final String columns = String.join(", ", rows.getOwnerColumn(), rows.getBalanceColumn(), rows.getFrozenColumn(),
                rows.getVersionColumn());
            try {
                isOwnerText = String.class.getName().equals(jdbc.query("SELECT " + columns + " FROM " + rows.getTable() + " WHERE 1 = 0",
                    (ResultSetExtractor<String>) result -> result.getMetaData().getColumnClassName(1)));
            } catch (final DataAccessException e) {
                throw new IllegalArgumentException(name + ": the table " + rows.getTable() + " must have the columns " + columns, e);
            }
            final String owner = rows.getOwnerColumn();
            similar = isOwnerText ? "SELECT " + owner + " FROM " + rows.getTable() + " WHERE " + owner + " = ?" : null;
            exact = Tables.isMySql(jdbc) ? " AND HEX(CONVERT(" + owner + " USING utf8mb4)) = ?" : null;
        }

        boolean has(final Wallet wallet) {
            return wallet.kind() == kind && wallet.currency().equals(currency)
                && (isOwnerText || wallet.owner().matches("0|-?[1-9][0-9]{0,18}")); // 007 is another wallet than 7
        }

        void write(final Wallet wallet, final WalletBalance balance) {
            final List<Object> values = new ArrayList<>(Arrays.asList(amount(wallet, balance.balance()), amount(wallet, balance.frozen()),
                balance.version(), isOwnerText ? wallet.owner() : Long.valueOf(wallet.owner()), balance.version()));
            // A collation can ignore case, accents and spaces, and a character set can turn letters into question marks.
            final List<Boolean> matches = similar == null ? Collections.emptyList() : jdbc.query(similar,
                (row, index) -> wallet.owner().equals(Tables.owner(row, 1)), wallet.owner());
            if (!matches.contains(false)) {
                jdbc.update(update, values.toArray());
            } else if (matches.contains(true) && exact != null) {
                values.add(String.format(Locale.ROOT, "%X", new BigInteger(1, wallet.owner().getBytes(StandardCharsets.UTF_8))));
                jdbc.update(update + exact, values.toArray());
            } else if (!hasWarnedOfOwner) {
                hasWarnedOfOwner = true;
                LOG.warn("The row of the wallet {} is not written, because the database finds a row with another spelling of its owner",
                    wallet);
            }
        }

        private BigDecimal amount(final Wallet wallet, final long minorUnits) {
            return isDecimal ? wallet.decimal(minorUnits) : BigDecimal.valueOf(minorUnits);
        }
    }
}
