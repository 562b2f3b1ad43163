package io.suanpan.spring;

import static io.suanpan.spring.WalletFixture.assertDeclined;
import static io.suanpan.spring.WalletFixture.share;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Command;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.ring.Await;
import io.suanpan.testkit.TestLedger;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;

/** Steps of going live, one call at a time, on H2. */
class GoLiveTest extends GoLiveFixture {
    private final Wallet user = wallet(1);
    private final Wallet shop = wallet(2);

    @Override
    String url() {
        return WalletFixture.h2();
    }

    @BeforeEach
    void fillTable() {
        jdbc.update("INSERT INTO wallet (id, balance, frozen) VALUES (1, 100, 20), (2, 0, 0), (3, 5, 0)");
    }

    @Test
    void shouldCarryOrdersAndFrozenMoneyFromEachModeIntoTheNext() {
        network.losesAnswer = () -> true;
        final Instance first = start("shadow");
        final WalletOperations wallets = first.wallets();
        assertEquals(40, wallets.pay("订单", user, share(shop, 60)).balance());
        assertDeclined(Reason.EXCEEDS_CREDITS, () -> wallets.pay("B", user, share(shop, 41)));
        assertDeclined(Reason.ACCOUNT_NOT_FOUND, () -> wallets.pay("B", user, share(wallet(9), 1)));
        assertThrows(IllegalStateException.class, () -> wallets.refundAll("R", "订单", user));
        transaction.executeWithoutResult(status -> {
            wallets.debit("B", user, Amount.minor(7));
            status.setRollbackOnly();
        });
        wallets.freeze("W", user, Amount.minor(10));
        wallets.refund("R1", "订单", user, share(shop, 5));
        assertEquals("UP", new HealthCheck(new Ledgers().add(network.client, first.spring().getBean(Counters.class))).status);
        network.losesAnswer = () -> false;
        assertTrue(refusal("ledger").contains("not imported"));
        assertTrue(first.goLive().importBalances().isClean());
        assertBothSides(1, 35, 30);
        assertTrue(wallets.statement(user, 0, 99).lines().stream().noneMatch(line -> String.valueOf(line.number()).startsWith("CORR")));

        start("ledger");
        assertEquals(WalletMode.LEDGER, first.goLive().mode());
        assertTrue(wallets.pay("订单", user, share(shop, 60)).isRepeat());
        assertThrows(NumberReusedException.class, () -> wallets.pay("订单", user, share(shop, 1)));
        wallets.refund("R2", "订单", user, share(shop, 50));
        wallets.takeFrozen("W", user, Amount.minor(10));
        wallets.pay("B", user, share(shop, 41));
        wallets.freeze("X", user, Amount.minor(4));
        new LedgerWallets(ledger.client(), null, new Counters()).freeze("by another program", user, Amount.minor(1));

        start("shadow");
        assertEquals("39 25", row(1));
        network.losesAnswer = () -> true;
        assertTrue(wallets.pay("B", user, share(shop, 41)).isRepeat());
        assertTrue(wallets.resolvePayment("B").isPresent());
        assertFalse(wallets.resolvePayment("C").isPresent());
        assertDeclined(Reason.EXCEEDS_ORIGINAL_AMOUNT, () -> wallets.refund("R3", "订单", user, share(shop, 6)));
        assertDeclined(Reason.EXCEEDS_CREDITS, () -> wallets.unfreeze("W", user, Amount.minor(10)));
        wallets.refund("R3", "B", user, share(shop, 41));
        wallets.unfreeze("X", user, Amount.minor(4));
        network.losesAnswer = () -> false;
        assertBothSides(1, 84, 21);
        assertBothSides(2, 5, 0);

        assertTrue(refusal("done").contains("switch to ledger first"));
        start("ledger");
        start("done");
        assertTrue(wallets.refund("R3", "B", user, share(shop, 41)).isRepeat());
        wallets.refundAll("R4", "订单", user);
        Await.until("the row is written", () -> "89 21".equals(row(1)));
        assertTrue(refusal("shadow").contains("no way back"));
    }

    @Test
    void shouldRefuseToSwitchUntilEachDifferenceAndStuckCallIsCured() {
        final Instance app = start("shadow");
        app.goLive().importBalances();
        jdbc.update("UPDATE wallet SET balance = balance + 7 WHERE id = 1");
        final String report = """
            wallets: 3, differences: 1, stuck calls: 0
            1 (2004, CNY): the table has balance 107, frozen 20; the ledger has balance 100, frozen 20""";
        assertEquals(report, app.goLive().report().toString());
        assertTrue(refusal("ledger").contains(report));
        assertEquals(1, app.goLive().cure(user).size());
        assertEquals(List.of(), app.goLive().cure(user));
        assertBothSides(1, 107, 20);

        // The amounts agree in the end, but the ledger never had the money for these calls.
        jdbc.update("UPDATE wallet SET balance = 50 WHERE id = 2");
        app.wallets().freeze("W", shop, Amount.minor(50));
        app.wallets().unfreeze("W", shop, Amount.minor(50));
        assertDeclined(Reason.ALREADY_REVERSED, () -> app.wallets().freeze("W", shop, Amount.minor(50)));
        jdbc.update("UPDATE wallet SET balance = 0 WHERE id = 2");
        jdbc.update("UPDATE wallet SET frozen = 3, balance = 1 WHERE id = 3");
        assertTrue(refusal("ledger").contains("differences: 1, stuck calls: 2"));
        assertEquals(WalletMode.SHADOW, app.goLive().mode());
        app.goLive().cureAll();
        assertBothSides(2, 0, 0);
        assertBothSides(3, 1, 3);

        start("ledger");
        jdbc.update("UPDATE wallet SET frozen = 0 WHERE id = 1");
        assertTrue(refusal("done").contains("the table has balance 107, frozen 0"));
        app.goLive().cure(user);
        assertBothSides(1, 107, 20);
    }

    @Test
    void shouldListDeletedRowsWithMoneyAndKeepThatMoney() {
        final Instance app = start("shadow");
        app.goLive().importBalances();
        final WalletOperations other = new LedgerWallets(ledger.client(), null, new Counters());
        other.credit("of another application", other.open("9", Wallet.USER, "CNY"), Amount.minor(9));
        jdbc.update("INSERT INTO wallet (id, balance, frozen) VALUES (4, 0, 0)");
        app.wallets().credit("T", wallet(4), Amount.minor(5));
        jdbc.update("DELETE FROM wallet WHERE id IN (1, 2, 4)");
        assertEquals(List.of(), app.goLive().cureAll());
        assertEquals(List.of(5L, 100L),
            app.goLive().report().differences().stream().map(GoLiveReport.Difference::ledgerBalance).sorted().toList());
        assertTrue(refusal("ledger").contains("4 (2004, CNY): the table has no row"));

        jdbc.update("INSERT INTO wallet (id, balance, frozen) VALUES (1, 100, 20), (4, 5, 0)");
        start("ledger");
        jdbc.update("DELETE FROM wallet WHERE id = 1");
        assertTrue(refusal("shadow").contains("insert the deleted rows first"));
        jdbc.update("INSERT INTO wallet (id, balance, frozen) VALUES (1, 0, 0)");
        app.goLive().cureAll();
        assertBothSides(1, 100, 20);
    }

    @Test
    void shouldListADifferenceThatACallUnderWayHides() {
        final Instance app = start("shadow");
        app.goLive().importBalances();
        app.goLive().close();
        jdbc.update("UPDATE wallet SET balance = balance + 7 WHERE id = 1");
        app.wallets().pay("A", user, share(shop, 7));
        assertEquals(List.of(user), app.goLive().report().differences().stream().map(GoLiveReport.Difference::wallet).toList());
    }

    @Test
    void shouldSwitchBackWithoutTheLedgerOnlyIfAsked() {
        start("shadow").goLive().importBalances();
        start("ledger");
        final Instance app = start(null);
        transaction.executeWithoutResult(status -> {
            app.wallets().pay("A", user, share(shop, 100));
            network.delaysWrites = true; // the commit cannot deliver
        });
        network.losesAnswer = () -> true;
        assertTrue(refusal("shadow").contains("suanpan.switch-back-unchecked=true"));
        start("shadow", "suanpan.switch-back-unchecked");
        assertDeclined(Reason.EXCEEDS_CREDITS, () -> app.wallets().debit("B", user, Amount.minor(1)));
        app.wallets().refund("R", "A", user, share(shop, 30));
        network.delaysWrites = false;
        network.losesAnswer = () -> false;
        assertTrue(app.goLive().report().isClean());
        assertEquals("30 20", row(1));
        ledger.assertBalance(shop.accountId(), 70);
    }

    @Test
    void shouldStartAndPayWhileTheLedgerNeverAnswers() throws IOException {
        final Instance first = start("shadow");
        first.goLive().importBalances();
        first.stop();
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
            SuanpanClient waiting = SuanpanClient.connect("127.0.0.1:" + silent.getLocalPort())) {
            client = waiting.within(Duration.ofDays(1));
            final WalletOperations wallets = start("shadow").wallets();
            wallets.pay("A", wallets.open("1", Wallet.USER, "CNY"), share(shop, 60));
            assertEquals(40, wallets.balance(user).balance());
        }
        client = network.client;
        start("shadow");
        assertBothSides(1, 40, 20);
    }

    @Test
    void shouldContinueAnImportWhoseCorrectionsHaveFailed() {
        final Instance app = start("shadow");
        assertEquals(List.of(), app.wallets().statement(user, 0, 1).lines());
        app.wallets().credit("A", shop, Amount.minor(50));
        jdbc.update("UPDATE wallet SET balance = 10 WHERE id = 2"); // old code has spent 40, so the opening would be negative
        assertThrows(IllegalStateException.class, () -> transaction.execute(status -> app.goLive().importBalances()));
        new ShadowImport(client, app.goLive().sides).run();
        assertTrue(refusal("ledger").contains("not imported"));
        assertTrue(app.goLive().importBalances().isClean());
        assertBothSides(2, 10, 0);
    }

    @Test
    void shouldNameTheRowsThatCancelAStuckCallOfLedgerMode() {
        start("shadow").goLive().importBalances();
        final Instance app = start("ledger");
        transaction.executeWithoutResult(status -> {
            app.wallets().pay("A", user, share(shop, 60));
            ledger.advance(Duration.ofHours(2)); // a freeze does not stop a hold that is open
            ledger.client().execute(Command.freeze(shop.accountId(), Command.Side.CREDIT));
        });
        final String line = app.goLive().report().stuck().get(0);
        final Matcher rows = Pattern.compile("(suanpan_[a-z]+) ([-0-9a-f]{36})").matcher(line);
        assertEquals(List.of(1, 1),
            rows.results().map(row -> jdbc.update("DELETE FROM " + row.group(1) + " WHERE id = ?", row.group(2))).toList(), line);
        assertEquals(2, app.goLive().cureAll().size());
        start("shadow");
        assertEquals("100 20", row(1));
        assertDeclined(Reason.ORIGINAL_NOT_FOUND, () -> app.wallets().refund("R", "A", user, share(shop, 60)));
        assertFalse(app.wallets().pay("A", user, share(shop, 60)).isRepeat());
    }

    @Test
    void shouldKeepTheTablesWhenTheLedgerHasLostPayments() {
        final Instance first = start("shadow");
        first.goLive().importBalances();
        final Instance second = start("ledger");
        second.wallets().pay("A", user, share(shop, 60));
        assertBothSides(1, 40, 20);
        first.stop();
        second.stop();
        ledger.close();
        ledger = TestLedger.open();
        try (SuanpanClient stopping = SuanpanClient.connect(ledger.address())) {
            client = stopping;
            final Instance stopped = start("ledger");
            final String cureAll = assertThrows(OutcomeUnknownException.class, stopped.goLive()::cureAll).getMessage();
            final String cure = assertThrows(OutcomeUnknownException.class, () -> stopped.goLive().cure(user)).getMessage();
            final String checked = refusal("shadow");
            stopped.stop();
            jdbc.update("DELETE FROM suanpan_books");
            client = ledger.client();
            for (final String text : List.of(refusal("shadow"), refusal("ledger"), refusal(null), cureAll, cure, checked)) {
                assertTrue(text.contains(GoLive.AFTER_LOSS), text);
            }
        }
        assertEquals("40 20", row(1));
        start("shadow", "suanpan.switch-back-unchecked").goLive().cureAll();
        assertBothSides(1, 40, 20);
        start("ledger");
        assertTrue(start("ledger").goLive().report().isClean());
    }

    @Test
    void shouldNotLetTablesDecideForAnApplicationThatIsOnTheLedger() {
        final Outbox outbox = new Outbox(client, pool, new SuanpanProperties(), new Counters(), System::currentTimeMillis);
        final WalletOperations wallets = new LedgerWallets(client, outbox, new Counters());
        wallets.credit("A", wallets.open("1", Wallet.USER, "CNY"), Amount.minor(7));
        outbox.close();
        assertTrue(refusal("shadow").contains("has already used the ledger"));
        assertFalse(new ModeTable(pool).exists());
    }

    @Test
    void shouldSwitchOnlyAfterACompleteStart() {
        final GoLive running = start("shadow").goLive();
        running.importBalances();
        for (final String mode : List.of("ledger", "shadow", "ledger", "done")) {
            final WalletMode before = running.mode();
            assertThrows(CancellationException.class, () -> boot(mode, event -> {
                if (event instanceof ApplicationReadyEvent) {
                    throw new CancellationException();
                }
            }));
            assertEquals(before, running.mode());
            boot(mode, event -> {});
            assertEquals(mode, running.mode().text());
        }
        assertTrue(assertThrows(IllegalStateException.class, () -> boot("shadow", event -> {})).getMessage().contains("no way back"));
    }

    @Test
    void shouldWarnInShadowModeOfExactlyTheCallsThatLedgerModeRefuses() {
        final Instance app = start("shadow");
        final WalletOperations wallets = app.wallets();
        app.goLive().importBalances();
        final List<Consumer<String>> works = List.of(number -> {
            wallets.credit("C" + number, shop, Amount.minor(5));
            wallets.debit(number, shop, Amount.minor(5));
        }, number -> {
            wallets.freeze(number, wallet(3), Amount.minor(5));
            wallets.unfreeze(number, wallet(3), Amount.minor(5));
        }, number -> {
            wallets.debit(number, user, Amount.minor(5));
            wallets.refund(number, number, user, Amount.minor(5));
        }, number -> {
            wallets.credit("C" + number, user, Amount.minor(100));
            wallets.debit(number, user, Amount.minor(100));
        });
        IntStream.range(0, 4).forEach(i -> transaction.executeWithoutResult(status -> works.get(i).accept("单" + i)));
        assertEquals(List.of("pay 单0", "refund 单2", "unfreeze 单1"),
            app.goLive().report().warnings().stream().map(line -> line.replaceAll("^\\S+ | would fail.*", "")).sorted().toList());
        assertEquals("REFUNDED, paid 5, refunded 5", wallets.findPayment("单2").orElseThrow().toString());
        assertTrue(wallets.findRefund("单2", "单2").isPresent());
        assertThrows(IllegalStateException.class, () -> wallets.cancelPayment("单3"));
        start("ledger");
        IntStream.range(0, 3).forEach(
            i -> assertThrows(RuntimeException.class, () -> transaction.executeWithoutResult(status -> works.get(i).accept("L" + i))));
        transaction.executeWithoutResult(status -> works.get(3).accept("L3"));
    }

    @Test
    void shouldGoLiveWithEmptyTables() {
        jdbc.update("DELETE FROM wallet");
        assertTrue(start("shadow").goLive().importBalances().isClean());
    }

    @Test
    void shouldNotLetTablesDecideThatAreOnlyCopies() {
        assertTrue(refusal("ledger").contains("must be shadow at first"));
        jdbc.update("UPDATE wallet SET suanpan_version = 4 WHERE id = 3");
        assertTrue(refusal("shadow").contains("already get copies"));
    }

    private void boot(final String mode, final ApplicationListener<ApplicationEvent> listener) {
        System.setProperty("org.springframework.boot.logging.LoggingSystem", "none"); // this Spring Boot is older than the node's Logback
        new SpringApplicationBuilder(SuanpanAutoConfiguration.class).web(WebApplicationType.NONE).bannerMode(Banner.Mode.OFF)
            .logStartupInfo(false).properties("suanpan.mode=" + mode, "suanpan.rows[0].table=wallet", "suanpan.rows[0].currency=CNY")
            .listeners(listener).initializers(spring -> {
                spring.getBeanFactory().registerSingleton("client", client);
                spring.getBeanFactory().registerSingleton("pool", pool);
            }).run().close();
    }
}
