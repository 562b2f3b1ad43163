package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.client.Account;
import io.suanpan.client.ImportException;
import io.suanpan.client.ImportReport;
import io.suanpan.client.Subject;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** The import from a query, on H2. The user 7 of the fixture has money without an import. */
class QueryImportTest extends WalletFixture {
    private static final String QUERY = "SELECT id AS owner, balance, freeze_price AS frozen FROM old_wallet ORDER BY id";

    private HikariDataSource pool;
    private JdbcTemplate jdbc;

    String url() throws Exception {
        return h2();
    }

    @BeforeEach
    void createTable() throws Exception {
        pool = pool(url());
        jdbc = new JdbcTemplate(pool);
        jdbc.execute("CREATE TABLE old_wallet (id BIGINT, balance BIGINT, freeze_price BIGINT, yuan DECIMAL(12, 3))");
        jdbc.execute("INSERT INTO old_wallet VALUES (1, 500, 70, 5.25), (2, 0, NULL, 0), (3, 30, 0, 1)");
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    @Test
    void shouldImportWalletsThatTheStarterCanUseAndRepeat() {
        wallets.open("3", Wallet.USER, "CNY");
        assertEquals(3, importer(QUERY).dryRun(true).run().due());
        assertNothingBooked();
        assertEquals(600, importer(QUERY).run().bookedTotal());
        assertEquals("1", ledger.client().execute(Subject.account(wallet("1").frozenAccountId()).readOwner()));

        final Wallet first = wallets.open("1", Wallet.USER, "CNY");
        wallets.pay("ORDER-1", first, share(shop, 100));
        wallets.takeFrozen("W-1", first, Amount.minor(50));
        final ImportReport again = importer(QUERY).run();
        assertEquals(List.of(0L, 2L, 1L), List.of(again.booked(), again.equal(), again.moved()));
        assertEquals(List.of(400L, 20L), List.of(wallets.balance(first).balance(), wallets.balance(first).frozen()));
        assertFalse(wallets.statement(first, 0, 10).lines().isEmpty());
    }

    @Test
    void shouldListAllFaultsAndBookNothing() {
        jdbc.execute("INSERT INTO old_wallet VALUES (3, 1, 0, 0), (4, -1, 0, 0), (5, NULL, 0, 0), (7, 5, 0, 0)");
        assertRefused(importer(QUERY)::run, "4 faults", "(3) is also in row 3", "row 5: owner 4: balance: must not be negative",
            "row 6: owner 5: balance: must not be NULL", "(7) has postings and a balance of 100");
        assertRefused(importer("SELECT id AS owner, balance, freeze_price FROM old_wallet")::run, "It has freeze_price");
        assertRefused(importer("SELECT id AS owner, yuan AS balance FROM old_wallet")::run, "decimal = true");
        assertRefused(importer("SELECT id FROM nowhere")::run, "the query of the import fails");
        assertRefused(importer("SELECT id AS owner, balance FROM old_wallet WHERE id < 0")::run, "returns no rows");
    }

    @Test
    void shouldReadTheMainUnitExactly() {
        final QueryImport importer = importer("SELECT id AS owner, yuan AS balance FROM old_wallet ORDER BY id").decimal(true);
        jdbc.execute("INSERT INTO old_wallet VALUES (4, 0, 0, 0.125)");
        assertRefused(importer::run, "row 4: owner 4: balance: must have at most 2 decimals");
        jdbc.execute("DELETE FROM old_wallet WHERE id = 4");
        importer.run();
        ledger.assertBalance(wallet("1").accountId(), 525);
    }

    @Test
    void shouldReadOwnersWithoutThePaddingOfTheirColumn() {
        jdbc.execute("CREATE TABLE padded (name CHAR(9), id DECIMAL(9, 2), balance BIGINT)");
        jdbc.execute("INSERT INTO padded VALUES ('alice', 10, 5)");
        importer("SELECT name AS owner, balance FROM padded").run();
        importer("SELECT id AS owner, balance FROM padded").run();
        assertEquals(5, wallets.balance(wallets.open("alice", Wallet.USER, "CNY")).balance());
        assertEquals(5, wallets.balance(wallets.open("10", Wallet.USER, "CNY")).balance());
    }

    @Test
    void shouldLetTheFirstOpeningWin() {
        assertTrue(QueryImport.importOne(ledger.client(), wallet("1"), 570, 0));
        assertFalse(QueryImport.importOne(ledger.client(), wallet("1"), 9, 9));
        assertFalse(QueryImport.importOne(ledger.client(), user, 9, 9));
        assertEquals(1, importer(QUERY).keepUsed(true).run().kept());
        ledger.assertBalance(wallet("1").accountId(), 570);
        ledger.assertBalance(wallet("1").frozenAccountId(), 0);
        assertMoney(100, 0);
    }

    @Test
    void shouldImportAtTheStart() {
        assertRefused(() -> start("suanpan.mode", "shadow"), "cannot be combined with suanpan.mode");
        assertRefused(() -> start("suanpan.import.dry-run", "true"), "would book 3 with 600");
        start("suanpan.import.currency", "CNY");
        ledger.assertBalance(wallet("1").frozenAccountId(), 70);
    }

    private void start(final String name, final String value) {
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("all",
                Map.of("suanpan.addresses", ledger.address(), "suanpan.import.query", QUERY, "suanpan.import.currency", "CNY")));
            context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("one", Map.of(name, value)));
            context.registerBean(DataSource.class, () -> new DelegatingDataSource(pool));
            context.register(SuanpanAutoConfiguration.class, ImportAutoConfiguration.class);
            context.refresh();
        }
    }

    private QueryImport importer(final String query) {
        return new QueryImport(ledger.client(), pool, "CNY", query);
    }

    private static Wallet wallet(final String owner) {
        return LedgerWallets.wallet(owner, Wallet.USER, "CNY");
    }

    private void assertRefused(final Executable call, final String... words) {
        final RuntimeException refusal = assertThrows(RuntimeException.class, call);
        final String message = refusal instanceof ImportException ? refusal.getMessage() : refusal.getCause().toString();
        List.of(words).forEach(each -> assertTrue(message.contains(each), message));
        assertNothingBooked();
    }

    private void assertNothingBooked() {
        assertNull(ledger.client().execute(Account.read(wallet("1").accountId())));
    }
}
