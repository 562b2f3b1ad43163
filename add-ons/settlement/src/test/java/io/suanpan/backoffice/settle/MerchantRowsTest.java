package io.suanpan.backoffice.settle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.access.KeyFile;
import io.suanpan.access.Keys;
import io.suanpan.access.Role;
import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.settle.confirm.MerchantRows;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.backoffice.settle.stored.Sources;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.tcp.TcpContext;
import io.suanpan.tcp.TcpDoor;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settlement from one pass over the dates. */
class MerchantRowsTest extends OnLedger {
    private static final int MERCHANTS = MerchantRows.CHUNK + 3;

    /** Test with the client of an operator, and one that has another key. */
    private interface WithKeys {
        void run(SuanpanClient operator, SuanpanClient other) throws IOException;
    }

    /** A key that may not read all accounts settles from their statements, as with an earlier release. */
    @Test
    void shouldWriteWhatTheStatementsOfTheAccountsGive() throws IOException {
        final KeyFile keys = new KeyFile(directory.resolve("keys"));
        serve(keys, keys.create("gateway", Role.TRANSACT), (bulk, single) -> compare(new Acquirer(bulk, directory, Acquirer.FIRST_DAY,
            Acquirer.DAILY + ", terms.slow.cycle = \"T+2\", statement-files = html, statement-issuer = Us"), single));
    }

    @Test
    void shouldLeaveTheDateOpenIfTheKeyCannotConfirm() throws IOException {
        final KeyFile keys = new KeyFile(directory.resolve("keys"));
        serve(keys, keys.createWithin("restricted", Role.TRANSACT, 0, null, Bounds.parse("ledgers=156")), (free, bound) -> {
            final Acquirer shop = new Acquirer(free, directory, Acquirer.FIRST_DAY, Acquirer.DAILY).merchants(1);
            shop.pay(1, 700);
            final LocalDate date = shop.cut();
            final String message = assertThrows(SettleException.class, () -> shop.settlement(bound).run(date)).getMessage();
            assertTrue(message.contains("--confirmations"), message);
            shop.settlement().run(date);
            assertEquals(Map.of(1, 700L), shop.payouts(date));
        });
    }

    @Test
    void shouldTellFeesFromSalesByTheirRoles() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY + ", terms.default.reserve { percent = 10, days = 9 }").merchant("default", true)
            .merchant("default", true);
        books.send(Command.setRule("agent", Fee.to(books.account(2), 9).ratePpm(100_000), Fee.to(books.control, 1).ratePpm(10_000)));
        books.send(OrderCommand.pay("A", books.channel, books.account(1), 10_000).rule("agent").code(2));
        books.send(OrderCommand.refund("A", "R").amount(5_000));
        books.night();
        assertEquals(
            Map.of(1, Map.of("payments", 10_000L, "refunds", -5_000L, "fees", -550L, "reserve_kept", -1_000L), 2, Map.of("other", 500L)),
            books.statements(books.today.minusDays(1)));

        books.plan(Acquirer.DAILY + ", codes.payments = [9]");
        books.send(OrderCommand.pay("B", books.channel, books.account(1), 10_000).rule("agent"));
        books.night();
        assertEquals(Map.of("payments", 1_000L), books.statements(books.today.minusDays(1)).get(2));
    }

    /** A plain transfer can be a deposit, so only its code makes it a sale. */
    @Test
    void shouldKeepAReserveOfAPayWithACodeOfItsOwn() throws IOException {
        final String plan = Acquirer.DAILY + ", terms.default.reserve { percent = 10, days = 9 }";
        final Acquirer books = acquirer(plan).merchant("default", true);
        books.send(Command.setRule("own", Fee.to(books.control, 2).ratePpm(10_000)));
        books.send(ofOwnCode(books, Command.pay("own"), 10_000));
        books.send(Acquirer.identified(Command.capture(books.send(ofOwnCode(books, Command.hold(), 2_000)).id())).rule("own"));
        books.send(ofOwnCode(books, Command.transfer(), 500));
        books.night();
        assertEquals(Map.of(1, Map.of("payments", 12_000L, "fees", -120L, "other", 500L, "reserve_kept", -1_200L)),
            books.statements(books.today.minusDays(1)));

        books.plan(plan + ", codes.payments = [1]");
        books.send(ofOwnCode(books, Command.pay("own"), 10_000));
        books.night();
        assertEquals(Map.of(1, Map.of("other", 10_000L, "fees", -100L)), books.statements(books.today.minusDays(1)));
    }

    private static Command ofOwnCode(final Acquirer books, final Command command, final long amount) {
        return Acquirer.identified(command).debitAccountId(books.channel).creditAccountId(books.account(1)).amount(amount).ledger(156)
            .code(77);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldHoldBackAMerchantWhoseRowsHaveAGap(final boolean isOfCache) throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY).merchants(1);
        List.of(100, 200, 300).forEach(amount -> books.pay(1, amount));
        final LocalDate date = books.cut();
        final Proceeds proceeds = Proceeds.upTo(new Schedule(books.plan(), Runs.read(books.client, books.control), date,
            Sources.read(new Books(books.client), 156), Map.of()),
            books.account(1), date);
        final Statement all = Statement.of(books.account(1)).newestFirst();
        final List<StatementRow> rows = books.client.execute(all).rows();
        if (isOfCache) {
            rows.stream().filter(row -> row.amount() != 200).forEach(proceeds::onRow);
        } else {
            proceeds.onPage(books.client.execute(all.limit(1)), false);
            proceeds.onPage(books.client.execute(all.toNs(rows.get(2).timestampNs())), false);
        }
        assertTrue(proceeds.isUnexplained && proceeds.problem.matches(".*Delete the cache.*rebuild the node's history"), proceeds.problem);
    }

    @ParameterizedTest
    @ValueSource(ints = {156, 392, 414})
    void shouldWriteAmountsAsTheFormatterDoes(final int currency) throws IOException {
        final SettlementPlan plan = acquirer(Acquirer.DAILY + ", ledger = " + currency).plan();
        LongStream.of(0, 5, -5, 999, -1_000, 99_999, 100_000, Long.MAX_VALUE, Long.MIN_VALUE).forEach(amount -> assertEquals(
            String.format(Locale.ROOT, "%,." + plan.decimals() + "f", BigDecimal.valueOf(amount, plan.decimals())), plan.amount(amount)));
    }

    private void compare(final Acquirer books, final SuanpanClient single) throws IOException {
        final Random random = new Random(Seeds.next(getClass()));
        books.merchant("slow", false).merchants(MERCHANTS - 1);
        books.send(Command.setRule("agent", Fee.to(books.account(2), 9).ratePpm(6_000)));
        final List<LocalDate> passes = new ArrayList<>();
        for (int day = 0; day < 5; day++) {
            trade(books, random, day + "-a", 150);
            final LocalDate date = books.cut();
            trade(books, random, day + "-b", 10);
            final DayPostings days = new DayPostings(null, (task, rows, part, whole) -> passes.add(date));
            books.settlement().reading(days).run(date);
            final Map<Path, String> written = takeStatements(books);
            books.settlement(single).reading(days).rewrite(date, false);
            assertEquals(takeStatements(books), written);
            assertEquals(day + 2, passes.size(), "one pass more carries the merchants over");
        }
    }

    private static void trade(final Acquirer books, final Random random, final String series, final int orders) {
        for (int i = 0; i < orders; i++) {
            final int merchant = List.of(1, 3, MERCHANTS).get(random.nextInt(3));
            books.send(
                OrderCommand.pay(series + i, books.channel, books.account(merchant), 100 + random.nextInt(900_000)).scope("<" + merchant)
                    .rule("agent"));
            if (random.nextInt(9) == 0) {
                books.send((random.nextBoolean() ? OrderCommand.refund(series + i, "R") : OrderCommand.dispute(series + i, "D"))
                    .scope("<" + merchant).amount(50));
            }
        }
    }

    private static Map<Path, String> takeStatements(final Acquirer books) throws IOException {
        final Map<Path, String> texts = new TreeMap<>();
        try (Stream<Path> all = Files.walk(books.home)) {
            for (final Path file : all.filter(each -> Files.isRegularFile(each) && each.toString().contains("statements-")).toList()) {
                texts.put(file, Files.readString(file));
                Files.delete(file);
            }
        }
        return texts;
    }

    private static void serve(final KeyFile keys, final String otherKey, final WithKeys test) throws IOException {
        final String operatorKey = keys.create("operator", Role.OPERATE);
        final SuanpanContext context = new SuanpanContext().history(new MapHistory())
            .ledger(new LedgerContext().accounts(1_000).holds(100));
        MapHistory.configure(context.ledger(), 500);
        try (Suanpan engine = Suanpan.open(context);
            TcpDoor port = new TcpDoor(new TcpContext().port(0).keys(new Keys(keys)), new Node(engine, Durability.MEMORY))) {
            port.open();
            try (SuanpanClient operator = SuanpanClient.at("127.0.0.1:" + port.port()).key(operatorKey).connect();
                SuanpanClient other = SuanpanClient.at("127.0.0.1:" + port.port()).key(otherKey).connect()) {
                test.run(operator, other);
            }
        }
    }
}
