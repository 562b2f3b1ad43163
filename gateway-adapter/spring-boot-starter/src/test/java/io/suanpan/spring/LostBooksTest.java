package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.ring.Await;
import io.suanpan.standalone.EmbeddedNode;
import io.suanpan.testkit.TestLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.DatabaseInitializationSettings;
import org.springframework.boot.sql.init.dependency.DatabaseInitializationDependencyConfigurer;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;

/** An application pays nothing on books that lack the state in {@code suanpan_books}, and only an operator removes that state. */
class LostBooksTest {
    private final HikariDataSource pool = WalletFixture.pool(WalletFixture.h2());
    private final JdbcTemplate jdbc = new JdbcTemplate(pool);
    private final TestLedger lost = TestLedger.open();
    private final TestLedger other = TestLedger.open();
    private final List<Outcome.Status> early = new ArrayList<>();
    @TempDir
    private Path home;

    @BeforeEach
    void payOnTheBooksThatAreLost() {
        start(remote(lost), spring -> {}).close();
    }

    @AfterEach
    void close() {
        pool.close();
        lost.close();
        other.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStopABeanThatIsOlderThanTheOutbox(final boolean isEmbedded) throws IOException {
        final String row = row();
        early.clear();
        for (int starts = 0; starts < 2; starts++) {
            try (AnnotationConfigApplicationContext spring = start(isEmbedded ? embedded() : remote(other), context -> {})) {
                assertThrows(OutcomeUnknownException.class, () -> spring.getBean(WalletOperations.class).open("7", Wallet.USER, "CNY"));
            }
            assertEquals(row, row());
        }
        assertEquals(List.of(Outcome.Status.UNKNOWN, Outcome.Status.UNKNOWN), early);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheRowIfTheClientHasSeenMoreOfOtherBooks(final boolean isEmbedded) throws IOException {
        final String row = row();
        embedded();
        try (EmbeddedNode node = EmbeddedNode.open(home.resolve("data"), home.resolve("suanpan.conf"));
            SuanpanClient client = isEmbedded ? node.client() : SuanpanClient.at(other.address()).connect()) {
            passTheRow(client);
            outbox(client).close();
            Await.until("the client stops", () -> client.stopReason() != null);
            assertEquals(row, client.seen());
        }
        assertEquals(row, row());
    }

    @Test
    void shouldStopAnInstanceThatLacksWhatAnotherHasSeen() {
        final String row = row();
        jdbc.execute("DELETE FROM suanpan_books");
        try (SuanpanClient client = SuanpanClient.at(other.address()).connect(); Outbox outbox = outbox(client)) {
            passTheRow(client);
            jdbc.update("UPDATE suanpan_books SET last_sequence = 1, seen = ?", row);
            outbox.sweep();
            assertEquals(Outcome.Status.UNKNOWN, open(client));
            assertNotNull(client.stopReason());
        }
        assertEquals(row, row());
    }

    @Test
    void shouldNotBringBackADeletedRowFromAnInstanceThatStillRuns() {
        try (SuanpanClient old = SuanpanClient.at(other.address()).connect(); Outbox stopped = outbox(old)) {
            assertEquals(Outcome.Status.UNKNOWN, open(old));
            jdbc.execute("DELETE FROM suanpan_books");
            try (SuanpanClient client = SuanpanClient.at(other.address()).connect(); Outbox restarted = outbox(client)) {
                for (int rounds = 0; rounds < 3; rounds++) {
                    stopped.sweep();
                    restarted.sweep();
                    assertEquals(Outcome.Status.SUCCEEDED, open(client));
                }
            }
            assertNotNull(old.stopReason());
        }
    }

    @Test
    void shouldStoreTheNewestStateOfAllInstances() {
        try (SuanpanClient first = SuanpanClient.at(lost.address()).connect(); Outbox one = outbox(first);
            SuanpanClient second = SuanpanClient.at(lost.address()).connect(); Outbox two = outbox(second)) {
            for (final SuanpanClient client : List.of(first, second, first)) {
                assertEquals(Outcome.Status.SUCCEEDED, open(client));
                final String newest = client.seen();
                Await.until("the row is new", () -> {
                    one.sweep();
                    two.sweep();
                    return row().equals(newest);
                });
            }
        }
    }

    @Test
    void shouldLetAMigrationDeleteTheRow() {
        try (AnnotationConfigApplicationContext spring = start(remote(other),
            context -> context.registerBean(Migration.class, () -> new Migration(pool, "DELETE FROM suanpan_books")))) {
            spring.getBean(WalletOperations.class).open("7", Wallet.USER, "CNY");
            assertNull(spring.getBean(SuanpanClient.class).stopReason());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGuardAMigrationThatUsesTheClient(final boolean isLost) {
        early.clear();
        start(remote(isLost ? other : lost), context -> context.registerBean(Migration.class, () -> {
            early.add(open(context.getBean(SuanpanClient.class)));
            return new Migration(pool, "SELECT 1");
        })).close();
        assertEquals(Collections.nCopies(2, isLost ? Outcome.Status.UNKNOWN : Outcome.Status.SUCCEEDED), early);
    }

    /** Starts an application whose first bean sends a command. */
    private AnnotationConfigApplicationContext start(final Map<String, Object> settings,
        final Consumer<AnnotationConfigApplicationContext> more) {
        final AnnotationConfigApplicationContext spring = new AnnotationConfigApplicationContext();
        spring.setAllowCircularReferences(false); // as Spring Boot does
        spring.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", settings));
        spring.registerBean("early", Boolean.class, () -> early.add(open(spring.getBean(SuanpanClient.class))));
        spring.registerBean(DataSource.class, () -> pool, bean -> bean.setDestroyMethodName(""));
        more.accept(spring);
        spring.register(SuanpanAutoConfiguration.class);
        spring.refresh();
        return spring;
    }

    private static Map<String, Object> remote(final TestLedger ledger) {
        return Map.of("suanpan.addresses", ledger.address(), "suanpan.timeout", "2m");
    }

    private Map<String, Object> embedded() throws IOException {
        final Path settings = Files.writeString(home.resolve("suanpan.conf"), """
            ledger { accounts = 1000, transfers = 20000, holds = 1000 }
            history.filter-bytes = 16 MiB
            journal { block-bytes = 4 MiB, roll-bytes = 16 MiB, touch-bytes = 256 KiB }
            node { durability = process, warn-free-bytes = 0, reserve-free-bytes = 0 }
            """);
        return Map.of("suanpan.embedded.directory", home.resolve("data").toString(), "suanpan.embedded.settings", settings.toString());
    }

    private Outbox outbox(final SuanpanClient client) {
        return new Outbox(client, pool, new SuanpanProperties(), new Counters(), System::currentTimeMillis);
    }

    private static Outcome.Status open(final SuanpanClient client) {
        return client.execute(Command.openAccount(9_000).ledger(840).code(1)).status();
    }

    private static void passTheRow(final SuanpanClient client) {
        final Batch batch = new Batch();
        for (int id = 1; id <= 500; id++) {
            batch.add(Command.openAccount(id).ledger(840).code(1));
        }
        client.execute(batch);
    }

    private String row() {
        return jdbc.queryForObject("SELECT seen FROM suanpan_books", String.class);
    }

    /** Initialization of the database, which Spring Boot runs before the outbox. */
    @Import(DatabaseInitializationDependencyConfigurer.class)
    static final class Migration extends DataSourceScriptDatabaseInitializer {
        private final String sql;

        Migration(final DataSource dataSource, final String sql) {
            super(dataSource, new DatabaseInitializationSettings());
            this.sql = sql;
        }

        @Override
        public boolean initializeDatabase() {
            new JdbcTemplate(getDataSource()).execute(sql);
            return true;
        }
    }
}
