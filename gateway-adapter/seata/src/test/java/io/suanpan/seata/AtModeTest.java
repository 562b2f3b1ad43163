package io.suanpan.seata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Coordinator;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.spring.Amount;
import io.suanpan.spring.MariaDb;
import io.suanpan.spring.Share;
import io.suanpan.spring.Wallet;
import io.suanpan.spring.WalletOperations;
import io.suanpan.testkit.TestLedger;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.apache.seata.core.context.RootContext;
import org.apache.seata.rm.datasource.DataSourceProxy;
import org.apache.seata.spring.annotation.GlobalTransactionScanner;
import org.apache.seata.spring.annotation.GlobalTransactional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Spring Boot application whose DataSource on MariaDB is under Seata's AT mode, with a real coordinator. */
@Tag(Campaign.LONG)
class AtModeTest {
    private static TestLedger ledger;
    private static ConfigurableApplicationContext application;
    private static JdbcTemplate jdbc;
    private static WalletOperations wallets;
    private static Transactions transactions;
    private static Wallet shop;

    @BeforeAll
    static void start() {
        CoordinatorProcess.shared().coordinator();
        final String url = MariaDb.database();
        jdbc = new JdbcTemplate(new DriverManagerDataSource(url));
        jdbc.execute("CREATE TABLE undo_log (branch_id BIGINT NOT NULL, xid VARCHAR(128) NOT NULL, context VARCHAR(128) NOT NULL, "
            + "rollback_info LONGBLOB NOT NULL, log_status INT NOT NULL, log_created DATETIME(6), log_modified DATETIME(6), "
            + "UNIQUE (xid, branch_id))");
        jdbc.execute("CREATE TABLE orders (id VARCHAR(20) PRIMARY KEY)");
        jdbc.execute("CREATE TABLE wallet (id VARCHAR(20) PRIMARY KEY, balance BIGINT, frozen BIGINT, suanpan_version BIGINT)");
        ledger = TestLedger.open();
        System.setProperty("org.springframework.boot.logging.LoggingSystem", "none"); // this Spring Boot is older than the node's Logback
        application = new SpringApplicationBuilder(Shop.class).web(WebApplicationType.NONE).bannerMode(Banner.Mode.OFF)
            .properties("url=" + url, "suanpan.addresses=" + ledger.address(), "suanpan.rows[0].table=wallet",
                "suanpan.rows[0].currency=CNY")
            .run();
        wallets = application.getBean(WalletOperations.class);
        transactions = application.getBean(Transactions.class);
        shop = wallets.open("shop", Wallet.MERCHANT, "CNY");
    }

    @AfterAll
    static void stop() {
        if (application != null) {
            application.close();
            ledger.close();
        }
    }

    @Test
    void shouldUndoRowAndMoneyTogetherAndPayTheOrderOnceLater() {
        final Wallet alice = customer("alice");
        assertThrows(CancellationException.class, () -> transactions.global(() -> {
            transactions.local(() -> order("订单-1", alice));
            assertEquals(1, orders("订单-1"), "the local transaction has committed");
            assertEquals(40, wallets.balance(alice).available());
            throw new CancellationException();
        }));
        awaitState(alice, "订单-1", 100, 0);

        transactions.global(() -> transactions.local(() -> order("订单-1", alice)));
        awaitState(alice, "订单-1", 40, 1);
        transactions.global(() -> transactions.local(() -> order("订单-1", alice)));
        transactions.local(() -> order("订单-1", alice));
        order("订单-1", alice);
        awaitState(alice, "订单-1", 40, 1);
    }

    @Test
    void shouldCopyTheBalanceIntoTheTableAfterTheCommit() {
        final Wallet bob = customer("bob");
        jdbc.update("INSERT INTO wallet VALUES ('bob', 0, 0, 0)");
        transactions.global(() -> transactions.local(() -> wallets.freeze("W-1", bob, Amount.minor(30))));
        Await.until("the row has the balance",
            () -> jdbc.queryForList("SELECT 1 FROM wallet WHERE balance = 70 AND frozen = 30").size() == 1);
    }

    @Test
    void shouldMoveNothingForALocalRollbackInAGlobalCommit() {
        final Wallet carol = customer("carol");
        transactions.global(() -> assertThrows(CancellationException.class, () -> transactions.local(() -> {
            order("2", carol);
            throw new CancellationException();
        })));
        awaitState(carol, "2", 100, 0);
    }

    @Test
    void shouldNotCommitInsideAnOpenDatabaseTransaction() {
        final Wallet heidi = customer("heidi");
        assertThrows(RuntimeException.class, () -> transactions.local(() -> transactions.global(() -> order("inside", heidi))));
        awaitState(heidi, "inside", 100, 0);
    }

    @Test
    void shouldMoveNothingForASavepointThatWasRolledBack() {
        final Wallet frank = customer("frank");
        final TransactionTemplate nested = new TransactionTemplate(application.getBean(DataSourceTransactionManager.class));
        nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
        transactions.global(() -> transactions.local(() -> nested.executeWithoutResult(status -> {
            order("5", frank);
            status.setRollbackOnly();
        })));
        awaitState(frank, "5", 100, 0);
    }

    @Test
    void shouldThrowFromAGlobalTransactionWhoseRollbackIsUnderWay() {
        final Wallet grace = customer("grace");
        final Coordinator coordinator = application.getBean(Coordinator.class);
        final AtomicBoolean isDown = new AtomicBoolean(true);
        coordinator.serve("silent", new Coordinator.Participant() {
            @Override
            public void confirm(final String branch) {
                cancel(branch);
            }

            @Override
            public void cancel(final String branch) {
                if (isDown.get()) {
                    throw new IllegalStateException("the ledger is down");
                }
            }
        });
        try {
            final Exception thrown = assertThrows(Exception.class, () -> transactions.global(() -> {
                transactions.local(() -> order("6", grace));
                coordinator.enlist("silent", "6");
                coordinator.rollBack(coordinator.current());
            }));
            assertTrue(NestedExceptionUtils.getMostSpecificCause(thrown).getMessage().contains("cannot commit"), thrown::toString);
        } finally {
            isDown.set(false);
        }
        awaitState(grace, "6", 100, 0);
    }

    @Test
    void shouldKeepTheOutboxForLocalTransactions() {
        final Wallet dave = customer("dave");
        assertThrows(CancellationException.class, () -> transactions.local(() -> {
            order("3", dave);
            throw new CancellationException();
        }));
        awaitState(dave, "3", 100, 0);
        transactions.local(() -> order("3", dave));
        awaitState(dave, "3", 40, 1);
    }

    @Test
    void shouldRefuseACallThatTheCoordinatorCannotStore() {
        final Wallet erin = customer("erin");
        final Share[] shares = IntStream.range(0, 20)
            .mapToObj(i -> Share.of(wallets.open("m".repeat(95) + i, Wallet.MERCHANT, "CNY"), Amount.minor(1))).toArray(Share[]::new);
        assertTrue(
            assertThrows(IllegalArgumentException.class, () -> transactions.global(() -> wallets.pay("4", erin, shares))).getMessage()
                .contains("fewer shares"));
        ledger.assertAvailable(erin.accountId(), 100);
    }

    private static Wallet customer(final String name) {
        final Wallet wallet = wallets.open(name, Wallet.USER, "CNY");
        wallets.credit(name, wallet, Amount.minor(100));
        return wallet;
    }

    private static void order(final String number, final Wallet payer) {
        if (!wallets.pay(number, payer, Share.of(shop, Amount.minor(60))).isRepeat()) {
            application.getBean(JdbcTemplate.class).update("INSERT INTO orders (id) VALUES (?)", number);
        }
    }

    private static int orders(final String number) {
        return jdbc.queryForObject("SELECT COUNT(*) FROM orders WHERE id = ?", Integer.class, number);
    }

    private static void awaitState(final Wallet payer, final String number, final long balance, final int rows) {
        Await.until("all global transactions have ended", () -> CoordinatorProcess.shared().openSessions() == 0);
        ledger.assertBalance(payer.accountId(), balance);
        ledger.assertAvailable(payer.accountId(), balance);
        assertEquals(rows, orders(number));
    }

    // Jackson's part scans this package, and Spring Boot 2.7 cannot read the class files of the tests.
    @EnableAutoConfiguration(exclude = JacksonAutoConfiguration.class)
    @Import(Transactions.class)
    static class Shop {
        @Bean
        static GlobalTransactionScanner scanner() {
            return new GlobalTransactionScanner("tests", "default_tx_group");
        }

        @Bean
        DataSource dataSource(@Value("${url}") final String url) {
            return new DataSourceProxy(new DriverManagerDataSource(url));
        }
    }

    public static class Transactions {
        @GlobalTransactional
        public void global(final Runnable work) {
            assertTrue(RootContext.inGlobalTransaction());
            work.run();
        }

        @Transactional
        public void local(final Runnable work) {
            work.run();
        }
    }
}
