package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.client.Command;
import io.suanpan.client.Reason;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DeadlockLoserDataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Calls inside transactions, on H2. The tests run the background work themselves. To use another empty database, set
 * {@code -Dsuanpan.jdbc=URL -Dmaven.test.additionalClasspath=DRIVER.jar}.
 */
class OutboxTest extends WalletFixture {
    JdbcTemplate jdbc;
    TransactionTemplate transaction;
    private final AtomicLong nowMs = new AtomicLong();
    HikariDataSource pool;
    private Outbox outbox;

    String url() {
        return System.getProperty("suanpan.jdbc", h2());
    }

    @BeforeEach
    void openDatabase() {
        pool = pool(url());
        jdbc = new JdbcTemplate(pool);
        transaction = new TransactionTemplate(new DataSourceTransactionManager(pool));
        jdbc.execute("DROP TABLE IF EXISTS suanpan_outbox, suanpan_books, wallet");
        jdbc.execute("CREATE TABLE wallet (id BIGINT PRIMARY KEY, balance DECIMAL(9, 2), frozen DECIMAL(9, 2), suanpan_version BIGINT)");
        jdbc.execute("INSERT INTO wallet (id) VALUES (7)");
        restart();
    }

    @AfterEach
    void closeDatabase() {
        pool.close();
    }

    @Test
    void shouldReserveUntilTheCommit() {
        commit(() -> {
            assertEquals("balance 30, available 30, frozen 0, version 3",
                wallets.pay("A", user, share(shop, 60), share(fees, 10)).toString());
            assertTrue(wallets.pay("A", user, share(shop, 60), share(fees, 10)).isRepeat());
            assertThrows(NumberReusedException.class, () -> pay("A", 1));
            assertThrows(IllegalStateException.class, () -> wallets.refund("R", "A", user, share(shop, 1)));
            assertDeclined(Reason.EXCEEDS_CREDITS, () -> pay("B", 31));
            ledger.assertAvailable(shop.accountId(), 0);
        });
        assertMoney(30, 60);
        assertEquals(List.of(-70L, 100L), wallets.statement(user, 0, 9).lines().stream().map(WalletStatement.Line::amount).toList());
        wallets.credit("more", user, Amount.minor(1));
        sweep();
        assertMoney(31, 60);
        assertEquals(0, counters.outboxRows);
    }

    @Test
    void shouldMoveNothingAfterARollbackAndEverythingAfterTheRetry() {
        pay("A", 20);
        wallets.freeze("F", user, Amount.minor(20));
        final Runnable all = () -> {
            wallets.credit("C", user, Amount.minor(1_000));
            pay("B", 7);
            wallets.refund("R", "A", user, share(shop, 5));
            wallets.freeze("G", user, Amount.minor(11));
            wallets.unfreeze("U", user, Amount.minor(3));
            wallets.takeFrozen("T", user, Amount.minor(17));
        };
        rollBack(transaction, all);
        assertMoney(60, 20);
        commit(all);
        assertMoney(1_050, 22);
        ledger.assertAvailable(user.frozenAccountId(), 11);
    }

    @Test
    void shouldOverwriteOnlyAmountsOfTheLedger() {
        jdbc.update("UPDATE wallet SET balance = 1, frozen = 0.50");
        pay("A", 10);
        sweep();
        assertEquals("1.00 0.50", row());
        assertTrue(assertThrows(IllegalStateException.class, () -> outbox.rows.requireImported(wallet -> outbox.rows.accounts))
            .getMessage().contains("0.50 frozen in wallet"));
        jdbc.update("UPDATE wallet SET frozen = 0"); // the amount of a top-up, which is no import
        wallets.balance(user);
        sweep();
        assertEquals("1.00 0.00", row());
        jdbc.update("UPDATE wallet SET balance = 0");
        outbox.rows.requireImported(wallet -> outbox.rows.accounts);
        pay("B", 10);
        sweep();
        assertEquals("0.80 0.00", row());
        jdbc.update("UPDATE wallet SET balance = 15"); // other code changes a copy
        pay("C", 10);
        sweep();
        assertEquals("15.00 0.00", row());
        jdbc.update("UPDATE wallet SET suanpan_version = -1");
        wallets.balance(user);
        sweep();
        assertEquals("0.70 0.00", row());
    }

    /** The node has started in an empty directory, and the application has started again too. */
    @Test
    void shouldOverwriteNoWalletWithTheBalanceOfOtherBooks() throws IOException {
        wallets.credit("more", user, Amount.minor(49_900));
        sweep();
        network.close();
        ledger.close();
        openLedger();
        IntStream.range(0, 3).forEach(i -> wallets.credit("other-" + i, user, Amount.minor(1))); // a higher version than that of the row
        restart();

        assertTrue(assertThrows(OutcomeUnknownException.class, () -> wallets.credit("new", user, Amount.minor(100))).getMessage()
            .contains("the books are foreign"));
        assertThrows(OutcomeUnknownException.class, this::sweep);
        assertEquals("500.00", jdbc.queryForObject("SELECT balance FROM wallet", String.class));
        assertEquals("DOWN", new HealthCheck(new Ledgers().add(network.client, counters)).status);
    }

    @Test
    void shouldKeepAnEarlierPaymentWhenItsRepeatRollsBack() {
        commit(() -> pay("A", 100));
        rollBack(transaction, () -> assertTrue(pay("A", 100).isRepeat()));
        sweep();
        assertMoney(0, 100);
    }

    @Test
    void shouldFollowSavepointsAndInnerTransactions() {
        commit(() -> {
            rollBack(inner(TransactionDefinition.PROPAGATION_NESTED), () -> pay("A", 1));
            rollBack(inner(TransactionDefinition.PROPAGATION_NESTED), () -> pay("B", 2));
            pay("B", 4);
        });
        rollBack(transaction, () -> inner(TransactionDefinition.PROPAGATION_REQUIRES_NEW).executeWithoutResult(status -> pay("C", 8)));
        assertMoney(88, 12);
    }

    @Test
    void shouldPayExactlyIfTheCallReturnsWhicheverAnswerIsLost() {
        final AtomicInteger paid = new AtomicInteger();
        commit(() -> pay("asks for the rules", 0));
        for (int answer = 1; answer <= 3; answer++) {
            final String order = "order " + answer;
            loseAnswer(answer);
            commit(() -> {
                try {
                    pay(order, 1);
                    paid.incrementAndGet();
                } catch (final OutcomeUnknownException e) {
                    // The gateway commits the order as failed.
                }
            });
            assertEquals(answer, network.lost.get());
            sweep();
            assertMoney(100 - paid.get(), paid.get());
        }
        assertEquals(1, paid.get());
    }

    @Test
    void shouldBlockAReservationThatArrivesAfterItsRollback() throws IOException {
        network.delaysWrites = true;
        assertThrows(OutcomeUnknownException.class, () -> commit(() -> pay("A", 60)));
        network.delaysWrites = false;
        sweep();
        network.deliverLate();
        assertMoney(100, 0);
    }

    @Test
    void shouldDeliverAfterACrashBetweenCommitAndCall() throws IOException {
        commitAndCrash(() -> pay("A", 60));
        assertDeclined(Reason.EXCEEDS_CREDITS, () -> pay("B", 41));
        ledger.assertBalance(shop.accountId(), 0);
        sweep();
        assertMoney(40, 60);
        network.deliverLate();
        assertMoney(40, 60);
        assertEquals("0.40 0.00", row());
        assertEquals(0, counters.outboxRows);
    }

    @Test
    void shouldLetAReservationExpireAfterACrashBeforeTheCommit() {
        rollBack(transaction, () -> {
            pay("A", 60);
            network.delaysWrites = true;
        });
        restart();
        sweep();
        ledger.assertAvailable(user.accountId(), 40);
        ledger.advance(Duration.ofMinutes(61));
        assertMoney(100, 0);
    }

    @Test
    void shouldKeepACommittedCallUntilTheLedgerAcceptsIt() {
        commitAndCrash(() -> pay("A", 60));
        ledger.advance(Duration.ofMinutes(61));
        pay("B", 50);
        sweep();
        assertEquals(1, counters.stuckRows);
        assertThrows(OutcomeUnknownException.class, () -> commit(() -> pay("A", 60)));
        wallets.credit("more", user, Amount.minor(10));
        sweep();
        assertMoney(0, 110);
        assertEquals(0, counters.outboxRows);
    }

    @Test
    void shouldPayIfTheDatabaseCommitsButItsAnswerIsLost() {
        transaction = new TransactionTemplate(new DataSourceTransactionManager(pool) {
            private static final long serialVersionUID = 1;

            @Override
            protected void doCommit(final DefaultTransactionStatus status) {
                super.doCommit(status);
                throw new IllegalStateException("Spring reports a rollback after this");
            }
        });
        assertThrows(IllegalStateException.class, () -> commit(() -> pay("A", 60)));
        ledger.assertAvailable(user.accountId(), 40);
        sweep();
        assertMoney(40, 60);
    }

    @Test
    void shouldLetOneOfManyTransactionsPayAnOrder() throws Exception {
        final List<Boolean> repeats = compete(() -> {
            rollBack(transaction, () -> pay("A", 10));
            return transaction.execute(status -> pay("A", 10)).isRepeat();
        });
        assertEquals(1, Collections.frequency(repeats, false));
        sweep();
        assertMoney(90, 10);
    }

    @Test
    void shouldNotPromiseMoreRefundsThanThePaymentAllows() throws Exception {
        wallets.credit("other sales", shop, Amount.minor(1_000));
        commitAndCrash(() -> pay("A", 100));
        final List<Reason> results = compete(() -> {
            try {
                commit(() -> wallets.refund(UUID.randomUUID().toString(), "A", user, share(shop, 40)));
                return Reason.OK;
            } catch (final WalletDeclinedException e) {
                return e.reason();
            }
        });
        assertEquals(4, Collections.frequency(results, Reason.EXCEEDS_ORIGINAL_AMOUNT));
        sweep();
        assertMoney(80, 1_020);
    }

    @Test
    void shouldWorkWithOneConnectionThatDoesNotCommitAutomatically() {
        useManualCommits();
        commit(() -> pay("A", 60));
        assertMoney(40, 60);
        sweep();
        assertEquals(0, counters.outboxRows);
    }

    @Test
    void shouldRefuseTheTransactionOfAnotherDatabase() {
        final TransactionTemplate other = new TransactionTemplate(new DataSourceTransactionManager(new DriverManagerDataSource(h2())));
        for (int round = 0; round < 2; round++) {
            assertThrows(IllegalStateException.class, () -> other.executeWithoutResult(status -> {
                new JdbcTemplate(pool).execute("SELECT 1");
                pay("A", 60);
            }));
            sweep();
            assertMoney(100, 0);
            useManualCommits();
        }
    }

    @Test
    void shouldNeverWriteAnOlderVersionIntoARow() {
        final Receipt older = pay("A", 10);
        wallets.freeze("F", user, Amount.minor(30));
        wallets.takeFrozen("F", user, Amount.minor(5));
        sweep();
        outbox.rows.write(user, older);
        assertEquals("0.60 0.25", row());
    }

    @Test
    void shouldReleaseTheReservationOfATransactionThatRunsOutOfTime() {
        assertThrows(TransactionTimedOutException.class, () -> commit(() -> {
            pay("A", 60);
            runOutOfTime();
            jdbc.execute("SELECT 1");
        }));
        assertMoney(100, 0);
        commit(() -> {
            pay("A", 60);
            runOutOfTime();
        });
        assertMoney(40, 60);
    }

    @Test
    void shouldReleaseTheReservationOfATransactionThatLosesItsConnection() throws SQLException {
        final Connection keepsDatabase = DriverManager.getConnection(pool.getJdbcUrl());
        assertThrows(RuntimeException.class, () -> commit(() -> {
            pay("A", 60);
            pool.getHikariPoolMXBean().softEvictConnections();
            try {
                DataSourceUtils.getConnection(pool).unwrap(Connection.class).close();
            } catch (final SQLException e) {
                throw new AssertionError(e);
            }
        }));
        sweep();
        keepsDatabase.close();
        assertMoney(100, 0);
    }

    @Test
    void shouldNotBeDeclinedByItsOwnReservationAfterACrash() {
        wallets.freeze("W", user, Amount.minor(10));
        final List<Runnable> calls = List.of(() -> wallets.pay("A", user, share(shop, 60), share(fees, 10)), () -> pay("B", 1),
            () -> wallets.refund("R", "A", user, share(shop, 60)), () -> wallets.takeFrozen("W", user, Amount.minor(10)));
        for (final Runnable call : calls) {
            rollBack(transaction, () -> {
                call.run();
                network.delaysWrites = true;
            });
            restart();
            commit(call);
        }
        assertMoney(79, 1);
    }

    /** A node whose history has lost references takes payments, but answers no search. That is the third request here. */
    @Test
    void shouldPayAndDeclineAlthoughTheSearchFails() {
        commit(() -> pay("asks for the rules", 0));
        loseAnswer(3);
        assertDeclined(Reason.EXCEEDS_CREDITS, () -> commit(() -> pay("A", 101)));
        restart();
        commit(() -> {
            pay("B", 1);
            loseAnswer(3);
            pay("C", 2);
        });
        assertEquals(2, network.lost.get());
        assertMoney(97, 3);
    }

    @Test
    void shouldNotDeclineAnOrderThatAnotherSenderHasJustPaid() {
        network.losesAnswer = () -> {
            ledger.client().execute(Command.transfer().debitAccountId(user.accountId()).creditAccountId(shop.accountId()).amount(60)
                .ledger(156).code(1).reference("A"));
            return false;
        };
        commit(() -> assertTrue(pay("A", 60).isRepeat()));
        assertMoney(40, 60);
    }

    @Test
    void shouldDeliverARowWhoseOwnersWereDamagedIntoTheSameText() {
        final Wallet other = wallets.open("茶馆", Wallet.MERCHANT, "CNY");
        commitAndCrash(() -> wallets.pay("A", user, share(shop, 10), share(other, 20)));
        jdbc.update("UPDATE suanpan_outbox SET movement = ?", "PAY\tA\tA\t7\t2004\tCNY\n??\t2002\t10\n??\t2002\t20");
        sweep();
        assertMoney(70, 10);
        ledger.assertBalance(other.accountId(), 20);
    }

    @Test
    void shouldKeepTheReservationOfAnotherOperationWithTheSameNumber() {
        commitAndCrash(() -> wallets.freeze("A", user, Amount.minor(60)));
        assertDeclined(Reason.EXCEEDS_CREDITS, () -> commit(() -> pay("A", 60)));
        sweep();
        assertMoney(40, 0);
    }

    @Test
    void shouldEndAWithdrawalOnceInTransactions() throws Exception {
        wallets.freeze("W-B", user, Amount.minor(50));
        commitAndCrash(() -> wallets.freeze("W-A", user, Amount.minor(30)));
        final AtomicInteger threads = new AtomicInteger();
        compete(() -> {
            try {
                return transaction.execute(status -> threads.incrementAndGet() % 2 == 0 ? wallets.unfreeze("W-A", user, Amount.minor(20))
                    : wallets.takeFrozen("W-A", user, Amount.minor(20)));
            } catch (final WalletDeclinedException e) {
                return null;
            }
        });
        commit(() -> {
            wallets.takeFrozen("W-B", user, Amount.minor(45));
            assertDeclined(Reason.EXCEEDS_CREDITS, () -> wallets.unfreeze("W-B", user, Amount.minor(6)));
            wallets.unfreeze("W-B", user, Amount.minor(5));
        });
        sweep();
        ledger.assertAvailable(user.frozenAccountId(), 10);
        assertEquals(0, counters.outboxRows);
    }

    @Test
    void shouldGiveNoReceiptForAFreezeThatIsUnfrozen() {
        final Runnable freeze = () -> wallets.freeze("W", user, Amount.minor(30));
        final Runnable unfreeze = () -> wallets.unfreeze("W", user, Amount.minor(10));
        commit(freeze);
        rollBack(transaction, () -> {
            unfreeze.run();
            assertDeclined(Reason.ALREADY_REVERSED, freeze::run);
        });
        commit(freeze);
        commitAndCrash(unfreeze);
        for (int delivered = 0; delivered < 2; delivered++) {
            assertDeclined(Reason.ALREADY_REVERSED, freeze::run);
            assertDeclined(Reason.ALREADY_REVERSED, () -> commit(freeze));
            sweep();
        }
        commit(() -> wallets.freeze("W-2", user, Amount.minor(10)));
        commit(unfreeze); // a late copy
        assertEquals(30, wallets.balance(user).frozen());
        assertMoney(70, 0);
    }

    @Test
    void shouldDeliverARowWhoseTextIsNotEncoded() {
        pay("订单", 60);
        commitAndCrash(() -> wallets.refund("退款", "订单", user, share(shop, 10)));
        jdbc.update("DELETE FROM suanpan_outbox WHERE movement LIKE '>%'"); // that release has one row for a refund
        jdbc.update("UPDATE suanpan_outbox SET movement = ?", "REFUND\t退款\t订单\t7\t2004\tCNY\n商店\t2002\t10");
        sweep();
        assertTrue(wallets.refund("退款", "订单", user, share(shop, 10)).isRepeat());
        assertMoney(50, 50);
        assertEquals(0, counters.outboxRows);
    }

    /** A proxy sends reads without a lock to a replica, which does not have the row yet. */
    @Test
    @SuppressWarnings("ReferenceEquality") // this is the equals of the proxy
    void shouldNotReleaseACommittedCallThatAReplicaLacks() {
        final DataSource proxy = new DelegatingDataSource(pool) {
            @Override
            public Connection getConnection() throws SQLException {
                final Connection primary = super.getConnection();
                return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Connection.class},
                    (self, method, arguments) -> {
                        if ("prepareStatement".equals(method.getName()) && arguments[0].toString().matches("SELECT .*reservation = .")) {
                            arguments[0] += " AND 1 = 0";
                        }
                        return "equals".equals(method.getName()) ? self == arguments[0] : method.invoke(primary, arguments);
                    });
            }
        };
        wallets = new LedgerWallets(network.client, new Outbox(network.client, proxy, new SuanpanProperties(), counters, nowMs::get),
            counters);
        new TransactionTemplate(new DataSourceTransactionManager(proxy)).executeWithoutResult(status -> pay("A", 60));
        assertMoney(40, 60);
    }

    void runOutOfTime() {
        ((ConnectionHolder) TransactionSynchronizationManager.getResource(pool)).setTimeoutInMillis(-1);
    }

    void commit(final Runnable work) {
        transaction.executeWithoutResult(status -> work.run());
    }

    void sweep() {
        nowMs.addAndGet(Outbox.RETRY_MS);
        outbox.sweep();
    }

    /** Runs a task on six threads. MySQL ends a waiting transaction as a deadlock when the one before it rolls back. */
    private static <T> List<T> compete(final Supplier<T> task) throws Exception {
        return concurrently(6, () -> {
            while (true) {
                try {
                    return task.get();
                } catch (final DeadlockLoserDataAccessException e) {
                    // An application repeats the transaction.
                }
            }
        });
    }

    static void rollBack(final TransactionTemplate template, final Runnable work) {
        template.executeWithoutResult(status -> {
            work.run();
            status.setRollbackOnly();
        });
    }

    void commitAndCrash(final Runnable work) {
        commit(() -> {
            work.run();
            network.delaysWrites = true;
        });
        restart();
    }

    private void useManualCommits() {
        try (HikariDataSource old = pool) {
            pool = pool(old.getJdbcUrl());
            pool.setAutoCommit(false);
            pool.setMaximumPoolSize(1);
            transaction = new TransactionTemplate(new DataSourceTransactionManager(pool));
            restart();
        }
    }

    /** Forgets everything that the application has in memory. */
    void restart() {
        network.delaysWrites = false;
        final SuanpanProperties.Rows rows = new SuanpanProperties.Rows();
        rows.setTable("wallet");
        rows.setCurrency("CNY");
        rows.setDecimal(true);
        final SuanpanProperties properties = new SuanpanProperties();
        properties.setRows(List.of(rows));
        outbox = new Outbox(network.client, pool, properties, counters, nowMs::get);
        wallets = new LedgerWallets(network.client, outbox, counters);
    }

    private TransactionTemplate inner(final int propagation) {
        final TransactionTemplate inner = new TransactionTemplate(transaction.getTransactionManager());
        inner.setPropagationBehavior(propagation);
        return inner;
    }

    private String row() {
        return jdbc.queryForObject("SELECT CONCAT(balance, ' ', frozen) FROM wallet", String.class);
    }
}
