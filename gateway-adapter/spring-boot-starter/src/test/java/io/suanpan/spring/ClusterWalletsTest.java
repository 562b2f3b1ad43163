package io.suanpan.spring;

import static io.suanpan.spring.WalletFixture.assertDeclined;
import static io.suanpan.spring.WalletFixture.share;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.client.BridgeReport;
import io.suanpan.client.Clusters;
import io.suanpan.client.Command;
import io.suanpan.client.Coordinator;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderState;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.ring.Await;
import io.suanpan.testkit.TestLedger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** An application on two ledgers. Bob and Erin are in cluster 1, the shop in cluster 2. */
class ClusterWalletsTest {
    private final TestLedger one = TestLedger.open();
    private final TestLedger two = TestLedger.open();
    private final List<SuanpanClient> clients = List.of(one.client(), two.client());
    private final OneThread coordinator = new OneThread();

    @BeforeEach
    void create() {
        Clusters.create(clients);
    }

    @AfterEach
    void close() {
        one.close();
        two.close();
    }

    @Test
    void shouldRefuseAWrongList() {
        assertRefused("is cluster 2 of 2", () -> start(null, list(two, one)));
        assertRefused("this is cluster 1 of 2", () -> start(null, Map.of("suanpan.addresses", one.address())));
        assertRefused("this is cluster 1 of 2", () -> new LedgerWallets(one.client(), null, new Counters()).open("a", Wallet.USER, "CNY"));
        final Map<String, Object> shadow = new HashMap<>(list(one, two));
        shadow.put("suanpan.mode", "shadow");
        assertRefused("suanpan.mode: is for one cluster", () -> start(null, shadow));
    }

    @Test
    void shouldRoutePayAndRefund() {
        try (HikariDataSource pool = WalletFixture.pool(WalletFixture.h2());
            AnnotationConfigApplicationContext spring = start(pool, list(one, two))) {
            final WalletOperations wallets = spring.getBean(WalletOperations.class);
            final TransactionTemplate database = new TransactionTemplate(new DataSourceTransactionManager(pool));
            final Wallet bob = wallets.open("bob", Wallet.USER, "CNY");
            final Wallet erin = wallets.open("erin", Wallet.MERCHANT, "CNY");
            final Wallet shop = wallets.open("shop", Wallet.MERCHANT, "CNY");
            final Wallet fees = wallets.open("alice", Wallet.FEES, "CNY");
            two.client().execute(Command.setRule("standard", Fee.to(fees.accountId(), 2).ratePpm(10_000)));
            database.executeWithoutResult(status -> wallets.credit("T", bob, Amount.minor(10_000)));
            database.executeWithoutResult(status -> wallets.pay("L", bob, share(erin, 90), share(fees, 10)));
            assertEquals(0, coordinator.begun);

            assertDeclined(Reason.EXCEEDS_CREDITS, () -> wallets.pay("A", bob, share(shop, 9_901)));
            assertFalse(wallets.pay("A", bob, share(shop, 990), share(fees, 10)).isRepeat());
            assertTrue(wallets.pay("A", bob, share(shop, 990), share(fees, 10)).isRepeat());
            assertThrows(NumberReusedException.class, () -> wallets.pay("A", bob, share(shop, 1)));
            assertThrows(NumberReusedException.class, () -> wallets.pay("A", bob, share(erin, 990), share(fees, 10)));
            assertThrows(NumberReusedException.class, () -> wallets.pay("L", bob, share(shop, 90)));
            final Receipt ruled = wallets.payByRule("B", bob, shop, Amount.minor(2_000), "standard");
            assertEquals(Optional.of(ruled.id()), wallets.resolvePayment("B"));
            assertEquals(List.of(6_900L, 40L), List.of(ruled.balance(), wallets.balance(fees).balance()));
            assertEquals(2, wallets.statement(shop, 0, 10).lines().stream().filter(line -> line.amount() > 0).count());

            assertRefused("crosses shards", () -> database.executeWithoutResult(status -> wallets.pay("C", bob, share(shop, 5))));
            coordinator.run("ignores the rollback", () -> database.executeWithoutResult(status -> {
                assertEquals(6_895, wallets.pay("C", bob, share(shop, 5)).balance());
                status.setRollbackOnly();
            }));
            assertEquals(Optional.empty(), wallets.resolvePayment("C"));
            coordinator.run("commits", () -> database.executeWithoutResult(status -> {
                wallets.pay("C", bob, share(shop, 5));
                wallets.pay("D", bob, share(erin, 7));
            }));

            final TransactionTemplate nested = new TransactionTemplate(database.getTransactionManager());
            nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
            coordinator.run("savepoint",
                () -> database.executeWithoutResult(status -> OutboxTest.rollBack(nested, () -> wallets.pay("E", bob, share(shop, 1)))));
            two.client().execute(Command.setRule("top", Fee.to(fees.accountId(), 2).fixed(1).onTop()));
            assertRefused("fee on top", () -> wallets.payByRule("F", bob, shop, Amount.minor(5), "top"));

            wallets.pay("G", bob, share(erin, 3));
            wallets.cancelPayment("G");
            assertEquals("CANCELLED, paid 3, refunded 3", wallets.findPayment("G").orElseThrow().toString());
            wallets.cancelPayment("H");
            assertDeclined(Reason.ALREADY_REVERSED, () -> wallets.pay("H", bob, share(shop, 1)));

            wallets.refund("RA", "A", bob, share(shop, 90));
            wallets.refundWithFees("RB", "B", bob, Amount.minor(1_000));
            for (final String payment : List.of("A", "B", "L")) {
                wallets.refundAll("all " + payment, payment, bob);
            }
            one.assertAvailable(bob.accountId(), 10_000 - 12);
            two.assertBalance(shop.accountId(), 5);
            assertEquals(0, wallets.balance(fees).balance());
            assertTrue(BridgeReport.read(clients).mirrors());
            assertEquals("UP", new HealthCheck(spring.getBean(Ledgers.class)).status);
        }
    }

    @Test
    void shouldFindAndCancelACrossing() {
        try (AnnotationConfigApplicationContext spring = start(null, list(one, two))) {
            final WalletOperations wallets = spring.getBean(WalletOperations.class);
            final Wallet payer = wallets.open("alice", Wallet.USER, "CNY");
            final Wallet erin = wallets.open("erin", Wallet.MERCHANT, "CNY");
            wallets.credit("T", payer, Amount.minor(100));
            coordinator.run("rolls back", () -> {
                wallets.pay("B", payer, share(erin, 5));
                assertThrows(OutcomeUnknownException.class, () -> wallets.findPayment("B"));
                coordinator.rollBack(coordinator.current());
            });
            assertEquals(Optional.empty(), wallets.findPayment("B"));
            wallets.pay("A", payer, share(erin, 5));
            assertEquals(Optional.of(wallets.refund("R", "A", payer, share(erin, 2)).id()), wallets.findRefund("R", "A"));
            wallets.debit("payout", erin, Amount.minor(1));
            assertDeclined(Reason.EXCEEDS_CREDITS, () -> wallets.cancelPayment("A"));
            assertEquals("PARTLY_REFUNDED, paid 5, refunded 2", wallets.findPayment("A").orElseThrow().toString());
            wallets.credit("back", erin, Amount.minor(1));
            for (final String number : List.of("A", "B", "A", "B")) {
                wallets.cancelPayment(number);
                assertEquals(OrderState.CANCELLED, wallets.findPayment(number).orElseThrow().state());
                assertEquals(Optional.empty(), wallets.resolvePayment(number));
                assertDeclined(Reason.ALREADY_REVERSED, () -> wallets.pay(number, payer, share(erin, 5)));
            }
            two.assertAvailable(payer.accountId(), 100);
            one.assertBalance(erin.accountId(), 0);
        }
    }

    @Test
    void shouldCopyTheBalancesAfterTheConfirmOfACrossing() {
        final Map<String, Object> properties = new HashMap<>(list(one, two));
        properties.putAll(Map.of("suanpan.rows[0].table", "wallet", "suanpan.rows[0].currency", "CNY"));
        try (HikariDataSource pool = WalletFixture.pool(WalletFixture.h2())) {
            final JdbcTemplate jdbc = new JdbcTemplate(pool);
            jdbc.execute("CREATE TABLE wallet (id VARCHAR(20) PRIMARY KEY, balance BIGINT, frozen BIGINT, suanpan_version BIGINT)");
            jdbc.update("INSERT INTO wallet VALUES ('alice', 5, 0, 0), ('bob', 0, 0, 0), ('shop', 0, 0, 0)");
            assertTrue(assertThrows(IllegalStateException.class, () -> start(pool, properties)).getMessage().contains("nor a copy"));
            jdbc.update("UPDATE wallet SET balance = 0");
            try (AnnotationConfigApplicationContext spring = start(pool, properties)) {
                final WalletOperations wallets = spring.getBean(WalletOperations.class);
                final Wallet agent = wallets.open("alice", Wallet.USER, "CNY");
                final Wallet bob = wallets.open("bob", Wallet.USER, "CNY");
                final Wallet shop = wallets.open("shop", Wallet.USER, "CNY");
                two.client().execute(Command.setRule("tenth", Fee.to(agent.accountId(), 2).ratePpm(100_000)));
                wallets.credit("T", bob, Amount.minor(1_000));
                coordinator.run("pays", () -> wallets.payByRule("A", bob, shop, Amount.minor(600), "tenth"));
                awaitRows(jdbc, 60L, 400L, 540L);
                coordinator.run("refunds", () -> wallets.refundWithFees("R", "A", bob, Amount.minor(100)));
                awaitRows(jdbc, 50L, 500L, 450L);
            }
        }
    }

    private static void awaitRows(final JdbcTemplate jdbc, final Long... balances) {
        Await.until("the rows have " + List.of(balances),
            () -> jdbc.queryForList("SELECT balance FROM wallet ORDER BY id", Long.class).equals(List.of(balances)));
    }

    private static Map<String, Object> list(final TestLedger first, final TestLedger second) {
        return Map.of("suanpan.clusters[0]", first.address() + ", " + first.address(), "suanpan.clusters[1]", second.address());
    }

    private AnnotationConfigApplicationContext start(final DataSource pool, final Map<String, Object> properties) {
        final AnnotationConfigApplicationContext spring = new AnnotationConfigApplicationContext();
        spring.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
        if (pool != null) {
            spring.registerBean(DataSource.class, () -> pool);
        }
        spring.registerBean(Coordinator.class, () -> coordinator);
        spring.register(SuanpanAutoConfiguration.class);
        spring.refresh();
        return spring;
    }

    private static void assertRefused(final String words, final Executable call) {
        final String message = NestedExceptionUtils.getMostSpecificCause(assertThrows(RuntimeException.class, call)).getMessage();
        assertTrue(message.contains(words), message);
    }

    /** Coordinator in memory, for one thread. */
    private static final class OneThread implements Coordinator {
        int begun;
        private final Map<String, Participant> participants = new HashMap<>();
        private final List<String[]> branches = new ArrayList<>();
        private String xid;

        @Override
        public String current() {
            return xid;
        }

        @Override
        public void run(final String name, final Runnable work) {
            begun++;
            xid = UUID.randomUUID().toString();
            try {
                work.run();
                branches.forEach(branch -> participants.get(branch[0]).confirm(branch[1]));
                branches.clear();
            } finally {
                rollBack(xid);
                xid = null;
            }
        }

        @Override
        public void rollBack(final String transaction) {
            branches.forEach(branch -> participants.get(branch[0]).cancel(branch[1]));
            branches.clear();
        }

        @Override
        public void enlist(final String resource, final String branch) {
            branches.add(new String[] {resource, branch});
        }

        @Override
        public void serve(final String resource, final Participant participant) {
            participants.put(resource, participant);
        }
    }
}
