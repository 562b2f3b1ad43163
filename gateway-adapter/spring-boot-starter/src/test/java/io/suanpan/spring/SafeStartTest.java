package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.client.Clusters;
import io.suanpan.client.ImportException;
import io.suanpan.engine.ring.Await;
import io.suanpan.testkit.TestLedger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;

/** An application does not start with settings or tables that would lose or double money. */
class SafeStartTest {
    private static final String QUERY = "SELECT id AS owner, balance, frozen FROM pay_wallet";

    private final TestLedger ledger = TestLedger.open();
    private final HikariDataSource pool = WalletFixture.pool(WalletFixture.h2());
    private final JdbcTemplate jdbc = new JdbcTemplate(pool);

    @BeforeEach
    void createTable() {
        jdbc.execute("CREATE TABLE pay_wallet (id VARCHAR(9), balance BIGINT, frozen BIGINT, suanpan_version BIGINT)");
    }

    @AfterEach
    void close() {
        pool.close();
        ledger.close();
    }

    @Test
    void shouldStartOnlyAfterTheImport() {
        jdbc.update("INSERT INTO pay_wallet VALUES ('7', 150000, 5000, NULL), ('8', 0, 0, 0), (NULL, 0, 0, 0)");
        assertRefused(() -> start(Map.of()), "5000 frozen in pay_wallet", "suanpan.import.query");
        try (AnnotationConfigApplicationContext spring = start(
            Map.of("suanpan.import.query", QUERY + " WHERE id IS NOT NULL", "suanpan.import.currency", "CNY"))) {
            final WalletOperations wallets = spring.getBean(WalletOperations.class);
            wallets.credit("T", wallets.open("7", Wallet.USER, "CNY"), Amount.minor(1_000));
            Await.until("the row is written", () -> balance("7") == 151_000);
        }
        start(Map.of()).close();
    }

    @Test
    void shouldKeepALaterRowReadyForItsImport() {
        try (AnnotationConfigApplicationContext spring = start(Map.of())) {
            final WalletOperations wallets = spring.getBean(WalletOperations.class);
            wallets.open("7", Wallet.USER, "CNY");
            jdbc.update("INSERT INTO pay_wallet VALUES ('7', 500, 0, 0)");
            assertRefused(() -> wallets.open("7", Wallet.USER, "CNY"), "balance 500", "pay_wallet");
            new QueryImport(ledger.client(), pool, "CNY", QUERY).run();
            wallets.debit("A", wallets.open("7", Wallet.USER, "CNY"), Amount.minor(1));
            Await.until("the row is written", () -> balance("7") == 499);
        }
    }

    @Test
    void shouldTakeNoVersionAndNoPastBalanceForAnImport() {
        try (AnnotationConfigApplicationContext spring = start(Map.of())) {
            final WalletOperations wallets = spring.getBean(WalletOperations.class);
            wallets.credit("T", wallets.open("7", Wallet.USER, "CNY"), Amount.minor(10_000));
            wallets.debit("A", wallets.open("7", Wallet.USER, "CNY"), Amount.minor(3_000));
        }
        for (final String row : List.of("'7', 10000, 0, NULL", "'7', 88800, 0, 1", "'7', 10000, 0, 9", "'8', 88800, 0, 1")) {
            jdbc.update("INSERT INTO pay_wallet VALUES (" + row + ")");
            assertRefused(() -> start(Map.of()), "neither its opening balance nor a copy");
            jdbc.update("DELETE FROM pay_wallet");
        }
        jdbc.update("INSERT INTO pay_wallet VALUES ('7', 10000, 0, 1)"); // a stale copy
        start(Map.of()).close();
    }

    @Test
    void shouldNotGiveBackWhatWasSpentInTheTableAfterItsImport() {
        jdbc.update("INSERT INTO pay_wallet VALUES ('7', 10000, 0, NULL)");
        new QueryImport(ledger.client(), pool, "CNY", QUERY).run();
        jdbc.update("UPDATE pay_wallet SET balance = 0");
        assertRefused(() -> start(Map.of()), "the balance 0 and 0 frozen");
    }

    @Test
    void shouldImportOnlyTheOwnersOfAShard() {
        try (TestLedger second = TestLedger.open()) {
            Clusters.create(List.of(ledger.client(), second.client()));
            jdbc.update("INSERT INTO pay_wallet VALUES ('alice', 5, 0, 0), ('bob', 7, 0, 0)");
            assertTrue(assertThrows(ImportException.class, new QueryImport(ledger.client(), pool, "CNY", QUERY)::run).getMessage()
                .contains("owner alice: belongs to another shard"));
            assertEquals(7, new QueryImport(ledger.client(), pool, "CNY", QUERY + " WHERE id = 'bob'").run().bookedTotal());
        }
    }

    @Test
    void shouldKeepTheFirstScope() {
        start(Map.of()).close();
        start(Map.of("suanpan.scope", "shop-a")).close();
        assertRefused(() -> start(Map.of()), "another scope");
        assertRefused(() -> start(Map.of("suanpan.scope", "shop-b")), "another scope");
        start(Map.of("suanpan.scope", "shop-b", "spring.application.name", "other")).close();
        start(Map.of("suanpan.scope", "shop-a")).close();
    }

    @Test
    void shouldNeedTheTableOfTheBooks() {
        jdbc.execute("CREATE TABLE suanpan_books (id INT CHECK (id <> 1), last_sequence BIGINT, seen VARCHAR(64))");
        assertTrue(assertThrows(IllegalStateException.class,
            () -> new Outbox(ledger.client(), pool, new SuanpanProperties(), new Counters(), () -> 0)).getMessage()
            .contains("suanpan_books is missing or not writable"));
        start(Map.of("suanpan.remember-books", "false")).close();
    }

    private AnnotationConfigApplicationContext start(final Map<String, Object> more) {
        final Map<String, Object> settings = new HashMap<>(more);
        settings.putAll(Map.of("suanpan.rows[0].table", "pay_wallet", "suanpan.rows[0].currency", "CNY"));
        final AnnotationConfigApplicationContext spring = new AnnotationConfigApplicationContext();
        spring.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", settings));
        spring.getBeanFactory().registerSingleton("client", ledger.client()); // the context does not close these two
        spring.getBeanFactory().registerSingleton("pool", pool);
        spring.register(SuanpanAutoConfiguration.class, ImportAutoConfiguration.class);
        try {
            spring.refresh();
        } catch (final RuntimeException e) {
            spring.close();
            throw e;
        }
        return spring;
    }

    private long balance(final String owner) {
        return jdbc.queryForObject("SELECT balance FROM pay_wallet WHERE id = ?", Long.class, owner);
    }

    private static void assertRefused(final Executable call, final String... words) {
        final String message = NestedExceptionUtils.getMostSpecificCause(assertThrows(RuntimeException.class, call)).getMessage();
        List.of(words).forEach(each -> assertTrue(message.contains(each), message));
    }
}
