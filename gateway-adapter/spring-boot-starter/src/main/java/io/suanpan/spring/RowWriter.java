package io.suanpan.spring;

import io.suanpan.client.Account;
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
import java.util.function.Function;
import java.util.stream.Collectors;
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
 *
 * <p>A row can be the only record of its money. So it is overwritten only if its amounts are the ledger's: see {@link Row#isOfLedger}.
 */
final class RowWriter {
    private static final int MAX_MARKED = 1_000_000;
    /** Most rows of a table, and most seconds of its query, that the start checks. */
    private static final int CHECKED_ROWS = 10_000;
    private static final int CHECK_S = 5;
    private static final int PAGE = 1_000;
    /** Most refused rows that are remembered. */
    private static final int MAX_REFUSED = 10_000;
    private static final Logger LOG = LoggerFactory.getLogger(RowWriter.class);

    /** Whether somebody else keeps the rows. */
    volatile boolean isOff;
    /** Whether going live has compared all rows with the ledger. They are copies then, also without a version. */
    volatile boolean hasGoneLive;
    final Accounts accounts;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;
    private final List<Target> targets = new ArrayList<>();
    private final Set<Wallet> marked = ConcurrentHashMap.newKeySet();
    /** Movements whose other wallets only the ledger knows. */
    private final Queue<Movement> priced = new LinkedBlockingQueue<>(MAX_MARKED);
    /** Legs of crossings, whose wallets only the ledger knows. */
    private final Queue<Transfer> crossed = new LinkedBlockingQueue<>(MAX_MARKED);
    /** Faults that were logged. Each stands for one row with its amounts, so the ledger is searched once for them. */
    private final Set<String> refused = new HashSet<>();
    private boolean isFailing;
    private volatile boolean hasWarnedOfOwner;

    RowWriter(final Accounts accounts, final JdbcTemplate jdbc, final TransactionTemplate transaction,
        final List<SuanpanProperties.Rows> tables) {
        this.accounts = accounts;
        this.jdbc = jdbc;
        this.transaction = transaction;
        for (final SuanpanProperties.Rows table : tables) {
            targets.add(new Target("suanpan.rows[" + targets.size() + "]", table));
        }
    }

    /**
     * Stops the start if the amounts of a row are not the ledger's. The work is bounded. Rows that it leaves out are checked when their
     * wallets are opened, and before they are written.
     *
     * @param ledgers gives the ledger of a wallet
     */
    void requireImported(final Function<Wallet, Accounts> ledgers) {
        for (final Target target : isOff ? Collections.<Target>emptyList() : targets) {
            try {
                target.newest().stream().collect(Collectors.groupingBy(row -> ledgers.apply(row.wallet))).forEach(RowWriter::requireOwn);
            } catch (final DataAccessException | OutcomeUnknownException e) {
                LOG.info("The rows of {} are checked only when their wallets are used: {}", target.table, e.getMessage());
            }
        }
    }

    /** Refuses a wallet without postings whose row has money. Its first posting would stop an import. */
    void requireNoMoney(final Wallet wallet) {
        for (final Target target : targets) {
            if (!isOff && target.has(wallet)) {
                requireOwn(accounts, target.rows(wallet).stream().filter(row -> !row.isEmpty()).collect(Collectors.toList()));
            }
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
                write(target, wallet, balance);
            }
        }
    }

    private void write(final Target target, final Wallet wallet, final WalletBalance balance) {
        for (final Row row : target.rows(wallet)) {
            if (row.version > balance.version() || (row.version >= 0 && refused.contains(row.toString()))) {
                continue;
            }
            if (!row.isOfLedger(accounts, balance)) {
                if (refused.size() == MAX_REFUSED) {
                    refused.clear();
                }
                refused.add(row.toString());
                LOG.error("{}", row.fault());
            } else if (row.version < balance.version()) {
                transaction.executeWithoutResult(status -> target.write(row, balance));
            }
        }
    }

    private static void requireOwn(final Accounts ledger, final List<Row> rows) {
        for (int from = 0; from < rows.size(); from += PAGE) {
            final List<Row> page = rows.subList(from, Math.min(rows.size(), from + PAGE));
            final List<Account> found = ledger.both(page.stream().map(row -> row.wallet).collect(Collectors.toList()));
            for (int i = 0; i < page.size(); i++) {
                final Row row = page.get(i);
                if (!row.isOfLedger(ledger, Accounts.balanceOf(found.get(2 * i), found.get(2 * i + 1)))) {
                    throw new IllegalStateException(row.fault());
                }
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

    /** Row of a wallet. Its amounts are in the unit of its table. */
    private final class Row {
        private final Target target;
        private final Wallet wallet;
        private final BigDecimal balance;
        private final BigDecimal frozen;
        private final long version;

        Row(final Target target, final Wallet wallet, final BigDecimal balance, final BigDecimal frozen, final long version) {
            this.target = target;
            this.wallet = wallet;
            this.balance = balance;
            this.frozen = frozen;
            this.version = version;
        }

        boolean isEmpty() {
            return has(0, 0);
        }

        /**
         * Whether the row has the present amounts of its wallet, or older ones. Without a version, these must be the opening balance,
         * which is 0 if no import has booked one. A version proves nothing alone: it can be the table's own lock, and SQL can change a
         * copy. So the statement must have the amounts too.
         */
        boolean isOfLedger(final Accounts ledger, final WalletBalance now) {
            if (version < 0 || has(now.balance(), now.frozen())) {
                return true;
            }
            if (version >= now.version()) {
                return false;
            }
            final boolean isCopy = version > 0 || hasGoneLive;
            try {
                return isCopy ? wasEver(ledger, now) : isOpening(ledger.opening(wallet));
            } catch (final OutcomeUnknownException e) {
                if (isCopy || isEmpty()) { // not each key gets statements
                    return true;
                }
                throw e;
            }
        }

        private boolean isOpening(final Transfer opening) {
            return opening == null ? isEmpty() : has(opening.amount() - opening.userData64(), opening.userData64());
        }

        private boolean wasEver(final Accounts ledger, final WalletBalance now) {
            return (is(balance, now.balance()) || (balance.signum() == 0 && ledger.opening(wallet) == null)
                || ledger.mayHaveHad(wallet.accountId(), had -> is(balance, had)))
                && (is(frozen, now.frozen()) || frozen.signum() == 0
                    || ledger.mayHaveHad(wallet.frozenAccountId(), had -> is(frozen, had)));
        }

        private boolean has(final long ofLedger, final long frozenInLedger) {
            return is(balance, ofLedger) && is(frozen, frozenInLedger);
        }

        String fault() {
            return "suanpan.rows: " + this + ", which is neither its opening balance nor a copy from the ledger, so the starter does not "
                + "overwrite that row. First import the table with suanpan.import.query, or go live with suanpan.mode=shadow. No other "
                + "code may write its amounts or " + target.versionColumn + ". Only if the ledger is right, for example after a restore, "
                + "set " + target.versionColumn + " to -1 in such rows";
        }

        @Override
        public String toString() {
            return "the wallet " + wallet + " has the balance " + balance.toPlainString() + " and " + frozen.toPlainString() + " frozen in "
                + target.table;
        }

        private boolean is(final BigDecimal amount, final long minorUnits) {
            return amount.compareTo(target.amount(wallet, minorUnits)) == 0;
        }
    }

    /** Table for the wallets of one kind and currency. */
    private final class Target {
        private final String table;
        private final String ownerColumn;
        private final String versionColumn;
        private final String select;
        /** Condition for the rows with money and without a version. */
        private final String isUncopied;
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
            table = rows.getTable();
            ownerColumn = rows.getOwnerColumn();
            versionColumn = rows.getVersionColumn();
            final String version = "COALESCE(" + versionColumn + ", 0)";
            final String balance = "COALESCE(" + rows.getBalanceColumn() + ", 0)";
            final String frozen = "COALESCE(" + rows.getFrozenColumn() + ", 0)";
            select = "SELECT " + String.join(", ", ownerColumn, balance, frozen, version) + " FROM " + table;
            isUncopied = version + " = 0 AND (" + balance + " <> 0 OR " + frozen + " <> 0)";
            update = "UPDATE " + table + " SET " + rows.getBalanceColumn() + " = ?, " + rows.getFrozenColumn() + " = ?, " + versionColumn
                + " = ? WHERE " + ownerColumn + " = ? AND " + version + " < ? AND (" + version + " > ? OR (" + balance + " = ? AND "
                + frozen + " = ?))";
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
                && (isOwnerText || (wallet.owner().matches("0|-?[1-9][0-9]{0,18}") // 007 is another wallet than 7
                    && new BigInteger(wallet.owner()).bitLength() < Long.SIZE));
        }

        /** Uncopied rows, and a page of all rows, with the highest owners: an import has most likely missed the newest. */
        List<Row> newest() {
            final JdbcTemplate impatient = new JdbcTemplate(jdbc.getDataSource());
            impatient.setQueryTimeout(CHECK_S);
            final String highest = " ORDER BY " + ownerColumn + " DESC LIMIT ";
            final List<Row> rows = rows(impatient, " WHERE " + isUncopied + highest + CHECKED_ROWS);
            rows.addAll(rows(impatient, " WHERE NOT (" + isUncopied + ")" + highest + PAGE));
            return rows;
        }

        /** A collation can ignore case, accents and spaces, and a character set can turn letters into question marks. */
        List<Row> rows(final Wallet wallet) {
            final List<Row> rows = rows(jdbc, " WHERE " + ownerColumn + " = ?", owner(wallet));
            if (rows.removeIf(row -> !row.wallet.equals(wallet)) && rows.isEmpty()) {
                warnOfSpelling(wallet);
            }
            return rows;
        }

        private List<Row> rows(final JdbcTemplate with, final String rest, final Object... arguments) {
            final List<Row> rows = new ArrayList<>();
            with.query(select + rest, row -> {
                try {
                    final Wallet wallet = new Wallet(Tables.owner(row, 1), kind, currency);
                    rows.add(new Row(this, wallet, row.getBigDecimal(2), row.getBigDecimal(3), row.getLong(4)));
                } catch (final IllegalArgumentException e) {
                    // No wallet can have this owner, so nothing writes its row.
                }
            }, arguments);
            return rows;
        }

        /** Writes a row, unless other code has changed its amounts since it was read. */
        void write(final Row known, final WalletBalance balance) {
            final Wallet wallet = known.wallet;
            final List<Object> values = new ArrayList<>(Arrays.asList(amount(wallet, balance.balance()), amount(wallet, balance.frozen()),
                balance.version(), owner(wallet), balance.version(), known.version, known.balance, known.frozen));
            final List<Boolean> matches = similar == null ? Collections.emptyList() : jdbc.query(similar,
                (row, index) -> wallet.owner().equals(Tables.owner(row, 1)), wallet.owner());
            if (!matches.contains(false)) {
                jdbc.update(update, values.toArray());
            } else if (exact != null) {
                values.add(String.format(Locale.ROOT, "%X", new BigInteger(1, wallet.owner().getBytes(StandardCharsets.UTF_8))));
                jdbc.update(update + exact, values.toArray());
            } else {
                warnOfSpelling(wallet);
            }
        }

        private void warnOfSpelling(final Wallet wallet) {
            if (!hasWarnedOfOwner) {
                hasWarnedOfOwner = true;
                LOG.warn("The row of the wallet {} is not written, because the database finds a row with another spelling of its owner",
                    wallet);
            }
        }

        private Object owner(final Wallet wallet) {
            return isOwnerText ? wallet.owner() : Long.valueOf(wallet.owner());
        }

        private BigDecimal amount(final Wallet wallet, final long minorUnits) {
            return isDecimal ? wallet.decimal(minorUnits) : BigDecimal.valueOf(minorUnits);
        }
    }
}
