package io.suanpan.spring;

import io.suanpan.client.Account;
import io.suanpan.client.SuanpanClient;
import io.suanpan.spring.tables.OutboxTable;
import io.suanpan.spring.tables.Tables;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;

/** The wallet tables and the ledger, with the two queues through which one side follows the other. Thread-safe. */
final class Sides {
    private static final Logger LOG = LoggerFactory.getLogger(Sides.class);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(Outbox.RETRY_MS);
    private static final int REST_PER_COUNT = 50;

    final DataSource dataSource;
    final Outbox outbox;
    final OutboxTable outboxTable;
    final ModeTable modes;
    final List<WalletTable> tables = new ArrayList<>();
    final NumberTable numbers;
    final BookingQueue bookings;
    final ChangeQueue changes;
    final Accounts accounts;
    private final SuanpanClient client;
    private final Counters counters;
    private volatile WalletMode noticed;
    /** Only the background thread uses it. */
    private long retriedNs = System.nanoTime();
    /** Only the background thread uses it. */
    private long nextCountNs = System.nanoTime();

    Sides(final SuanpanClient client, final DataSource dataSource, final SuanpanProperties properties, final Outbox outbox,
        final Counters counters) {
        this.client = client;
        this.dataSource = dataSource;
        this.outbox = outbox;
        this.counters = counters;
        outboxTable = new OutboxTable(dataSource, "");
        modes = new ModeTable(dataSource);
        final Set<String> keys = new HashSet<>();
        for (final SuanpanProperties.Rows rows : properties.getRows()) {
            final WalletTable table = new WalletTable(dataSource, rows);
            if (!keys.add(table.key())) {
                throw new IllegalArgumentException("suanpan.rows: has two tables for " + table.key() + "; only one of them can decide");
            }
            Tables.requireTransactional(new JdbcTemplate(dataSource), rows.getTable());
            tables.add(table);
        }
        accounts = new Accounts(client);
        numbers = new NumberTable(dataSource, modes);
        bookings = new BookingQueue(dataSource, modes, client);
        changes = new ChangeQueue(dataSource, tables);
    }

    WalletTable table(final Wallet wallet) {
        return WalletTable.of(tables, wallet);
    }

    /** Whether this instance has seen the last mode. */
    boolean isDone() {
        return noticed == WalletMode.DONE;
    }

    /** Last mode that this instance has seen. */
    WalletMode noticed() {
        return noticed;
    }

    /** Tells the rest of the starter which mode the database has. */
    WalletMode notice(final WalletMode mode) {
        if (mode != noticed) {
            change(mode);
        }
        return mode;
    }

    /** Does the work of the background thread once. */
    void work() {
        try {
            catchUp();
            if (counters.stuckBookings > 0 && System.nanoTime() - retriedNs > RETRY_NS) {
                retriedNs = System.nanoTime();
                retryStuck();
            }
        } finally {
            count();
        }
    }

    /** Brings the following side up to date, except for the calls that are made meanwhile. */
    void catchUp() {
        if (notice(modes.mode()) == WalletMode.LEDGER) {
            applyChanges();
        } else if (!isDone() && modes.stage().isOpened()) {
            final Long last = bookings.last();
            boolean hasMore = last != null;
            while (hasMore) {
                requireLedger();
                hasMore = modes.inTurn(() -> bookPage(last));
            }
        }
    }

    /** Asks the ledger, so that a caller does not wait for a dead one with a connection of the application's pool. */
    void requireLedger() {
        try {
            accounts.read(Account.read(1));
        } catch (final OutcomeUnknownException e) {
            throw client.stopReason() != null && noticed == WalletMode.LEDGER
                ? new OutcomeUnknownException(e.getMessage() + ". " + GoLive.AFTER_LOSS, e) : e;
        }
    }

    private synchronized void change(final WalletMode mode) {
        if (noticed != WalletMode.DONE && noticed != mode) {
            LOG.info("The wallets are in the mode {}", mode.text());
            counters.isShadow = mode == WalletMode.SHADOW;
            counters.mode = mode.ordinal();
            outbox.rows.hasGoneLive = mode == WalletMode.DONE;
            outbox.rows.isOff = mode != WalletMode.DONE;
            noticed = mode;
        }
    }

    /** The queue can grow for hours, so counting it gets only a small part of the database's time. */
    private void count() {
        final long startNs = System.nanoTime();
        if (startNs - nextCountNs >= 0) {
            final long[] counts = bookings.count();
            counters.waitingRows = counts[0] + changes.count();
            counters.stuckBookings = counts[1];
            nextCountNs = startNs + REST_PER_COUNT * (System.nanoTime() - startNs);
        }
    }

    private boolean bookPage(final long last) {
        final List<BookingQueue.Booking> page = bookings.next(last);
        if (!page.isEmpty()) {
            outbox.deliverAll(); // calls from before a switch back come first
        }
        bookings.book(page);
        return page.size() == BookingQueue.PAGE;
    }

    private void retryStuck() {
        requireLedger();
        modes.inTurn(() -> {
            final List<BookingQueue.Booking> declined = new ArrayList<>();
            bookings.forEachStuck(declined::add);
            return bookings.book(declined);
        });
    }

    /** Each wallet has its own transaction: that cannot deadlock with a call, and a row that fails does not block the others. */
    private void applyChanges() {
        RuntimeException failure = null;
        for (final Wallet wallet : changes.sums().keySet()) {
            try {
                modes.inTurn(() -> changes.apply(wallet));
            } catch (final RuntimeException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }
}
