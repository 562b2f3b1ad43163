package io.suanpan.spring;

import io.suanpan.client.SuanpanClient;
import io.suanpan.spring.GoLiveReport.Difference;
import io.suanpan.spring.ModeTable.Stage;
import io.suanpan.spring.tables.BooksTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionException;

/**
 * Moves an application's wallets from its own tables into the ledger, and back, while payments go on. This is a bean if
 * {@code suanpan.mode} is set. {@code docs/integrate/go-live.md} is the guide. Thread-safe; call it outside transactions.
 *
 * <pre>{@code
 * goLive.importBalances();                   // once, when all instances run in shadow mode
 * GoLiveReport report = goLive.report();     // as often as you like
 * goLive.cure(report.differences().get(0).wallet());
 * }</pre>
 *
 * <p>These methods need the ledger, and throw if it does not answer. You can repeat each of them.
 */
public final class GoLive implements AutoCloseable {
    static final String IS_DONE = "the mode is done: the tables are only for display, so there is nothing to compare and no way back";
    static final String AFTER_LOSS = "If the ledger has lost payments, the wallet tables are the complete side. Start an instance with "
        + "suanpan.mode=shadow and suanpan.switch-back-unchecked=true. Then delete row 1 of suanpan_books, restart all instances, and "
        + "call GoLive.cureAll()";
    private static final Logger LOG = LoggerFactory.getLogger(GoLive.class);
    private static final long WORK_MS = 200;
    private static final int PAUSE_TRIES = 5;
    /** Most bookings that are left for the pause. */
    private static final int MAX_REST = 1_000;

    final Sides sides;
    private final SuanpanClient client;
    private final Comparison comparison;
    private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor(task -> {
        final Thread thread = new Thread(task, "suanpan-go-live");
        thread.setDaemon(true);
        return thread;
    });
    private boolean isFailing;

    GoLive(final SuanpanClient client, final DataSource dataSource, final SuanpanProperties properties, final Outbox outbox,
        final Counters counters) {
        this.client = client;
        sides = new Sides(client, dataSource, properties, outbox, counters);
        comparison = new Comparison(sides);
        if (!sides.modes.exists()) {
            begin(properties.getMode());
        }
        if (sides.notice(sides.modes.mode()) != WalletMode.DONE && sides.tables.isEmpty()) {
            throw new IllegalArgumentException("suanpan.rows: must name the wallet tables, because the mode is " + sides.noticed().text());
        }
    }

    /** Whether the property or the database asks for this class. An instance without the property follows the others. */
    static boolean isWanted(final DataSource dataSource, final SuanpanProperties properties) {
        return properties.getMode() != null || new ModeTable(dataSource).exists();
    }

    /** Refuses a start that would let the side with old balances decide. It runs before the outbox writes {@code suanpan_books}. */
    static void checkBooks(final DataSource dataSource, final SuanpanProperties properties) {
        final JdbcTemplate jdbc = new JdbcTemplate(dataSource);
        final ModeTable modes = new ModeTable(dataSource);
        final boolean wantsShadow = properties.getMode() == WalletMode.SHADOW;
        if (wantsShadow && BooksTable.hasSeenAny(jdbc) && !modes.exists()) { // in this order, because another instance may just begin
            throw new IllegalStateException("suanpan.mode: this application has already used the ledger, so its tables may be old and "
                + "cannot decide; remove the setting. Only if the tables have all the money, run DELETE FROM suanpan_books");
        }
        if (properties.isRememberBooks() && modes.exists() && modes.mode() == WalletMode.LEDGER && BooksTable.isEmptied(jdbc)) {
            if (!wantsShadow || !properties.isSwitchBackUnchecked()) {
                throw new IllegalStateException("suanpan_books was emptied in ledger mode, so the ledger cannot be trusted. " + AFTER_LOSS);
            }
            properties.setRememberBooks(false); // the table must stay empty if the switch fails
        }
    }

    /** Repeats a transaction that takes the pause. A long transaction of the application, or a deadlock with one, can end it. */
    static <T> T withPause(final Supplier<T> transaction) {
        for (int tries = 1;; tries++) {
            try {
                return transaction.get();
            } catch (final DataAccessException | TransactionException e) {
                if (tries == PAUSE_TRIES) {
                    throw new IllegalStateException("five tries have failed; one cause is a transaction with a wallet call that stays open "
                        + "for more than " + ModeTable.PAUSE_S + " seconds. The last error is: " + e.getMessage(), e);
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(tries * WORK_MS)); // lets the waiting calls pass
            }
        }
    }

    /** Mode in force for all instances. */
    public WalletMode mode() {
        return sides.modes.mode();
    }

    /**
     * Imports the balances, books the calls that have waited for that, and compares every wallet. Call it when all instances run in shadow
     * mode. After a failure it continues; after a success it only compares.
     */
    public GoLiveReport importBalances() {
        requireNoTransaction();
        final Stage stage = sides.modes.stage();
        if (stage != Stage.IMPORTED) {
            comparison.cure(stage.isOpened() ? faulty(comparison.report()) : new ShadowImport(client, sides).run(), WalletMode.SHADOW);
            sides.modes.reach(Stage.IMPORTED);
        }
        return report();
    }

    /** Compares the balance and the frozen amount of every row with the ledger. It corrects nothing. */
    public GoLiveReport report() {
        requireImported();
        return comparison.report();
    }

    /**
     * Gives the following side the amounts of the deciding side. In shadow mode the ledger gets corrections; in ledger mode the row does.
     * It judges the wallet again, so an old report does no harm.
     *
     * @return the difference that was cured; empty if there was none
     */
    public List<Difference> cure(final Wallet wallet) {
        return cure(Collections.singleton(wallet));
    }

    /** Cures every wallet that differs or has a stuck call, and returns the differences that were cured. */
    public List<Difference> cureAll() {
        return cure(faulty(report()));
    }

    /** Stops the background thread. Any instance continues its work. */
    @Override
    public void close() {
        worker.shutdown();
        try {
            if (!worker.awaitTermination(2L * ModeTable.PAUSE_S, TimeUnit.SECONDS)) {
                LOG.warn("Some calls have not reached the copy; another instance or the next start continues");
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Starts the background thread. An unchecked switch back comes at once, because the rest of the start may need the wallets. */
    @SuppressWarnings("FutureReturnValueIgnored") // the task logs its failures
    void start(final SuanpanProperties properties) {
        final WalletMode wanted = properties.getMode() == null ? mode() : properties.getMode();
        if (wanted != WalletMode.SHADOW) {
            LedgerCheck.atStart(client, properties);
        }
        if (properties.getMode() == WalletMode.SHADOW && properties.isSwitchBackUnchecked()) {
            switchTo(properties);
        } else if (wanted != mode()) {
            LOG.info("This instance asks for the mode {} when its start is complete", wanted.text());
        }
        worker.scheduleWithFixedDelay(this::workAndLog, 0, WORK_MS, TimeUnit.MILLISECONDS);
    }

    /** Switches all instances to a mode, or throws and changes nothing. The mode done also satisfies a wish for ledger. */
    void switchTo(final SuanpanProperties properties) {
        final WalletMode wanted = properties.getMode();
        final WalletMode from = mode();
        if (wanted == null || from == wanted || (from == WalletMode.DONE && wanted == WalletMode.LEDGER)) {
            return;
        }
        try {
            prepare(from, wanted, properties.isSwitchBackUnchecked());
            sides.notice(withPause(() -> {
                sides.catchUp();
                return sides.modes.inTurn(() -> flip(from, wanted));
            }));
        } catch (final RuntimeException e) {
            if (mode() != wanted) { // otherwise another instance was faster
                final String hint = wanted == WalletMode.SHADOW && e instanceof OutcomeUnknownException
                    ? "\nTo switch back without the ledger, also set suanpan.switch-back-unchecked=true" : "";
                throw new IllegalStateException("suanpan.mode: cannot switch from " + from.text() + " to " + wanted.text()
                    + ", and the running instances go on as before: " + e.getMessage() + hint, e);
            }
            sides.notice(wanted);
        }
    }

    private void begin(final WalletMode wanted) {
        if (wanted != WalletMode.SHADOW) {
            throw new IllegalStateException("suanpan.mode: must be shadow at first, because the balances are not imported yet");
        }
        if (sides.tables.isEmpty()) {
            throw new IllegalArgumentException("suanpan.rows: must name the wallet tables, because they decide in shadow mode");
        }
        if (sides.tables.stream().anyMatch(WalletTable::hasCopies)) {
            throw new IllegalStateException("suanpan.mode: the tables already get copies from the ledger, so they cannot decide; "
                + "remove the setting");
        }
        sides.modes.create();
    }

    private void prepare(final WalletMode from, final WalletMode wanted, final boolean isUnchecked) {
        if (from == WalletMode.DONE) {
            throw new IllegalStateException(IS_DONE);
        }
        if (from == WalletMode.SHADOW && wanted == WalletMode.DONE) {
            throw new IllegalStateException("switch to ledger first");
        }
        if (wanted != WalletMode.SHADOW) {
            final GoLiveReport report = report();
            if (!report.isClean()) {
                throw new IllegalStateException("fix these breaks first, with GoLive.cure; " + report);
            }
            if (!report.warnings().isEmpty() && from == WalletMode.SHADOW) {
                LOG.warn("From now on, calls like these fail: {}", report);
            }
        } else if (!isUnchecked) {
            final GoLiveReport report = report();
            if (!report.stuck().isEmpty()) {
                throw new IllegalStateException("remove the causes of the stuck calls first; " + report);
            }
            if (report.differences().stream().anyMatch(difference -> !difference.hasRow)) {
                throw new IllegalStateException("insert the deleted rows first; " + report);
            }
            comparison.cure(report.differences().stream().map(Difference::wallet).collect(Collectors.toList()), WalletMode.LEDGER);
        }
        sides.catchUp(); // each round leaves less for the next one
    }

    /** Empties the queue and changes the mode while no call is open. Needs the turn. */
    private WalletMode flip(final WalletMode from, final WalletMode wanted) {
        if (mode() != from) {
            throw new IllegalStateException("another instance has switched to " + mode().text());
        }
        if (sides.bookings.count()[0] > MAX_REST) {
            throw new QueryTimeoutException("the bookings do not catch up with the calls; switch when there is less load");
        }
        sides.modes.pause();
        final List<BookingQueue.Booking> rest = new ArrayList<>();
        sides.bookings.forEach(rest::add);
        final Duration patience = Duration.ofSeconds(ModeTable.PAUSE_S);
        final List<BookingQueue.Booking> stuck;
        try {
            stuck = sides.bookings.book(rest, new Booker(client.within(patience), patience.toNanos()));
        } catch (final OutcomeUnknownException e) {
            throw new QueryTimeoutException("the ledger answers too slowly for a short pause", e);
        }
        if (!stuck.isEmpty()) {
            throw new IllegalStateException("the ledger declines a call: " + stuck.get(0).problem);
        }
        if (wanted == WalletMode.DONE) { // a row gets its first copy only if the ledger has had its amounts
            sides.outbox.deliverAll();
        }
        sides.changes.sums().keySet().forEach(sides.changes::apply);
        sides.modes.mode(wanted);
        return wanted;
    }

    private List<Difference> cure(final Collection<Wallet> chosen) {
        return comparison.cure(chosen, requireImported());
    }

    /** Wallets that differ or have a stuck call. */
    private Set<Wallet> faulty(final GoLiveReport report) {
        final Set<Wallet> all = report.differences().stream().map(Difference::wallet).collect(Collectors.toSet());
        sides.bookings.forEachStuck(booking -> all.addAll(Funds.changes(booking.movement).keySet()));
        return all;
    }

    private static void requireNoTransaction() {
        if (LedgerWallets.isInTransaction()) {
            throw new IllegalStateException("GoLive would read old rows inside a transaction, or wait for it; call it outside");
        }
    }

    private WalletMode requireImported() {
        requireNoTransaction();
        final WalletMode mode = mode();
        if (mode == WalletMode.DONE) {
            throw new IllegalStateException(IS_DONE);
        }
        if (sides.modes.stage() != Stage.IMPORTED) {
            throw new IllegalStateException("the balances are not imported; call GoLive.importBalances() in shadow mode");
        }
        return mode;
    }

    private void workAndLog() {
        try {
            sides.work();
            isFailing = false;
        } catch (final RuntimeException e) {
            if (!isFailing) {
                LOG.warn("Calls wait for the copy; no payment is harmed, and the starter keeps trying", e);
            }
            isFailing = true;
        }
        if (sides.isDone()) {
            worker.shutdown();
        }
    }
}
