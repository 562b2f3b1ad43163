package io.suanpan.spring;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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

    private final Accounts accounts;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;
    private final List<Target> targets = new ArrayList<>();
    private final Set<Wallet> marked = ConcurrentHashMap.newKeySet();
    private boolean isFailing;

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
    }

    void mark(final Wallet wallet) {
        if (targets.stream().anyMatch(target -> target.has(wallet)) && marked.size() < MAX_MARKED) {
            marked.add(wallet);
        }
    }

    /** Writes all marked wallets. A wallet that fails stays marked. */
    void flush() {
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

    /** Table for the wallets of one kind and currency. */
    private final class Target {
        private final int kind;
        private final Currency currency;
        private final boolean isDecimal;
        private final boolean isOwnerText;
        private final String update;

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
        }

        boolean has(final Wallet wallet) {
            return wallet.kind() == kind && wallet.currency().equals(currency);
        }

        void write(final Wallet wallet, final WalletBalance balance) {
            final Object owner = isOwnerText ? wallet.owner() : Long.valueOf(wallet.owner());
            jdbc.update(update, amount(wallet, balance.balance()), amount(wallet, balance.frozen()), balance.version(), owner,
                balance.version());
        }

        private BigDecimal amount(final Wallet wallet, final long minorUnits) {
            return isDecimal ? wallet.decimal(minorUnits) : BigDecimal.valueOf(minorUnits);
        }
    }
}
