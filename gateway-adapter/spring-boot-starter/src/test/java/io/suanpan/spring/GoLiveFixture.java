package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.ring.Await;
import io.suanpan.testkit.TestLedger;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Empty ledger behind a {@link Network}, an empty wallet table, and instances of an application that uses both. */
abstract class GoLiveFixture {
    TestLedger ledger;
    Network network;
    /** Client of the instances that start next. */
    SuanpanClient client;
    HikariDataSource pool;
    JdbcTemplate jdbc;
    TransactionTemplate transaction;
    private final List<Instance> started = new ArrayList<>();

    abstract String url();

    @BeforeEach
    void open() throws IOException {
        pool = WalletFixture.pool(url());
        pool.setMaximumPoolSize(20);
        ledger = TestLedger.open();
        network = new Network(Integer.parseInt(ledger.address().replaceAll(".*:", "")));
        client = network.client;
        jdbc = new JdbcTemplate(pool);
        transaction = new TransactionTemplate(new DataSourceTransactionManager(pool));
        for (final String table : List.of("wallet", "suanpan_mode", "suanpan_numbers", "suanpan_bookings", "suanpan_changes",
            "suanpan_outbox", "suanpan_books")) {
            jdbc.execute("DROP TABLE IF EXISTS " + table);
        }
        jdbc.execute("CREATE TABLE wallet (id BIGINT PRIMARY KEY, balance BIGINT, frozen BIGINT, suanpan_version BIGINT)");
    }

    @AfterEach
    void close() throws IOException {
        if (network != null) {
            started.forEach(Instance::stop);
            network.close();
            ledger.close();
            pool.close();
        }
    }

    /** Starts an instance; the mode may be null. */
    Instance start(final String mode, final String... trueSettings) {
        final Map<String, Object> settings = new HashMap<>(Map.of("suanpan.rows[0].table", "wallet", "suanpan.rows[0].currency", "CNY"));
        if (mode != null) {
            settings.put("suanpan.mode", mode);
        }
        for (final String setting : trueSettings) {
            settings.put(setting, "true");
        }
        final AnnotationConfigApplicationContext spring = new AnnotationConfigApplicationContext();
        spring.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", settings));
        spring.getBeanFactory().registerSingleton("client", client); // the context does not close these two
        spring.getBeanFactory().registerSingleton("pool", pool);
        configure(spring);
        spring.register(SuanpanAutoConfiguration.class);
        spring.refresh();
        final Instance instance = new Instance(spring, spring.getBean(GoLive.class), spring.getBean(WalletOperations.class));
        started.add(instance);
        return instance;
    }

    /** Adds the beans and settings of the application. */
    void configure(final AnnotationConfigApplicationContext spring) {}

    /** Messages of a start that must fail. */
    String refusal(final String mode) {
        final RuntimeException e = assertThrows(RuntimeException.class, () -> start(mode));
        final StringBuilder text = new StringBuilder();
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            text.append(cause.getMessage()).append('\n');
        }
        return text.toString();
    }

    static Wallet wallet(final int id) {
        return LedgerWallets.wallet(Integer.toString(id), Wallet.USER, "CNY");
    }

    String row(final int id) {
        return jdbc.queryForObject("SELECT balance, frozen FROM wallet WHERE id = ?", (row, index) -> row.getLong(1) + " " + row.getLong(2),
            id);
    }

    /** Waits until both sides have these amounts. */
    void assertBothSides(final int id, final long balance, final long frozen) {
        Await.until("the queues are empty", () -> 0 == jdbc.queryForObject("SELECT (SELECT COUNT(*) FROM suanpan_bookings) + "
            + "(SELECT COUNT(*) FROM suanpan_changes) + (SELECT COUNT(*) FROM suanpan_outbox)", Integer.class));
        assertEquals(balance + " " + frozen, row(id), "row " + id);
        ledger.assertBalance(wallet(id).accountId(), balance);
        ledger.assertBalance(wallet(id).frozenAccountId(), frozen);
    }

    record Instance(AnnotationConfigApplicationContext spring, GoLive goLive, WalletOperations wallets) {
        void stop() {
            spring.close();
        }
    }
}
